/**
 * The reason why a disk operation failed:
 *
 * - `refused`: the write was invalid, for example because it left a gap in the log
 * - `broken`: an earlier write failed, so no more are accepted
 * - `io`: the platform could not read or write, for example because storage is full
 * - `corrupt`: the stored data is damaged by more than an incomplete last write
 * - `held`: the files are already open elsewhere
 * - `lost`: a disk that existed has disappeared
 * - `superseded`: a newer copy of this node has opened the disk, so this copy must stop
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
