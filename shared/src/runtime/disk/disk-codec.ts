import type { DiskContents, DiskOp } from '../../core/index.js';
import { decodeValue, encodeValue } from '../../wire/index.js';
import type { EncodedDiskOp, StoredContents } from '../ports.js';

/** Encodes the values in a protocol's disk operations. */
export function encodeDiskOps(ops: readonly DiskOp[]): EncodedDiskOp[] {
  return ops.map((op) =>
    op.kind === 'set' || op.kind === 'append' ? { ...op, value: encodeValue(op.value) } : op,
  );
}

/**
 * Decodes an area's contents for a protocol's `start` event. Throws a `WireError` if the bytes are corrupt.
 */
export function decodeDiskContents(
  contents: StoredContents,
  digestOf?: (snapshot: Uint8Array) => string,
): DiskContents {
  const values: { [key: string]: unknown } = {};
  for (const [key, value] of contents.values) values[key] = decodeValue(value);
  return {
    values,
    log: contents.log.map(({ index, value }) => ({ index, value: decodeValue(value) })),
    snapshot:
      contents.snapshot === null
        ? null
        : {
            index: contents.snapshot.index,
            meta: decodeValue(contents.snapshot.meta),
            ...(digestOf === undefined ? {} : { digest: digestOf(contents.snapshot.data) }),
          },
  };
}
