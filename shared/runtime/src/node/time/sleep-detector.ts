import {
  clockStallThresholdMs,
  minSleepDetectionSpeed,
  sleepCheckIntervalMs,
  sleepThresholdMs,
} from '../limits.js';
import type { Clock } from '../ports.js';
import type { CancelCallback, ClusterClock } from './cluster-clock.js';

/**
 * Detects that the machine slept, so that a leader can stop trusting its lease. It checks the date as well as
 * the monotonic clock, because the latter may stop during sleep.
 */
export class SleepDetector {
  private readonly machineClock: Clock;
  private readonly clusterClock: ClusterClock;
  private readonly onSleep: (byMs: number) => void;
  private lastSeenMs: number;
  private lastDateMs: number;
  private cancelWatchdog: CancelCallback | null = null;

  /** `onSleep` receives the length of the sleep in cluster ms. */
  constructor(machineClock: Clock, clusterClock: ClusterClock, onSleep: (byMs: number) => void) {
    this.machineClock = machineClock;
    this.clusterClock = clusterClock;
    this.onSleep = onSleep;
    this.lastSeenMs = machineClock.nowMs();
    this.lastDateMs = machineClock.dateMs();
  }

  /** Calls `onSleep` if the machine has slept since the last check, unless the cluster is paused. */
  check(): void {
    const [nowMs, dateMs] = [this.machineClock.nowMs(), this.machineClock.dateMs()];
    const passedMs = nowMs - this.lastSeenMs;
    const unseenMs = Math.max(0, dateMs - this.lastDateMs - passedMs);
    this.lastSeenMs = nowMs;
    this.lastDateMs = dateMs;
    const { paused, speed } = this.clusterClock;
    if (paused) return;
    if (passedMs * this.detectionSpeed <= sleepThresholdMs && unseenMs <= clockStallThresholdMs) return;
    this.onSleep((passedMs + unseenMs) * speed);
  }

  /**
   * Restarts sleep detection from the current time. Periodic checks run only if `isActive` is set and the
   * cluster is not paused.
   */
  reset(isActive: boolean): void {
    [this.lastSeenMs, this.lastDateMs] = [this.machineClock.nowMs(), this.machineClock.dateMs()];
    this.stop();
    if (isActive && !this.clusterClock.paused) this.scheduleWatchdog();
  }

  /** Stops the periodic checks. */
  stop(): void {
    this.cancelWatchdog?.();
    this.cancelWatchdog = null;
  }

  private get detectionSpeed(): number {
    return Math.max(minSleepDetectionSpeed, this.clusterClock.speed);
  }

  private scheduleWatchdog(): void {
    const afterMs = sleepCheckIntervalMs / Math.min(1, this.detectionSpeed);
    const cancel = this.machineClock.schedule(afterMs, () => {
      this.check();
      // The check may have caused a `stop` or a `reset`.
      if (this.cancelWatchdog === cancel) this.scheduleWatchdog();
    });
    this.cancelWatchdog = cancel;
  }
}
