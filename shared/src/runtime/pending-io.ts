import type { RuntimePlatformServices } from './context.js';

/** Counts a run's pending disk and crypto operations. A checkpoint cannot be taken while any are pending. */
export class PendingIoTracker {
  private count = 0;

  /** Whether no operation is pending. */
  get isIdle(): boolean {
    return this.count === 0;
  }

  /** Wraps the disk and crypto services so that this tracker counts their pending operations. */
  wrapPorts({ disk, crypto, ...others }: RuntimePlatformServices): RuntimePlatformServices {
    return {
      ...others,
      disk: {
        open: (area, done) => disk.open(area, this.track(done)),
        write: (area, ops, done) => disk.write(area, ops, this.track(done)),
        remove: (area, done) => disk.remove(area, this.track(done)),
        list: (done) => disk.list(this.track(done)),
        close: (done) => disk.close(this.track(done)),
      },
      crypto: {
        sign: (bytes, done) => crypto.sign(bytes, this.track(done)),
        verify: (signer, bytes, signature, done) => crypto.verify(signer, bytes, signature, this.track(done)),
        publicKey: (node) => crypto.publicKey?.(node),
      },
    };
  }

  private track<Answer extends readonly unknown[]>(
    done: (...answer: Answer) => void,
  ): (...answer: Answer) => void {
    this.count += 1;
    return (...answer) => {
      this.count -= 1;
      done(...answer);
    };
  }
}
