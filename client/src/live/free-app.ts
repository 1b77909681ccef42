import type { TraceEvent } from '@quorate/shared/trace';
import { withCrashes } from '../course/crashes.js';
import type { Play } from '../course/play.js';
import type { FreeLab } from '../views/index.js';
import { browserPage } from './page.js';
import { SoloApp } from './solo-app.js';

/**
 * Additional lag behind real time that is tolerated before the offset applied to event timestamps is updated.
 */
const steadyMs = 50;
/**
 * Maximum number of lag samples, enough for a few minutes on a machine that cannot keep up with the
 * simulation.
 */
const delaysMax = 4_096;
/** The application that displays one branch of the playground. */
export class FreeApp extends SoloApp {
  readonly play: Play;
  override readonly lab: FreeLab;
  /**
   * History of how far the simulation's clock lags behind the page's clock, with the time at which each value
   * took effect.
   */
  #delays: readonly { readonly fromMs: number; readonly ms: number }[] = [];

  constructor(play: Play, lab: FreeLab) {
    super(play.lesson.tabs.length, 0, play.quorate);
    this.play = play;
    this.lab = lab;
    super.look('run');
    this.see(play.lesson, play.lesson.host);
  }

  /**
   * Subscribes to trace events, after first replaying the buffered events to the listener. Returns an
   * unsubscribe function.
   */
  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const behindMs = this.behindMs();
    listener(withCrashes(this.play.told.all).map((event) => ({ ...event, wallMs: event.wallMs + behindMs })));
    return super.onTrace(listener);
  }

  override look(): void {
    // The trace subscription is fixed, because changing the view must not affect the simulation.
  }

  async pass(ms: number): Promise<void> {
    await this.play.pass(ms);
    this.hasEnded();
  }

  /** Converts a time on the page's clock to the virtual time that was being displayed then. */
  momentAt(wallMs: number): number {
    const { page } = this.lesson.host.room;
    const delay = this.#delays.findLast(({ fromMs }) => fromMs <= wallMs) ?? this.#delays[0];
    const begunMs = page.wallMs() - this.play.nowMs;
    return Math.max(0, Math.min(wallMs - (delay?.ms ?? this.behindMs()) - begunMs, this.play.nowMs));
  }

  /**
   * Returns the simulation's lag behind real time. The value changes as rarely as possible, because each
   * change shifts new events relative to old ones.
   */
  override behindMs(): number {
    const ms = super.behindMs();
    const last = this.#delays.at(-1);
    if (last !== undefined && last.ms <= ms && ms < last.ms + steadyMs) return last.ms;
    this.#delays = [...this.#delays.slice(1 - delaysMax), { fromMs: browserPage.wallMs(), ms }];
    return ms;
  }
}
