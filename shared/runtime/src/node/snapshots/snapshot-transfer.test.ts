import { describe, expect, it } from 'vitest';
import { Scheduler } from '../../util/index.js';
import type { Frame } from '../../wire/index.js';
import {
  maxSnapshotBytes,
  maxSnapshotRetries,
  partialSnapshotRetentionMs,
  snapshotAbandonTimeoutMs,
  snapshotChunkBytes,
  snapshotRetryMs,
} from '../limits.js';
import { ClusterClock } from '../time/cluster-clock.js';
import { SnapshotReceiver, SnapshotSender } from './snapshot-transfer.js';

type Chunk = Extract<Frame, { kind: 'snapshotChunk' }>;
const address = { run: 'run1', to: 'server' } as const;

describe('SnapshotSender', () => {
  /** Starts sending two chunks plus one byte, and records the chunks sent and the result. */
  function sending(size = 2 * snapshotChunkBytes + 1) {
    const scheduler = new Scheduler();
    const chunks: Chunk[] = [];
    const ends: boolean[] = [];
    const transfer = new SnapshotSender({
      clock: new ClusterClock(scheduler.clock(() => true)),
      address,
      transfer: 7,
      data: Uint8Array.from({ length: size }, (_, i) => i % 251),
      announcement: 'here',
      send: (chunk) => chunks.push(chunk),
      done: (ok) => ends.push(ok),
    });
    const acknowledge = (received: number, ok = true): void =>
      transfer.handleAck({ kind: 'snapshotAck', ...address, transfer: 7, received, ok });
    const run = (forMs: number): void => {
      const untilMs = scheduler.nowMs + forMs;
      scheduler.schedule(forMs, () => undefined);
      while (scheduler.runNext(untilMs));
    };
    return { transfer, chunks, ends, acknowledge, run, offsets: () => chunks.map(({ offset }) => offset) };
  }

  it('sends one chunk at a time, and finishes when the last chunk is acknowledged', () => {
    const { chunks, ends, acknowledge, run } = sending();
    for (const received of [1, 2]) acknowledge(received * snapshotChunkBytes);
    expect(chunks.map(({ offset, data, announcement }) => [offset, data.length, announcement])).toEqual([
      [0, snapshotChunkBytes, 'here'],
      [snapshotChunkBytes, snapshotChunkBytes, null],
      [2 * snapshotChunkBytes, 1, null],
    ]);
    expect(ends).toEqual([]);
    acknowledge(2 * snapshotChunkBytes + 1);
    run(90 * snapshotRetryMs);
    expect([chunks.length, ends]).toEqual([3, [true]]);
  });

  it('ignores acknowledgements that show no progress or exceed the snapshot’s size', () => {
    const { acknowledge, offsets } = sending();
    acknowledge(0);
    acknowledge(snapshotChunkBytes);
    acknowledge(snapshotChunkBytes);
    acknowledge(2 * snapshotChunkBytes + 2);
    expect(offsets()).toEqual([0, snapshotChunkBytes]);
  });

  it('fails when the receiver rejects the transfer', () => {
    const { ends, acknowledge, run, offsets } = sending();
    acknowledge(0, false);
    run(90 * snapshotRetryMs);
    expect([ends, offsets()]).toEqual([[false], [0]]);
  });

  it('gives up on an unacknowledged chunk after a limited number of retries', () => {
    const { ends, acknowledge, run, offsets } = sending();
    run(snapshotRetryMs - 1);
    expect(offsets()).toEqual([0]);
    run(1 + (maxSnapshotRetries - 1) * snapshotRetryMs);
    expect(offsets()).toEqual(Array(maxSnapshotRetries + 1).fill(0));
    acknowledge(snapshotChunkBytes);
    run(maxSnapshotRetries * snapshotRetryMs);
    expect(offsets()).toHaveLength(2 * (maxSnapshotRetries + 1));
    expect(ends).toEqual([]);
    run(snapshotRetryMs);
    expect([ends, offsets().length]).toEqual([[false], 2 * (maxSnapshotRetries + 1)]);
  });

  it('restarts a limited number of times when the receiver has lost the transfer', () => {
    const { ends, acknowledge, offsets } = sending();
    for (let i = 0; i <= maxSnapshotRetries; i++) {
      expect(ends).toEqual([]);
      acknowledge(snapshotChunkBytes);
      acknowledge(0);
    }
    expect(ends).toEqual([false]);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1 + maxSnapshotRetries);
  });

  it('sends nothing after it is closed', () => {
    const { transfer, ends, run, offsets } = sending();
    transfer.close();
    run(90 * snapshotRetryMs);
    expect([ends, offsets()]).toEqual([[], [0]]);
  });
});

describe('SnapshotReceiver', () => {
  const size = 2 * snapshotChunkBytes + 1;
  /**
   * Returns the chunk at `offset` of a snapshot of two chunks plus one byte. Each byte holds its chunk's
   * number.
   */
  const chunk = (offset: number, fields: Partial<Chunk> = {}): Chunk => ({
    kind: 'snapshotChunk',
    ...address,
    transfer: 1,
    offset,
    total: size,
    data: new Uint8Array(Math.min(snapshotChunkBytes, size - offset)).fill(offset / snapshotChunkBytes),
    announcement: offset === 0 ? 'first' : null,
    ...fields,
  });
  const small = (transfer: number): Chunk => chunk(0, { transfer, total: 1, data: Uint8Array.of(1) });
  /** Returns the number of bytes acknowledged, or null if the chunk is rejected. */
  const received = (receiver: SnapshotReceiver, from: string, frame: Chunk, nowMs = 0): number | null => {
    const { ack } = receiver.handleChunk(from, frame, nowMs);
    return ack.ok ? ack.received : null;
  };
  const voters = (node: string): boolean => node.startsWith('v');

  it('reassembles chunks in order and answers duplicate or early ones with the expected offset', () => {
    const receiver = new SnapshotReceiver(1, voters);
    const [second, third] = [snapshotChunkBytes, 2 * snapshotChunkBytes];
    expect([0, 0, third, second].map((offset) => received(receiver, 'v1', chunk(offset)))).toEqual([
      ...[second, second, second],
      third,
    ]);
    const { ack, whole } = receiver.handleChunk('v1', chunk(third), 0);
    expect(ack).toEqual({ kind: 'snapshotAck', ...address, transfer: 1, received: size, ok: true });
    expect(whole?.announcement).toBe('first');
    expect(whole?.data.length).toBe(size);
    expect([0, second, third].map((at) => whole?.data[at])).toEqual([0, 1, 2]);
    expect(receiver.handleChunk('v1', chunk(third), 0).whole).toBeNull();
  });

  it('delivers the most recent protocol message that accompanied the snapshot', () => {
    const receiver = new SnapshotReceiver(1, voters);
    for (const announcement of ['older', 'newer']) receiver.handleChunk('v1', chunk(0, { announcement }), 0);
    receiver.handleChunk('v1', chunk(snapshotChunkBytes), 0);
    expect(receiver.handleChunk('v1', chunk(2 * snapshotChunkBytes), 0).whole?.announcement).toBe('newer');
  });

  it('rejects an oversized snapshot and a chunk that changes the total size', () => {
    const receiver = new SnapshotReceiver(9, voters);
    expect(received(receiver, 'v1', chunk(0, { total: maxSnapshotBytes }))).toBe(snapshotChunkBytes);
    expect(received(receiver, 'v2', chunk(0, { total: maxSnapshotBytes + 1 }))).toBeNull();
    expect(received(receiver, 'v1', chunk(snapshotChunkBytes))).toBeNull();
  });

  it('copies each chunk out of the frame’s buffer', () => {
    const receiver = new SnapshotReceiver(1, voters);
    const first = chunk(0);
    receiver.handleChunk('v1', first, 0);
    first.data.fill(9);
    receiver.handleChunk('v1', chunk(snapshotChunkBytes), 0);
    expect(receiver.handleChunk('v1', chunk(2 * snapshotChunkBytes), 0).whole?.data[0]).toBe(0);
  });

  it('does not complete a snapshot again when an empty chunk follows its end', () => {
    const receiver = new SnapshotReceiver(1, voters);
    receiver.handleChunk('v1', small(1), 0);
    const empty = { ...small(1), offset: 1, data: new Uint8Array() };
    expect(receiver.handleChunk('v1', empty, 0)).toMatchObject({ ack: { ok: false }, whole: null });
  });

  it('restarts the normal timeout when a disconnected sender delivers a new chunk', () => {
    const receiver = new SnapshotReceiver(1, voters);
    receiver.handleChunk('v1', chunk(0), 0);
    receiver.markDisconnected('v1');
    receiver.handleChunk('v1', chunk(snapshotChunkBytes), 1_000);
    const remains = [999, 1_000].map((ms) => receiver.removeAbandoned(snapshotAbandonTimeoutMs + ms));
    expect(remains).toEqual([true, false]);
  });

  it('discards a stalled transfer after a timeout', () => {
    const at = (nowMs: number, ...isDisconnected: readonly true[]): number | null => {
      const receiver = new SnapshotReceiver(1, voters);
      receiver.handleChunk('v1', chunk(0), 1_000);
      // A duplicate chunk does not count as progress.
      receiver.handleChunk('v1', chunk(0), 2_000);
      if (isDisconnected.length > 0) receiver.markDisconnected('v1');
      return received(receiver, 'v1', chunk(snapshotChunkBytes), 1_000 + nowMs);
    };
    expect([at(snapshotAbandonTimeoutMs - 1), at(snapshotAbandonTimeoutMs)]).toEqual([
      2 * snapshotChunkBytes,
      0,
    ]);
    expect([at(partialSnapshotRetentionMs - 1, true), at(partialSnapshotRetentionMs, true)]).toEqual([
      2 * snapshotChunkBytes,
      0,
    ]);
  });

  it('accepts no new snapshot from a sender until its previous complete snapshot has been delivered', () => {
    const receiver = new SnapshotReceiver(1, voters);
    expect(receiver.handleChunk('v1', small(1), 0).whole).not.toBeNull();
    expect(receiver.removeAbandoned(9 * partialSnapshotRetentionMs)).toBe(true);
    expect(received(receiver, 'v1', small(2), 0)).toBe(0);
    expect(received(receiver, 'v2', small(1), 0)).toBeNull();
    receiver.delivered('v1');
    expect(received(receiver, 'v2', small(1), 0)).toBe(1);
    expect(received(receiver, 'v1', small(2), 0)).toBeNull();
    receiver.delivered('v2');
    expect(receiver.removeAbandoned(snapshotAbandonTimeoutMs)).toBe(false);
  });

  it('never evicts a complete snapshot to make room for a new transfer', () => {
    const receiver = new SnapshotReceiver(1, voters);
    expect(received(receiver, 'v1', chunk(snapshotChunkBytes))).toBe(0);
    expect(received(receiver, 'v2', small(1))).toBe(1);
    receiver.markDisconnected('v2');
    expect(received(receiver, 'v1', small(1))).toBeNull();
  });

  it('when full, evicts a disconnected sender’s transfer before any other', () => {
    const begun = ['v1', 'x1', 'v2'];
    const survives = (node: string, newcomer: string, cutOff: readonly string[]): boolean => {
      const receiver = new SnapshotReceiver(begun.length, voters);
      for (const each of begun) receiver.handleChunk(each, chunk(0), 0);
      for (const each of cutOff) receiver.markDisconnected(each);
      receiver.handleChunk(newcomer, chunk(0), 0);
      return received(receiver, node, chunk(snapshotChunkBytes)) === 2 * snapshotChunkBytes;
    };
    /**
     * Fills a receiver with three transfers and then starts one from `newcomer`. Returns the senders whose
     * transfers were not evicted.
     */
    const survivors = (newcomer: string, ...cutOff: readonly string[]): string[] =>
      begun.filter((node) => survives(node, newcomer, cutOff));
    expect([survivors('v3'), survivors('v3', 'v2'), survivors('x2'), survivors('x2', 'v1')]).toEqual([
      ['v1', 'v2'],
      ['v1', 'x1'],
      ['v1', 'x1', 'v2'],
      ['x1', 'v2'],
    ]);
  });
});
