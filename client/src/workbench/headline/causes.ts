import { evictOldest, type NodeId } from '@quorate/shared/core';
import { anyNodeWildcard, type Fault, maxFaults } from '@quorate/shared/faults';
import { isNodeUp } from '../../api/availability.js';
import type { Cluster } from '../../cluster/cluster.js';
import { classifyPartition } from '../../cluster/state/narration/cuts.js';
import type { ExplainedSentence, NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { getCatchUpMonitor } from '../../room/trace/catch-up.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import type { Stores } from '../stores/index.js';
import { describePartition } from './describe-partition.js';
import { causeText } from './text.js';

/** An action that starts an episode. */
export type Cause = {
  /** A short sentence, which the protocol's progress follows. */
  readonly text: string;
  /** When it happened, on this tab's clock. */
  readonly seenMs: number;
  /** True for a fault that persists, and is therefore also the cause of what happens to later commands. */
  readonly isFault?: boolean;
  /** The fault's name in `Progress.mentions`. */
  readonly subject?: string;
  /** See `Episode`. */
  readonly returned?: readonly NodeId[];
  readonly withholding?: readonly NodeId[];
  /** Returns what replaces the protocol's own sentence or reason. `progress` is null while it is unknown. */
  readonly explain?: (progress: Progress | null) => Partial<ExplainedSentence>;
};

type Outage = {
  readonly node: NodeId;
  readonly kind: 'crashed' | 'silent' | 'left' | 'restarted' | 'back';
  readonly seenMs: number;
};

/** The longest time between a node's restart and the end of its silence on another page, in ms. */
const returnMs = 5_000;

/** Whether a condition holds, and when this page saw that change. */
type Observed = { readonly isActive: boolean; readonly seenMs: number };

/** The trace dates neither silent tabs nor slow links, so each page notes when they change. */
const observations = new WeakMap<
  Cluster,
  { readonly run: string | null; readonly changes: Map<string, Observed> }
>();

/** Returns the crashes, restarts and changes to the network that still describe the displayed cluster. */
export function listFaultCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  return [...listOutages(stores, run), ...listCuts(stores, run), ...listOtherFaults(stores, run)];
}

/** Records whether a condition holds. Returns its latest change, or undefined if it has never held or the past is shown. */
function observe({ cluster, viewStore }: Stores, condition: string, isActive: boolean): Observed | undefined {
  if (viewStore.past.shown.value !== null) return undefined;
  const [known, { run }] = [observations.get(cluster), cluster.status.value];
  const changes = known?.run === run ? known.changes : new Map<string, Observed>();
  observations.set(cluster, { run, changes });
  if (isActive !== (changes.get(condition)?.isActive ?? false))
    evictOldest(changes.set(condition, { isActive, seenMs: cluster.nowMs() }), maxFaults);
  return changes.get(condition);
}

/** Returns a node's current outage or else its latest return, if it has had any. */
function findOutage(stores: Stores, run: NarratedRun, node: NodeId): Outage | undefined {
  const { members, events } = run.state.narration;
  const [member, tab] = [members.get(node), run.tabOf(node)];
  const isDown = member === undefined ? tab !== undefined && !isNodeUp(tab) : !member.isUp;
  const silence = observe(stores, `${node} is silent`, isDown && run.wasSilent(node));
  const crash = observe(stores, `${node} has crashed`, isDown && !run.wasSilent(node));
  const event = events.findLast(
    (each) =>
      (each.kind === 'crashed' && each.nodes.includes(node)) ||
      (each.kind === 'restarted' && each.node === node),
  );
  if (isDown) {
    const kind =
      tab?.presence === 'left' || member?.hasLeft ? 'left' : run.wasSilent(node) ? 'silent' : 'crashed';
    // The room reports a crash shortly before the timeline has its event.
    const dated = silence?.isActive ? silence : event?.kind === 'crashed' ? event : member && crash;
    return { node, kind, seenMs: dated?.seenMs ?? 0 };
  }
  const silenceMs = silence?.seenMs ?? 0;
  if (event?.kind !== 'restarted' || event.seenMs < silenceMs - returnMs)
    return silence && { node, kind: 'back', seenMs: silenceMs };
  if (crash !== undefined && crash.seenMs > silenceMs)
    return { node, kind: 'restarted', seenMs: Math.min(crash.seenMs, event.seenMs) };
  return {
    node,
    kind: event.isReconnection || member?.isReturning ? 'back' : 'restarted',
    seenMs: event.seenMs,
  };
}

function listOutages(stores: Stores, run: NarratedRun): readonly Cause[] {
  const { room, roster } = stores;
  const wokeAtMs = (room?.followed && getCatchUpMonitor(room.followed).wokeAtMs) ?? Number.NEGATIVE_INFINITY;
  const changes = roster.nodes.value
    .flatMap((node) => findOutage(stores, run, node) ?? [])
    // To a phone that has just woken up, it is the others who seem to return.
    .filter(({ kind, seenMs }) => kind !== 'back' || seenMs < wokeAtMs || seenMs > wokeAtMs + 2 * returnMs);
  const isInRun = wokeAtMs > (run.state.clock.segments[0]?.localMs ?? 0) && wokeAtMs <= run.nowMs;
  if (run.self !== null && isInRun && run.state.narration.members.get(run.self)?.isUp)
    changes.push({ node: run.self, kind: 'back', seenMs: wokeAtMs });
  return changes.map(({ node, kind, seenMs }) => {
    const isFault = kind !== 'restarted' && kind !== 'back';
    const nodes = isFault ? changes.flatMap((each) => (each.kind === kind ? each.node : [])) : [node];
    const names = nodes.every((each) => each === run.self)
      ? null
      : nodes.map((each) => markUpNodeName(run.nameOf(each)));
    return {
      text: causeText.value[kind](names),
      seenMs,
      isFault,
      ...(isFault ? { subject: node } : { returned: nodes }),
    };
  });
}

function listCuts(stores: Stores, run: NarratedRun): readonly Cause[] {
  const { events, cut } = run.state.narration;
  const [latest, before] = events.filter((event) => event.kind === 'cut').reverse();
  if (latest === undefined) return [];
  const earlier = classifyPartition(before?.links ?? [], run.quorum.voters);
  const isFault = cut.length > 0;
  const returned = earlier.kind === 'minority' ? earlier.nodes : run.quorum.voters;
  return [
    {
      text: describePartition(stores, cut, run.self),
      seenMs: latest.seenMs,
      isFault,
      ...(isFault ? { subject: 'network' } : { returned }),
    },
  ];
}

function listOtherFaults(stores: Stores, run: NarratedRun): readonly Cause[] {
  const text = causeText.value;
  const active = stores.viewStore.faults.value.flatMap(({ id, fault }) =>
    fault.kind === 'cut'
      ? []
      : {
          text: text.faults[fault.kind](listEnds(fault).map((node) => markUpNodeName(run.nameOf(node)))),
          seenMs: observe(stores, `fault ${id}`, true)?.seenMs ?? 0,
          isFault: true,
        },
  );
  const keys = stores.viewStore.faults.value.map(({ id }) => `fault ${id}`);
  const cleared = [...(observations.get(stores.cluster)?.changes.keys() ?? [])]
    .filter((key) => key.startsWith('fault ') && !keys.includes(key))
    .flatMap((key) => observe(stores, key, false) ?? []);
  return [...active, ...cleared.map(({ seenMs }) => ({ text: text.cleared, seenMs }))];
}

function listEnds(fault: Fault): readonly NodeId[] {
  return fault.kind === 'clock'
    ? [fault.node]
    : [fault.from, fault.to].filter((end) => end !== anyNodeWildcard).sort();
}
