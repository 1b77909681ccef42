import { batch, type Signal, signal } from '@preact/signals';
import type { TraceEvent } from '@quorate/runtime/trace';
import type {
  ActiveFault,
  ByzantineNodeInfo,
  ClusterStatus,
  EquivocationEvidence,
  NodeInfo,
  SafetyReport,
} from '../../api/types.js';
import { yieldToEventLoop } from '../../browser/event-loop.js';
import { emptyNodeTable, idleStatus, type NodeTable } from '../../room/observation/index.js';
import type { Cluster, ClusterControl, ClusterRewind, RunIdentity, RunSituation } from '../cluster.js';
import { createControl } from './control.js';
import type { SimulatedNodes, SimulatedRun } from './simulated-run.js';
import { Simulation } from './simulation.js';

/** Minimum virtual time between routine updates of the signals. Each one re-renders many components. */
const updateIntervalMs = 250;
/** Trace events that make the signals update at once. */
const urgentEventTypes: ReadonlySet<TraceEvent['type']> = new Set(['speed', 'started', 'crashed', 'stopped']);
/** Virtual time between two checks of the condition in `advanceUntil`. */
const pollIntervalMs = 5;
const defaultTimeoutMs = 60_000;

export type SimulatedClusterOptions = SimulatedNodes & {
  readonly rewind?: ClusterRewind;
  /** The id of the user's own node. The default is the first node. */
  readonly ownNode?: string | undefined;
  /** A run to continue from its current state. */
  readonly run?: SimulatedRun | null;
};

/**
 * A cluster that runs on the simulator. Its clock is virtual, and moves only in `advance`, `advanceUntil` and
 * `waitFor`. The same options and the same calls always produce the same trace.
 */
export class SimulatedCluster implements Cluster {
  readonly nodes: Signal<readonly NodeInfo[]> = signal([]);
  readonly status: Signal<ClusterStatus> = signal(idleStatus);
  readonly situation: Signal<RunSituation | null> = signal(null);
  readonly faults: Signal<readonly ActiveFault[]> = signal([]);
  readonly byzantineNodes: Signal<readonly ByzantineNodeInfo[]> = signal([]);
  readonly evidence: Signal<readonly EquivocationEvidence[]> = signal([]);
  readonly hasSharedClock = true;
  readonly control: ClusterControl;
  readonly rewind: ClusterRewind | null;
  readonly #simulation: Simulation;
  readonly #listeners = new Set<(events: readonly TraceEvent[]) => void>();
  #updatedAtMs = 0;
  #isStale = false;

  constructor({ rewind, run = null, ...nodes }: SimulatedClusterOptions) {
    const onChange = this.#onChange.bind(this);
    this.#simulation = new Simulation({ ...nodes, isRewindable: rewind !== undefined, onChange }, run);
    this.control = createControl(this.#simulation);
    this.rewind = rewind ?? null;
    this.#updateSignals();
  }

  /** The latest run, even if it has been stopped. */
  get run(): SimulatedRun | null {
    return this.#simulation.run;
  }

  get stoppedRun(): RunIdentity | null {
    const cluster = this.run?.history.cluster;
    if (cluster?.isStopped !== true) return null;
    const { run, protocol, voters, protocolOptions } = cluster.options;
    return { run, protocol: protocol.name, voters, options: protocolOptions };
  }

  /** The id of the user's own node. */
  get ownNode(): string {
    return this.#simulation.self;
  }

  /** A counter that increases whenever a pending call may have settled. */
  get resultCount(): number {
    return this.#simulation.resultCount;
  }

  nowMs(): number {
    return this.#simulation.nowMs;
  }

  readStatus(): ClusterStatus {
    return this.#simulation.status();
  }

  readNodes(run: string | null): NodeTable {
    const observer = this.#simulation.active?.observer;
    return observer?.run.id === run ? observer.readNodes() : emptyNodeTable;
  }

  safety(): SafetyReport | null {
    return this.#simulation.active?.observer.safety() ?? null;
  }

  trace(since?: number): readonly TraceEvent[] {
    return this.#simulation.trace(since);
  }

  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    if (this.run !== null) listener(this.run.history.trace.all);
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Advances virtual time, which passes even while the run is paused. */
  advance(ms: number): void {
    this.#simulation.advance(ms);
  }

  /** Advances virtual time until the condition holds. Throws if that takes longer than `timeoutMs`. */
  advanceUntil(condition: () => boolean, timeoutMs = defaultTimeoutMs): void {
    const deadlineMs = this.nowMs() + timeoutMs;
    while (!condition()) {
      if (this.nowMs() >= deadlineMs) throw new Error(`the condition was not met within ${timeoutMs} ms`);
      this.advance(pollIntervalMs);
    }
  }

  /**
   * Advances virtual time until the promise `call` settles, and returns its result. The promise may await
   * several requests to this cluster in sequence. Throws if it takes longer than `timeoutMs`.
   */
  async waitFor<Result>(call: Promise<Result>, timeoutMs = defaultTimeoutMs): Promise<Result> {
    const simulation = this.#simulation;
    const deadlineMs = this.nowMs() + timeoutMs;
    const settled = Promise.allSettled([call]);
    // A new task starts only after all promise callbacks have run, so the call is then waiting for a result.
    while ((await Promise.race([settled, yieldToEventLoop()])) === undefined) {
      if (this.nowMs() >= deadlineMs) throw new Error(`the call did not settle within ${timeoutMs} ms`);
      const { resultCount } = simulation;
      simulation.advance(deadlineMs - this.nowMs(), () => simulation.resultCount > resultCount);
    }
    return call;
  }

  /** Hands the run over to another cluster. This one keeps its last state, and its pending requests fail. */
  detach(): void {
    this.#simulation.detach();
  }

  #onChange(events: readonly TraceEvent[], isAction: boolean): void {
    this.#isStale ||= isAction || events.length > 0;
    const isUrgent =
      isAction || this.status.peek().paused || events.some(({ type }) => urgentEventTypes.has(type));
    if (this.#isStale && (isUrgent || this.nowMs() - this.#updatedAtMs >= updateIntervalMs))
      this.#updateSignals();
    if (events.length > 0) for (const listener of this.#listeners) listener(events);
  }

  #updateSignals(): void {
    const { identities, self, active } = this.#simulation;
    const nodes = identities.map(({ id, name }): NodeInfo => {
      const nodeState = active === null ? 'idle' : active.cluster.node(id).up ? 'running' : 'crashed';
      const link = id === self ? 'self' : 'direct';
      return { id, name, self: id === self, watching: false, link, presence: 'here', nodeState };
    });
    const byzantineNodes = (active?.cluster.behaviours ?? []).map(
      ({ node, strategy, play, revealed, ended }) => ({
        node,
        strategy,
        ...(play && { play }),
        revealed,
        ended,
        canEnd: !ended,
      }),
    );
    const setup = this.run?.setup;
    this.#isStale = false;
    this.#updatedAtMs = this.nowMs();
    batch(() => {
      this.status.value = this.readStatus();
      setIfChanged(this.nodes, nodes);
      if (this.situation.peek()?.situation !== setup?.situation)
        this.situation.value = setup?.situation
          ? { situation: setup.situation, players: setup.voters }
          : null;
      setIfChanged(this.faults, active?.observer.faults() ?? []);
      setIfChanged(this.byzantineNodes, byzantineNodes);
      if (active !== null) this.evidence.value = active.observer.evidence;
    });
  }
}

/** Sets a signal that holds plain data, unless its contents would stay the same. */
function setIfChanged<Value>(target: Signal<Value>, value: Value): void {
  if (JSON.stringify(target.peek()) !== JSON.stringify(value)) target.value = value;
}
