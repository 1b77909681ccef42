import type { VirtualClass } from '../virtual-class.js';
import type { VirtualTab } from '../virtual-tab.js';

const leading: ReadonlySet<string | null> = new Set(['leader', 'leading', 'primary']);

/** Returns `tabs` without the given tabs. */
export function without(tabs: readonly VirtualTab[], ...gone: readonly VirtualTab[]): readonly VirtualTab[] {
  return tabs.filter((tab) => !gone.includes(tab));
}

export function nth(tabs: readonly VirtualTab[], index: number): VirtualTab {
  const tab = tabs[index];
  if (tab === undefined) throw new RangeError(`there are only ${tabs.length} tabs`);
  return tab;
}

/**
 * Advances time until all `tabs` agree on a leader among them that is in the leader role, and returns that
 * tab.
 */
export function leaderOf(lesson: VirtualClass, tabs: readonly VirtualTab[]): VirtualTab {
  const find = (): VirtualTab | undefined => {
    const statuses = tabs.map(({ quorate }) => quorate.status());
    const reigns = new Set(statuses.map(({ leader, reign }) => `${leader} in ${reign}`));
    return reigns.size > 1
      ? undefined
      : tabs.find(({ id }, i) => id === statuses[i]?.leader && leading.has(statuses[i]?.role ?? null));
  };
  lesson.until(() => find() !== undefined);
  const leader = find();
  if (leader === undefined) throw new Error('there is no leader');
  return leader;
}

/** Advances time until all `tabs` have the same applied index and store digest. */
export function agreed(lesson: VirtualClass, tabs: readonly VirtualTab[]): void {
  const state = ({ quorate }: VirtualTab): string => {
    const { appliedIndex, digest } = quorate.status();
    return `${appliedIndex} ${digest}`;
  };
  lesson.until(() => new Set(tabs.map(state)).size === 1);
}

/**
 * Returns the messages that this tab's node has delivered in the current run, sorted and including
 * duplicates.
 */
export function delivered({ id, quorate }: VirtualTab): readonly string[] {
  const { run } = quorate.status();
  return quorate
    .trace()
    .flatMap((event) =>
      event.type === 'delivery' && event.node === id && event.run === run ? [event.preview] : [],
    )
    .sort();
}

/** Advances time until each tab has delivered exactly these messages, once each. */
export function haveAll(
  lesson: VirtualClass,
  tabs: readonly VirtualTab[],
  messages: readonly string[],
): void {
  const wanted = messages.toSorted().join('\n');
  lesson.until(() => tabs.every((tab) => delivered(tab).join('\n') === wanted));
}
