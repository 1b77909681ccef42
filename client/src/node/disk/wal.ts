import { decodeTrustedValue, encodeValue } from '@quorate/protocols/encoding';
import {
  type DiskArea,
  type DiskBatch,
  DiskError,
  type FullDiskContents,
  replayStoredBatch,
} from '@quorate/runtime';
import { crc32c, encodeWalHeader, readWalHeader, type WalHeader, walHeaderBytes } from './wal-header.js';

/*
 * A write-ahead log stored in two files, one of which is current. Each file is a header followed by frames:
 *
 *   frame := magic:u32 sequence:u32 length:u32 checksum:u32 payload
 *
 * A frame holds one group of batches and is flushed before the next is written. Only the last frame can
 * therefore be torn, and recovery truncates it. An invalid frame followed by a valid one means later
 * corruption, so recovery fails instead of guessing. Checksums are seeded with the file's salt, so bytes from
 * another file or from an attacker are never mistaken for a frame.
 *
 * Compaction writes the live state to the other file and flushes it before writing that file's header with
 * the next generation. At every moment, the valid header with the highest generation identifies the current
 * file.
 */

/**
 * The file operations that the write-ahead log needs. They throw on platform errors, and `write` either
 * writes everything or throws.
 */
export type WalFile = {
  size(): number;
  read(at: number, length: number): Uint8Array;
  write(at: number, bytes: Uint8Array<ArrayBuffer>): void;
  truncate(size: number): void;
  flush(): void;
};
export type WalFiles = readonly [WalFile, WalFile];

const frameMagic = 0x5157_4652;
const frameHeaderBytes = 16;
/** A log smaller than this is never compacted. */
const minRewriteBytes = 4 * 1024 * 1024;
/** A log is compacted when it is this many times larger than its live state. */
const rewriteFactor = 3;

export function shouldCompactWal(logBytes: number, state: FullDiskContents): boolean {
  return logBytes > minRewriteBytes && logBytes > rewriteFactor * state.bytes && !state.hasQueuedWrites();
}

export type OpenedWal = {
  readonly wal: Wal;
  readonly areas: Map<string, DiskArea>;
  /** True if the files were empty, because this is the node's first start or its disk was lost. */
  readonly created: boolean;
};

export type WalOptions = {
  /** The owning node's id. It is written into a new log and must match that of an existing one. */
  readonly owner: string;
  /** If true, opening a missing log throws a `DiskError` with code `lost` instead of creating the log. */
  readonly mustExist: boolean;
  /** Returns 32 random bits. */
  readonly newSalt: () => number;
};

/**
 * Opens the log, reads its contents and truncates a torn final frame. Throws a `corrupt` or `lost`
 * `DiskError`, or any error from the files.
 */
export function openWal(files: WalFiles, { owner, mustExist, newSalt }: WalOptions): OpenedWal {
  const headers = files.map((file) => readWalHeader(file.read(0, walHeaderBytes)));
  const [first, second] = headers;
  const current = (second?.generation ?? 0) > (first?.generation ?? 0) ? 1 : 0;
  const header = headers[current];
  if (header === null || header === undefined) {
    if (files.some((file) => file.size() > walHeaderBytes)) {
      throw new DiskError('corrupt', "the disk's header is damaged");
    }
    if (mustExist) throw new DiskError('lost', `the disk of node ${owner} is empty`);
    const wal = new Wal(files, 0, { generation: 1, salt: newSalt(), owner }, newSalt);
    wal.create();
    return { wal, areas: new Map(), created: true };
  }
  if (header.owner !== owner) {
    throw new DiskError('corrupt', `the disk belongs to node ${header.owner}, not to ${owner}`);
  }
  const wal = new Wal(files, current, header, newSalt);
  return { wal, areas: wal.recover(), created: false };
}

export class Wal {
  readonly #files: WalFiles;
  readonly #newSalt: () => number;
  #current: 0 | 1;
  #header: WalHeader;
  #bytes = walHeaderBytes;
  #sequence = 1;

  constructor(files: WalFiles, current: 0 | 1, header: WalHeader, newSalt: () => number) {
    this.#files = files;
    this.#current = current;
    this.#header = header;
    this.#newSalt = newSalt;
  }

  /** The size of the current file in bytes. */
  get bytes(): number {
    return this.#bytes;
  }

  create(): void {
    const file = this.#files[this.#current];
    file.truncate(0);
    file.write(0, encodeWalHeader(this.#header));
    file.flush();
  }

  /** Replays all frames of the current file and truncates a torn final frame. */
  recover(): Map<string, DiskArea> {
    const file = this.#files[this.#current];
    const size = file.size();
    const areas = new Map<string, DiskArea>();
    while (this.#bytes < size) {
      const payload = this.#readFrame(file, size);
      if (payload === null) {
        this.#assertTornTail(file.read(this.#bytes, size - this.#bytes));
        file.truncate(this.#bytes);
        file.flush();
        break;
      }
      for (const batch of decodeDiskBatches(payload)) replayStoredBatch(areas, batch);
      this.#bytes += frameHeaderBytes + payload.length;
      this.#sequence += 1;
    }
    return areas;
  }

  /**
   * Durably appends a group of batches and returns the number of bytes written. Compacts the log instead if
   * most of it is obsolete.
   */
  commit(batches: readonly DiskBatch[], state: FullDiskContents): number {
    if (shouldCompactWal(this.#bytes, state)) return this.rewrite(state);
    const file = this.#files[this.#current];
    const written = this.#writeFrame(file, batches);
    file.flush();
    return written;
  }

  /**
   * Compacts the write-ahead log, which alternates between two files. Writes all of `state` to the inactive
   * file and then switches to that file. `state` must include the batches being committed.
   */
  rewrite(state: FullDiskContents): number {
    const old = this.#files[this.#current];
    const other = this.#current === 0 ? 1 : 0;
    const file = this.#files[other];
    this.#header = { ...this.#header, generation: this.#header.generation + 1, salt: this.#newSalt() };
    this.#bytes = walHeaderBytes;
    this.#sequence = 1;
    file.truncate(0);
    for (const batch of state.batches()) this.#writeFrame(file, [batch]);
    file.flush();
    file.write(0, encodeWalHeader(this.#header));
    file.flush();
    this.#current = other;
    old.truncate(0);
    return this.#bytes;
  }

  #writeFrame(file: WalFile, batches: readonly DiskBatch[]): number {
    const payload = encodeValue(batches);
    const frame = new Uint8Array(frameHeaderBytes + payload.length);
    frame.set(payload, frameHeaderBytes);
    const view = new DataView(frame.buffer);
    view.setUint32(0, frameMagic, true);
    view.setUint32(4, this.#sequence, true);
    view.setUint32(8, payload.length, true);
    view.setUint32(12, this.#checksum(frame), true);
    file.write(this.#bytes, frame);
    this.#bytes += frame.length;
    this.#sequence += 1;
    return frame.length;
  }

  #readFrame(file: WalFile, size: number): Uint8Array | null {
    if (size - this.#bytes < frameHeaderBytes) return null;
    const length = frameLength(file.read(this.#bytes, frameHeaderBytes), this.#sequence);
    if (length === null || this.#bytes + frameHeaderBytes + length > size) return null;
    const frame = file.read(this.#bytes, frameHeaderBytes + length);
    return this.#hasValidChecksum(frame) ? frame.subarray(frameHeaderBytes) : null;
  }

  /**
   * Checks the bytes that follow the log's last valid frame. Throws if they contain another valid frame,
   * which means corruption rather than an interrupted write.
   */
  #assertTornTail(tail: Uint8Array): void {
    for (let at = 1; at + frameHeaderBytes <= tail.length; at += 1) {
      const length = frameLength(tail.subarray(at, at + frameHeaderBytes), null);
      if (length === null || at + frameHeaderBytes + length > tail.length) continue;
      if (!this.#hasValidChecksum(tail.subarray(at, at + frameHeaderBytes + length))) continue;
      throw new DiskError(
        'corrupt',
        `the disk record at byte ${this.#bytes} is damaged but is followed by valid records`,
      );
    }
  }

  #hasValidChecksum(frame: Uint8Array): boolean {
    const view = new DataView(frame.buffer, frame.byteOffset, frame.length);
    return view.getUint32(12, true) === this.#checksum(frame);
  }

  #checksum(frame: Uint8Array): number {
    const head = crc32c(frame.subarray(0, 12), this.#header.salt);
    return crc32c(frame.subarray(frameHeaderBytes), head);
  }
}

/**
 * Returns the payload length from a frame header. Returns null if the bytes are not a header or, when
 * `sequence` is given, have another sequence number.
 */
function frameLength(header: Uint8Array, sequence: number | null): number | null {
  const view = new DataView(header.buffer, header.byteOffset, header.length);
  if (view.getUint32(0, true) !== frameMagic) return null;
  if (sequence !== null && view.getUint32(4, true) !== sequence) return null;
  return view.getUint32(8, true);
}

/**
 * Decodes a stored record into the batches of disk writes that it holds. Throws a `DiskError` with the code
 * `corrupt` if the bytes are invalid.
 */
export function decodeDiskBatches(bytes: Uint8Array): readonly DiskBatch[] {
  try {
    // No validation is needed: only this node writes here, and the log's checksums or the database guarantee
    // integrity.
    return decodeTrustedValue(bytes) as DiskBatch[];
  } catch (error) {
    throw new DiskError('corrupt', 'a disk record cannot be decoded', error);
  }
}
