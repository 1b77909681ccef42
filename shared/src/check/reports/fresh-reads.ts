import type { NodeId, ReportRule } from '../../core/index.js';
import type { TraceEvent } from '../../trace/index.js';
import type { EventRef } from './claims.js';
import type { RuleVerdict } from './judge.js';

/**
 * A read is stale only if another node reported a higher index at least this much earlier. The margin is
 * needed because clocks are compared by the arrival times of reports.
 */
const marginMs = 500;
const readsMax = 64;
const decidedMax = 4_096;
const staleMax = 64;
const breaksShown = 4;

type Told = {
  readonly index: number;
  readonly event: EventRef /** Time on this page's wall clock. */;
  readonly atMs: number;
};
type Read = Told & { readonly client: NodeId };

/**
 * Detects stale lease reads by comparing each read's index with how far other nodes had applied the log by
 * then.
 */
export class FreshReads {
  /**
   * Offset from each node's wall clock to this page's, estimated by treating the smallest observed delay as
   * zero. If a clock has since stopped, as during sleep, reads appear earlier than they were, which cannot
   * cause a false violation.
   */
  readonly #offsets = new Map<NodeId, number>();
  /**
   * Each new highest applied index, with its first report and the time of receipt, which is an upper bound on
   * when it was applied.
   */
  #decided: Told[] = [];
  /** Reads that may still turn out to be stale when other nodes' reports arrive. */
  #open: Read[] = [];
  readonly #stale: { readonly read: Read; readonly decided: Told }[] = [];
  #count = 0;
  #told = 0;

  /** Processes a report that arrived at `receivedMs` on this page's wall clock. */
  take({ note }: { readonly note: string }, event: TraceEvent, heardMs: number): void {
    const { node, life, seq, wallMs } = event;
    const offset = Math.min(heardMs - wallMs, this.#offsets.get(node) ?? Number.POSITIVE_INFINITY);
    this.#offsets.set(node, offset);
    const at = { node, life, seq, wallMs };
    if (event.type === 'applied' && event.last > (this.#decided.at(-1)?.index ?? 0)) {
      const told = { index: event.last, event: at, atMs: heardMs };
      this.#decided = [...this.#decided.slice(1 - decidedMax), told];
    } else if (event.type === 'note' && event.code === note) {
      this.#told += 1;
      const about = { index: Number(event.data['index']), client: `${event.data['client']}` };
      this.#open = [...this.#open.slice(1 - readsMax), { ...about, event: at, atMs: wallMs + offset }];
    } else return;
    this.#open = this.#open.filter((read) => !this.#isStale(read));
  }

  #isStale(read: Read): boolean {
    const decided = this.#decided.find(({ index }) => index > read.index);
    if (decided === undefined || read.atMs - decided.atMs < marginMs) return false;
    this.#count += 1;
    if (this.#stale.length < staleMax) this.#stale.push({ read, decided });
    return true;
  }

  verdict(rule: ReportRule, liars: ReadonlySet<NodeId>): RuleVerdict {
    const found = this.#stale.filter(
      ({ read, decided }) => !liars.has(read.event.node) && !liars.has(decided.event.node),
    );
    const breaks = found.slice(0, breaksShown).map(({ read, decided }) => ({
      subject: read.client,
      sides: [read, decided].map(({ index, event }) => ({ value: `${index}`, nodes: [event.node], event })),
      unless: [read.event.node, decided.event.node],
    }));
    return {
      rule: rule.name,
      sentence: rule.sentence,
      kind: rule.kind,
      verdict: found.length > 0 ? 'broken' : this.#told === 0 ? 'unchecked' : 'holds',
      told: this.#told,
      forgotten: 0,
      count: found.length < this.#stale.length ? found.length : this.#count,
      breaks,
      unless: [],
    };
  }
}
