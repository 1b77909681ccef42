import type { TraceEvent } from '@quorate/shared/trace';
import { insertCrashEvents } from '../../cluster/action-log/crashes.js';
import type { Simulation } from '../../cluster/action-log/simulation.js';
import type { FreePlaygroundControls } from '../index.js';
import { browserPageEnvironment } from './page.js';
import { SimulatedApp } from './simulated-app.js';

/**
 * Event timestamps are corrected for how far the simulation lags behind real time. The correction is updated
 * only once the lag has grown by this much.
 */
const lagToleranceMs = 50;
/**
 * Maximum number of stored measurements of how far the simulation lags behind real time. It covers a few
 * minutes on a slow machine.
 */
const maxLagSamples = 4_096;
/** The application that displays one simulated history (branch) in the playground. */
export class PlaygroundApp extends SimulatedApp {
  readonly simulation: Simulation;
  override readonly playground: FreePlaygroundControls;
  /**
   * History of how far the simulation's clock lags behind the page's clock, with the time at which each value
   * took effect.
   */
  #lagSamples: readonly { readonly fromMs: number; readonly ms: number }[] = [];

  constructor(simulation: Simulation, controls: FreePlaygroundControls) {
    super(simulation.sim.tabs.length, 0, simulation.quorate);
    this.simulation = simulation;
    this.playground = controls;
    super.setObserved('run');
    this.displayTab(simulation.sim, simulation.sim.host);
  }

  /**
   * Subscribes to trace events, after first replaying the buffered events to the listener. Returns an
   * unsubscribe function.
   */
  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const behindMs = this.behindMs();
    listener(
      insertCrashEvents(this.simulation.trace.all).map((event) => ({
        ...event,
        wallMs: event.wallMs + behindMs,
      })),
    );
    return super.onTrace(listener);
  }

  override setObserved(): void {
    // The trace subscription is fixed, because changing the view must not affect the simulation.
  }

  async advance(ms: number): Promise<void> {
    await this.simulation.advance(ms);
    this.hasEnded();
  }

  /** Converts a time on the page's clock to the virtual time that was being displayed then. */
  simulationTimeAt(wallMs: number): number {
    const { page } = this.sim.host.room;
    const delay = this.#lagSamples.findLast(({ fromMs }) => fromMs <= wallMs) ?? this.#lagSamples[0];
    const begunMs = page.wallMs() - this.simulation.nowMs;
    return Math.max(0, Math.min(wallMs - (delay?.ms ?? this.behindMs()) - begunMs, this.simulation.nowMs));
  }

  /**
   * Returns how many ms the simulation lags behind real time. Small increases are ignored, because the value
   * is added to event timestamps and each change distorts their spacing.
   */
  override behindMs(): number {
    const ms = super.behindMs();
    const last = this.#lagSamples.at(-1);
    if (last !== undefined && last.ms <= ms && ms < last.ms + lagToleranceMs) return last.ms;
    this.#lagSamples = [
      ...this.#lagSamples.slice(1 - maxLagSamples),
      { fromMs: browserPageEnvironment.wallMs(), ms },
    ];
    return ms;
  }
}
