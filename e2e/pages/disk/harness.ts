import { DiskError } from '@quorate/runtime';
import { hasStoredDisk, removeStoredDisk } from '../../../client/src/node/disk/index.js';
import {
  type DiskUnderTest,
  diskConformanceTests,
} from '../../../shared/runtime/testing/disk-conformance.js';
import type { DiskBackendKind } from './protocol.js';
import { RemoteDisk } from './remote-disk.js';

/*
 * Test page that runs the disk acceptance suite, with each disk in its own worker, and lets tests open disks
 * directly.
 */
let made = 0;
const held = new Map<number, RemoteDisk>();

async function makeDisk(kind: DiskBackendKind, drop: (disk: () => void) => void): Promise<DiskUnderTest> {
  made += 1;
  const nodeId = `case-${Date.now().toString(36)}-${made}`;
  let disk = new RemoteDisk();
  drop(() => disk.kill());
  return {
    start: async () => {
      disk.kill();
      disk = new RemoteDisk();
      await disk.start(kind, nodeId);
      return disk;
    },
    kill: async () => disk.kill(),
    failNextWrite: async () => {
      await disk.ask({ call: 'failNext' });
    },
    stats: async () => {
      const { stats } = await disk.ask({ call: 'stats' });
      if (stats === undefined) throw new Error('no statistics');
      return stats;
    },
  };
}

const codeOf = async (promise: Promise<unknown>): Promise<string> => {
  try {
    await promise;
    return 'ok';
  } catch (error) {
    return error instanceof DiskError ? error.code : String(error);
  }
};

const harness = {
  cases: (): string[] => diskConformanceTests.map(({ name }) => name),
  /** Runs one acceptance case. Returns `ok` or the error message. */
  run: async (name: string, kind: DiskBackendKind): Promise<string> => {
    const found = diskConformanceTests.find((one) => one.name === name);
    if (found === undefined) return 'no such case';
    const drops: (() => void)[] = [];
    try {
      await found.run(() => makeDisk(kind, (drop) => drops.push(drop)));
      return 'ok';
    } catch (error) {
      return error instanceof Error ? `${error.name}: ${error.message}` : String(error);
    } finally {
      for (const drop of drops) drop();
    }
  },
  hasDisk: hasStoredDisk,
  removeDisk: (nodeId: string) => codeOf(removeStoredDisk(nodeId)),
  /**
   * Opens a disk in a new worker and stores it under `slot`. Returns its kind and whether it was created, or
   * the error code.
   */
  open: async (
    slot: number,
    kind: DiskBackendKind,
    nodeId: string,
    generation: number | null,
    mustExist = false,
  ) => {
    const disk = new RemoteDisk();
    held.set(slot, disk);
    try {
      const opened = await disk.start(kind, nodeId, generation, mustExist);
      return `${opened.kind} ${opened.created ? 'created' : 'found'}`;
    } catch (error) {
      return error instanceof DiskError ? error.code : String(error);
    }
  },
  /** Writes `key` to the disk that was opened under `slot`. */
  set: (slot: number, key: string): Promise<string> => {
    const disk = held.get(slot);
    if (disk === undefined) return Promise.resolve('no such disk');
    const opened = new Promise<void>((resolve) => disk.open('a', () => resolve()));
    return codeOf(
      opened.then(
        () =>
          new Promise<void>((resolve, reject) => {
            const ops = [{ kind: 'set', key, value: Uint8Array.of(1) }] as const;
            disk.write('a', ops, (error) => (error === null ? resolve() : reject(error)));
          }),
      ),
    );
  },
  keys: (slot: number): Promise<string[]> =>
    new Promise((resolve) => held.get(slot)?.open('a', (_error, image) => resolve([...image.values.keys()]))),
  close: (slot: number): Promise<void> => new Promise((resolve) => held.get(slot)?.close(resolve)),
  kill: (slot: number): void => held.get(slot)?.kill(),
  measure: (slot: number, writes: number, bytes: number) =>
    held.get(slot)?.ask({ call: 'measure', writes, bytes }),
};

export type DiskHarness = typeof harness;

Object.assign(globalThis, { harness });
