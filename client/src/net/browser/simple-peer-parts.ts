import { type DefaultEventsMap, Emitter } from '@socket.io/component-emitter';

/**
 * A minimal replacement for the Node.js stream class that simple-peer extends, which saves 20 KB. The mesh
 * uses its own data channels and never treats a connection as a stream. `client/vite.config.ts` sets up the
 * alias.
 */
export class Duplex extends Emitter<DefaultEventsMap, DefaultEventsMap> {
  readonly _readableState;
  readonly _writableState;

  constructor() {
    // Pass no arguments: given an object, the emitter would extend that object instead of this one.
    super();
    this._readableState = { ended: true };
    this._writableState = { finished: true };
  }

  /** Called when data arrives on simple-peer's own channel. */
  push(data: unknown): void {
    this.emit('data', data);
  }
}

class RandomBytes extends Uint8Array {
  /** Returns the bytes as hex, the only encoding that simple-peer requests. */
  override toString(): string {
    return Array.from(this, (byte) => byte.toString(16).padStart(2, '0')).join('');
  }
}

export const Buffer = {
  from: (bytes: ArrayBuffer) => bytes,
  allocUnsafe: (length: number) => new RandomBytes(length),
};
