import type { HostPorts } from './context.js';

/** Counts a run's pending disk and crypto operations. A checkpoint cannot be taken while any are pending. */
export class UnderWay {
  #count = 0;

  /** Whether no operation is pending. */
  get isNone(): boolean {
    return this.#count === 0;
  }

  /** Returns ports that count their pending operations. */
  watch({ disk, crypto, ...others }: HostPorts): HostPorts {
    return {
      ...others,
      disk: {
        open: (area, done) => disk.open(area, this.#awaited(done)),
        write: (area, ops, done) => disk.write(area, ops, this.#awaited(done)),
        remove: (area, done) => disk.remove(area, this.#awaited(done)),
        list: (done) => disk.list(this.#awaited(done)),
        close: (done) => disk.close(this.#awaited(done)),
      },
      crypto: {
        sign: (bytes, done) => crypto.sign(bytes, this.#awaited(done)),
        verify: (signer, bytes, signature, done) =>
          crypto.verify(signer, bytes, signature, this.#awaited(done)),
        publicKey: (node) => crypto.publicKey?.(node),
      },
    };
  }

  #awaited<Answer extends readonly unknown[]>(
    done: (...answer: Answer) => void,
  ): (...answer: Answer) => void {
    this.#count += 1;
    return (...answer) => {
      this.#count -= 1;
      done(...answer);
    };
  }
}
