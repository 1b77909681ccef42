import { broadcastName, type NodeId, type ReportRule, serverInstance } from '../../core/index.js';
import type { TraceEvent } from '../../trace/index.js';
import { Claims, type EventRef, type Side } from './claims.js';
import { FreshReads } from './fresh-reads.js';
import { beginAnew, rememberDelivered, type Track, Tracks } from './tracks.js';

/**
 * A set of reports that cannot all be true. `subject` is the epoch, index, incarnation or broadcast that they
 * concern.
 */
export type Break = {
  readonly subject: string;
  /**
   * The conflicting values and the nodes that reported each. Depending on the invariant, a value is a node, a
   * digest or a number.
   */
  readonly sides: readonly {
    readonly value: string;
    readonly nodes: readonly NodeId[];
    readonly event: EventRef;
  }[];
  /** The nodes whose exclusion alone would resolve the conflict: "violated, unless X's reports are false". */
  readonly unless: readonly NodeId[];
};

export type RuleVerdict = {
  readonly rule: string;
  readonly sentence: string;
  readonly kind: ReportRule['kind'];
  /**
   * `holds`: no received report contradicts another. `unchecked`: no relevant report has arrived, or too few
   * nodes remain to compare after excluding the Byzantine ones.
   */
  readonly verdict: 'holds' | 'broken' | 'unchecked';
  /** Number of reports checked. `forgotten` is the number of subjects evicted for lack of capacity. */
  readonly told: number;
  readonly forgotten: number;
  /** Number of subjects with conflicting reports. `breaks` lists the first few. */
  readonly count: number;
  readonly breaks: readonly Break[];
  /** The nodes whose exclusion alone would make the invariant hold. */
  readonly unless: readonly NodeId[];
};

export type Safety = {
  readonly rules: readonly RuleVerdict[];
  /** Number of missing reports. If it is above 0, a `holds` verdict is incomplete. */
  readonly missing: number;
  /** Number of nodes whose reports are taken into account. */
  readonly reporters: number;
};

/** Maximum number of violations included in a verdict. */
const breaksShown = 4;
/** An invariant with the claims collected for it. */
type Ruled = { readonly rule: ReportRule; readonly claims: Claims };

/**
 * Checks a run's invariants by comparing the trace reports of all nodes as they arrive. Reports of one
 * incarnation must arrive in order; otherwise any order works. At most `maxClaims` claims are stored per
 * invariant.
 *
 * A verdict trusts every node that the caller does not name as Byzantine, so revealing a Byzantine node later
 * can change it.
 */
export class ReportJudge {
  readonly #rules: readonly Ruled[];
  readonly #tracks = new Tracks();
  readonly #reads = new FreshReads();
  readonly #heir: NodeId | null;

  /**
   * `recoveredNode` is the node whose log from an earlier run seeded this one through unsafe recovery, if
   * any.
   */
  constructor(rules: readonly ReportRule[], heir: NodeId | null = null) {
    this.#heir = heir;
    this.#rules = rules.map((rule) => ({ rule, claims: new Claims() }));
  }

  /**
   * Processes a trace event. `receivedMs` is its arrival time on this page's wall clock. Without it,
   * invariants that compare times across machines are not checked.
   */
  take(event: TraceEvent, heardMs: number | null = null): void {
    const track = this.#tracks.of(event);
    // A node without a server can still report that a message to its server was lost.
    if (event.instance === serverInstance && event.type !== 'lost') {
      if (!track.serves && event.node !== this.#heir)
        track.isReturn = event.type === 'started' && event.recovered;
      track.serves = true;
    }
    if (event.type === 'gap') track.lost += event.reports;
    if (event.type === 'state' && event.instance === serverInstance) this.#look(event);
    if (event.report === undefined) return;
    track.got += 1;
    track.highest = Math.max(track.highest, event.report);
    // Skip duplicates. After a gap, the last applied index is unknown.
    if (event.report <= track.report) return;
    if (event.report !== track.report + 1) track.applied = null;
    track.report = event.report;
    if (event.instance !== serverInstance) return;
    for (const ruled of this.#rules) {
      if (ruled.rule.kind !== 'fresh-reads') judge(ruled, event, track);
      else if (heardMs !== null) this.#reads.take(ruled.rule, event, heardMs);
    }
    follow(track, event);
  }

  /**
   * Collects claims from a state event. These are not numbered reports and may be dropped under load, so they
   * never count as missing.
   */
  #look(event: TraceEvent & { readonly type: 'state' }): void {
    const { slots } = event.observation;
    if (slots === undefined) return;
    const claim = { nodes: [event.node], event: refOf(event) };
    for (const { rule, claims } of this.#rules)
      for (const { reign, sequence, digest, prepares, commits } of slots.shown) {
        if (rule.kind === 'prepared' && prepares >= slots.quorum)
          claims.add(`${reign} ${sequence}`, digest, claim);
        // Stores report a digest only after a whole batch, so conflicting batches of different lengths leave no index to compare.
        if (rule.kind === 'applied' && commits >= slots.quorum)
          claims.add(`sequence ${sequence}`, digest, claim);
      }
  }

  /** Returns the verdict for each invariant, ignoring the reports of `byzantineNodes`. */
  verdict(liars: ReadonlySet<NodeId>): Safety {
    const reporters = this.#tracks.reporters(liars).size;
    const isAlone = liars.size > 0 && reporters < 2;
    const rules = this.#rules
      .map((ruled) =>
        ruled.rule.kind === 'fresh-reads' ? this.#reads.verdict(ruled.rule, liars) : verdictOf(ruled, liars),
      )
      .map((rule) => (isAlone && rule.verdict === 'holds' ? { ...rule, verdict: 'unchecked' as const } : rule));
    return { rules, missing: this.#tracks.missing(liars), reporters };
  }
}

function judge({ rule, claims }: Ruled, event: TraceEvent, track: Track): void {
  const at = refOf(event);
  const say = (subject: string, value: string, nodes: readonly NodeId[] = [event.node]): void =>
    claims.add(subject, value, { nodes, event: at });
  const life = `${event.node} ${event.life}`;
  /** Records two contradictory reports of one incarnation. Excluding that one node resolves the conflict. */
  const contradict = (before: { readonly value: number; readonly event: EventRef }, now: number): void => {
    const subject = `${life} ${event.seq}`;
    claims.add(subject, `${before.value}`, { nodes: [event.node], event: before.event });
    claims.add(subject, `${now} `, { nodes: [event.node], event: at });
  };
  switch (rule.kind) {
    case 'leads':
      if (event.type === 'role' && event.role === rule.role) say(`${event.reign}`, event.node);
      if (event.type !== 'note' || event.code !== rule.seconds) return;
      say(`${event.data['term']}`, event.node);
      say(`${event.data['term']}`, `${event.data['from']}`, [event.node, `${event.data['from']}`]);
      return;
    case 'votes':
      if (event.type !== 'note' || event.code !== rule.note) return;
      return say(`${life} ${event.data['term']}`, `${event.data['to']}`);
    case 'one-value':
      if (event.type !== 'note' || event.code !== rule.note) return;
      return say(
        rule.subject === null ? '' : `${event.data[rule.subject]}`,
        `${event.data['by']} ${event.data['digest']}`,
      );
    case 'applied':
      if (event.type !== 'applied') return;
      for (const [index, digest] of event.earlier ?? []) say(`${index}`, digest);
      return say(`${event.last}`, event.digest);
    case 'in-order':
      if (event.type !== 'applied') return;
      claims.count();
      if (track.applied !== null && event.first !== track.applied.value + 1)
        contradict(track.applied, event.first);
      return;
    case 'reign-rises':
      if (event.type !== 'role') return;
      claims.count();
      if (track.reign !== null && event.reign < track.reign.value) contradict(track.reign, event.reign);
      return;
    default:
      if (event.type === 'delivery') judgeDelivery({ rule, claims }, event, track, { say, contradict });
  }
}

type Telling = {
  readonly say: (subject: string, value: string) => void;
  readonly contradict: (before: { readonly value: number; readonly event: EventRef }, now: number) => void;
};

function judgeDelivery(
  { rule, claims }: Ruled,
  event: TraceEvent & { readonly type: 'delivery' },
  track: Track,
  { say, contradict }: Telling,
): void {
  const name = broadcastName(event);
  if (rule.kind === 'same-content') return say(name, event.digest);
  // A restarted node reports its earlier deliveries again, which does not count as delivering them twice.
  if (event.isRecovered) return;
  // Use the event's sequence number as the value, so that a second delivery of the same broadcast conflicts
  // with the first.
  if (rule.kind === 'delivered-once') return say(`${event.node} ${event.life} ${name}`, `${event.seq}`);
  claims.count();
  const before = track.delivered.get(originOf(event));
  if (before !== undefined && event.sequence < before.value) contradict(before, event.sequence);
}

/** Updates an incarnation's progress after an event was checked, for comparison with its later events. */
function follow(track: Track, event: TraceEvent): void {
  const at = refOf(event);
  if (event.type === 'started') beginAnew(track);
  else if (event.type === 'applied') track.applied = { value: event.last, event: at };
  // A snapshot skips the entries before its index, and that index is applied next.
  else if (event.type === 'snapshot')
    track.applied =
      track.applied !== null && event.index <= track.applied.value
        ? track.applied
        : { value: event.index - 1, event: at };
  else if (event.type === 'role' && event.reign > (track.reign?.value ?? -1))
    track.reign = { value: event.reign, event: at };
  else if (event.type === 'delivery') rememberDelivered(track, originOf(event), event.sequence, at);
}

function originOf({ origin, incarnation }: TraceEvent & { readonly type: 'delivery' }): string {
  return `${origin} ${incarnation}`;
}

function refOf({ node, life, seq, wallMs }: TraceEvent): EventRef {
  return { node, life, seq, wallMs };
}

function verdictOf({ rule, claims }: Ruled, liars: ReadonlySet<NodeId>): RuleVerdict {
  const broken = claims
    .contested()
    .map(({ subject, sides }) => ({ subject, sides: without(sides, liars) }))
    .filter(({ sides }) => sides.length > 1)
    .map(({ subject, sides }): Break & { readonly unless: readonly NodeId[] } => ({
      subject,
      sides: sides.map(({ value, claims: same }) => ({
        value: value.trim(),
        nodes: [...new Set(same.map(({ event }) => event.node))],
        event: (same[0] as Side['claims'][number]).event,
      })),
      unless: suspects(sides),
    }));
  const [first, ...others] = broken;
  return {
    rule: rule.name,
    sentence: rule.sentence,
    kind: rule.kind,
    verdict: broken.length > 0 ? 'broken' : claims.told === 0 ? 'unchecked' : 'holds',
    told: claims.told,
    forgotten: claims.forgotten,
    count: broken.length,
    breaks: broken.slice(0, breaksShown),
    unless: (first?.unless ?? []).filter((node) => others.every(({ unless }) => unless.includes(node))),
  };
}

/** Removes the claims that depend on any of `nodes`, and any groups that become empty. */
function without(sides: readonly Side[], nodes: ReadonlySet<NodeId>): readonly Side[] {
  return sides
    .map(({ value, claims }) => ({
      value,
      claims: claims.filter((claim) => !claim.nodes.some((node) => nodes.has(node))),
    }))
    .filter(({ claims }) => claims.length > 0);
}

function suspects(sides: readonly Side[]): readonly NodeId[] {
  const nodes = new Set(sides.flatMap(({ claims }) => claims.flatMap((claim) => claim.nodes)));
  return [...nodes].filter((node) => without(sides, new Set([node])).length <= 1).sort();
}
