import type { DiskContents, DiskOp } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import type { DiskAreaContents, EncodedDiskOp } from '../ports.js';

/** Encodes the values in a protocol's disk operations. */
export function encodeDiskOps(ops: readonly DiskOp[]): EncodedDiskOp[] {
  return ops.map((op) =>
    op.kind === 'set' || op.kind === 'append' ? { ...op, value: encodeValue(op.value) } : op,
  );
}

/**
 * Decodes a process's stored data, which is passed to it when it starts. Throws a `WireError` if the bytes
 * are corrupt.
 */
export function decodeDiskContents(
  contents: DiskAreaContents,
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
