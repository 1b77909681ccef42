import type { ClockAssumptions, NodeId } from '@quorate/protocols/core';
import { anyNodeWildcard, clockRateRange, type FaultWithId } from '../../faults/index.js';
import type { ClusterClock } from './cluster-clock.js';

/** Applies injected clock faults to one node's local clock. Its processes are not notified. */
export class ClockFaults {
  private readonly self: NodeId;
  private readonly clock: ClusterClock;
  /**
   * Ids of the clock faults already applied, so that each makes the clock jump only once. Null until the node
   * receives its first list of faults.
   */
  private applied: ReadonlySet<string> | null = null;
  private rate = 1;
  private baseRate = 1;
  private drift = 1;

  constructor(self: NodeId, clock: ClusterClock) {
    this.self = self;
    this.clock = clock;
  }

  /** Returns whether the faults make this clock lag behind a correct one by more than `bound` allows. */
  isSlowerThan(bound: ClockAssumptions | null): boolean {
    return bound !== null && this.rate < 1 / (1 + bound.driftPercent / 100);
  }

  /** Sets the rate that the clock has without faults. */
  setBaseRate(baseRate: number): void {
    this.baseRate = baseRate;
    this.updateSpeed();
  }

  /** Sets a further factor of the clock's rate, which `isSlowerThan` ignores. */
  setDrift(drift: number): void {
    this.drift = drift;
    this.updateSpeed();
  }

  replace(entries: readonly FaultWithId[]): void {
    let rate = 1;
    const done = new Set<string>();
    for (const { id, fault } of entries) {
      if (fault.kind !== 'clock' || (fault.node !== this.self && fault.node !== anyNodeWildcard)) continue;
      rate *= fault.rate;
      if (fault.clockOffsetMs !== 0 && this.applied?.has(id) === false) this.clock.move(fault.clockOffsetMs);
      done.add(id);
    }
    this.applied = done;
    // An unbounded product can underflow to 0, or put timers outside the range of times that trace events allow.
    this.rate = Math.min(Math.max(rate, clockRateRange.min), clockRateRange.max);
    this.updateSpeed();
  }

  private updateSpeed(): void {
    const speed = this.rate * this.baseRate * this.drift;
    if (speed !== this.clock.speed) this.clock.setSpeed(speed);
  }
}
