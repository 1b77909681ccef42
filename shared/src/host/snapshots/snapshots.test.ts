import { describe, expect, it } from 'vitest';
import { nextChance, seedRandom } from '../../core/index.js';
import { parseFault } from '../../faults/index.js';
import {
  Lab,
  type LabNode,
  type LabOptions,
  labRun,
  type ToyEffect,
  type ToyMessage,
  toyProtocol,
} from '../../sim/testing/index.js';
import { encodeEnvelope, encodeOpenSession, encodeOperation } from '../../store/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import {
  snapshotAbandonedMs,
  snapshotChunkBytes,
  snapshotKeptMs,
  snapshotRetriesMax,
  snapshotRetryMs,
  snapshotRoomsMin,
} from '../limits.js';

const entries = 13;
const announcement = { type: 'say', text: 'here is a snapshot' } as const;
const sendTo = (to: string, message: ToyMessage = announcement): ToyEffect => ({
  type: 'sendSnapshot',
  to,
  message,
});

/** Writes twelve large values to the node's store and takes a snapshot of four chunks. */
function fill(node: LabNode, letter = 'x'): void {
  const value = letter.repeat(14_000);
  const put = (sequence: number): Uint8Array => {
    const operation = encodeOperation({ op: 'put', path: `/a${sequence}`, value });
    return encodeEnvelope({ client: 'client', session: 1, sequence, firstUnanswered: sequence, operation });
  };
  const commands = Array.from({ length: entries }, (_, i) =>
    i === 0 ? encodeOpenSession('client', 'a client') : put(i),
  );
  node.do([
    { type: 'commit', entries: commands.map((command, i) => ({ index: i + 1, reign: 1, command })) },
    { type: 'takeSnapshot', index: entries, meta: { reign: 1 }, ops: [] },
  ]);
}

const install = (index = entries): ToyEffect => ({
  type: 'installSnapshot',
  index,
  meta: { reign: 1 },
  ops: [],
});
/** An announcement that makes the receiver install the snapshot immediately. */
const toInstall = (effect = install()): ToyMessage => ({ type: 'do', effects: [effect] });
const digest = (node: LabNode): string | undefined => node.host.run(labRun)?.instance('server')?.digest;
/** Returns the number of complete snapshots delivered to the node. */
const arrived = (node: LabNode): number =>
  node.seen('deliver').filter(({ snapshot }) => snapshot !== undefined).length;
const sent = (node: LabNode): boolean[] => node.seen('snapshotSent').map(({ ok }) => ok);

/** Creates two nodes, the first with a filled store, and records the chunks and acknowledgements sent. */
function transferLab(
  passes: (frame: Frame, lab: Lab) => boolean = () => true,
  options: Partial<LabOptions> = {},
) {
  const frames: Frame[] = [];
  const lab: Lab = new Lab({
    nodes: 2,
    ...options,
    passes: (_from, _to, bytes) => {
      const frame = decodeFrame(bytes);
      frames.push(frame);
      return frame.kind === 'message' || passes(frame, lab);
    },
  });
  lab.start();
  fill(lab.node(1));
  lab.run(20);
  const offsets = (): number[] =>
    frames.flatMap((frame) => (frame.kind === 'snapshotChunk' ? [frame.offset] : []));
  return { lab, frames, offsets };
}

describe('a snapshot transfer', () => {
  it('is sent in chunks, delivered when complete, and makes the stores equal once installed', () => {
    const { lab, offsets } = transferLab();
    lab.node(1).do([sendTo('n2')]);
    lab.run(100);
    expect(offsets().length).toBeGreaterThan(2);
    expect(lab.node(2).seen('deliver')).toMatchObject([{ from: 'n1', message: announcement, snapshot: {} }]);
    expect(sent(lab.node(1))).toEqual([true]);
    lab
      .node(2)
      .do([
        { type: 'query', query: 1, operation: encodeOperation({ op: 'list', path: '/' }), atIndex: entries },
      ]);
    lab.node(1).do([sendTo('n2', toInstall())]);
    lab.run(100);
    expect(lab.node(2).seen('snapshotInstalled')).toMatchObject([{ index: entries }]);
    expect(lab.node(2).seen('queried')).toMatchObject([{ query: 1, index: entries }]);
    expect(digest(lab.node(2))).toBe(digest(lab.node(1)));
  });

  it('is persisted together with the accompanying writes when installed', () => {
    const { lab } = transferLab();
    const withValue = { ...install(), ops: [{ kind: 'set', key: 'k', value: 1 }] } as ToyEffect;
    lab.node(1).do([sendTo('n2', toInstall(withValue))]);
    lab.run(100);
    const before = digest(lab.node(2));
    lab.node(2).crash();
    lab.node(2).boot();
    lab.startRun(lab.node(2));
    lab.run(20);
    expect(lab.node(2).seen('start')[1]?.disk).toEqual({
      values: { k: 1 },
      log: [],
      snapshot: { index: entries, meta: { reign: 1 } },
    });
    expect(digest(lab.node(2))).toBe(before);
  });

  it.each([1, 2, 3, 4, 5, 6])('completes although a quarter of the frames are lost (seed %i)', (seed) => {
    const random = seedRandom(seed);
    const { lab } = transferLab(() => !nextChance(random, 0.25));
    lab.node(1).do([sendTo('n2')]);
    lab.run(60_000);
    expect(arrived(lab.node(2))).toBe(1);
    expect(sent(lab.node(1))).toEqual([true]);
  });

  it("resumes from the receiver's offset after an interruption", () => {
    const { lab, offsets } = transferLab(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 3_000,
    );
    lab.node(1).do([sendTo('n2')]);
    lab.run(10_000);
    expect(arrived(lab.node(2))).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
    expect(offsets()).toEqual(offsets().toSorted((a, b) => a - b));
  });

  it("resumes from the receiver's offset if the link recovers before the sender gives up", () => {
    const { lab, offsets } = transferLab(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 3_000,
    );
    lab.node(1).do([sendTo('n2')]);
    lab.run(10);
    lab.node(2).host.peerDown('n1');
    lab.run(3_000);
    lab.node(2).host.peerUp('n1');
    lab.run(10_000);
    expect(arrived(lab.node(2))).toBe(1);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(1);
  });

  it("resumes from the receiver's offset when the process resends it after a failure", () => {
    const { lab, offsets } = transferLab(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    lab.node(1).do([sendTo('n2')]);
    lab.run(10);
    lab.node(2).host.peerDown('n1');
    lab.run(30_000);
    expect(sent(lab.node(1))).toEqual([false]);
    const before = offsets().length;
    lab.node(2).host.peerUp('n1');
    const renewed = { ...announcement, text: 'renewed' };
    lab.node(1).do([{ ...sendTo('n2'), message: renewed } as ToyEffect]);
    lab.run(1_000);
    expect(sent(lab.node(1))).toEqual([false, true]);
    expect(lab.node(2).seen('deliver')).toMatchObject([{ message: renewed, snapshot: {} }]);
    // Only the last acknowledgement was lost, which the reply to the first chunk reveals.
    const acknowledged = offsets()[before - 1] ?? 0;
    expect(acknowledged).toBeGreaterThan(0);
    expect(offsets().slice(before, before + 2)).toEqual([0, acknowledged + snapshotChunkBytes]);
  });

  it("starts again if the receiver's partial copy has expired", () => {
    const { lab, offsets } = transferLab(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    lab.node(1).do([sendTo('n2')]);
    lab.run(10);
    lab.node(2).host.peerDown('n1');
    lab.run(snapshotKeptMs + 1_000);
    lab.node(2).host.peerUp('n1');
    const before = offsets().length;
    lab.node(1).do([sendTo('n2')]);
    lab.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
    expect(arrived(lab.node(2))).toBe(1);
  });

  it('starts again if the sender has taken a newer snapshot', () => {
    const { lab, offsets } = transferLab(
      (_frame, { scheduler }) => scheduler.nowMs < 124.5 || scheduler.nowMs > 30_000,
    );
    lab.node(1).do([sendTo('n2')]);
    lab.run(30_000);
    lab.node(1).do([{ type: 'takeSnapshot', index: entries, meta: { reign: 1 }, ops: [] }]);
    lab.run(20);
    const before = offsets().length;
    lab.node(1).do([sendTo('n2')]);
    lab.run(1_000);
    expect(offsets().slice(before, before + 2)).toEqual([0, snapshotChunkBytes]);
  });

  it('starts again if the receiver has restarted', () => {
    const { lab, offsets } = transferLab();
    lab.node(1).do([sendTo('n2')]);
    lab.run(3);
    lab.node(2).crash();
    lab.node(2).boot();
    lab.startRun(lab.node(2));
    lab.run(5_000);
    expect(offsets().filter((offset) => offset === 0)).toHaveLength(2);
    expect(arrived(lab.node(2))).toBe(1);
    expect(sent(lab.node(1))).toEqual([true]);
  });

  it("is not confused with a transfer from the sender's previous incarnation", () => {
    const { lab } = transferLab();
    lab.node(1).do([sendTo('n2')]);
    lab.run(3);
    lab.node(1).crash();
    lab.node(1).disk.lose();
    lab.node(1).boot();
    lab.startRun(lab.node(1));
    lab.run(20);
    fill(lab.node(1), 'y');
    lab.run(20);
    lab.node(1).do([sendTo('n2', toInstall())]);
    lab.run(5_000);
    expect(digest(lab.node(2))).toBe(digest(lab.node(1)));
  });

  it('fails and notifies the process if no acknowledgement arrives', () => {
    const { lab, offsets } = transferLab(() => false);
    lab.node(1).do([sendTo('n2')]);
    lab.run(snapshotRetryMs * snapshotRetriesMax);
    expect(sent(lab.node(1))).toEqual([]);
    lab.run(2 * snapshotRetryMs);
    expect(sent(lab.node(1))).toEqual([false]);
    expect(offsets()).toHaveLength(snapshotRetriesMax + 1);
  });

  it('does not multiply its traffic when frames are duplicated', () => {
    const { lab, offsets } = transferLab();
    for (const node of lab.nodes) {
      node.host.setFaults(labRun, [
        { id: 'f', fault: parseFault({ kind: 'duplicate', from: '*', to: '*' }) },
      ]);
    }
    lab.node(1).do([sendTo('n2')]);
    lab.run(5_000);
    expect(arrived(lab.node(2))).toBe(1);
    expect(offsets().length).toBe(2 * new Set(offsets()).size);
  });

  it('is replaced by a newer transfer to the same node', () => {
    const { lab } = transferLab();
    lab.node(1).do([sendTo('n2'), sendTo('n2')]);
    lab.run(5_000);
    expect(arrived(lab.node(2))).toBe(1);
    expect(sent(lab.node(1))).toEqual([true]);
  });

  it('is held by a pause and dropped by a cut', () => {
    const { lab } = transferLab();
    lab.node(2).host.setPace(1, true);
    lab.node(1).do([sendTo('n2')]);
    lab.run(500);
    expect(arrived(lab.node(2))).toBe(0);
    lab
      .node(2)
      .host.setFaults(labRun, [{ id: 'f', fault: parseFault({ kind: 'cut', from: 'n1', to: 'n2' }) }]);
    lab.node(2).host.setPace(1, false);
    lab.run(500);
    expect(arrived(lab.node(2))).toBe(0);
  });

  it.each([
    ['its sender is', [1]],
    ['its receiver is', [2]],
    ['both are', [1, 2]],
  ])('makes no progress while %s paused, and completes afterwards', (_who, paused) => {
    const { lab, frames, offsets } = transferLab(undefined, { transitMs: 5 });
    lab.node(1).do([sendTo('n2')]);
    lab.run(12);
    for (const number of paused) lab.node(number).host.setPace(1, true);
    // Frames already in transit reach the other node, where they wait or are answered once.
    lab.run(10);
    const moved = frames.length;
    expect(offsets().length).toBeLessThan(4);
    lab.run(20 * snapshotRetryMs);
    const repeated = frames.slice(moved).filter((frame) => frame.kind === 'snapshotChunk');
    expect(new Set(repeated.map(({ offset }) => offset)).size).toBeLessThanOrEqual(
      paused.includes(1) ? 0 : 1,
    );
    expect(frames.slice(moved).filter(({ kind }) => kind === 'snapshotAck')).toEqual([]);
    expect(arrived(lab.node(2))).toBe(0);
    for (const number of paused) lab.node(number).host.setPace(1, false);
    if (!paused.includes(1)) lab.node(1).do([sendTo('n2')]);
    lab.run(500);
    expect(arrived(lab.node(2))).toBe(1);
    expect(sent(lab.node(1)).at(-1)).toBe(true);
  });

  it('slows down in slow motion', () => {
    const { lab } = transferLab();
    for (const node of lab.nodes) node.host.setPace(1 / 40, false);
    lab.node(1).do([sendTo('n2')]);
    const begun = lab.node(1).seen('snapshotSent').length;
    lab.run(40 * 25 + 40 * 6);
    expect(lab.node(1).seen('snapshotSent')).toHaveLength(begun);
    expect(arrived(lab.node(2))).toBe(0);
    lab.run(10_000);
    expect(arrived(lab.node(2))).toBe(1);
  });

  it.each([100, 60_000])('is delayed per chunk and completes despite a delay of %i ms', (ms) => {
    const { lab } = transferLab();
    const there = parseFault({ kind: 'delay', from: 'n1', to: 'n2', ms });
    const back = parseFault({ kind: 'delay', from: 'n2', to: 'n1', ms });
    const faults = [
      { id: 'there', fault: there },
      { id: 'back', fault: back },
    ];
    for (const node of lab.nodes) node.host.setFaults(labRun, faults);
    lab.node(1).do([sendTo('n2')]);
    lab.run(7 * Math.min(ms, snapshotRetryMs));
    expect(arrived(lab.node(2))).toBe(0);
    lab.run(2 * snapshotRetryMs);
    expect(arrived(lab.node(2))).toBe(1);
  });

  it('is discarded if the receiver does not install it on delivery, which frees its slot', () => {
    const { lab } = transferLab();
    const count = 2 * snapshotRoomsMin;
    for (let i = 0; i < count; i++) {
      lab.node(1).do([sendTo('n2')]);
      lab.run(500);
    }
    expect(sent(lab.node(1))).toEqual(Array.from({ length: count }, () => true));
    lab.node(2).do([install()]);
    expect(lab.node(2).failures).toEqual([expect.stringContaining('in the step that receives it')]);
  });
});

describe('unfinished snapshot transfers', () => {
  const begin = (lab: Lab, from: string, fields: Partial<Extract<Frame, { kind: 'snapshotChunk' }>> = {}) =>
    lab.node(1).receive(
      from,
      encodeFrame({
        kind: 'snapshotChunk',
        run: labRun,
        to: 'server',
        transfer: 1,
        offset: 0,
        total: 2 * snapshotChunkBytes,
        data: new Uint8Array(snapshotChunkBytes),
        announcement,
        ...fields,
      }),
    );
  const others = Array.from({ length: snapshotRoomsMin + 1 }, (_, i) => `n${i + 2}`);
  /**
   * Creates a harness that records node 1's acknowledgements: the recipient, and whether the transfer is
   * accepted.
   */
  const labOfAnswers = (protocol = toyProtocol, servers = ['n1', ...others]) => {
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
    const lab = new Lab({ nodes: snapshotRoomsMin + 2, passes, host: { membershipOf } });
    for (const node of lab.nodes) {
      node.boot();
      lab.startRun(node, { protocol });
    }
    lab.run(100);
    return { lab, answers, received };
  };

  it('occupy a slot until they are abandoned', () => {
    const { lab, answers } = labOfAnswers();
    for (const from of others) begin(lab, from);
    expect(answers).toEqual(others.map((from, i) => [from, i < snapshotRoomsMin]));
    answers.splice(0);
    // A newer transfer from the same sender replaces the older one.
    begin(lab, 'n2', { transfer: 2 });
    lab.run(snapshotAbandonedMs + 1);
    for (const from of others.toReversed().slice(0, 2)) begin(lab, from, { transfer: 3 });
    expect(answers).toEqual([
      ['n2', true],
      ['n6', true],
      ['n5', true],
    ]);
  });

  it('can be evicted once the link to their sender is down', () => {
    const { lab, answers } = labOfAnswers();
    for (const from of others.slice(0, snapshotRoomsMin)) begin(lab, from);
    lab.node(1).host.peerDown('n3');
    begin(lab, 'n6');
    expect(answers.at(-1)).toEqual(['n6', true]);
  });

  it("are evicted in favour of a voter's if their sender is not a voter, but not the reverse", () => {
    const strangers = ['s1', 's2', 's3', 's4'];
    const protocol = { ...toyProtocol, voters: { ...toyProtocol.voters, canChange: true } };
    const { lab, answers } = labOfAnswers(protocol, ['n1', ...others, ...strangers]);
    for (const from of strangers) begin(lab, from);
    for (const from of others) begin(lab, from);
    begin(lab, 's1', { transfer: 2 });
    const taken = answers.filter(([, ok]) => ok).map(([to]) => to);
    expect(taken).toEqual([...strangers, ...others.slice(0, snapshotRoomsMin)]);
  });

  it('leave a slot free even if every Byzantine node has started one', () => {
    const { lab, answers } = labOfAnswers({
      ...toyProtocol,
      bears: { ...toyProtocol.bears, liars: () => snapshotRoomsMin },
    });
    for (const from of others) begin(lab, from);
    expect(answers.map(([, ok]) => ok)).toEqual(others.map(() => true));
  });

  it('are discarded after the timeout even if no further frames arrive', () => {
    const { lab, received } = labOfAnswers();
    begin(lab, 'n2', { total: 3 * snapshotChunkBytes });
    begin(lab, 'n2', { total: 3 * snapshotChunkBytes, offset: snapshotChunkBytes });
    lab.run(2 * snapshotAbandonedMs);
    begin(lab, 'n2', { total: 3 * snapshotChunkBytes, offset: 2 * snapshotChunkBytes });
    expect(received).toEqual([snapshotChunkBytes, 2 * snapshotChunkBytes, 0]);
  });

  it("cannot start while the sender's previous snapshot awaits delivery", () => {
    const { lab, received } = labOfAnswers();
    lab.node(1).host.setPace(1 / 40, false);
    const whole = { total: 1, data: Uint8Array.of(1) };
    begin(lab, 'n2', { ...whole, transfer: 1 });
    lab.run(80);
    begin(lab, 'n2', { ...whole, transfer: 2 });
    lab.run(80);
    expect(received).toEqual([1, 0]);
    lab.run(1_000);
    begin(lab, 'n2', { ...whole, transfer: 2 });
    lab.run(80);
    expect(received).toEqual([1, 0, 1]);
  });

  it.each([
    ['to a client, which has no store', 'n2', { to: 'client' }],
    ['in undersized chunks', 'n2', { data: Uint8Array.of(1) }],
  ])('are rejected if sent %s', (_what, from, fields) => {
    const { lab, answers } = labOfAnswers();
    begin(lab, from, fields);
    expect(answers).toEqual([[from, false]]);
  });
});

describe('an invalid snapshot', () => {
  it('is rejected without changing the store if its index differs from the announced one', () => {
    const { lab } = transferLab();
    const before = digest(lab.node(2));
    lab.node(1).do([sendTo('n2', toInstall(install(entries + 1)))]);
    lab.run(100);
    expect(lab.node(2).seen('snapshotRejected')).toHaveLength(1);
    expect(lab.node(2).seen('snapshotInstalled')).toEqual([]);
    expect(digest(lab.node(2))).toBe(before);
    expect(lab.node(2).failures).toEqual([]);
  });

  it('is rejected if it cannot be decoded', () => {
    const { lab } = transferLab();
    const chunk = {
      kind: 'snapshotChunk',
      run: labRun,
      to: 'server',
      transfer: 1,
      offset: 0,
      announcement: toInstall(),
    } as const;
    lab.node(2).receive('n1', encodeFrame({ ...chunk, total: 3, data: Uint8Array.of(1, 2, 3) }));
    lab.run(10);
    expect(lab.node(2).seen('snapshotRejected')[0]?.reason).toMatch(/./);
    expect(lab.node(2).failures).toEqual([]);
  });

  it.each([
    ['declares a size of zero', { offset: 0, total: 0, data: new Uint8Array() }],
    ['declares a huge size', { offset: 0, total: 2 ** 40, data: Uint8Array.of(1) }],
    ['has a chunk larger than its total size', { offset: 0, total: 1, data: Uint8Array.of(1, 2) }],
    ['lacks its first chunk', { offset: 5, total: 9, data: Uint8Array.of(1) }],
  ])('is never delivered if it %s', (_what, fields) => {
    const { lab } = transferLab();
    const chunk = { kind: 'snapshotChunk', run: labRun, to: 'server', transfer: 1, announcement } as const;
    lab.node(2).receive('n1', encodeFrame({ ...chunk, ...fields }));
    lab.run(10);
    expect(arrived(lab.node(2))).toBe(0);
    expect(lab.node(2).failures).toEqual([]);
  });
});
