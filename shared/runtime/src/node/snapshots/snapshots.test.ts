import { nextBoolean, seedRandom } from '@quorate/protocols/core';
import {
  anyCommand,
  commitCommands,
  encodePut,
  encodeSnapshotChunk,
  type HarnessNode,
  type HarnessOptions,
  RuntimeHarness,
  type SnapshotChunkFields,
  sendSnapshot,
  snapshotAnnouncement,
  type ToyEffect,
  type ToyMessage,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import { encodeOperation } from '../../store/index.js';
import { decodeFrame, type Frame } from '../../wire/index.js';
import {
  maxSnapshotRetries,
  minConcurrentIncomingSnapshots,
  partialSnapshotRetentionMs,
  snapshotAbandonTimeoutMs,
  snapshotChunkBytes,
  snapshotRetryMs,
} from '../limits.js';

const entries = 13;

/** Writes twelve large values to the node's store and takes a snapshot of four chunks. */
function fill(node: HarnessNode, letter = 'x'): void {
  const value = letter.repeat(14_000);
  const puts = Array.from({ length: entries - 1 }, (_, i) => encodePut(`/a${i + 1}`, value, i + 1));
  node.performEffects([
    commitCommands([anyCommand, ...puts]),
    { type: 'takeSnapshot', index: entries, meta: { epoch: 1 }, ops: [] },
  ]);
}

const install = (index = entries): ToyEffect => ({
  type: 'installSnapshot',
  index,
  meta: { epoch: 1 },
  ops: [],
});
/** Builds a message that accompanies a snapshot and makes the receiver install it immediately. */
const toInstall = (effect = install()): ToyMessage => ({ type: 'do', effects: [effect] });
/** Returns the number of complete snapshots delivered to the node. */
const arrived = (node: HarnessNode): number =>
  node.eventsOfType('deliver').filter(({ snapshot }) => snapshot !== undefined).length;
const sent = (node: HarnessNode): boolean[] => node.eventsOfType('snapshotSent').map(({ ok }) => ok);

/** Creates two nodes, the first with a filled store, and records the chunks and acknowledgements sent. */
function transferHarness(
  passes: (frame: Frame, harness: RuntimeHarness) => boolean = () => true,
  options: Partial<HarnessOptions> = {},
) {
  const frames: Frame[] = [];
  const harness: RuntimeHarness = new RuntimeHarness({
    nodes: 2,
    ...options,
    passes: (_from, _to, bytes) => {
      const frame = decodeFrame(bytes);
      frames.push(frame);
      return frame.kind === 'message' || passes(frame, harness);
    },
  });
  harness.start();
  fill(harness.n1);
  harness.run(20);
  const offsets = (): number[] =>
    frames.flatMap((frame) => (frame.kind === 'snapshotChunk' ? [frame.offset] : []));
  return { harness, frames, offsets };
}

/** Returns a filter that drops frames from the middle of the first transfer until `untilMs`. */
const interruptedUntil =
  (untilMs: number) =>
  (_frame: Frame, { scheduler }: RuntimeHarness) =>
    scheduler.nowMs < 124.5 || scheduler.nowMs > untilMs;

describe('a snapshot transfer', () => {
  it('makes the receiver’s store equal to the sender’s once all chunks are installed', () => {
    const { harness, offsets } = transferHarness();
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(100);
    expect(offsets().length).toBeGreaterThan(2);
    expect(harness.n2.eventsOfType('deliver')).toMatchObject([
      { from: 'n1', message: snapshotAnnouncement, snapshot: {} },
    ]);
    expect(sent(harness.n1)).toEqual([true]);
    harness.n2.performEffects([
      { type: 'query', query: 1, operation: encodeOperation({ op: 'list', path: '/' }), atIndex: entries },
    ]);
    harness.n1.performEffects([sendSnapshot('n2', toInstall())]);
    harness.run(100);
    expect(harness.n2.eventsOfType('snapshotInstalled')).toMatchObject([{ index: entries }]);
    expect(harness.n2.eventsOfType('queried')).toMatchObject([{ query: 1, index: entries }]);
    expect(harness.n2.server?.digest).toBe(harness.n1.server?.digest);
  });

  it('is persisted together with the accompanying writes when installed', () => {
    const { harness } = transferHarness();
    const withValue = { ...install(), ops: [{ kind: 'set', key: 'k', value: 1 }] } as ToyEffect;
    harness.n1.performEffects([sendSnapshot('n2', toInstall(withValue))]);
    harness.run(100);
    const before = harness.n2.server?.digest;
    harness.n2.restart();
    harness.run(20);
    expect(harness.n2.eventsOfType('start')[1]?.disk).toEqual({
      values: { k: 1 },
      log: [],
      snapshot: { index: entries, meta: { epoch: 1 } },
    });
    expect(harness.n2.server?.digest).toBe(before);
  });

  it.each([1, 2, 3, 4, 5, 6])('completes although a quarter of the frames are lost (seed %i)', (seed) => {
    const random = seedRandom(seed);
    const { harness } = transferHarness(() => !nextBoolean(random, 0.25));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(60_000);
    expect(arrived(harness.n2)).toBe(1);
    expect(sent(harness.n1)).toEqual([true]);
  });

  it("resumes from the receiver's offset after an interruption", () => {
    const { harness, offsets } = transferHarness(interruptedUntil(3_000));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(10_000);
    expect(arrived(harness.n2)).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
    expect(offsets()).toEqual(offsets().toSorted((a, b) => a - b));
  });

  it("resumes from the receiver's offset if the link recovers before the sender gives up", () => {
    const { harness, offsets } = transferHarness(interruptedUntil(3_000));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(10);
    harness.n2.runtime.peerDown('n1');
    harness.run(3_000);
    harness.n2.runtime.peerUp('n1');
    harness.run(10_000);
    expect(arrived(harness.n2)).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
  });

  it("resumes from the receiver's offset when the process resends it after a failure", () => {
    const { harness, offsets } = transferHarness(interruptedUntil(30_000));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(10);
    harness.n2.runtime.peerDown('n1');
    harness.run(30_000);
    expect(sent(harness.n1)).toEqual([false]);
    const before = offsets().length;
    harness.n2.runtime.peerUp('n1');
    const renewed = { ...snapshotAnnouncement, text: 'renewed' };
    harness.n1.performEffects([sendSnapshot('n2', renewed)]);
    harness.run(1_000);
    expect(sent(harness.n1)).toEqual([false, true]);
    expect(harness.n2.eventsOfType('deliver')).toMatchObject([{ message: renewed, snapshot: {} }]);
    // Only the last acknowledgement was lost, which the reply to the first chunk reveals.
    const acknowledged = offsets()[before - 1] ?? 0;
    expect(acknowledged).toBeGreaterThan(0);
    expect(offsets().slice(before, before + 2)).toEqual([0, acknowledged + snapshotChunkBytes]);
  });

  it("starts again if the receiver's partial copy has expired", () => {
    const { harness, offsets } = transferHarness(interruptedUntil(30_000));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(10);
    harness.n2.runtime.peerDown('n1');
    harness.run(partialSnapshotRetentionMs + 1_000);
    harness.n2.runtime.peerUp('n1');
    const before = offsets().length;
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
    expect(arrived(harness.n2)).toBe(1);
  });

  it('starts again if the sender has taken a newer snapshot', () => {
    const { harness, offsets } = transferHarness(interruptedUntil(30_000));
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(30_000);
    harness.n1.performEffects([{ type: 'takeSnapshot', index: entries, meta: { epoch: 1 }, ops: [] }]);
    harness.run(20);
    const before = offsets().length;
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
  });

  it('starts again if the receiver has restarted', () => {
    const { harness, offsets } = transferHarness();
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(3);
    harness.n2.restart();
    harness.run(5_000);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(2);
    expect(arrived(harness.n2)).toBe(1);
    expect(sent(harness.n1)).toEqual([true]);
  });

  it("is not confused with a transfer from the sender's previous incarnation", () => {
    const { harness } = transferHarness();
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(3);
    harness.n1.crash();
    harness.n1.disk.lose();
    harness.n1.boot();
    harness.startRun(harness.n1);
    harness.run(20);
    fill(harness.n1, 'y');
    harness.run(20);
    harness.n1.performEffects([sendSnapshot('n2', toInstall())]);
    harness.run(5_000);
    expect(harness.n2.server?.digest).toBe(harness.n1.server?.digest);
  });

  it('fails and notifies the process if no acknowledgement arrives', () => {
    const { harness, offsets } = transferHarness(() => false);
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(snapshotRetryMs * maxSnapshotRetries);
    expect(sent(harness.n1)).toEqual([]);
    harness.run(2 * snapshotRetryMs);
    expect(sent(harness.n1)).toEqual([false]);
    expect(offsets()).toHaveLength(maxSnapshotRetries + 1);
  });

  it('does not multiply its traffic when frames are duplicated', () => {
    const { harness, offsets } = transferHarness();
    harness.setFaults({ kind: 'duplicate', from: '*', to: '*' });
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(5_000);
    expect(arrived(harness.n2)).toBe(1);
    expect(offsets().length).toBe(2 * new Set(offsets()).size);
  });

  it('is replaced by a newer transfer to the same node', () => {
    const { harness } = transferHarness();
    harness.n1.performEffects([sendSnapshot('n2'), sendSnapshot('n2')]);
    harness.run(5_000);
    expect(arrived(harness.n2)).toBe(1);
    expect(sent(harness.n1)).toEqual([true]);
  });

  it('is delayed by a pause and dropped by a cut link', () => {
    const { harness } = transferHarness();
    harness.n2.runtime.setSpeed(1, true);
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(500);
    expect(arrived(harness.n2)).toBe(0);
    harness.n2.setFaults({ kind: 'cut', from: 'n1', to: 'n2' });
    harness.n2.runtime.setSpeed(1, false);
    harness.run(500);
    expect(arrived(harness.n2)).toBe(0);
  });

  it.each([
    ['its sender is', [1]],
    ['its receiver is', [2]],
    ['both are', [1, 2]],
  ])('makes no progress while %s paused, and completes afterwards', (_who, paused) => {
    const { harness, frames, offsets } = transferHarness(undefined, { transitMs: 5 });
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(12);
    for (const number of paused) harness.node(number).runtime.setSpeed(1, true);
    // Frames already in transit reach the other node, where they wait or are answered once.
    harness.run(10);
    const moved = frames.length;
    expect(offsets().length).toBeLessThan(4);
    harness.run(20 * snapshotRetryMs);
    const repeated = frames.slice(moved).filter((frame) => frame.kind === 'snapshotChunk');
    expect(new Set(repeated.map(({ offset }) => offset)).size).toBeLessThanOrEqual(
      paused.includes(1) ? 0 : 1,
    );
    expect(frames.slice(moved).filter(({ kind }) => kind === 'snapshotAck')).toEqual([]);
    expect(arrived(harness.n2)).toBe(0);
    for (const number of paused) harness.node(number).runtime.setSpeed(1, false);
    if (!paused.includes(1)) harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(500);
    expect(arrived(harness.n2)).toBe(1);
    expect(sent(harness.n1).at(-1)).toBe(true);
  });

  it('slows down in slow motion', () => {
    const { harness } = transferHarness();
    harness.setSpeed(1 / 40, false);
    harness.n1.performEffects([sendSnapshot('n2')]);
    const begun = harness.n1.eventsOfType('snapshotSent').length;
    harness.run(40 * 25 + 40 * 6);
    expect(harness.n1.eventsOfType('snapshotSent')).toHaveLength(begun);
    expect(arrived(harness.n2)).toBe(0);
    harness.run(10_000);
    expect(arrived(harness.n2)).toBe(1);
  });

  it.each([100, 60_000])('is delayed per chunk and completes despite a delay of %i ms', (ms) => {
    const { harness } = transferHarness();
    harness.setFaults(
      { kind: 'delay', from: 'n1', to: 'n2', ms },
      { kind: 'delay', from: 'n2', to: 'n1', ms },
    );
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(7 * Math.min(ms, snapshotRetryMs));
    expect(arrived(harness.n2)).toBe(0);
    harness.run(2 * snapshotRetryMs);
    expect(arrived(harness.n2)).toBe(1);
  });

  it('is discarded if the receiving process does not install the snapshot on delivery', () => {
    const { harness } = transferHarness();
    const count = 2 * minConcurrentIncomingSnapshots;
    for (let i = 0; i < count; i++) {
      harness.n1.performEffects([sendSnapshot('n2')]);
      harness.run(500);
    }
    expect(sent(harness.n1)).toEqual(Array.from({ length: count }, () => true));
    harness.n2.performEffects([install()]);
    expect(harness.n2.failures).toEqual([expect.stringContaining('in the step that receives it')]);
  });
});

describe('unfinished snapshot transfers', () => {
  const begin = (harness: RuntimeHarness, from: string, fields: SnapshotChunkFields = {}): void => {
    const first = { total: 2 * snapshotChunkBytes, data: new Uint8Array(snapshotChunkBytes) };
    harness.n1.receive(from, encodeSnapshotChunk({ ...first, ...fields }));
  };
  const others = Array.from({ length: minConcurrentIncomingSnapshots + 1 }, (_, i) => `n${i + 2}`);
  /**
   * Creates a harness that records node 1's acknowledgements: the recipient, and whether the transfer is
   * accepted.
   */
  const ackHarness = (protocol = toyProtocol, servers = ['n1', ...others]) => {
    const answers: (readonly [to: string, ok: boolean])[] = [];
    const received: number[] = [];
    const passes = (_from: string, to: string, bytes: Uint8Array): boolean => {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'snapshotAck') return true;
      answers.push([to, frame.ok]);
      received.push(frame.received);
      return true;
    };
    const membershipOf = () => ({ servers, participants: null, removed: [] });
    const harness = new RuntimeHarness({
      nodes: minConcurrentIncomingSnapshots + 2,
      passes,
      runtime: { membershipOf },
    }).start({ protocol });
    return { harness, answers, received };
  };

  it('use up receiver capacity until they time out', () => {
    const { harness, answers } = ackHarness();
    for (const from of others) begin(harness, from);
    expect(answers).toEqual(others.map((from, i) => [from, i < minConcurrentIncomingSnapshots]));
    answers.splice(0);
    // A newer transfer from the same sender replaces the older one.
    begin(harness, 'n2', { transfer: 2 });
    harness.run(snapshotAbandonTimeoutMs + 1);
    for (const from of others.toReversed().slice(0, 2)) begin(harness, from, { transfer: 3 });
    expect(answers).toEqual([
      ['n2', true],
      ['n6', true],
      ['n5', true],
    ]);
  });

  it('can be evicted once the link to their sender is down', () => {
    const { harness, answers } = ackHarness();
    for (const from of others.slice(0, minConcurrentIncomingSnapshots)) begin(harness, from);
    harness.n1.runtime.peerDown('n3');
    begin(harness, 'n6');
    expect(answers.at(-1)).toEqual(['n6', true]);
  });

  it('from a non-voter are evicted to admit one from a voter, but not the reverse', () => {
    const strangers = ['s1', 's2', 's3', 's4'];
    const protocol = { ...toyProtocol, voters: { ...toyProtocol.voters, canChange: true } };
    const { harness, answers } = ackHarness(protocol, ['n1', ...others, ...strangers]);
    for (const from of strangers) begin(harness, from);
    for (const from of others) begin(harness, from);
    begin(harness, 's1', { transfer: 2 });
    const taken = answers.filter(([, ok]) => ok).map(([to]) => to);
    expect(taken).toEqual([...strangers, ...others.slice(0, minConcurrentIncomingSnapshots)]);
  });

  it('from Byzantine nodes cannot use up all of the receiver’s capacity', () => {
    const { harness, answers } = ackHarness({
      ...toyProtocol,
      faultModel: { ...toyProtocol.faultModel, maxByzantineNodes: () => minConcurrentIncomingSnapshots },
    });
    for (const from of others) begin(harness, from);
    expect(answers.map(([, ok]) => ok)).toEqual(others.map(() => true));
  });

  it('are discarded after the timeout even if no further frames arrive', () => {
    const { harness, received } = ackHarness();
    begin(harness, 'n2', { total: 3 * snapshotChunkBytes });
    begin(harness, 'n2', { total: 3 * snapshotChunkBytes, offset: snapshotChunkBytes });
    harness.run(2 * snapshotAbandonTimeoutMs);
    begin(harness, 'n2', { total: 3 * snapshotChunkBytes, offset: 2 * snapshotChunkBytes });
    expect(received).toEqual([snapshotChunkBytes, 2 * snapshotChunkBytes, 0]);
  });

  it("cannot start while the sender's previous snapshot awaits delivery", () => {
    const { harness, received } = ackHarness();
    harness.n1.runtime.setSpeed(1 / 40, false);
    const whole = { total: 1, data: Uint8Array.of(1) };
    begin(harness, 'n2', { ...whole, transfer: 1 });
    harness.run(80);
    begin(harness, 'n2', { ...whole, transfer: 2 });
    harness.run(80);
    expect(received).toEqual([1, 0]);
    harness.run(1_000);
    begin(harness, 'n2', { ...whole, transfer: 2 });
    harness.run(80);
    expect(received).toEqual([1, 0, 1]);
  });

  it.each([
    ['to a client, which has no store', 'n2', { to: 'client' }],
    ['in undersized chunks', 'n2', { data: Uint8Array.of(1) }],
  ])('are rejected if sent %s', (_what, from, fields) => {
    const { harness, answers } = ackHarness();
    begin(harness, from, fields);
    expect(answers).toEqual([[from, false]]);
  });
});

describe('an invalid snapshot', () => {
  it('is rejected without changing the store if its index differs from the announced one', () => {
    const { harness } = transferHarness();
    const before = harness.n2.server?.digest;
    harness.n1.performEffects([sendSnapshot('n2', toInstall(install(entries + 1)))]);
    harness.run(100);
    expect(harness.n2.eventsOfType('snapshotRejected')).toHaveLength(1);
    expect(harness.n2.eventsOfType('snapshotInstalled')).toEqual([]);
    expect(harness.n2.server?.digest).toBe(before);
    expect(harness.n2.failures).toEqual([]);
  });

  it('is rejected if it cannot be decoded', () => {
    const { harness } = transferHarness();
    harness.n2.receive(
      'n1',
      encodeSnapshotChunk({ announcement: toInstall(), total: 3, data: Uint8Array.of(1, 2, 3) }),
    );
    harness.run(10);
    expect(harness.n2.eventsOfType('snapshotRejected')[0]?.reason).toMatch(/./);
    expect(harness.n2.failures).toEqual([]);
  });

  it.each([
    ['declares a size of zero', { offset: 0, total: 0, data: new Uint8Array() }],
    ['declares a huge size', { offset: 0, total: 2 ** 40, data: Uint8Array.of(1) }],
    ['has a chunk larger than its total size', { offset: 0, total: 1, data: Uint8Array.of(1, 2) }],
    ['lacks its first chunk', { offset: 5, total: 9, data: Uint8Array.of(1) }],
  ])('is never delivered if it %s', (_what, fields) => {
    const { harness } = transferHarness();
    harness.n2.receive('n1', encodeSnapshotChunk(fields));
    harness.run(10);
    expect(arrived(harness.n2)).toBe(0);
    expect(harness.n2.failures).toEqual([]);
  });
});
