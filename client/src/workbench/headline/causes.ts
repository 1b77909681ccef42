import { evictOldest, type NodeId } from '@quorate/protocols/core';
import { anyNodeWildcard, type Fault, maxFaults } from '@quorate/runtime/faults';
import { isNodeUp } from '../../api/availability.js';
import type { Cluster } from '../../cluster/cluster.js';
import { classifyPartition, type PartitionShape } from '../../cluster/state/narration/cuts.js';
import type { CutLinks } from '../../cluster/state/timeline/timeline-events.js';
import type { ExplainedSentence, NarratedRun, Progress } from '../../protocols/protocol-view.js';
import { maxTabs } from '../../room/members/tabs/roster.js';
import { getCatchUpMonitor } from '../../room/observation/trace/catch-up.js';
import type { Stores } from '../stores/index.js';
import { causeText } from './text.js';

/** An action that starts an episode. */
export type Cause = {
  /** A short sentence, which the protocol's progress follows. */
  readonly text: string;
  /** When this page learned of it, on its own clock. */
  readonly seenMs: number;
  /** When it happened, if that was earlier. The protocol may have responded in between. */
  readonly sinceMs?: number;
  /** Commands that appear before this time belong to its episode. The default is `seenMs`. */
  readonly untilMs?: number;
  /** True for a fault that persists, and is therefore also the cause of what happens to later commands. */
  readonly isFault?: boolean;
  /** See `Episode`. */
  readonly returned?: readonly NodeId[];
  readonly withholding?: readonly NodeId[];
  /** Returns what replaces the protocol's own sentence or reason. `progress` is null while it is unknown. */
  readonly explain?: (progress: Progress | null) => Partial<ExplainedSentence>;
};

type Outage = Pick<Cause, 'seenMs'> & {
  readonly node: NodeId;
  readonly kind: 'crashed' | 'silent' | 'left' | 'restarted' | 'back';
  readonly sinceMs: number;
};

/** How long a page may take to notice that another tab has fallen silent or returned, in ms. */
const detectionMs = 5_000;

/** How far apart a page may see the end of a fault and the start of the one that replaces it, in ms. */
const replacementMs = 1_500;

/** The status of a node or a fault. If this page has seen it change, `seenMs` says when. */
type Observed = { readonly status: string; readonly before?: string; readonly seenMs?: number };

/** The trace has no time for a silent tab or a slow link, and only an estimate for a crash. Each page records its own. */
const observations = new WeakMap<
  Cluster,
  { readonly run: string | null; readonly all: Map<string, Observed> }
>();

/** Returns the crashes, restarts and changes to the network that still describe the displayed cluster. */
export function listFaultCauses(stores: Stores, run: NarratedRun): readonly Cause[] {
  const network = [...listCuts(stores, run), ...listOtherFaults(stores, run)];
  // Cutting a slow link clears its delay, which is no repair.
  const faultMs = Math.max(...network.flatMap(({ isFault, seenMs }) => (isFault ? seenMs : [])));
  return [
    ...listOutages(stores, run),
    ...network.filter(({ isFault, seenMs }) => isFault || seenMs > faultMs + replacementMs),
  ];
}

/** Returns the nodes' names for a sentence, or null if it is about the user's own node. */
export function listNames({ self, name }: NarratedRun, nodes: readonly NodeId[]): readonly string[] | null {
  return nodes.every((node) => node === self) ? null : nodes.map(name);
}

/** Records and returns a subject's status. `initial` is assumed before the first call. Reports no change while the past is shown. */
function observe(
  { cluster, viewStore }: Stores,
  subject: string,
  status: string,
  initial = status,
): Observed {
  if (viewStore.past.shown.value !== null) return { status };
  const [known, { run }] = [observations.get(cluster), cluster.status.value];
  const all = known?.run === run ? known.all : new Map<string, Observed>();
  const last = all.get(subject) ?? { status: initial };
  const now = last.status === status ? last : { status, before: last.status, seenMs: cluster.nowMs() };
  evictOldest(all.set(subject, now), maxFaults + maxTabs);
  observations.set(cluster, { run, all });
  return now;
}

/** Returns a node's current outage or else its latest return, if it has had any. */
function findOutage(stores: Stores, run: NarratedRun, node: NodeId): Outage | undefined {
  const { members, events } = run.state.narration;
  const [member, tab] = [members.get(node), run.tabOf(node)];
  const isDown = member === undefined ? tab !== undefined && !isNodeUp(tab) : !member.isUp;
  const status =
    tab?.presence === 'left' || member?.hasLeft ? 'left' : run.wasSilent(node) ? 'silent' : 'crashed';
  // A simulated cluster's events are exact, and its clock can go back.
  const change = stores.connection === null ? undefined : observe(stores, node, isDown ? status : 'up');
  const event = events.findLast(
    (each) =>
      (each.kind === 'crashed' && each.nodes.includes(node)) ||
      (each.kind === 'restarted' && each.node === node),
  );
  if (isDown) {
    const crashMs = event?.kind === 'crashed' ? event.seenMs : undefined;
    const seenMs = change?.seenMs ?? crashMs ?? 0;
    return {
      node,
      kind: status,
      seenMs,
      sinceMs: Math.min(crashMs ?? seenMs, seenMs - (status === 'silent' ? detectionMs : 0)),
    };
  }
  const { before, seenMs = 0 } = change ?? {};
  if (event?.kind !== 'restarted' || event.seenMs < seenMs - detectionMs)
    return before === undefined
      ? undefined
      : { node, kind: before === 'silent' ? 'back' : 'restarted', seenMs, sinceMs: seenMs };
  // The change that this page has observed may belong to an earlier outage.
  const isObserved = event.seenMs <= seenMs + detectionMs;
  const isBack = !(isObserved && before === 'crashed') && (event.isReconnection || member?.isReturning);
  return {
    node,
    kind: isBack ? 'back' : 'restarted',
    seenMs: isObserved ? seenMs : event.seenMs,
    sinceMs: event.seenMs,
  };
}

function listOutages(stores: Stores, run: NarratedRun): readonly Cause[] {
  const { room, roster } = stores;
  const wokeAtMs = (room?.followed && getCatchUpMonitor(room.followed).wokeAtMs) ?? Number.NEGATIVE_INFINITY;
  const changes = roster.nodes.value
    .flatMap((node) => findOutage(stores, run, node) ?? [])
    // To a phone that has just woken up, it is the others who seem to return.
    .filter(
      ({ kind, seenMs }) => kind !== 'back' || seenMs < wokeAtMs || seenMs > wokeAtMs + 2 * detectionMs,
    );
  const isInRun = wokeAtMs > (run.state.clock.segments[0]?.localMs ?? 0) && wokeAtMs <= run.nowMs;
  if (run.self !== null && isInRun && run.state.narration.members.get(run.self)?.isUp)
    changes.push({ node: run.self, kind: 'back', seenMs: wokeAtMs, sinceMs: wokeAtMs });
  return changes.map(({ node, kind, ...times }) => {
    const isFault = kind !== 'restarted' && kind !== 'back';
    const nodes = isFault ? changes.flatMap((each) => (each.kind === kind ? each.node : [])) : [node];
    return {
      text: causeText.value[kind](listNames(run, nodes)),
      ...times,
      isFault,
      returned: isFault ? [] : nodes,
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
  const change = stores.connection === null ? undefined : observe(stores, 'cuts', status);
  // The trace has the exact time, but it can be late or incomplete.
  const isTraced = JSON.stringify(classify(latest?.links)) === status;
  const seenMs = (isTraced ? latest?.seenMs : undefined) ?? change?.seenMs;
  // The cut links may all lead to nodes that do not vote.
  if (!isFault && (seenMs === undefined || cut.length > 0)) return [];
  const earlier = classify((isTraced ? before : latest)?.links);
  const returned = earlier.kind === 'minority' ? earlier.nodes : run.quorum.voters;
  return [
    { text: describePartition(run, shape), seenMs: seenMs ?? 0, isFault, returned: isFault ? [] : returned },
  ];
}

function describePartition(run: NarratedRun, shape: PartitionShape): string {
  const text = causeText.value;
  if (shape.kind === 'minority') return text.partitioned(listNames(run, shape.nodes));
  if (shape.kind === 'split') return text.parts(shape.count);
  if (shape.kind !== 'link') return shape.kind === 'none' ? text.healed : text.links;
  return text[shape.isBidirectional ? 'link' : 'oneWay'](run.name(shape.from), run.name(shape.to));
}

function listOtherFaults(stores: Stores, run: NarratedRun): readonly Cause[] {
  const text = causeText.value;
  const active = stores.viewStore.faults.value.flatMap(({ id, fault }) =>
    fault.kind === 'cut'
      ? []
      : {
          text: text.faults[fault.kind](listEnds(fault).map(run.name)),
          seenMs: observe(stores, `fault ${id}`, 'active', 'cleared').seenMs ?? 0,
          isFault: true,
        },
  );
  const keys = stores.viewStore.faults.value.map(({ id }) => `fault ${id}`);
  const cleared = [...(observations.get(stores.cluster)?.all.keys() ?? [])]
    .filter((key) => key.startsWith('fault ') && !keys.includes(key))
    .flatMap((key) => observe(stores, key, 'cleared').seenMs ?? []);
  return [...active, ...cleared.map((seenMs) => ({ text: text.cleared, seenMs }))];
}

function listEnds(fault: Fault): readonly NodeId[] {
  return fault.kind === 'clock'
    ? [fault.node]
    : [fault.from, fault.to].filter((end) => end !== anyNodeWildcard).sort();
}
