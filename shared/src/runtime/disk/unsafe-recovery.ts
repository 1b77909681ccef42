import {
  type AnyProtocol,
  type NodeId,
  type RunId,
  serverInstanceName,
  type UnsafeRecoveryResult,
} from '../../core/index.js';
import { encodeValue } from '../../wire/index.js';
import type { Disk, DiskAreaContents, EncodedDiskOp } from '../ports.js';
import { decodeDiskContents, encodeDiskOps } from './disk-codec.js';
import { overwriteDiskArea } from './fill-area.js';

/**
 * What to show the administrator about an unsafe recovery: where the survivor's log ends, and how much of it
 * is known to be committed.
 */
export type UnsafeRecoverySummary = Omit<UnsafeRecoveryResult, 'disk'>;

/**
 * Returns the disk writes that turn this node's data from an earlier run into the initial state of a new run.
 * This node (`self`) is the new run's only voter. Returns null if the protocol does not support unsafe
 * recovery.
 */
export function planUnsafeRecovery(
  protocol: AnyProtocol,
  stored: DiskAreaContents,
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
 * UNSAFE: recovers from a lost quorum by copying this node's data from the run `from` to the new run `to`.
 * The new run can then start with this node as its only voter. The old run is not changed.
 *
 * `summary` is null if nothing was copied: `to` is already set up, `from` has none, or the protocol does not
 * support recovery. `error` is set if the disk fails or holds invalid data.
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
    overwriteDiskArea(disk, `${to}/${serverInstanceName}`, ops, (failed) =>
      done(failed, failed === null ? summary : null),
    );
  });
}
