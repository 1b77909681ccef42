import { batch, computed, signal } from '@preact/signals';
import { type Frame, frameIntervalMs } from './frame.js';

/** Maximum number of frames that playback advances at once, after the tab was hidden or the machine was busy. */
const maxFramesPerTick = 3;

/** Plays, pauses and scrubs the recording of a step or a trial. It starts paused, at the first frame. */
export class FramePlayer {
  readonly frames: readonly Frame[];
  readonly index = signal(0);
  readonly isPlaying = signal(false);
  readonly isAtEnd = computed(() => this.index.value === this.frames.length - 1);
  #timer: ReturnType<typeof setTimeout> | undefined;
  #onEnd: (() => void) | undefined;

  constructor(frames: readonly Frame[]) {
    this.frames = frames;
  }

  get frame(): Frame | undefined {
    return this.frames[this.index.value];
  }

  /** Plays, and resolves once the last frame is shown, whether by playing or by scrubbing. */
  playToEnd(): Promise<void> {
    return new Promise((resolve) => {
      this.#onEnd = resolve;
      this.play();
    });
  }

  /** Resumes, or plays again if the last frame is shown. */
  play(): void {
    this.#show(this.isAtEnd.peek() ? 0 : this.index.peek(), true);
  }

  /** Pauses at a frame, by default the current one. */
  pause(index = this.index.peek()): void {
    this.#show(index, false);
  }

  skip(): void {
    this.pause(this.frames.length - 1);
  }

  #show(index: number, plays: boolean): void {
    clearTimeout(this.#timer);
    batch(() => {
      this.index.value = Math.min(index, this.frames.length - 1);
      this.isPlaying.value = plays && !this.isAtEnd.peek();
    });
    if (this.isAtEnd.peek()) this.#onEnd?.();
    if (!this.isPlaying.peek()) return;
    const shownMs = performance.now();
    this.#timer = setTimeout(() => {
      const due = Math.round((performance.now() - shownMs) / frameIntervalMs);
      this.#show(index + Math.min(due, maxFramesPerTick), true);
    }, frameIntervalMs);
  }
}
