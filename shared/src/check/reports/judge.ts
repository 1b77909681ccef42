import { broadcastName, type NodeId, type ReportRule, serverInstance } from '../../core/index.js';
import type { TraceEvent } from '../../trace/index.js';
import { Claims, type EventRef, type Side } from './claims.js';
import { FreshReads } from './fresh-reads.js';
import { beginAnew, rememberDelivered, type Track, Tracks } from './tracks.js';

/** Reports that can't all be true. `subject`: the reign, index, life or broadcast that they are about. */
export type Break = {
  readonly subject: string;
  /** What was said, and by whom; the values are the rule's: a node, a digest, a number. */
  readonly sides: readonly {
    readonly value: string;
    readonly nodes: readonly NodeId[];
    readonly event: EventRef;
  }[];
  /** Each of these alone, left out, takes the contradiction away: "broken, unless X's reports are false". */
  readonly unless: readonly NodeId[];
};

export type RuleVerdict = {
  readonly rule: string;
  readonly sentence: string;
  readonly kind: ReportRule['kind'];
  /**
   * `untold`: no report that it can be told from has come yet, or so many liars are left out that none is left to be held against another.
   * `holds`: none that has come contradicts another.
   */
  readonly verdict: 'holds' | 'broken' | 'untold';
  /** How many reports were judged, and how many subjects were forgotten meanwhile, since there is room for so many. */
  readonly told: number;
  readonly forgotten: number;
  /** How many subjects there are reports on that can't all be true, and the first of them. */
  readonly count: number;
  readonly breaks: readonly Break[];
  /** Each of these alone, left out, makes the whole rule hold. */
  readonly unless: readonly NodeId[];
};

export type Safety = {
  readonly rules: readonly RuleVerdict[];
  /** Reports that are missing: no verdict `holds` is complete then. */
  readonly missing: number;
  /** Nodes whose reports count. */
  readonly reporters: number;
};

/** Breaks of one rule that a verdict carries. */
const breaksShown = 4;
/** Deliveries that stand for one another are looked for among the newest of a life, as many as `Claims` keeps. */
type Ruled = { readonly rule: ReportRule; readonly claims: Claims };

/**
 * Holds the reports of all nodes of one run against each other, as they come, and says which rules they show to be broken.
 * Those of one life must come in their order; across lives and nodes any order will do. Keeps at most `claimsMax` claims a
 * rule. It believes whoever is not named as a liar when it is asked, so a liar that is revealed later changes what it says.
 */
export class ReportJudge {
  readonly #rules: readonly Ruled[];
  readonly #tracks = new Tracks();
  readonly #reads = new FreshReads();
  readonly #heir: NodeId | null;

  /** `heir`: the node that began this run with what it had kept of another. */
  constructor(rules: readonly ReportRule[], heir: NodeId | null = null) {
    this.#heir = heir;
    this.#rules = rules.map((rule) => ({ rule, claims: new Claims() }));
  }

  /** `heardMs`: when it arrived, by this page's wall clock. Without it nothing is said about which of two machines did something first. */
  take(event: TraceEvent, heardMs: number | null = null): void {
    const track = this.#tracks.of(event);
    // Anybody may tell that a message to its server, which it does not have, was lost.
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
    // What came before is told already, and what is missing may have been anything.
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

  /** What a node shows of itself proves nothing to be missing: it is left out where much is told. */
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

  /** What the reports show, without those of `liars`. */
  verdict(liars: ReadonlySet<NodeId>): Safety {
    const reporters = this.#tracks.reporters(liars).size;
    const isAlone = liars.size > 0 && reporters < 2;
    const rules = this.#rules
      .map((ruled) =>
        ruled.rule.kind === 'fresh-reads' ? this.#reads.verdict(ruled.rule, liars) : verdictOf(ruled, liars),
      )
      .map((rule) => (isAlone && rule.verdict === 'holds' ? { ...rule, verdict: 'untold' as const } : rule));
    return { rules, missing: this.#tracks.missing(liars), reporters };
  }
}

function judge({ rule, claims }: Ruled, event: TraceEvent, track: Track): void {
  const at = refOf(event);
  const say = (subject: string, value: string, nodes: readonly NodeId[] = [event.node]): void =>
    claims.add(subject, value, { nodes, event: at });
  const life = `${event.node} ${event.life}`;
  /** Two reports of one life that can't both be true: they need each other, and one node to lie. */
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
  // What an earlier life delivered is told once more, and delivered once all the same.
  if (event.isRecovered) return;
  // Each delivery is an event of its own: two of them are two things said of what can be only one. The same node says both.
  if (rule.kind === 'delivered-once') return say(`${event.node} ${event.life} ${name}`, `${event.seq}`);
  claims.count();
  const before = track.delivered.get(originOf(event));
  if (before !== undefined && event.sequence < before.value) contradict(before, event.sequence);
}

/** After it was judged: what the next events of this life are held against. */
function follow(track: Track, event: TraceEvent): void {
  const at = refOf(event);
  if (event.type === 'started') beginAnew(track);
  else if (event.type === 'applied') track.applied = { value: event.last, event: at };
  // Its entries are left out: the index is applied at once.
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
    verdict: broken.length > 0 ? 'broken' : claims.told === 0 ? 'untold' : 'holds',
    told: claims.told,
    forgotten: claims.forgotten,
    count: broken.length,
    breaks: broken.slice(0, breaksShown),
    unless: (first?.unless ?? []).filter((node) => others.every(({ unless }) => unless.includes(node))),
  };
}

/** What is said by others than these; sides that nobody takes any more are none. */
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
