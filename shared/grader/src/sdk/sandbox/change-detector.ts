import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core';

/**
 * Detects changes to an object inside the engine. Most handlers leave the durable state as it is, and QuickJS's
 * binary serialisation shows that several times faster than its `JSON.stringify`. The bytes are never decoded.
 */
export class ChangeDetector {
  /** The last serialisation, or null if there is none. */
  #bytes: Uint8Array | null = null;

  constructor(
    private readonly context: QuickJSContext,
    private readonly object: QuickJSHandle,
  ) {}

  reset(): void {
    this.#bytes = null;
  }

  /** Returns false if the object's data is the same as at the previous call. */
  mayHaveChanged(): boolean {
    const { context } = this;
    const previous = this.#bytes;
    // An object with a getter, a function or a proxy has no serialisation.
    this.#bytes = context
      .encodeBinaryJSON(this.object)
      .consume((buffer) =>
        context.typeof(buffer) === 'object'
          ? context.getArrayBuffer(buffer).consume(({ value }) => value.slice())
          : null,
      );
    return previous === null || this.#bytes === null || !areEqual(previous, this.#bytes);
  }

  /** Returns false if no two bytes could end a little-endian NaN or Infinity, whose exponent bits are all set. */
  mayContainNonFinite(): boolean {
    return (
      this.#bytes?.some((byte, i, bytes) => byte >= 0xf0 && ((bytes[i + 1] ?? 0) & 0x7f) === 0x7f) ?? true
    );
  }
}

function areEqual(a: Uint8Array, b: Uint8Array): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
