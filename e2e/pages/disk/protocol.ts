import type { DiskAreaContents, DiskErrorCode, DiskStats, EncodedDiskOp } from '@quorate/runtime';

export type DiskBackendKind = 'opfs' | 'indexeddb' | 'any';

/** A request from the test page to the worker that holds the disk. */
export type DiskRequest =
  | {
      readonly call: 'start';
      readonly kind: DiskBackendKind;
      readonly nodeId: string;
      readonly generation: number | null;
      readonly mustExist: boolean;
    }
  | { readonly call: 'open'; readonly area: string }
  | { readonly call: 'write'; readonly area: string; readonly ops: readonly EncodedDiskOp[] }
  | { readonly call: 'remove'; readonly area: string }
  | { readonly call: 'list' | 'close' | 'stats' | 'failNext' }
  | { readonly call: 'measure'; readonly writes: number; readonly bytes: number };

export type DiskResponse = {
  readonly error: { readonly code: DiskErrorCode | null; readonly message: string } | null;
  readonly image?: DiskAreaContents;
  readonly areas?: readonly string[];
  readonly stats?: DiskStats;
  readonly kind?: 'opfs' | 'indexeddb';
  readonly created?: boolean;
  /**
   * Result of `measure`: the duration of each sequential write in milliseconds. `perSecond` is the throughput
   * with many writes in flight.
   */
  readonly oneMs?: readonly number[];
  readonly perSecond?: number;
};

export type MessageToDiskWorker = { readonly id: number; readonly request: DiskRequest };
export type MessageFromDiskWorker = { readonly id: number; readonly answer: DiskResponse };
