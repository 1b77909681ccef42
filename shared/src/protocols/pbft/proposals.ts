import type { AcceptedCommandBatch, DiskOp } from '../../core/index.js';
import { nullRequestDigest } from './digests.js';
import type { Batch, SignedPrePrepare } from './messages.js';
import { shortDigestLength } from './observe.js';

/**
 * Returns the batches that a replica has newly accepted, by inspecting its disk writes. A batch that is
 * accepted again in a later view is not returned a second time.
 */
export function extractProposalsFromDiskWrites(writes: readonly DiskOp[]): readonly AcceptedCommandBatch[] {
  const values = writes.flatMap((write) => (write.kind === 'set' ? [write] : []));
  const batches = new Map<number, Batch>();
  for (const { key, value } of values) {
    if (!key.startsWith('batch-')) continue;
    const { sequence, batch } = value as { readonly sequence: number; readonly batch: Batch };
    batches.set(sequence, batch);
  }
  return values.flatMap(({ key, value }) => {
    if (!key.startsWith('accepted/')) return [];
    const { view: epoch, sequence, digest } = (value as SignedPrePrepare).body;
    const batch = digest === nullRequestDigest ? [] : batches.get(sequence);
    if (batch === undefined) return [];
    const commands = batch.flatMap(({ body }) => body.operations);
    return [{ sequence, epoch, digest: digest.slice(0, shortDigestLength), commands }];
  });
}
