import { describe, expect, it } from 'vitest';
import {
  type HarnessNode,
  type HarnessOptions,
  harnessRunId,
  RuntimeHarness,
  type ToyEffect,
  type ToyMessage,
  toyProtocol,
} from '../../../testing/runtime/index.js';
import { nextBoolean, seedRandom } from '../../core/index.js';
import { parseFault } from '../../faults/index.js';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import {
  maxSnapshotRetries,
  minConcurrentIncomingSnapshots,
  partialSnapshotRetentionMs,
  snapshotAbandonTimeoutMs,
  snapshotChunkBytes,
  snapshotRetryMs,
} from '../limits.js';

const entries = 13;
const announcement = { type: 'say', text: 'here is a snapshot' } as const;
const sendTo = (to: string, message: ToyMessage = announcement): ToyEffect => ({
  type: 'sendSnapshot',
  to,
  message,
});

/** Writes twelve large values to the node's store and takes a snapshot of four chunks. */
function fill(node: HarnessNode, letter = 'x'): void {
  const value = letter.repeat(14_000);
  const put = (sequence: number): Uint8Array => {
    const operation = encodeOperation({ op: 'put', path: `/a${sequence}`, value });
    return encodeEnvelope({ client: 'client', session: 1, sequence, firstUnanswered: sequence, operation });
  };
  const commands = Array.from({ length: entries }, (_, i) =>
    i === 0 ? encodeOpenSession('client', 'a client') : put(i),
  );
  node.performEffects([
    { type: 'commit', entries: commands.map((command, i) => ({ index: i + 1, epoch: 1, command })) },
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
const digest = (node: HarnessNode): string | undefined =>
  node.runtime.run(harnessRunId)?.instance('server')?.digest;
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
  fill(harness.node(1));
  harness.run(20);
  const offsets = (): number[] =>
    frames.flatMap((frame) => (frame.kind === 'snapshotChunk' ? [frame.offset] : []));
  return { harness, frames, offsets };
}

describe('a snapshot transfer', () => {
  it('makes the receiver’s store equal to the sender’s once all chunks are installed', () => {
    const { harness, offsets } = transferHarness();
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(100);
    expect(offsets().length).toBeGreaterThan(2);
    expect(harness.node(2).eventsOfType('deliver')).toMatchObject([
      { from: 'n1', message: announcement, snapshot: {} },
    ]);
    expect(sent(harness.node(1))).toEqual([true]);
    harness
      .node(2)
      .performEffects([
        { type: 'query', query: 1, operation: encodeOperation({ op: 'list', path: '/' }), atIndex: entries },
      ]);
    harness.node(1).performEffects([sendTo('n2', toInstall())]);
    harness.run(100);
    expect(harness.node(2).eventsOfType('snapshotInstalled')).toMatchObject([{ index: entries }]);
    expect(harness.node(2).eventsOfType('queried')).toMatchObject([{ query: 1, index: entries }]);
    expect(digest(harness.node(2))).toBe(digest(harness.node(1)));
  });

  it('is persisted together with the accompanying writes when installed', () => {
    const { harness } = transferHarness();
    const withValue = { ...install(), ops: [{ kind: 'set', key: 'k', value: 1 }] } as ToyEffect;
    harness.node(1).performEffects([sendTo('n2', toInstall(withValue))]);
    harness.run(100);
    const before = digest(harness.node(2));
    harness.node(2).crash();
    harness.node(2).boot();
    harness.startRun(harness.node(2));
    harness.run(20);
    expect(harness.node(2).eventsOfType('start')[1]?.disk).toEqual({
      values: { k: 1 },
      log: [],
      snapshot: { index: entries, meta: { epoch: 1 } },
    });
    expect(digest(harness.node(2))).toBe(before);
  });

  it.each([1, 2, 3, 4, 5, 6])('completes although a quarter of the frames are lost (seed %i)', (seed) => {
    const random = seedRandom(seed);
    const { harness } = transferHarness(() => !nextBoolean(random, 0.25));
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(60_000);
    expect(arrived(harness.node(2))).toBe(1);
    expect(sent(harness.node(1))).toEqual([true]);
  });

  it("resumes from the receiver's offset after an interruption", () => {
    const { harness, offsets } = transferHarness(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 3_000,
    );
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(10_000);
    expect(arrived(harness.node(2))).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
    expect(offsets()).toEqual(offsets().toSorted((a, b) => a - b));
  });

  it("resumes from the receiver's offset if the link recovers before the sender gives up", () => {
    const { harness, offsets } = transferHarness(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 3_000,
    );
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(10);
    harness.node(2).runtime.peerDown('n1');
    harness.run(3_000);
    harness.node(2).runtime.peerUp('n1');
    harness.run(10_000);
    expect(arrived(harness.node(2))).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
  });

  it("resumes from the receiver's offset when the process resends it after a failure", () => {
    const { harness, offsets } = transferHarness(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(10);
    harness.node(2).runtime.peerDown('n1');
    harness.run(30_000);
    expect(sent(harness.node(1))).toEqual([false]);
    const before = offsets().length;
    harness.node(2).runtime.peerUp('n1');
    const renewed = { ...announcement, text: 'renewed' };
    harness.node(1).performEffects([{ ...sendTo('n2'), message: renewed } as ToyEffect]);
    harness.run(1_000);
    expect(sent(harness.node(1))).toEqual([false, true]);
    expect(harness.node(2).eventsOfType('deliver')).toMatchObject([{ message: renewed, snapshot: {} }]);
    // Only the last acknowledgement was lost, which the reply to the first chunk reveals.
    const acknowledged = offsets()[before - 1] ?? 0;
    expect(acknowledged).toBeGreaterThan(0);
    expect(offsets().slice(before, before + 2)).toEqual([0, acknowledged + snapshotChunkBytes]);
  });

  it("starts again if the receiver's partial copy has expired", () => {
    const { harness, offsets } = transferHarness(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(10);
    harness.node(2).runtime.peerDown('n1');
    harness.run(partialSnapshotRetentionMs + 1_000);
    harness.node(2).runtime.peerUp('n1');
    const before = offsets().length;
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
    expect(arrived(harness.node(2))).toBe(1);
  });

  it('starts again if the sender has taken a newer snapshot', () => {
    const { harness, offsets } = transferHarness(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(30_000);
    harness.node(1).performEffects([{ type: 'takeSnapshot', index: entries, meta: { epoch: 1 }, ops: [] }]);
    harness.run(20);
    const before = offsets().length;
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
  });

  it('starts again if the receiver has restarted', () => {
    const { harness, offsets } = transferHarness();
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(3);
    harness.node(2).crash();
    harness.node(2).boot();
    harness.startRun(harness.node(2));
    harness.run(5_000);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(2);
    expect(arrived(harness.node(2))).toBe(1);
    expect(sent(harness.node(1))).toEqual([true]);
  });

  it("is not confused with a transfer from the sender's previous incarnation", () => {
    const { harness } = transferHarness();
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(3);
    harness.node(1).crash();
    harness.node(1).disk.lose();
    harness.node(1).boot();
    harness.startRun(harness.node(1));
    harness.run(20);
    fill(harness.node(1), 'y');
    harness.run(20);
    harness.node(1).performEffects([sendTo('n2', toInstall())]);
    harness.run(5_000);
    expect(digest(harness.node(2))).toBe(digest(harness.node(1)));
  });

  it('fails and notifies the process if no acknowledgement arrives', () => {
    const { harness, offsets } = transferHarness(() => false);
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(snapshotRetryMs * maxSnapshotRetries);
    expect(sent(harness.node(1))).toEqual([]);
    harness.run(2 * snapshotRetryMs);
    expect(sent(harness.node(1))).toEqual([false]);
    expect(offsets()).toHaveLength(maxSnapshotRetries + 1);
  });

  it('does not multiply its traffic when frames are duplicated', () => {
    const { harness, offsets } = transferHarness();
    for (const node of harness.nodes) {
      node.runtime.setFaults(harnessRunId, [
        { id: 'f', fault: parseFault({ kind: 'duplicate', from: '*', to: '*' }) },
      ]);
    }
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(5_000);
    expect(arrived(harness.node(2))).toBe(1);
    expect(offsets().length).toBe(2 * new Set(offsets()).size);
  });

  it('is replaced by a newer transfer to the same node', () => {
    const { harness } = transferHarness();
    harness.node(1).performEffects([sendTo('n2'), sendTo('n2')]);
    harness.run(5_000);
    expect(arrived(harness.node(2))).toBe(1);
    expect(sent(harness.node(1))).toEqual([true]);
  });

  it('is delayed by a pause and dropped by a cut link', () => {
    const { harness } = transferHarness();
    harness.node(2).runtime.setTimeScale(1, true);
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(500);
    expect(arrived(harness.node(2))).toBe(0);
    harness
      .node(2)
      .runtime.setFaults(harnessRunId, [
        { id: 'f', fault: parseFault({ kind: 'cut', from: 'n1', to: 'n2' }) },
      ]);
    harness.node(2).runtime.setTimeScale(1, false);
    harness.run(500);
    expect(arrived(harness.node(2))).toBe(0);
  });

  it.each([
    ['its sender is', [1]],
    ['its receiver is', [2]],
    ['both are', [1, 2]],
  ])('makes no progress while %s paused, and completes afterwards', (_who, paused) => {
    const { harness, frames, offsets } = transferHarness(undefined, { transitMs: 5 });
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(12);
    for (const number of paused) harness.node(number).runtime.setTimeScale(1, true);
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
    expect(arrived(harness.node(2))).toBe(0);
    for (const number of paused) harness.node(number).runtime.setTimeScale(1, false);
    if (!paused.includes(1)) harness.node(1).performEffects([sendTo('n2')]);
    harness.run(500);
    expect(arrived(harness.node(2))).toBe(1);
    expect(sent(harness.node(1)).at(-1)).toBe(true);
  });

  it('slows down in slow motion', () => {
    const { harness } = transferHarness();
    for (const node of harness.nodes) node.runtime.setTimeScale(1 / 40, false);
    harness.node(1).performEffects([sendTo('n2')]);
    const begun = harness.node(1).eventsOfType('snapshotSent').length;
    harness.run(40 * 25 + 40 * 6);
    expect(harness.node(1).eventsOfType('snapshotSent')).toHaveLength(begun);
    expect(arrived(harness.node(2))).toBe(0);
    harness.run(10_000);
    expect(arrived(harness.node(2))).toBe(1);
  });

  it.each([100, 60_000])('is delayed per chunk and completes despite a delay of %i ms', (ms) => {
    const { harness } = transferHarness();
    const there = parseFault({ kind: 'delay', from: 'n1', to: 'n2', ms });
    const back = parseFault({ kind: 'delay', from: 'n2', to: 'n1', ms });
    const faults = [
      { id: 'there', fault: there },
      { id: 'back', fault: back },
    ];
    for (const node of harness.nodes) node.runtime.setFaults(harnessRunId, faults);
    harness.node(1).performEffects([sendTo('n2')]);
    harness.run(7 * Math.min(ms, snapshotRetryMs));
    expect(arrived(harness.node(2))).toBe(0);
    harness.run(2 * snapshotRetryMs);
    expect(arrived(harness.node(2))).toBe(1);
  });

  it('is discarded if the receiving process does not install the snapshot on delivery', () => {
    const { harness } = transferHarness();
    const count = 2 * minConcurrentIncomingSnapshots;
    for (let i = 0; i < count; i++) {
      harness.node(1).performEffects([sendTo('n2')]);
      harness.run(500);
    }
    expect(sent(harness.node(1))).toEqual(Array.from({ length: count }, () => true));
    harness.node(2).performEffects([install()]);
    expect(harness.node(2).failures).toEqual([expect.stringContaining('in the step that receives it')]);
  });
});

describe('unfinished snapshot transfers', () => {
  const begin = (
    harness: RuntimeHarness,
    from: string,
    fields: Partial<Extract<Frame, { kind: 'snapshotChunk' }>> = {},
  ) =>
    harness.node(1).receive(
      from,
      encodeFrame({
        kind: 'snapshotChunk',
        run: harnessRunId,
        to: 'server',
        transfer: 1,
        offset: 0,
        total: 2 * snapshotChunkBytes,
        data: new Uint8Array(snapshotChunkBytes),
        announcement,
        ...fields,
      }),
    );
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
    const membershipOf = () => ({ servers, isGroup: false, removed: [] });
    const harness = new RuntimeHarness({
      nodes: minConcurrentIncomingSnapshots + 2,
      passes,
      runtime: { membershipOf },
    });
    for (const node of harness.nodes) {
      node.boot();
      harness.startRun(node, { protocol });
    }
    harness.run(100);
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
    harness.node(1).runtime.peerDown('n3');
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
    harness.node(1).runtime.setTimeScale(1 / 40, false);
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
    const before = digest(harness.node(2));
    harness.node(1).performEffects([sendTo('n2', toInstall(install(entries + 1)))]);
    harness.run(100);
    expect(harness.node(2).eventsOfType('snapshotRejected')).toHaveLength(1);
    expect(harness.node(2).eventsOfType('snapshotInstalled')).toEqual([]);
    expect(digest(harness.node(2))).toBe(before);
    expect(harness.node(2).failures).toEqual([]);
  });

  it('is rejected if it cannot be decoded', () => {
    const { harness } = transferHarness();
    const chunk = {
      kind: 'snapshotChunk',
      run: harnessRunId,
      to: 'server',
      transfer: 1,
      offset: 0,
      announcement: toInstall(),
    } as const;
    harness.node(2).receive('n1', encodeFrame({ ...chunk, total: 3, data: Uint8Array.of(1, 2, 3) }));
    harness.run(10);
    expect(harness.node(2).eventsOfType('snapshotRejected')[0]?.reason).toMatch(/./);
    expect(harness.node(2).failures).toEqual([]);
  });

  it.each([
    ['declares a size of zero', { offset: 0, total: 0, data: new Uint8Array() }],
    ['declares a huge size', { offset: 0, total: 2 ** 40, data: Uint8Array.of(1) }],
    ['has a chunk larger than its total size', { offset: 0, total: 1, data: Uint8Array.of(1, 2) }],
    ['lacks its first chunk', { offset: 5, total: 9, data: Uint8Array.of(1) }],
  ])('is never delivered if it %s', (_what, fields) => {
    const { harness } = transferHarness();
    const chunk = {
      kind: 'snapshotChunk',
      run: harnessRunId,
      to: 'server',
      transfer: 1,
      announcement,
    } as const;
    harness.node(2).receive('n1', encodeFrame({ ...chunk, ...fields }));
    harness.run(10);
    expect(arrived(harness.node(2))).toBe(0);
    expect(harness.node(2).failures).toEqual([]);
  });
});
