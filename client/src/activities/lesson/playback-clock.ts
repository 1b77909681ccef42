import { yieldToEventLoop } from '../../browser/event-loop.js';
import type { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import type { StageClock } from '../stage/stage.js';
import { setUpSpeed } from '../stage/start.js';
import { Frame, frameIntervalMs } from './frame.js';

const tickMs = 10;
const pausePollMs = 100;
/** Maximum time that playback catches up on after the tab was hidden or the machine was busy. */
const maxCatchUpMs = 100;
/** Virtual time after which a call to the cluster is assumed never to settle. */
const callTimeoutMs = 120_000;

/**
 * Advances a simulated cluster for a lesson. It can record slow motion or play it in real time, and skips
 * everything else. Virtual time takes the same steps either way, so a replay gives the same trace.
 */
export class PlaybackClock implements StageClock {
  /** Whether slow motion is played in real time. */
  isAnimated = false;
  /** Whether the animation is paused. Playback without animation ignores it. */
  isPaused = false;
  /** Total real time that the slow motion so far takes if it is played, in ms. */
  slowMotionMs = 0;
  readonly #cluster: SimulatedCluster;
  #tickDueMs = 0;
  #frames: Frame[] | null = null;
  #nextFrameMs = 0;

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  /** Runs a script, and returns the frames of its slow motion, followed by its final state. */
  async record(script: () => Promise<unknown>): Promise<readonly Frame[]> {
    const frames: Frame[] = [];
    this.#frames = frames;
    try {
      await script();
      return [...frames, new Frame(this.#cluster, frames.at(-1))];
    } finally {
      this.#frames = null;
    }
  }

  async advance(ms: number): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= tickMs) {
      const stepMs = Math.min(tickMs, leftMs);
      const { paused, speed } = this.#cluster.status.peek();
      if (!paused && speed < 1) {
        if (speed > setUpSpeed) this.#recordFrameIfDue();
        this.slowMotionMs += stepMs;
        if (this.isAnimated) await this.#waitInRealTime(stepMs);
      }
      this.#cluster.advance(stepMs);
    }
  }

  async waitFor<Result>(call: Promise<Result>): Promise<Result> {
    const settled = Promise.allSettled([call]);
    let checkedCount = -1;
    for (let waitedMs = 0; waitedMs < callTimeoutMs; waitedMs += tickMs) {
      // A new task starts only after all promise callbacks have run, so the call is then waiting for a result.
      // A task takes much longer than a tick's simulation, so yield only after a new result.
      const maySettle = checkedCount !== this.#cluster.resultCount;
      checkedCount = this.#cluster.resultCount;
      if (maySettle && (await Promise.race([settled, yieldToEventLoop()])) !== undefined) return call;
      await this.advance(tickMs);
    }
    throw new Error(`the call did not settle within ${callTimeoutMs} ms`);
  }

  #recordFrameIfDue(): void {
    if (this.slowMotionMs < this.#nextFrameMs) return;
    this.#nextFrameMs = this.slowMotionMs + frameIntervalMs;
    this.#frames?.push(new Frame(this.#cluster, this.#frames.at(-1)));
  }

  async #waitInRealTime(ms: number): Promise<void> {
    const nowMs = performance.now();
    this.#tickDueMs = Math.max(this.#tickDueMs, nowMs - maxCatchUpMs) + ms;
    if (this.#tickDueMs > nowMs) await new Promise((resolve) => setTimeout(resolve, this.#tickDueMs - nowMs));
    while (this.isPaused && this.isAnimated) await new Promise((resolve) => setTimeout(resolve, pausePollMs));
  }
}
