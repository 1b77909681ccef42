import { encodeFrame } from '@quorate/runtime/wire';
import type { SimulatedRoom } from './simulated-room.js';
import type { VirtualTab } from './virtual-tab.js';

const leaderRoles: ReadonlySet<string | null> = new Set(['leader', 'leading', 'primary']);

/** Returns `tabs` without the given tabs. */
export function tabsExcept(
  tabs: readonly VirtualTab[],
  ...gone: readonly VirtualTab[]
): readonly VirtualTab[] {
  return tabs.filter((tab) => !gone.includes(tab));
}

export function getTabByIndex(tabs: readonly VirtualTab[], index: number): VirtualTab {
  const tab = tabs[index];
  if (tab === undefined) throw new RangeError(`there are only ${tabs.length} tabs`);
  return tab;
}

/** Advances time until one of `tabs` is the leader and all of them recognise it. Returns the leader's tab. */
export function waitForLeader(sim: SimulatedRoom, tabs: readonly VirtualTab[]): VirtualTab {
  const find = (): VirtualTab | undefined => {
    const statuses = tabs.map(({ quorate }) => quorate.status());
    const epochs = new Set(statuses.map(({ leader, epoch }) => `${leader} in ${epoch}`));
    return epochs.size > 1
      ? undefined
      : tabs.find(({ id }, i) => id === statuses[i]?.leader && leaderRoles.has(statuses[i]?.role ?? null));
  };
  sim.advanceUntil(() => find() !== undefined);
  const leader = find();
  if (leader === undefined) throw new Error('there is no leader');
  return leader;
}

/** Advances time until all `tabs` have the same applied index and store digest. */
export function waitForAgreement(sim: SimulatedRoom, tabs: readonly VirtualTab[]): void {
  const state = ({ quorate }: VirtualTab): string => {
    const { appliedIndex, digest } = quorate.status();
    return `${appliedIndex} ${digest}`;
  };
  sim.advanceUntil(() => new Set(tabs.map(state)).size === 1);
}

/**
 * Returns the messages that this tab's node has delivered in the current run, sorted and including
 * duplicates.
 */
export function getDeliveredMessages({ id, quorate }: VirtualTab): readonly string[] {
  const { run } = quorate.status();
  return quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.node === id && event.run === run ? [event.preview] : [],
    )
    .sort();
}

/** Advances time until each tab has delivered exactly these messages, once each. */
export function waitForDeliveries(
  sim: SimulatedRoom,
  tabs: readonly VirtualTab[],
  messages: readonly string[],
): void {
  const wanted = messages.toSorted().join('\n');
  sim.advanceUntil(() => tabs.every((tab) => getDeliveredMessages(tab).join('\n') === wanted));
}

let lastForgedMessage = 1_000_000;

/**
 * Sends a protocol message in which a tab poses as one of the protocol's servers, as a modified page could.
 */
export function sendForgedMessage(
  from: VirtualTab,
  to: VirtualTab,
  run: string,
  body: unknown,
  instance = 'server',
): void {
  lastForgedMessage += 1;
  const header = { run, from: 'server', to: instance, message: lastForgedMessage, incarnation: 1, clock: 0 };
  from.mesh.send(to.id, 'protocol', encodeFrame({ kind: 'message', ...header, body }));
}
