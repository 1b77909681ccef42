import {
  type AnyProtocol,
  type NodeId,
  type RunId,
  serverInstanceName,
  type UnsafeRecoveryResult,
} from '../../core/index.js';
import { encodeValue } from '../../wire/index.js';
import type { Disk, EncodedDiskOp, StoredContents } from '../ports.js';
import { decodeDiskContents, encodeDiskOps } from './disk-codec.js';
import { overwriteArea } from './fill-area.js';

/**
 * What to show the administrator about an unsafe recovery: where the survivor's log ends, and how much of it
 * is known to be committed.
 */
export type UnsafeRecoverySummary = Omit<UnsafeRecoveryResult, 'disk'>;

/**
 * Returns the writes that seed a new run, with `self` as its only voter, from the disk contents of an earlier
 * run's server. Returns null if the protocol does not support this.
 */
export function planUnsafeRecovery(
  protocol: AnyProtocol,
  stored: StoredContents,
  self: NodeId,
): { readonly ops: readonly EncodedDiskOp[]; readonly summary: UnsafeRecoverySummary } | null {
  if (protocol.unsafeRecovery === undefined) return null;
  const { disk: contents, ...summary } = protocol.unsafeRecovery(decodeDiskContents(stored), self);
  // Write the values last, so that their presence shows that the copy is complete.
  const ops: EncodedDiskOp[] = encodeDiskOps([
    ...contents.log.map(({ index, value }) => ({ kind: 'append', index, value }) as const),
    ...Object.entries(contents.values).map(([key, value]) => ({ kind: 'set', key, value }) as const),
  ]);
  const { snapshot } = contents;
  if (snapshot !== null && stored.snapshot !== null) {
    const { data } = stored.snapshot;
    ops.unshift({ kind: 'snapshot', index: snapshot.index, meta: encodeValue(snapshot.meta), data });
  }
  return { ops, summary };
}

/**
 * UNSAFE: seeds this node's disk for run `to` with its data from run `from`. Afterwards `to` can be started
 * with this node as its only voter, and other voters can be added. Never changes `from`, or a run `to` that
 * is already prepared.
 *
 * `summary` is null if `to` was already prepared, the protocol does not support recovery, or there is no data
 * from `from`. `error` is set if the disk fails or holds data that the protocol did not write.
 */
export function recoverRunUnsafely(
  options: {
    readonly disk: Disk;
    readonly protocol: AnyProtocol;
    readonly from: RunId;
    readonly to: RunId;
    readonly self: NodeId;
  },
  done: (error: Error | null, summary: UnsafeRecoverySummary | null) => void,
): void {
  const { disk, to } = options;
  disk.open(`${to}/${serverInstanceName}`, (error, existing) => {
    if (error !== null || existing.values.size > 0) done(error, null);
    else prepare(options, done);
  });
}

function prepare(
  { disk, protocol, from, to, self }: Parameters<typeof recoverRunUnsafely>[0],
  done: Parameters<typeof recoverRunUnsafely>[1],
): void {
  disk.open(`${from}/${serverInstanceName}`, (error, stored) => {
    if (error !== null) return done(error, null);
    if (stored.values.size === 0 && stored.log.length === 0 && stored.snapshot === null)
      return done(null, null);
    let plan: ReturnType<typeof planUnsafeRecovery>;
    try {
      plan = planUnsafeRecovery(protocol, stored, self);
    } catch (cause) {
      return done(cause instanceof Error ? cause : new Error(String(cause)), null);
    }
    if (plan === null) return done(null, null);
    const { ops, summary } = plan;
    overwriteArea(disk, `${to}/${serverInstanceName}`, ops, (failed) =>
      done(failed, failed === null ? summary : null),
    );
  });
}
