import type { TimerPosition } from '../core/index.js';
import type { CancelCallback, ClusterClock } from './time/cluster-clock.js';

/**
 * The saved form of the requests that wait for a paused cluster to resume. Each comes with its position in
 * the timer queue, which preserves their order.
 */
export type PausedRequestsCheckpoint<Request> = readonly (readonly [request: Request, at: TimerPosition])[];

/**
 * Holds user requests that were submitted while the cluster was paused, and dispatches them when it resumes.
 */
export class PausedRequests<Request> {
  private readonly clock: ClusterClock;
  private readonly dispatch: (request: Request) => void;
  private readonly timers = new Map<Request, CancelCallback>();

  constructor(clock: ClusterClock, dispatch: (request: Request) => void) {
    this.clock = clock;
    this.dispatch = dispatch;
  }

  add(request: Request): void {
    const cancel = this.clock.schedule(0, () => this.release(request));
    this.timers.set(request, cancel);
  }

  checkpoint(): PausedRequestsCheckpoint<Request> {
    return [...this.timers].flatMap(([request, cancel]) => {
      const at = this.clock.positionOf(cancel);
      return at === null ? [] : [[request, at] as const];
    });
  }

  restore(checkpoint: PausedRequestsCheckpoint<Request>): void {
    for (const [request, at] of checkpoint) {
      const cancel = this.clock.scheduleAt(at, () => this.release(request));
      this.timers.set(request, cancel);
    }
  }

  private release(request: Request): void {
    this.timers.delete(request);
    this.dispatch(request);
  }
}
