/**
 * The reason why a disk operation failed:
 *
 * - `refused`: the write was invalid (a gap in the log, or an unopened area) and nothing was written
 * - `broken`: an earlier write failed, so the disk is behind its user's state
 * - `io`: the platform could not read or write, for example because storage is full or was removed
 * - `corrupt`: the stored data is damaged beyond a torn tail
 * - `held`: another holder has the files open
 * - `lost`: a disk that existed has disappeared
 * - `superseded`: a later holder of this identity has opened the disk, so this one must stop
 * - `closed`: the disk was closed
 */
export type DiskErrorCode =
  | 'refused'
  | 'broken'
  | 'io'
  | 'corrupt'
  | 'held'
  | 'lost'
  | 'superseded'
  | 'closed';

export class DiskError extends Error {
  override readonly name = 'DiskError';
  readonly code: DiskErrorCode;

  constructor(code: DiskErrorCode, message: string, cause?: unknown) {
    super(message, cause === undefined ? undefined : { cause });
    this.code = code;
  }
}

/**
 * A disk's counters since it was opened. `flushes` is the number of times it waited for the platform to make
 * data durable.
 */
export type DiskStats = { readonly writes: number; readonly flushes: number; readonly bytes: number };
