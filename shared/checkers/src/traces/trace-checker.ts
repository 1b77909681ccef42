import { formatBroadcastId, type NodeId, serverInstanceName } from '@quorate/protocols/core';
import { commandExecutedNote, type TraceEvent } from '@quorate/runtime/trace';
import type { TraceInvariant } from '../core/index.js';
import {
  ConflictingReportStore,
  type ReportsOfSameValue,
  type TraceEventRef,
} from './conflicting-report-store.js';
import { LogComparer, logComparisonKinds } from './log-comparer.js';
import {
  type NodeProgressSinceStart,
  NodeProgressTracker,
  recordLastDelivery,
  resetNodeProgress,
} from './node-progress.js';
import { StaleReadDetector } from './stale-read-detector.js';
import type { InvariantReport, InvariantVerdict, TraceViolation } from './verdict.js';

/** Maximum number of violations included in a verdict. */
const maxViolationsShown = 4;
/** Maximum length of a stored subject and its value. A correct node reports only ids, numbers and digests. */
const maxReportLength = 512;
/** An invariant together with the values that nodes have reported for it. */
type TrackedInvariant = { readonly invariant: TraceInvariant; readonly claims: ConflictingReportStore };

/**
 * Checks invariants by comparing the trace events of all nodes as they arrive. Each node's events must arrive
 * in order between its restarts.
 *
 * Every node is trusted unless the caller names it as Byzantine, so naming one later can change a verdict. At
 * most `maxStoredReports` values are kept per invariant.
 */
export class TraceInvariantChecker {
  readonly #invariants: readonly TrackedInvariant[];
  readonly #tracks = new NodeProgressTracker();
  readonly #reads: StaleReadDetector;
  /** The highest promise that each node has reported, if an invariant has a `promiseNote`. */
  readonly #promises = new Map<NodeId, { readonly ballot: number; readonly event: TraceEventRef }>();
  readonly #logs = new LogComparer();

  /** `hasOneClock` is true in a simulation, whose nodes' times can be compared exactly. */
  constructor(invariants: readonly TraceInvariant[], hasOneClock = false) {
    this.#reads = new StaleReadDetector(hasOneClock);
    this.#invariants = invariants.map((invariant) => ({ invariant, claims: new ConflictingReportStore() }));
  }

  /**
   * Processes a trace event. `receivedMs` is its arrival time on this page's wall clock. Without it,
   * invariants that compare times across machines are not checked.
   */
  add(event: TraceEvent, receivedMs: number | null = null): void {
    const track = this.#tracks.of(event);
    // A node without a server can still report that a message to its server was lost.
    if (event.instance === serverInstanceName && event.type !== 'lost') {
      if (!track.hasServer) track.startedFromDisk = event.type === 'started' && event.recovered;
      track.hasServer = true;
    }
    if (event.type === 'gap') track.lost += event.reports;
    if (event.type === 'state' && event.instance === serverInstanceName) this.#checkState(event);
    this.#checkLog(event);
    if (event.report === undefined) return;
    track.receivedCount += 1;
    track.highest = Math.max(track.highest, event.report);
    // Skip duplicates. After a gap, the last applied index is unknown.
    if (event.report <= track.report) return;
    if (event.report !== track.report + 1) track.applied = null;
    track.report = event.report;
    if (event.instance !== serverInstanceName) return;
    for (const tracked of this.#invariants) {
      this.#checkEarlierPromise(tracked, event);
      if (tracked.invariant.kind !== 'fresh-reads') checkEvent(tracked, event, track);
      else if (receivedMs !== null) this.#reads.add(tracked.invariant, event, receivedMs);
    }
    updateProgress(track, event);
  }

  /**
   * Checks a node's summary of its own state (a `state` trace event) against the invariants. These summaries
   * may be dropped under load, so a lost one does not count as missing.
   */
  #checkState(event: TraceEvent & { readonly type: 'state' }): void {
    const { slots } = event.observation;
    if (slots === undefined) return;
    const claim = { nodes: [event.node], event: refOf(event) };
    for (const { invariant, claims } of this.#invariants)
      for (const { epoch, sequence, digest, phase, prepares, commits } of slots.shown) {
        if (invariant.kind === 'prepared' && prepares >= slots.quorum)
          claims.add(`${epoch} ${sequence}`, digest, claim);
        if (invariant.kind !== 'applied') continue;
        // Stores report a digest only after a whole batch, so conflicting batches of different lengths leave no index to compare.
        const isFinal = invariant.isPreparedFinal && (phase === 'committed' || phase === 'executed');
        if ((isFinal ? prepares : commits) >= slots.quorum) claims.add(`sequence ${sequence}`, digest, claim);
      }
  }

  /** Compares an acceptance with the promise that its node made before a restart. */
  #checkEarlierPromise({ invariant, claims }: TrackedInvariant, event: TraceEvent): void {
    if (invariant.kind !== 'epoch-monotonic' || invariant.promiseNote === undefined || event.type !== 'note')
      return;
    const { node, incarnation, seq, code, data } = event;
    const [ballot, promise] = [Number(data['ballot']), this.#promises.get(node)];
    if (code === invariant.promiseNote && ballot > (promise?.ballot ?? 0))
      this.#promises.set(node, { ballot, event: refOf(event) });
    if (code !== invariant.note || promise === undefined) return;
    if (!(promise.event.incarnation < incarnation && ballot < promise.ballot)) return;
    const subject = `${node} ${incarnation} ${seq}`;
    claims.add(subject, `${promise.ballot}`, { nodes: [node], event: promise.event });
    claims.add(subject, `${ballot} `, { nodes: [node], event: refOf(event) });
  }

  /** Compares the log in a server's state with the logs reported before. */
  #checkLog(event: TraceEvent): void {
    if (event.type !== 'state' && event.type !== 'keyframe') return;
    const tracked = this.#invariants.filter(({ invariant }) => logComparisonKinds.includes(invariant.kind));
    if (tracked.length === 0 || event.instance !== serverInstanceName || event.observation === null) return;
    const conflicts = this.#logs.add(event.observation, refOf(event));
    for (const { invariant, claims } of tracked) {
      claims.count();
      for (const { subject, sides } of conflicts.filter(({ kind }) => kind === invariant.kind))
        for (const [value, at] of sides) claims.add(subject, value, { nodes: [at.node], event: at });
    }
  }

  /** Returns the verdict for each invariant, ignoring the trace events of `byzantineNodes`. */
  verdict(byzantineNodes: ReadonlySet<NodeId>): InvariantReport {
    const reporters = this.#tracks.reporters(byzantineNodes).size;
    const isAlone = byzantineNodes.size > 0 && reporters < 2;
    const invariants = this.#invariants
      .map((tracked) =>
        tracked.invariant.kind === 'fresh-reads'
          ? this.#reads.verdict(tracked.invariant, byzantineNodes)
          : verdictOf(tracked, byzantineNodes),
      )
      .map((invariant) =>
        isAlone && invariant.verdict === 'holds'
          ? { ...invariant, verdict: 'unchecked' as const }
          : invariant,
      );
    return { invariants, missing: this.#tracks.missing(byzantineNodes), reporters };
  }
}

function checkEvent(
  { invariant, claims }: TrackedInvariant,
  event: TraceEvent,
  track: NodeProgressSinceStart,
): void {
  const at = refOf(event);
  const addClaim = (subject: string, value: string, nodes: readonly NodeId[] = [event.node]): void => {
    if (subject.length + value.length <= maxReportLength) claims.add(subject, value, { nodes, event: at });
  };
  const incarnationKey = `${event.node} ${event.incarnation}`;
  /**
   * Records a violation in which two trace events from the same incarnation of one node contradict each
   * other.
   */
  const contradict = (
    before: { readonly value: number; readonly event: TraceEventRef },
    now: number,
  ): void => {
    const subject = `${incarnationKey} ${event.seq}`;
    claims.add(subject, `${before.value}`, { nodes: [event.node], event: before.event });
    claims.add(subject, `${now} `, { nodes: [event.node], event: at });
  };
  switch (invariant.kind) {
    case 'leads':
      if (event.type === 'role' && event.role === invariant.role) addClaim(`${event.epoch}`, event.node);
      if (event.type !== 'note' || event.code !== invariant.rivalNote) return;
      addClaim(`${event.data['term']}`, event.node);
      addClaim(`${event.data['term']}`, `${event.data['from']}`, [event.node, `${event.data['from']}`]);
      return;
    case 'votes':
      if (event.type !== 'note' || event.code !== invariant.note) return;
      return addClaim(
        `${invariant.spansRestarts ? event.node : incarnationKey} ${event.data['term']}`,
        `${event.data['to']}`,
      );
    case 'one-value':
      if (event.type !== 'note' || event.code !== invariant.note) return;
      return addClaim(
        invariant.subject === null ? '' : `${event.data[invariant.subject]}`,
        `${event.data['by']} ${event.data['digest']}`,
      );
    case 'executed-once':
      if (event.type !== 'note' || event.code !== commandExecutedNote) return;
      return addClaim(`${event.data['request']} ${event.data['client']}`, `${event.data['index']}`);
    case 'applied':
      if (event.type !== 'applied') return;
      for (const [index, digest] of event.earlier ?? []) addClaim(`${index}`, digest);
      return addClaim(`${event.last}`, event.digest);
    case 'in-order':
      if (event.type !== 'applied') return;
      claims.count();
      if (track.applied !== null && event.first !== track.applied.value + 1)
        contradict(track.applied, event.first);
      return;
    case 'epoch-monotonic':
      if (event.type === 'note' && event.code === invariant.note) {
        const [ballot, promised] = [Number(event.data['ballot']), Number(event.data['promised'])];
        if (ballot < promised) contradict({ value: promised, event: at }, ballot);
      }
      if (event.type !== 'role') return;
      claims.count();
      if (track.epoch !== null && event.epoch < track.epoch.value) contradict(track.epoch, event.epoch);
      return;
    default:
      if (event.type === 'delivery' && !logComparisonKinds.includes(invariant.kind))
        checkDelivery({ invariant, claims }, event, track, { addClaim, contradict });
  }
}

type ClaimSink = {
  readonly addClaim: (subject: string, value: string) => void;
  readonly contradict: (
    before: { readonly value: number; readonly event: TraceEventRef },
    now: number,
  ) => void;
};

function checkDelivery(
  { invariant, claims }: TrackedInvariant,
  event: TraceEvent & { readonly type: 'delivery' },
  track: NodeProgressSinceStart,
  { addClaim, contradict }: ClaimSink,
): void {
  const name = formatBroadcastId(event);
  if (invariant.kind === 'same-content') return addClaim(name, event.digest);
  // A restarted node reports its earlier deliveries again, which does not count as delivering them twice.
  if (event.isRecovered) return;
  // Use the event's sequence number as the value, so that a second delivery of the same broadcast conflicts
  // with the first.
  if (invariant.kind === 'delivered-once')
    return addClaim(`${event.node} ${event.incarnation} ${name}`, `${event.seq}`);
  claims.count();
  const before = track.delivered.get(originOf(event));
  if (before !== undefined && event.sequence < before.value) contradict(before, event.sequence);
}

/**
 * Updates what is known about a node, such as its epoch and applied index, from an event that was just
 * checked. Its later events are compared with this.
 */
function updateProgress(track: NodeProgressSinceStart, event: TraceEvent): void {
  const at = refOf(event);
  if (event.type === 'started') resetNodeProgress(track);
  else if (event.type === 'applied') track.applied = { value: event.last, event: at };
  // A snapshot skips the entries before its index, and that index is applied next.
  else if (event.type === 'snapshot')
    track.applied =
      track.applied !== null && event.index <= track.applied.value
        ? track.applied
        : { value: event.index - 1, event: at };
  else if (event.type === 'role' && event.epoch > (track.epoch?.value ?? -1))
    track.epoch = { value: event.epoch, event: at };
  else if (event.type === 'delivery') recordLastDelivery(track, originOf(event), event.sequence, at);
}

function originOf({ origin, originIncarnation }: TraceEvent & { readonly type: 'delivery' }): string {
  return `${origin} ${originIncarnation}`;
}

function refOf({ node, incarnation, seq, wallMs }: TraceEvent): TraceEventRef {
  return { node, incarnation, seq, wallMs };
}

function verdictOf(
  { invariant, claims }: TrackedInvariant,
  byzantineNodes: ReadonlySet<NodeId>,
): InvariantVerdict {
  const violated = claims
    .contested()
    .map(({ subject, sides }) => ({ subject, sides: excludingNodes(sides, byzantineNodes) }))
    .filter(({ sides }) => sides.length > 1)
    .map(({ subject, sides }): TraceViolation & { readonly unless: readonly NodeId[] } => ({
      subject,
      sides: sides.map(({ value, claims: same }) => ({
        value: value.trim(),
        nodes: [...new Set(same.map(({ event }) => event.node))],
        event: (same[0] as ReportsOfSameValue['claims'][number]).event,
      })),
      unless: suspects(sides),
    }));
  const [first, ...others] = violated;
  return {
    invariant: invariant.name,
    description: invariant.description,
    kind: invariant.kind,
    verdict: violated.length > 0 ? 'violated' : claims.checked === 0 ? 'unchecked' : 'holds',
    checked: claims.checked,
    forgotten: claims.forgotten,
    count: violated.length,
    violations: violated.slice(0, maxViolationsShown),
    unless: (first?.unless ?? []).filter((node) => others.every(({ unless }) => unless.includes(node))),
  };
}

/**
 * Returns the conflicting values without the reports that come from or concern any of `nodes`. Values with no
 * report left are omitted.
 */
function excludingNodes(
  sides: readonly ReportsOfSameValue[],
  nodes: ReadonlySet<NodeId>,
): readonly ReportsOfSameValue[] {
  return sides
    .map(({ value, claims }) => ({
      value,
      claims: claims.filter((claim) => !claim.nodes.some((node) => nodes.has(node))),
    }))
    .filter(({ claims }) => claims.length > 0);
}

function suspects(sides: readonly ReportsOfSameValue[]): readonly NodeId[] {
  const nodes = new Set(sides.flatMap(({ claims }) => claims.flatMap((claim) => claim.nodes)));
  return [...nodes].filter((node) => excludingNodes(sides, new Set([node])).length <= 1).sort();
}
