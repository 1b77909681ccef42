import type { NodeId } from '@quorate/protocols/core';
import { anyNodeWildcard } from '@quorate/runtime/faults';
import type { ActiveFault } from '../../api/types.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import { isTypedCrash } from '../../cluster/state/narration/typed-crash.js';
import type { CutLinks } from '../../cluster/state/timeline/timeline-events.js';
import { localToClusterTime } from '../../cluster/state/view-state/clock.js';
import type { Claim } from '../../protocols/claim.js';
import type { NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { findChange, simultaneousMs } from '../run-changes.js';
import type { Stores } from '../stores/index.js';

/** An action that starts an episode. */
export type Cause = {
  /** A short sentence, which the protocol's progress follows. */
  readonly text: Claim;
  /** When this page learned of it, on its own clock. */
  readonly seenMs: number;
  /** When it happened, if that was earlier. The protocol may have responded in between. */
  readonly sinceMs?: number;
  /** Commands that appear before this time belong to its episode. The default is `seenMs`. */
  readonly untilMs?: number;
  /** True for a fault that persists, and is therefore also the cause of what happens to later commands. */
  readonly isFault?: boolean;
  /** True for anything else that has not ended, such as a membership change in progress. */
  readonly isOngoing?: boolean;
  /** See `Episode`. */
  readonly returned?: readonly NodeId[];
  readonly withholding?: readonly NodeId[];
  /** Returns what replaces the protocol's own sentence or reason. `progress` is null while it is unknown. */
  readonly explain?: (progress: Progress | null) => Explanation;
};

/** The parts of a headline that a cause replaces. A `text` of null leaves the cause as the only sentence. */
export type Explanation = {
  readonly text?: Claim | null;
  readonly why?: readonly Claim[];
  readonly isAboutLie?: boolean;
};

type Outage = Pick<Cause, 'seenMs'> & {
  readonly node: NodeId;
  readonly kind: 'crashed' | 'unresponsive' | 'left' | 'restarted' | 'disk-lost' | 'back';
  readonly sinceMs: number;
};

const outageClaims = { crashed: 'crashed', silent: 'unresponsive', gone: 'left' } as const;
const linkFaultClaims = { delay: 'slow-links', drop: 'lossy-links', duplicate: 'duplicating-links' } as const;

/** How long a page may take to notice that another tab has fallen silent or returned, in ms. */
const detectionMs = 5_000;

/** How long a repair may take to depose a leader, in ms of cluster time: a heartbeat interval, a round trip and a margin. */
const settleMs = 150;

/** Returns the crashes, restarts and changes to the network that still describe the displayed cluster. */
export function listFaultCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  const network = [...listCuts(stores, run), ...listOtherFaults(stores)];
  // Cutting a slow link clears its delay, which is no repair.
  const faultMs = Math.max(...network.flatMap(({ isFault, seenMs }) => (isFault ? seenMs : [])));
  return [
    ...listOutages(stores, run),
    ...network.filter(({ isFault, seenMs }) => isFault || seenMs > faultMs + simultaneousMs),
  ];
}

/**
 * Returns whether an action that has ended did not cause the change of leader that `progress` reports, because the previous
 * leader outlasted the action's effects.
 */
export function precedesElection(
  { state: { narration, clock }, nowMs }: NarratedRun,
  cause: Cause,
  progress: Progress | null,
): boolean {
  const isElecting = progress?.stage === 'electing';
  if (cause.isFault || cause.isOngoing || (!isElecting && progress?.stage !== 'changed')) return false;
  const [latest, earlier] = narration.events.filter((event) => event.kind === 'elected').reverse();
  const [previous, successor] = isElecting ? [latest, undefined] : [earlier, latest];
  if (previous === undefined) return false;
  const endMs = Math.min(previous.untilMs ?? Infinity, successor?.atMs ?? localToClusterTime(clock, nowMs));
  return endMs > localToClusterTime(clock, cause.seenMs) + settleMs;
}

/** Returns a node's current outage or else its latest return, if it has had any. */
function findOutage({ state: { narration } }: NarratedRun, node: NodeId): Outage | undefined {
  const known = narration.nodeTable.get(node);
  if (known === undefined) return undefined;
  const { kind, change } = known;
  const event = narration.events.findLast(
    (each) =>
      (each.kind === 'crashed' && each.nodes.includes(node)) ||
      (each.kind === 'restarted' && each.node === node),
  );
  if (kind !== 'up') {
    const crashMs = event?.kind === 'crashed' ? event.seenMs : undefined;
    const seenMs = change?.atMs ?? crashMs ?? 0;
    const sinceMs = Math.min(crashMs ?? seenMs, seenMs - (kind === 'silent' ? detectionMs : 0));
    return { node, kind: outageClaims[kind], seenMs, sinceMs };
  }
  const traced = event?.kind === 'restarted' ? event : undefined;
  const restart = traced?.isDiskLost ? 'disk-lost' : 'restarted';
  if (change === null)
    return (
      traced && {
        node,
        kind: traced.isReconnection ? 'back' : restart,
        seenMs: traced.seenMs,
        sinceMs: traced.seenMs,
      }
    );
  // The trace has the exact time, unless its event belongs to an earlier outage.
  const sinceMs = traced && traced.seenMs >= change.atMs - detectionMs ? traced.seenMs : change.atMs;
  return { node, kind: change.kind === 'back' ? 'back' : restart, seenMs: change.atMs, sinceMs };
}

function listOutages({ roster, cluster }: Stores, run: NarratedRun): readonly Cause[] {
  const all = roster.nodes.value
    .flatMap((node) => findOutage(run, node) ?? [])
    .filter(
      ({ node, kind }) =>
        kind !== 'crashed' || !isTypedCrash(cluster.situation.value, run.state.narration, node),
    );
  const wokeAtMs = all.find(({ node, kind }) => node === run.self && kind === 'back')?.seenMs ?? -Infinity;
  // To a phone that has just woken up, it is the others who seem to return.
  const changes = all.filter(
    ({ kind, seenMs }) => kind !== 'back' || seenMs <= wokeAtMs || seenMs > wokeAtMs + 2 * detectionMs,
  );
  return changes.map(({ node, kind, ...times }) => {
    const isFault = kind !== 'restarted' && kind !== 'disk-lost' && kind !== 'back';
    const nodes = isFault ? changes.flatMap((each) => (each.kind === kind ? each.node : [])) : [node];
    return {
      text: { kind, nodes },
      ...times,
      isFault,
      returned: isFault ? [] : nodes,
      ...(kind === 'disk-lost' && {
        explain: () => ({ why: [{ kind: 'state-forgotten', nodes }] }),
      }),
    };
  });
}

function listCuts(stores: Stores, run: NarratedRun): readonly Cause[] {
  const { events, cut } = run.state.narration;
  const classify = (links: CutLinks = []) => classifyPartition(links.toSorted(), run.quorum.voters);
  const shape = classify(cut);
  const isFault = shape.kind !== 'none';
  const [latest, before] = events.filter((event) => event.kind === 'cut').reverse();
  const status = JSON.stringify(shape);
  const changedMs =
    stores.connection === null
      ? undefined
      : findFaultChangeMs(stores, (before, after) => listCutIds(before) !== listCutIds(after));
  // The trace has the exact time, but it can be late or incomplete.
  const isTraced = JSON.stringify(classify(latest?.links)) === status;
  const seenMs = (isTraced ? latest?.seenMs : undefined) ?? changedMs;
  // The cut links may all lead to nodes that do not vote.
  if (!isFault && (seenMs === undefined || cut.length > 0)) return [];
  const earlier = classify((isTraced ? before : latest)?.links);
  const returned = earlier.kind === 'minority' ? earlier.nodes : run.quorum.voters;
  return [
    { text: describePartition(run, cut), seenMs: seenMs ?? 0, isFault, returned: isFault ? [] : returned },
  ];
}

/** Says how the cut links divide the voters. */
export function describePartition(run: NarratedRun, cut: CutLinks): Claim {
  const shape = classifyPartition(cut.toSorted(), run.quorum.voters);
  if (shape.kind === 'minority') return { kind: 'isolated', nodes: shape.nodes };
  if (shape.kind === 'split') return { kind: 'partitions', count: shape.count };
  if (shape.kind !== 'link') return { kind: shape.kind === 'none' ? 'healed' : 'links-cut' };
  return { kind: shape.isBidirectional ? 'link-cut' : 'one-way-cut', node: shape.from, other: shape.to };
}

function listCutIds(faults: readonly ActiveFault[]): string {
  return faults.flatMap(({ id, fault }) => (fault.kind === 'cut' ? id : [])).join();
}

function listOtherFaults(stores: Stores): readonly Cause[] {
  const has = (faults: readonly ActiveFault[], id: string): boolean => faults.some((each) => each.id === id);
  const active = stores.viewStore.faults.value.flatMap(({ id, fault }): Cause | [] =>
    fault.kind === 'cut'
      ? []
      : {
          text:
            fault.kind === 'clock'
              ? { kind: 'skewed-clock', node: fault.node }
              : {
                  kind: linkFaultClaims[fault.kind],
                  nodes: [fault.from, fault.to].filter((end) => end !== anyNodeWildcard).sort(),
                },
          seenMs: findFaultChangeMs(stores, (before) => !has(before, id)) ?? 0,
          isFault: true,
        },
  );
  const clearedMs = findFaultChangeMs(stores, (before, after) =>
    before.some(({ id, fault }) => fault.kind !== 'cut' && !has(after, id)),
  );
  return clearedMs === undefined
    ? active
    : [...active, { text: { kind: 'fault-cleared' }, seenMs: clearedMs }];
}

/** Returns when this page last witnessed a matching change to the faults. Returns undefined while it shows the past. */
function findFaultChangeMs(
  { cluster, viewStore: { past } }: Stores,
  matches: (before: readonly ActiveFault[], after: readonly ActiveFault[]) => boolean,
): number | undefined {
  if (past.shown.value !== null) return undefined;
  return findChange(cluster, past.changes, (before, after) => matches(before.faults, after.faults))?.after
    .localMs;
}
