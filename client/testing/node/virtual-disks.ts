import type { NodeId } from '@quorate/protocols/core';
import { DiskError } from '@quorate/runtime';
import { createMemoryDisk, type DurableDiskAreas, type MemoryDiskOptions } from '@quorate/simulator';
import type { OpenDiskOptions, OpenedDisk } from '../../src/node/disk/index.js';

/** A worker's handle on an open simulated disk. Only the handle with the highest `generation` may write. */
type DiskLease = { readonly areas: DurableDiskAreas; readonly generation: number };

/**
 * Simulates the browser storage that serves as each node's disk. A disk survives its worker, and opening it
 * again blocks writes from the previous worker.
 */
export class VirtualDisks {
  readonly #flushMs: () => number;
  readonly #newest = new Map<NodeId, DiskLease>();

  /** `flushMs` returns the duration of the next flush, in ms. */
  constructor(flushMs: () => number = () => 0) {
    this.#flushMs = flushMs;
  }

  /**
   * Opens or creates a node's simulated disk, and blocks writes from the worker that opened it before. Writes
   * complete through `schedule`, so those still pending are lost when the calling worker stops.
   */
  open(
    node: NodeId,
    { fence, mustExist = false }: OpenDiskOptions,
    schedule: MemoryDiskOptions['schedule'],
  ): OpenedDisk | DiskError {
    const found = this.#newest.get(node);
    if (found === undefined && mustExist) return new DiskError('lost', `the disk of node ${node} is gone`);
    const generation = fence?.generation ?? found?.generation ?? 0;
    if (found !== undefined && found.generation > generation) return supersededError();
    const opening: DiskLease = { areas: found?.areas ?? new Map(), generation };
    this.#newest.set(node, opening);
    const disk = createMemoryDisk({
      schedule,
      flushMs: this.#flushMs,
      durableAreas: opening.areas,
      refusal: () => this.#writeError(node, opening),
    });
    return { disk, kind: 'indexeddb', created: found === undefined };
  }

  has(node: NodeId): boolean {
    return this.#newest.has(node);
  }

  /** Simulates the user clearing the browser's storage. */
  erase(node: NodeId): void {
    this.#newest.delete(node);
  }

  contentsOf(node: NodeId): DurableDiskAreas | undefined {
    return this.#newest.get(node)?.areas;
  }

  #writeError(node: NodeId, opening: DiskLease): DiskError | null {
    const newest = this.#newest.get(node);
    if (newest === opening) return null;
    return newest === undefined ? new DiskError('lost', 'the disk was removed') : supersededError();
  }
}

function supersededError(): DiskError {
  return new DiskError('superseded', 'another tab has taken over this node, so this tab must stop');
}
