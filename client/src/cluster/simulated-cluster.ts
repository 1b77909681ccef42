import { computed } from '@preact/signals';
import type { TraceEvent } from '@quorate/shared/trace';
import type { ClusterStatus, SafetyReport } from '../api/types.js';
import { browserPageEnvironment } from '../room/browser/page.js';
import type { RoomSignals } from '../room/index.js';
import type { Cluster, ClusterControl, ClusterRewind } from './cluster.js';
import { LiveCluster } from './live-cluster.js';

/** Timestamps are corrected for the simulation's lag. The correction changes once the lag grows this much. */
const lagToleranceMs = 50;
/** Maximum number of stored measurements of the lag. It covers a few minutes on a slow machine. */
const maxLagSamples = 4_096;

export type SimulatedClusterOptions = {
  readonly rewind?: ClusterRewind;
  /** Returns the events so far, which each new trace listener receives first. */
  readonly history?: () => readonly TraceEvent[];
  /** True if Byzantine nodes are never secret, as in a challenge. */
  readonly revealsByzantineNodes?: boolean;
};

/**
 * A cluster that is simulated in this page, as seen from one tab of a simulated room. The simulation lags
 * behind real time on a slow machine, so `onTrace` shifts timestamps to the page's clock.
 */
export class SimulatedCluster implements Cluster {
  readonly nodes: Cluster['nodes'];
  readonly status: Cluster['status'];
  readonly faults: Cluster['faults'];
  readonly byzantineNodes: Cluster['byzantineNodes'];
  readonly evidence: Cluster['evidence'];
  readonly hasSharedClock = true;
  readonly control: ClusterControl;
  readonly rewind: ClusterRewind | null;
  readonly #room: RoomSignals;
  readonly #tab: LiveCluster;
  readonly #history: SimulatedClusterOptions['history'];
  /** The history of the lag, with the page's time at which each value took effect. */
  #lagSamples: readonly { readonly fromMs: number; readonly ms: number }[] = [];
  #deferred: ((behindMs: number) => void)[] | null = null;

  constructor(room: RoomSignals, { rewind, history, revealsByzantineNodes }: SimulatedClusterOptions = {}) {
    const tab = new LiveCluster(room);
    this.#room = room;
    this.#tab = tab;
    this.#history = history;
    this.nodes = tab.nodes;
    this.status = tab.status;
    this.faults = tab.faults;
    this.byzantineNodes =
      revealsByzantineNodes === true
        ? computed(() => tab.byzantineNodes.value.map((each) => ({ ...each, revealed: true })))
        : tab.byzantineNodes;
    this.evidence = tab.evidence;
    this.control = tab.control;
    this.rewind = rewind ?? null;
  }

  nowMs(): number {
    return this.#tab.nowMs();
  }

  readStatus(): ClusterStatus {
    return this.#tab.readStatus();
  }

  safety(): SafetyReport | null {
    return this.#tab.safety();
  }

  trace(since?: number): readonly TraceEvent[] {
    return this.#tab.trace(since);
  }

  onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const emit = (events: readonly TraceEvent[], behindMs: number): void =>
      listener(events.map((event) => ({ ...event, wallMs: event.wallMs + behindMs })));
    if (this.#history !== undefined) emit(this.#history(), this.behindMs());
    return this.#tab.onTrace((events) => {
      if (this.#deferred === null) emit(events, this.behindMs());
      else this.#deferred.push((behindMs) => emit(events, behindMs));
    });
  }

  /**
   * Calls `run`, which advances the simulation faster than real time. Trace events are held back until it
   * ends, so that their timestamps do not depend on this machine's speed.
   */
  async fastForward(run: () => Promise<unknown>): Promise<void> {
    const deferred: ((behindMs: number) => void)[] = [];
    this.#deferred = deferred;
    try {
      await run();
    } finally {
      this.#deferred = null;
    }
    const behindMs = this.behindMs();
    for (const emit of deferred) emit(behindMs);
  }

  /**
   * Returns how many ms the simulation lags behind real time. Small increases are ignored, because the value
   * is added to event timestamps and each change distorts their spacing.
   */
  behindMs(): number {
    const nowMs = browserPageEnvironment.wallMs();
    const ms = nowMs - (this.#room.wallMs() ?? nowMs);
    const last = this.#lagSamples.at(-1);
    if (last !== undefined && last.ms <= ms && ms < last.ms + lagToleranceMs) return last.ms;
    this.#lagSamples = [...this.#lagSamples.slice(1 - maxLagSamples), { fromMs: nowMs, ms }];
    return ms;
  }

  /** Returns how many ms the simulation lagged behind at an earlier time on the page's clock. */
  behindMsAt(wallMs: number): number {
    const sample = this.#lagSamples.findLast(({ fromMs }) => fromMs <= wallMs) ?? this.#lagSamples[0];
    return sample?.ms ?? this.behindMs();
  }
}
