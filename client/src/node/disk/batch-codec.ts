import { decodeTrustedValue } from '@quorate/protocols/encoding';
import { type DiskBatch, DiskError } from '@quorate/runtime';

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
