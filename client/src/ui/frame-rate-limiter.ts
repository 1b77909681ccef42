/**
 * How long to wait after a frame, as a multiple of the time that the frame took to draw. The wait frees the
 * main thread for this node's network messages.
 */
const idleToDrawRatio = 5;
/**
 * Maximum wait between frames, in ms. It is this long so that drawing does not starve the nodes on an
 * overloaded machine.
 */
const maxIdleMs = 1_000;

/** Limits the frame rate by measuring the cost of each frame, including the browser's layout and paint. */
export class FrameRateLimiter {
  readonly #drawn = new MessageChannel();
  readonly #onDrawn: () => void;
  #beganMs = 0;
  #endedMs = 0;
  #isDrawing = false;

  /** Creates a frame rate limiter that calls `onDrawn` after each frame has been painted. */
  constructor(onDrawn: () => void) {
    this.#onDrawn = onDrawn;
  }

  /** True while a frame is being drawn and its cost is not yet known. */
  get isDrawing(): boolean {
    return this.#isDrawing;
  }

  /**
   * Starts measuring the cost of a frame. Call it inside the `requestAnimationFrame` callback, so that the
   * measurement includes layout and paint.
   */
  beginFrame(): void {
    this.#isDrawing = true;
    this.#beganMs = performance.now();
    this.#drawn.port2.onmessage = () => {
      // Browsers keep an open port's listener in memory, and with it this limiter's owner.
      this.#drawn.port2.onmessage = null;
      this.#endedMs = performance.now();
      this.#isDrawing = false;
      this.#onDrawn();
    };
    this.#drawn.port1.postMessage(null);
  }

  /** Returns how many ms to wait before drawing the next frame at the given speed, where 1 is real time. */
  waitMs(speed: number): number {
    const idleMs = Math.min(maxIdleMs, idleToDrawRatio * speed * (this.#endedMs - this.#beganMs));
    return Math.max(0, this.#endedMs + idleMs - performance.now());
  }
}
