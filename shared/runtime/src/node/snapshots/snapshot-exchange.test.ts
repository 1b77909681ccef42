import type { AnyProtocol } from '@quorate/protocols/core';
import {
  createFakeCrypto,
  createStatement,
  encodeSnapshotChunk,
  type HarnessNode,
  type HarnessOptions,
  harnessRunId,
  RuntimeHarness,
  sendSnapshot,
  slowCrypto,
  type ToyMessage,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import { maxQueuedSnapshotFrames, snapshotAbandonTimeoutMs, snapshotRetryMs } from '../limits.js';
import { SnapshotReceiver } from './snapshot-transfer.js';

const claim = createStatement('n1', 'a claim');
const sent = (node: HarnessNode): string[] =>
  node.eventsOfType('snapshotSent').map(({ to, ok }) => `${to} ${ok}`);
const arrived = (node: HarnessNode): string[] =>
  node.eventsOfType('deliver').flatMap(({ from, snapshot }) => (snapshot === undefined ? [] : [from]));

/** Creates three nodes, the first with a small snapshot, and records all transfer frames. */
function harnessWith(options: Partial<HarnessOptions> = {}, protocol: AnyProtocol = toyProtocol) {
  const frames: Exclude<Frame, { kind: 'message' }>[] = [];
  const harness = new RuntimeHarness({
    nodes: 3,
    ...options,
    passes: (from, to, bytes) => {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') frames.push(frame);
      return options.passes?.(from, to, bytes) ?? true;
    },
  });
  harness.start({ protocol }, 50);
  harness.n1.performEffects([{ type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
  harness.run(20);
  return { harness, frames, chunks: () => frames.filter((frame) => frame.kind === 'snapshotChunk') };
}

/** Encodes the acknowledgement that completes a chunk's transfer. */
function encodeFinalAck(chunk: Frame | undefined): Uint8Array {
  if (chunk?.kind !== 'snapshotChunk') throw new Error('no chunk was sent');
  const { run, to, transfer, total } = chunk;
  return encodeFrame({ kind: 'snapshotAck', run, to, transfer, received: total, ok: true });
}

describe('sending snapshots', () => {
  it('sends to several nodes at once and traces each transfer at both ends', () => {
    const { harness } = harnessWith();
    harness.n1.performEffects([sendSnapshot('n2'), sendSnapshot('n3')]);
    harness.run(50);
    expect(sent(harness.n1)).toEqual(['n2 true', 'n3 true']);
    const snapshotEvents = (node: number) =>
      harness
        .node(node)
        .traced('snapshot')
        .map(({ phase, peer, bytes }) => `${phase} ${peer} ${bytes > 0}`);
    expect(snapshotEvents(1)).toEqual([
      'taken null true',
      ...['sending n2 true', 'sending n3 true', 'sent n2 true', 'sent n3 true'],
    ]);
    expect(snapshotEvents(2)).toEqual(['receiving n1 true']);
  });

  it('traces whether the receiver installed or rejected the snapshot', () => {
    const { harness } = harnessWith();
    const install = (index: number): ToyMessage => ({
      type: 'do',
      effects: [{ type: 'installSnapshot', index, meta: null, ops: [] }],
    });
    harness.n1.performEffects([sendSnapshot('n2', install(0)), sendSnapshot('n3', install(5))]);
    harness.run(50);
    expect(harness.n2.traced('snapshot').at(-1)).toMatchObject({ phase: 'installed', index: 0 });
    expect(harness.n3.traced('snapshot').at(-1)).toMatchObject({ phase: 'rejected', index: 5 });
    for (const node of [2, 3])
      expect(harness.node(node).traced('snapshot').at(-1)?.bytes).toBe(
        harness.n1.traced('snapshot')[0]?.bytes,
      );
  });

  it('reuses the transfer number when the same snapshot is resent to the same node', () => {
    const { harness, chunks } = harnessWith();
    harness.n1.performEffects([sendSnapshot('n2'), sendSnapshot('n2'), sendSnapshot('n3')]);
    const [first, again, other] = chunks().map(({ transfer }) => transfer);
    expect([again === first, other === first]).toEqual([true, false]);
  });

  it('replaces a transfer in progress under a new number when the snapshot is newer', () => {
    const { harness, chunks } = harnessWith({ passes: () => false });
    harness.n1.performEffects([sendSnapshot('n2'), { type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
    harness.run(20);
    harness.n1.performEffects([sendSnapshot('n2')]);
    const [older, newer] = chunks().map(({ transfer }) => transfer);
    expect(newer).not.toBe(older);
    harness.n1.receive('n2', encodeFinalAck(chunks()[0]));
    harness.run(snapshotRetryMs + 1);
    expect(chunks().map(({ transfer }) => transfer)).toEqual([older, newer, newer]);
    expect(sent(harness.n1)).toEqual([]);
  });

  it('delivers a snapshot again after a resumed transfer of it has completed', () => {
    const { harness } = harnessWith();
    harness.n1.performEffects([sendSnapshot('n2'), sendSnapshot('n2')]);
    harness.run(50);
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(50);
    expect(arrived(harness.n2)).toEqual(['n1', 'n1']);
  });

  it('ignores an acknowledgement that arrives after the transfer has failed', () => {
    const { harness, chunks } = harnessWith({ passes: () => false });
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(snapshotAbandonTimeoutMs);
    harness.n1.receive('n2', encodeFinalAck(chunks()[0]));
    harness.run(20);
    expect(sent(harness.n1)).toEqual(['n2 false']);
    expect(harness.n1.traced('snapshot').at(-1)?.phase).toBe('sending');
  });

  it('discards a transfer that was waiting for a pause to end when the run stops', () => {
    const { harness, chunks } = harnessWith({ crypto: slowCrypto([], 10) });
    harness.n1.performEffects([
      sendSnapshot('n2', { type: 'claim', claim: createStatement('n1', 'a claim') }),
    ]);
    harness.n1.runtime.setSpeed(1, true);
    harness.run(50);
    harness.n1.runtime.stopRun(harnessRunId);
    harness.n1.runtime.setSpeed(1, false);
    harness.run(50);
    expect(chunks()).toEqual([]);
  });

  it('stops retransmitting when the run stops', () => {
    const { harness, chunks } = harnessWith({ passes: () => false });

    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.n1.runtime.stopRun(harnessRunId);
    harness.run(5 * snapshotRetryMs);
    expect(chunks()).toHaveLength(1);
    expect(harness.n1.traced('snapshot').at(-1)?.phase).toBe('sending');
  });

  it('does not start a transfer while the cluster is paused or after the run has stopped', () => {
    const { harness, chunks } = harnessWith({
      crypto: (node, scheduler) => ({
        ...createFakeCrypto(node),
        sign: slowCrypto([], 10)(node, scheduler).sign,
      }),
    });
    const signed = sendSnapshot('n2', { type: 'claim', claim });
    harness.n1.performEffects([signed]);
    harness.n1.runtime.setSpeed(1, true);
    harness.run(50);
    expect(chunks()).toEqual([]);
    harness.n1.runtime.setSpeed(1, false);
    harness.run(5);
    expect([chunks().length, harness.n2.texts()]).toEqual([1, ['a claim']]);
    harness.n1.performEffects([sendSnapshot('n3', { type: 'claim', claim: { ...claim } })]);
    harness.n1.runtime.stopRun(harnessRunId);
    harness.run(50);
    expect(chunks()).toHaveLength(1);
  });

  it('ignores acknowledgements from other nodes or for other transfers', () => {
    const { harness, chunks } = harnessWith();
    harness.n2.setFaults({ kind: 'delay', from: 'n1', to: 'n2', ms: 500 });
    harness.n1.performEffects([sendSnapshot('n2')]);
    const [chunk] = chunks();
    const refusal = { kind: 'snapshotAck', run: harnessRunId, to: 'server', received: 0, ok: false } as const;
    for (const transfer of [chunk?.transfer ?? 0, 7])
      harness.n1.receive('n3', encodeFrame({ ...refusal, transfer }));
    harness.n1.receive('n2', encodeFrame({ ...refusal, transfer: 7 }));
    harness.run(600);
    expect(sent(harness.n1)).toEqual(['n2 true']);
  });
});

describe('receiving snapshots', () => {
  it('drops queued chunks when their link is cut, even if the link heals before they are due', () => {
    const { harness } = harnessWith();
    harness.n2.runtime.setSpeed(1, true);
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.n2.receive('n3', encodeSnapshotChunk());
    harness.run(20);
    harness.n2.setFaults({ kind: 'cut', from: 'n1', to: 'n2' });
    harness.n2.setFaults();
    harness.n2.runtime.setSpeed(1, false);
    harness.run(50);
    expect(arrived(harness.n2)).toEqual(['n3']);
    harness.run(snapshotRetryMs);
    expect(arrived(harness.n2)).toEqual(['n3', 'n1']);
  });

  it('drops the queued chunks of a peer that disconnects', () => {
    const { harness } = harnessWith();
    harness.n2.runtime.setSpeed(1, true);
    for (const from of ['n1', 'n3']) harness.n2.receive(from, encodeSnapshotChunk());
    harness.n2.runtime.peerDown('n1');
    harness.n2.runtime.peerUp('n1');
    harness.n2.runtime.setSpeed(1, false);
    harness.run(50);
    expect(arrived(harness.n2)).toEqual(['n3']);
  });

  it('runs one cleanup timer until no transfer remains or the run stops', () => {
    const { harness } = harnessWith();
    const removeAbandoned = vi.spyOn(SnapshotReceiver.prototype, 'removeAbandoned');
    onTestFinished(() => removeAbandoned.mockRestore());
    /** Lets all timers fire, and returns whether any transfer remained after each cleanup. */
    const runCleanups = (): unknown[] => {
      removeAbandoned.mockClear();
      harness.run(4 * snapshotAbandonTimeoutMs);
      return removeAbandoned.mock.results.map(({ value }) => value);
    };
    for (const from of ['n1', 'n3', 'n3']) {
      harness.n2.receive(from, encodeSnapshotChunk());
      harness.run(20);
    }
    expect(runCleanups()).toEqual([true, false]);
    harness.n2.receive('n1', encodeSnapshotChunk());
    harness.n2.runtime.stopRun(harnessRunId);
    expect(runCleanups()).toEqual([]);
  });

  it('does not acknowledge chunks on a cut link', () => {
    const { harness, frames } = harnessWith();
    harness.n2.setFaults({ kind: 'cut', from: 'n3', to: 'n2' });
    harness.n2.receive('n3', encodeSnapshotChunk());
    harness.run(20);
    expect(frames).toEqual([]);
  });

  it('frees the buffer space of a received snapshot that is dropped before delivery', () => {
    const { harness, frames } = harnessWith();
    const node = harness.n2;
    const acknowledged = () =>
      frames.flatMap((frame) => (frame.kind === 'snapshotAck' ? [frame.received] : []));
    harness.setSpeed(1 / 40, false);
    node.receive('n1', encodeSnapshotChunk());
    harness.run(80);
    node.setFaults({ kind: 'cut', from: 'n1', to: 'n2' });
    node.setFaults();
    harness.setSpeed(1, false);
    const forged = { type: 'claim', claim: { ...claim, signature: Uint8Array.of(1) } };
    node.receive('n1', encodeSnapshotChunk({ transfer: 2, announcement: forged }));
    harness.run(20);
    node.receive('n1', encodeSnapshotChunk({ transfer: 3 }));
    harness.run(20);
    expect(acknowledged()).toEqual([1, 1, 1]);
    expect([arrived(node), node.traced('lost'), node.failures]).toEqual([['n1'], [], []]);
  });

  it('parses the protocol message that accompanies a snapshot before delivering it', () => {
    const parseMessage = (body: unknown): ToyMessage => {
      const message = toyProtocol.parseMessage(body, 'server');
      return message.type === 'say' ? { ...message, text: message.text.toUpperCase() } : message;
    };
    const { harness } = harnessWith({}, { ...toyProtocol, parseMessage });
    harness.n2.receive('n3', encodeSnapshotChunk());
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['A SNAPSHOT']);
  });

  it('lets one sender fill at most half of the chunk queue while the cluster is paused', () => {
    const { harness, frames } = harnessWith();
    harness.n2.runtime.setSpeed(1, true);
    for (let i = 0; i < maxQueuedSnapshotFrames; i++)
      harness.n2.receive('n3', encodeSnapshotChunk({ offset: 1, total: 2, announcement: null }));
    harness.n2.runtime.setSpeed(1, false);
    harness.run(20);
    expect(frames).toHaveLength(maxQueuedSnapshotFrames / 2);
  });

  it('ignores chunks for a process that has not started', () => {
    const { harness, frames } = harnessWith();
    harness.startRun(harness.n2);
    harness.n2.receive('n3', encodeSnapshotChunk());
    expect(frames).toEqual([]);
  });
});
