import {
  type AnyProtocol,
  type NodeId,
  type RunId,
  type Salvaged,
  serverInstance,
} from '../../core/index.js';
import { encodeValue } from '../../wire/index.js';
import type { Disk, StoredImage, StoredOp } from '../ports.js';
import { decodeImage, encodeOps } from './disk-codec.js';
import { fillArea } from './fill-area.js';

/**
 * What to show the administrator about an unsafe recovery: where the survivor's log ends, and how much of it
 * is known to be committed.
 */
export type SalvageSummary = Omit<Salvaged, 'image'>;

/**
 * Returns the writes that seed a new run, with `self` as its only voter, from the disk contents of an earlier
 * run's server. Returns null if the protocol does not support this.
 */
export function salvageImage(
  protocol: AnyProtocol,
  stored: StoredImage,
  self: NodeId,
): { readonly ops: readonly StoredOp[]; readonly summary: SalvageSummary } | null {
  if (protocol.salvage === undefined) return null;
  const { image, ...summary } = protocol.salvage(decodeImage(stored), self);
  // Write the values last, so that their presence shows that the copy is complete.
  const ops: StoredOp[] = encodeOps([
    ...image.log.map(({ index, value }) => ({ kind: 'append', index, value }) as const),
    ...Object.entries(image.values).map(([key, value]) => ({ kind: 'set', key, value }) as const),
  ]);
  const { snapshot } = image;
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
export function salvageRun(
  options: {
    readonly disk: Disk;
    readonly protocol: AnyProtocol;
    readonly from: RunId;
    readonly to: RunId;
    readonly self: NodeId;
  },
  done: (error: Error | null, summary: SalvageSummary | null) => void,
): void {
  const { disk, to } = options;
  disk.open(`${to}/${serverInstance}`, (error, begun) => {
    if (error !== null || begun.values.size > 0) done(error, null);
    else prepare(options, done);
  });
}

function prepare(
  { disk, protocol, from, to, self }: Parameters<typeof salvageRun>[0],
  done: Parameters<typeof salvageRun>[1],
): void {
  disk.open(`${from}/${serverInstance}`, (error, stored) => {
    if (error !== null) return done(error, null);
    if (stored.values.size === 0 && stored.log.length === 0 && stored.snapshot === null)
      return done(null, null);
    let salvaged: ReturnType<typeof salvageImage>;
    try {
      salvaged = salvageImage(protocol, stored, self);
    } catch (cause) {
      return done(cause instanceof Error ? cause : new Error(String(cause)), null);
    }
    if (salvaged === null) return done(null, null);
    const { ops, summary } = salvaged;
    fillArea(disk, `${to}/${serverInstance}`, ops, (failed) =>
      done(failed, failed === null ? summary : null),
    );
  });
}
