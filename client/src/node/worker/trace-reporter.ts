import { type Index, type RunId, serverInstance, Throttle } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { NodeWorkerPorts } from './ports.js';
import { TraceWriter } from './trace-writer.js';

/** The minimum interval between the summaries that a node sends to all tabs, in real ms. */
const summaryIntervalMs = (): number => 200;
/**
 * The flush interval, in real ms, for a trace without a live reader. Encoding and posting a chunk costs more
 * than its events do.
 */
const idleFlushIntervalMs = 1_000;

type State = Extract<TraceEvent, { readonly type: 'state' }>;

export type TraceReporterContext = Pick<NodeWorkerPorts, 'post' | 'clock' | 'wallMs' | 'encodeEvents'> & {
  readonly incarnation: number;
  /** Returns the number of messages that each fault has affected at this node, by fault id. */
  readonly faultCounts: () => { readonly [fault: string]: number };
  /** Returns a run's most recently decided commands and their tally, as text. */
  readonly decidedSummary: (run: RunId) => Pick<State, 'decided' | 'tally'>;
};

/** Reports this node's activity to its page: a summary whenever it changes, and the full trace in chunks. */
export class TraceReporter {
  readonly #context: TraceReporterContext;
  readonly #writer: TraceWriter;
  readonly #summaryUpdates: Throttle;
  #events: TraceEvent[] = [];
  /** The latest state event of the server instance. A node takes part in only one run at a time. */
  #state: State | null = null;
  #applied: { readonly run: RunId; readonly entry: readonly [Index, string] } | null = null;
  #lastSummaryKey = JSON.stringify([null, {}]);
  #isLive = false;
  #isFlushScheduled = false;

  constructor(context: TraceReporterContext) {
    const { clock, incarnation, encodeEvents } = context;
    const timers = { after: (ms: number, run: () => void) => clock.schedule(ms, run) };
    this.#context = context;
    this.#writer = new TraceWriter(incarnation, encodeEvents);
    this.#summaryUpdates = new Throttle(() => this.#sendSummaryIfChanged(), summaryIntervalMs, timers);
  }

  addEvents(events: readonly TraceEvent[]): void {
    for (const event of events) {
      this.#events.push(event);
      if (event.instance !== serverInstance) continue;
      if (event.type === 'state') this.#state = event;
      if (event.type === 'applied') this.#applied = { run: event.run, entry: [event.last, event.digest] };
    }
    // Evidence of equivocation is sent to all tabs without delay.
    const evidence = events.filter(({ type }) => type === 'evidence');
    if (evidence.length > 0) this.#postSummary(evidence);
    this.#summaryUpdates.request();
    if (this.#isLive) this.flush();
    else this.#flushLater();
  }

  /** Sends the summary again if it has changed without an event, as the tally does when a tab is removed. */
  refreshSummary(): void {
    this.#summaryUpdates.request();
  }

  /** Sets whether the trace has a live reader. If it has, events are flushed immediately. */
  setLive(isLive: boolean): void {
    this.#isLive = isLive;
    if (isLive) this.flush();
  }

  /** Sends the buffered events to the page. */
  flush(): void {
    if (this.#events.length === 0) return;
    const { post, wallMs } = this.#context;
    post({ type: 'trace', chunk: this.#writer.write(this.#events, wallMs()) });
    this.#events = [];
  }

  #flushLater(): void {
    if (this.#isFlushScheduled) return;
    this.#isFlushScheduled = true;
    this.#context.clock.schedule(idleFlushIntervalMs, () => {
      this.#isFlushScheduled = false;
      this.flush();
    });
  }

  #sendSummaryIfChanged(): void {
    const summary = this.#summary();
    const key = JSON.stringify([summary && significantFields(summary), this.#context.faultCounts()]);
    if (key === this.#lastSummaryKey) return;
    this.#lastSummaryKey = key;
    this.#postSummary(summary === null ? [] : [summary]);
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
    return { ...this.#state, observation, timers: {}, ...applied, ...this.#context.decidedSummary(run) };
  }

  #postSummary(events: readonly TraceEvent[]): void {
    this.#context.post({ type: 'summary', events, faultCounts: this.#context.faultCounts() });
  }
}

/**
 * Returns the fields whose change triggers a new summary. Counters are excluded, because heartbeats change
 * them constantly.
 */
function significantFields({ run, observation, applied, decided, tally }: State): readonly unknown[] {
  const { role, epoch, leader, lastIndex, commitIndex, appliedIndex, voters, incoming, learners } =
    observation;
  const fields = [role, epoch, leader, lastIndex, commitIndex, appliedIndex, voters, incoming, learners];
  return [run, applied, decided, tally, ...fields];
}
