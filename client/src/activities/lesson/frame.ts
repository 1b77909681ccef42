import { batch, computed, signal } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import type { Cluster } from '../../cluster/cluster.js';
import { applyEventsToViewState } from '../../cluster/state/view-state/reduce.js';
import { emptyViewState, type ViewState } from '../../cluster/state/view-state/state.js';
import { withoutControl } from '../../cluster/without-control.js';
import { TracedRun, type TracedScene } from '../../figure/traced-run.js';
import { getProtocolView } from '../../protocols/registry.js';

/** Real time between two frames of a recording. */
export const frameIntervalMs = 60;

/** One instant of a simulated cluster. Most frames are never displayed, so the trace is reduced only on demand. */
export class Frame {
  readonly #cluster: Cluster;
  readonly #previous: Frame | undefined;
  #view: ViewState | undefined;

  /** `previous` is an earlier frame of the same cluster, whose reduced trace this one reuses. */
  constructor(cluster: Cluster, previous?: Frame) {
    const [events, nowMs] = [cluster.trace(), cluster.nowMs()];
    const table = cluster.readNodes(cluster.status.peek().run);
    this.#previous = previous;
    this.#cluster = {
      ...withoutControl(cluster),
      nodes: signal(cluster.nodes.peek()),
      status: signal(cluster.status.peek()),
      faults: signal(cluster.faults.peek()),
      byzantineNodes: signal(cluster.byzantineNodes.peek()),
      readNodes: () => table,
      trace: () => events,
      nowMs: () => nowMs,
    };
  }

  toRun(nameOf: (node: NodeId) => string, scene?: TracedScene): TracedRun {
    this.#view ??= this.#reduce();
    return new TracedRun(this.#cluster, this.#view, nameOf, scene);
  }

  #reduce(): ViewState {
    const cluster = this.#cluster;
    const { run, protocol } = cluster.status.peek();
    let base = this.#previous;
    while (base !== undefined && base.#view?.run !== run) base = base.#previous;
    const view = (base === undefined ? undefined : base.#view) ?? emptyViewState(run);
    if (protocol === null) return view;
    return applyEventsToViewState(getProtocolView(protocol).trace, view, {
      run,
      events: cluster.trace().slice(base === undefined ? 0 : base.#cluster.trace().length),
      nowMs: cluster.nowMs(),
      hasSharedClock: true,
    });
  }
}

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
