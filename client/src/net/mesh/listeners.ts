import type { MeshListener, Scheduler } from '../types.js';

/** A minimal event emitter for a single event type. */
export class Listeners<Args extends readonly unknown[]> {
  readonly #listeners = new Set<(...args: Args) => void>();

  /** Adds a listener and returns an unsubscribe function. */
  readonly add = (listener: (...args: Args) => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  emit(...args: Args): void {
    for (const listener of this.#listeners) listener(...args);
  }
}

/** Returns a listener that forwards each event to all listeners that are in the set at that time. */
export function combineListeners(
  listeners: ReadonlySet<MeshListener>,
  scheduler: Pick<Scheduler, 'soon'>,
): Required<MeshListener> {
  const each = (call: (listener: MeshListener) => void): void => {
    for (const listener of listeners) {
      try {
        call(listener);
      } catch (error) {
        // Rethrow later, so that a bug in a listener is reported without stopping the mesh.
        scheduler.soon(() => {
          throw error;
        });
      }
    }
  };
  return {
    onFrame: (peer, lane, frame) => each((listener) => listener.onFrame?.(peer, lane, frame)),
    onUp: (peer) => each((listener) => listener.onUp?.(peer)),
    onDown: (peer, reason) => each((listener) => listener.onDown?.(peer, reason)),
    onChange: (peer) => each((listener) => listener.onChange?.(peer)),
    onPath: (peer, isRelayed) => each((listener) => listener.onPath?.(peer, isRelayed)),
    onTampered: (peer, tampering) => each((listener) => listener.onTampered?.(peer, tampering)),
    onViolation: (peer, violation) => each((listener) => listener.onViolation?.(peer, violation)),
    onAuthFailed: (peer, problem, route) => each((listener) => listener.onAuthFailed?.(peer, problem, route)),
    onViolationReported: (peer, code) => each((listener) => listener.onViolationReported?.(peer, code)),
  };
}
