import { Coalesced, type Index, type RunId, serverInstance } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { LabWorkerPorts } from './ports.js';
import { TraceWriter } from './trace-writer.js';

/** The minimum interval between the summaries that a node sends to all tabs, in real ms. */
const headlinesEveryMs = (): number => 200;
/**
 * The flush interval, in real ms, for a trace without a live reader. Encoding and posting a chunk costs more
 * than its events do.
 */
const unreadEveryMs = 1_000;

type State = Extract<TraceEvent, { readonly type: 'state' }>;

export type TraceTellerContext = Pick<LabWorkerPorts, 'post' | 'clock' | 'wallMs' | 'encodeEvents'> & {
  readonly life: number;
  /** Returns the number of messages that each fault has affected at this node, by fault id. */
  readonly touched: () => { readonly [fault: string]: number };
  /** Returns a run's most recently decided commands and their tally, as text. */
  readonly words: (run: RunId) => Pick<State, 'decided' | 'tally'>;
};

/** Reports this node's activity to its page: a summary whenever it changes, and the full trace in chunks. */
export class TraceTeller {
  readonly #context: TraceTellerContext;
  readonly #writer: TraceWriter;
  readonly #telling: Coalesced;
  #events: TraceEvent[] = [];
  /** The latest state event of the server instance. A node takes part in only one run at a time. */
  #state: State | null = null;
  #applied: { readonly run: RunId; readonly entry: readonly [Index, string] } | null = null;
  #told = JSON.stringify([null, {}]);
  #isRead = false;
  #isDue = false;

  constructor(context: TraceTellerContext) {
    const { clock, life, encodeEvents } = context;
    const timers = { after: (ms: number, run: () => void) => clock.schedule(ms, run) };
    this.#context = context;
    this.#writer = new TraceWriter(life, encodeEvents);
    this.#telling = new Coalesced(() => this.#tellNewest(), headlinesEveryMs, timers);
  }

  takeEvents(events: readonly TraceEvent[]): void {
    for (const event of events) {
      this.#events.push(event);
      if (event.instance !== serverInstance) continue;
      if (event.type === 'state') this.#state = event;
      if (event.type === 'applied') this.#applied = { run: event.run, entry: [event.last, event.digest] };
    }
    // Evidence of equivocation is sent to all tabs without delay.
    const evidence = events.filter(({ type }) => type === 'evidence');
    if (evidence.length > 0) this.#tell(evidence);
    this.#telling.ask();
    if (this.#isRead) this.flush();
    else this.#flushLater();
  }

  /** Sends the summary again if it has changed without an event, as the tally does when a tab is removed. */
  refreshSummary(): void {
    this.#telling.ask();
  }

  /** Sets whether the trace has a live reader. If it has, events are flushed immediately. */
  read(isRead: boolean): void {
    this.#isRead = isRead;
    if (isRead) this.flush();
  }

  /** Sends the buffered events to the page. */
  flush(): void {
    if (this.#events.length === 0) return;
    const { post, wallMs } = this.#context;
    post({ type: 'trace', chunk: this.#writer.write(this.#events, wallMs()) });
    this.#events = [];
  }

  #flushLater(): void {
    if (this.#isDue) return;
    this.#isDue = true;
    this.#context.clock.schedule(unreadEveryMs, () => {
      this.#isDue = false;
      this.flush();
    });
  }

  #tellNewest(): void {
    const summary = this.#summary();
    const news = JSON.stringify([summary && partsOf(summary), this.#context.touched()]);
    if (news === this.#told) return;
    this.#told = news;
    this.#tell(summary === null ? [] : [summary]);
  }

  /**
   * Builds the summary from the latest state. It adds the fields needed by tabs that do not follow the trace,
   * and omits those that only the inspector shows.
   */
  #summary(): State | null {
    if (this.#state === null) return null;
    const { progress: _, slots: __, ...observation } = this.#state.observation;
    const { run } = this.#state;
    const applied = this.#applied?.run === run ? { applied: this.#applied.entry } : {};
    return { ...this.#state, observation, timers: {}, ...applied, ...this.#context.words(run) };
  }

  #tell(events: readonly TraceEvent[]): void {
    this.#context.post({ type: 'headlines', events, touched: this.#context.touched() });
  }
}

/**
 * Returns the fields whose change triggers a new summary. Counters are excluded, because heartbeats change
 * them constantly.
 */
function partsOf({ run, observation, applied, decided, tally }: State): readonly unknown[] {
  const { role, reign, leader, lastIndex, commitIndex, appliedIndex, voters, incoming, learners } =
    observation;
  const standing = [role, reign, leader, lastIndex, commitIndex, appliedIndex, voters, incoming, learners];
  return [run, applied, decided, tally, ...standing];
}
