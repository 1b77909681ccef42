import { type Index, type RunId, serverInstanceName, Throttle } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { NodeWorkerEnvironment } from './ports.js';
import { TraceWriter } from './trace-writer.js';

/** The minimum interval between the summaries that a node sends to all tabs, in real ms. */
const summaryIntervalMs = (): number => 200;
/**
 * The interval, in real ms, at which trace events are sent to the page while no tab is displaying them. It is
 * long because each batch has a high fixed cost.
 */
const idleFlushIntervalMs = 1_000;

type State = Extract<TraceEvent, { readonly type: 'state' }>;

export type TraceReporterDependencies = Pick<
  NodeWorkerEnvironment,
  'post' | 'clock' | 'wallMs' | 'encodeEvents'
> & {
  readonly incarnation: number;
  /** Returns the number of messages that each fault has affected at this node, by fault id. */
  readonly faultCounts: () => { readonly [fault: string]: number };
  /**
   * Returns a run's most recently decided commands as text (`decided`), and the most frequently broadcast
   * values with their counts (`tally`).
   */
  readonly decidedSummary: (run: RunId) => Pick<State, 'decided' | 'tally'>;
};

/** Reports this node's activity to its page: a summary whenever it changes, and the full trace in chunks. */
export class TraceReporter {
  readonly #context: TraceReporterDependencies;
  readonly #writer: TraceWriter;
  readonly #summaryUpdates: Throttle;
  #events: TraceEvent[] = [];
  /** The latest state reported by the protocol replica that this node runs. */
  #state: State | null = null;
  #applied: { readonly run: RunId; readonly entry: readonly [Index, string] } | null = null;
  #lastSummaryKey = JSON.stringify([null, {}]);
  #isLive = false;
  #isFlushScheduled = false;

  constructor(context: TraceReporterDependencies) {
    const { clock, incarnation, encodeEvents } = context;
    const timers = { after: (ms: number, run: () => void) => clock.schedule(ms, run) };
    this.#context = context;
    this.#writer = new TraceWriter(incarnation, encodeEvents);
    this.#summaryUpdates = new Throttle(() => this.#sendSummaryIfChanged(), summaryIntervalMs, timers);
  }

  addEvents(events: readonly TraceEvent[]): void {
    for (const event of events) {
      this.#events.push(event);
      if (event.instance !== serverInstanceName) continue;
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

  /**
   * Sends this node's state summary again if it has changed. Call it after a change that produces no trace
   * event, such as the removal of a tab from the room.
   */
  refreshSummary(): void {
    this.#summaryUpdates.request();
  }

  /** Sets whether any tab is displaying this node's trace. If one is, events are flushed immediately. */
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
   * Builds the compact summary of this node's state that is sent to all tabs. It omits timers and other
   * details, and adds the last applied entry and the recently decided commands.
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
