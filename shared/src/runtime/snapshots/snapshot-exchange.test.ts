import { describe, expect, it } from 'vitest';
import {
  createFakeCrypto,
  type HarnessNode,
  type HarnessOptions,
  harnessRunId,
  RuntimeHarness,
  type ToyEffect,
  type ToyMessage,
  type ToySignedStatement,
  toyProtocol,
} from '../../../testing/runtime/index.js';
import type { AnyProtocol, Signed } from '../../core/index.js';
import { type FaultInput, parseFault } from '../../faults/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import { maxQueuedSnapshotFrames, snapshotRetryMs } from '../limits.js';

const hello: ToyMessage = { type: 'say', text: 'a snapshot' };
const sendTo = (to: string, message: ToyMessage = hello): ToyEffect => ({
  type: 'sendSnapshot',
  to,
  message,
});
const claim: Signed<ToySignedStatement> = {
  signer: 'n1',
  instance: 'server',
  statement: 'claim',
  body: { text: 'a claim', inner: null },
  signature: null,
};
const sent = (node: HarnessNode): string[] =>
  node.eventsOfType('snapshotSent').map(({ to, ok }) => `${to} ${ok}`);
const arrived = (node: HarnessNode): string[] =>
  node.eventsOfType('deliver').flatMap(({ from, snapshot }) => (snapshot === undefined ? [] : [from]));
const setFaults = (node: HarnessNode, ...faults: readonly FaultInput[]): void =>
  node.runtime.setFaults(
    harnessRunId,
    faults.map((fault, i) => ({ id: `f${i}`, fault: parseFault(fault) })),
  );

/** Creates three nodes, the first with a small snapshot, and records all transfer frames. */
function harnessWith(options: Partial<HarnessOptions> = {}, protocol: AnyProtocol = toyProtocol) {
  const frames: Exclude<Frame, { kind: 'message' }>[] = [];
  const harness = new RuntimeHarness({
    nodes: 3,
    passes: (_from, _to, bytes) => {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') frames.push(frame);
      return true;
    },
    ...options,
  });
  for (const node of harness.nodes) {
    node.boot();
    harness.startRun(node, { protocol });
  }
  harness.run(50);
  harness.node(1).performEffects([{ type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
  harness.run(20);
  return { harness, frames, chunks: () => frames.filter((frame) => frame.kind === 'snapshotChunk') };
}

describe('sending snapshots', () => {
  it('sends to several nodes at once and traces each transfer at both ends', () => {
    const { harness } = harnessWith();
    harness.node(1).performEffects([sendTo('n2'), sendTo('n3')]);
    harness.run(50);
    expect(sent(harness.node(1))).toEqual(['n2 true', 'n3 true']);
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
    harness.node(1).performEffects([sendTo('n2', install(0)), sendTo('n3', install(5))]);
    harness.run(50);
    expect(harness.node(2).traced('snapshot').at(-1)).toMatchObject({ phase: 'installed', index: 0 });
    expect(harness.node(3).traced('snapshot').at(-1)).toMatchObject({ phase: 'rejected', index: 5 });
    for (const node of [2, 3])
      expect(harness.node(node).traced('snapshot').at(-1)?.bytes).toBe(
        harness.node(1).traced('snapshot')[0]?.bytes,
      );
  });

  it('reuses the transfer number when the same snapshot is resent to the same node', () => {
    const { harness, chunks } = harnessWith();
    harness.node(1).performEffects([sendTo('n2'), sendTo('n2'), sendTo('n3')]);
    const [first, again, other] = chunks().map(({ transfer }) => transfer);
    expect([again === first, other === first]).toEqual([true, false]);
  });

  it('stops retransmitting when the run stops', () => {
    const { harness, chunks } = harnessWith({ passes: () => false });
    const before = chunks().length;
    harness.node(1).performEffects([sendTo('n2')]);
    harness.node(1).runtime.stopRun(harnessRunId);
    harness.run(5 * snapshotRetryMs);
    expect(chunks().length - before).toBe(0);
    expect(harness.node(1).traced('snapshot').at(-1)?.phase).toBe('sending');
  });

  it('does not start a transfer while the cluster is paused or after the run has stopped', () => {
    const crypto: HarnessOptions['crypto'] = (node, scheduler) => {
      const realCrypto = createFakeCrypto(node);
      return {
        ...realCrypto,
        sign: (...args) => void scheduler.schedule(10, () => realCrypto.sign(...args)),
      };
    };
    const { harness, chunks } = harnessWith({ crypto });
    const signed = sendTo('n2', { type: 'claim', claim });
    harness.node(1).performEffects([signed]);
    harness.node(1).runtime.setTimeScale(1, true);
    harness.run(50);
    expect(chunks()).toEqual([]);
    harness.node(1).runtime.setTimeScale(1, false);
    harness.run(5);
    expect([chunks().length, harness.node(2).texts()]).toEqual([1, ['a claim']]);
    harness.node(1).performEffects([sendTo('n3', { type: 'claim', claim: { ...claim } })]);
    harness.node(1).runtime.stopRun(harnessRunId);
    harness.run(50);
    expect(chunks()).toHaveLength(1);
  });

  it('ignores acknowledgements from other nodes or for other transfers', () => {
    const { harness, chunks } = harnessWith();
    setFaults(harness.node(2), { kind: 'delay', from: 'n1', to: 'n2', ms: 500 });
    harness.node(1).performEffects([sendTo('n2')]);
    const [chunk] = chunks();
    const refusal = { kind: 'snapshotAck', run: harnessRunId, to: 'server', received: 0, ok: false } as const;
    for (const transfer of [chunk?.transfer ?? 0, 7])
      harness.node(1).receive('n3', encodeFrame({ ...refusal, transfer }));
    harness.node(1).receive('n2', encodeFrame({ ...refusal, transfer: 7 }));
    harness.run(600);
    expect(sent(harness.node(1))).toEqual(['n2 true']);
  });
});

describe('receiving snapshots', () => {
  const chunk = {
    kind: 'snapshotChunk',
    run: harnessRunId,
    to: 'server',
    transfer: 1,
    offset: 0,
    total: 1,
    data: Uint8Array.of(1),
    announcement: hello,
  } as const;

  it('drops queued chunks when their link is cut, even if the link heals before they are due', () => {
    const { harness } = harnessWith();
    harness.node(2).runtime.setTimeScale(1, true);
    harness.node(1).performEffects([sendTo('n2')]);
    harness.node(2).receive('n3', encodeFrame(chunk));
    harness.run(20);
    setFaults(harness.node(2), { kind: 'cut', from: 'n1', to: 'n2' });
    setFaults(harness.node(2));
    harness.node(2).runtime.setTimeScale(1, false);
    harness.run(50);
    expect(arrived(harness.node(2))).toEqual(['n3']);
    harness.run(snapshotRetryMs);
    expect(arrived(harness.node(2))).toEqual(['n3', 'n1']);
  });

  it('does not acknowledge chunks on a cut link', () => {
    const { harness, frames } = harnessWith();
    setFaults(harness.node(2), { kind: 'cut', from: 'n3', to: 'n2' });
    harness.node(2).receive('n3', encodeFrame(chunk));
    harness.run(20);
    expect(frames).toEqual([]);
  });

  it('frees the buffer space of a received snapshot that is dropped before delivery', () => {
    const { harness, frames } = harnessWith();
    const node = harness.node(2);
    const acknowledged = () =>
      frames.flatMap((frame) => (frame.kind === 'snapshotAck' ? [frame.received] : []));
    for (const each of harness.nodes) each.runtime.setTimeScale(1 / 40, false);
    node.receive('n1', encodeFrame(chunk));
    harness.run(80);
    setFaults(node, { kind: 'cut', from: 'n1', to: 'n2' });
    setFaults(node);
    for (const each of harness.nodes) each.runtime.setTimeScale(1, false);
    const forged = { type: 'claim', claim: { ...claim, signature: Uint8Array.of(1) } };
    node.receive('n1', encodeFrame({ ...chunk, transfer: 2, announcement: forged }));
    harness.run(20);
    node.receive('n1', encodeFrame({ ...chunk, transfer: 3 }));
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
    harness.node(2).receive('n3', encodeFrame(chunk));
    harness.run(20);
    expect(harness.node(2).texts()).toEqual(['A SNAPSHOT']);
  });

  it('lets one sender fill at most half of the chunk queue while the cluster is paused', () => {
    const { harness, frames } = harnessWith();
    harness.node(2).runtime.setTimeScale(1, true);
    for (let i = 0; i < maxQueuedSnapshotFrames; i++)
      harness.node(2).receive('n3', encodeFrame({ ...chunk, offset: 1, total: 2, announcement: null }));
    harness.node(2).runtime.setTimeScale(1, false);
    harness.run(20);
    expect(frames).toHaveLength(maxQueuedSnapshotFrames / 2);
  });

  it('ignores chunks for a process that has not started', () => {
    const { harness, frames } = harnessWith();
    harness.startRun(harness.node(2));
    harness.node(2).receive('n3', encodeFrame(chunk));
    expect(frames).toEqual([]);
  });
});
