/**
 * How long the main thread idles after a frame, as a multiple of the frame's drawing time. Idling lets this
 * node's messages through, which share the thread. In slow motion their delay matters less, so the idle time
 * shrinks in proportion.
 */
const idleToDrawRatio = 5;
/**
 * Maximum idle time between frames, in ms. It is reached when a frame takes 200 ms, which indicates an
 * overloaded machine, such as one with many open pages. Drawing more often there would starve the voting
 * nodes.
 */
const maxIdleMs = 1_000;

/** Limits the frame rate by measuring the cost of each frame, including the browser's layout and paint. */
export class DrawBudget {
  readonly #drawn = new MessageChannel();
  #beganMs = 0;
  #endedMs = 0;
  #isDrawing = false;

  /** Creates a frame rate limiter that calls `onDrawn` after each frame has been painted. */
  constructor(onDrawn: () => void) {
    this.#drawn.port2.onmessage = () => {
      this.#endedMs = performance.now();
      this.#isDrawing = false;
      onDrawn();
    };
  }

  /** True while a frame is being drawn and its cost is not yet known. */
  get isDrawing(): boolean {
    return this.#isDrawing;
  }

  /**
   * Starts measuring a frame. Call it inside the animation frame callback: the message that it posts arrives
   * after layout and paint.
   */
  beginFrame(): void {
    this.#isDrawing = true;
    this.#beganMs = performance.now();
    this.#drawn.port1.postMessage(null);
  }

  /** Returns how many ms to wait before drawing the next frame at the given speed, where 1 is real time. */
  waitMs(timeScale: number): number {
    const idleMs = Math.min(maxIdleMs, idleToDrawRatio * timeScale * (this.#endedMs - this.#beganMs));
    return Math.max(0, this.#endedMs + idleMs - performance.now());
  }
}
