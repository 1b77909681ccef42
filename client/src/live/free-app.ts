import type { TraceEvent } from '@quorate/shared/trace';
import { withCrashes } from '../course/crashes.js';
import type { Play } from '../course/play.js';
import type { FreeLab } from '../views/index.js';
import { browserPage } from './page.js';
import { SoloApp } from './solo-app.js';

/** The class may fall behind by so much more before its events are placed anew. */
const steadyMs = 50;
/** Some minutes of a machine that is too slow for its class. */
const delaysMax = 4_096;
/** The screens over one way that a class of one's own has gone. */
export class FreeApp extends SoloApp {
  readonly play: Play;
  override readonly lab: FreeLab;
  /** By how much the class's clock is behind this page's, and from when on. */
  #delays: readonly { readonly fromMs: number; readonly ms: number }[] = [];

  constructor(play: Play, lab: FreeLab) {
    super(play.lesson.tabs.length, 0, play.quorate);
    this.play = play;
    this.lab = lab;
    super.look('run');
    this.see(play.lesson, play.lesson.host);
  }

  /** Whoever listens hears first what was told before. */
  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const behindMs = this.behindMs();
    listener(withCrashes(this.play.told.all).map((event) => ({ ...event, wallMs: event.wallMs + behindMs })));
    return super.onTrace(listener);
  }

  override look(): void {
    // It tells all, always: whoever only looks at something must change nothing.
  }

  async pass(ms: number): Promise<void> {
    await this.play.pass(ms);
    this.hasEnded();
  }

  /** The moment of the class's clock that was shown at a moment of this page's. */
  momentAt(wallMs: number): number {
    const { page } = this.lesson.host.room;
    const delay = this.#delays.findLast(({ fromMs }) => fromMs <= wallMs) ?? this.#delays[0];
    const begunMs = page.wallMs() - this.play.nowMs;
    return Math.max(0, Math.min(wallMs - (delay?.ms ?? this.behindMs()) - begunMs, this.play.nowMs));
  }

  /** Steady for as long as can be: each change moves what happens against what has happened. */
  override behindMs(): number {
    const ms = super.behindMs();
    const last = this.#delays.at(-1);
    if (last !== undefined && last.ms <= ms && ms < last.ms + steadyMs) return last.ms;
    this.#delays = [...this.#delays.slice(1 - delaysMax), { fromMs: browserPage.wallMs(), ms }];
    return ms;
  }
}
