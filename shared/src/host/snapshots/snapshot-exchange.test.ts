import { describe, expect, it } from 'vitest';
import type { AnyProtocol, Signed } from '../../core/index.js';
import { type FaultInput, parseFault } from '../../faults/index.js';
import {
  type Claim,
  honestCrypto,
  Lab,
  type LabNode,
  type LabOptions,
  labRun,
  type ToyEffect,
  type ToyMessage,
  toyProtocol,
} from '../../sim/testing/index.js';
import { decodeFrame, encodeFrame, type Frame } from '../../wire/index.js';
import { bulkFramesMax, snapshotRetryMs } from '../limits.js';

const hello: ToyMessage = { type: 'say', text: 'a snapshot' };
const sendTo = (to: string, message: ToyMessage = hello): ToyEffect => ({
  type: 'sendSnapshot',
  to,
  message,
});
const claim: Signed<Claim> = {
  signer: 'n1',
  instance: 'server',
  statement: 'claim',
  body: { text: 'a claim', inner: null },
  signature: null,
};
const sent = (node: LabNode): string[] => node.seen('snapshotSent').map(({ to, ok }) => `${to} ${ok}`);
const arrived = (node: LabNode): string[] =>
  node.seen('deliver').flatMap(({ from, snapshot }) => (snapshot === undefined ? [] : [from]));
const setFaults = (node: LabNode, ...faults: readonly FaultInput[]): void =>
  node.host.setFaults(
    labRun,
    faults.map((fault, i) => ({ id: `f${i}`, fault: parseFault(fault) })),
  );

/** Creates three nodes, the first with a small snapshot, and records all transfer frames. */
function labWith(options: Partial<LabOptions> = {}, protocol: AnyProtocol = toyProtocol) {
  const frames: Exclude<Frame, { kind: 'message' }>[] = [];
  const lab = new Lab({
    nodes: 3,
    passes: (_from, _to, bytes) => {
      const frame = decodeFrame(bytes);
      if (frame.kind !== 'message') frames.push(frame);
      return true;
    },
    ...options,
  });
  for (const node of lab.nodes) {
    node.boot();
    lab.startRun(node, { protocol });
  }
  lab.run(50);
  lab.node(1).do([{ type: 'takeSnapshot', index: 0, meta: null, ops: [] }]);
  lab.run(20);
  return { lab, frames, chunks: () => frames.filter((frame) => frame.kind === 'snapshotChunk') };
}

describe('sending snapshots', () => {
  it('sends to several nodes at once and traces each transfer at both ends', () => {
    const { lab } = labWith();
    lab.node(1).do([sendTo('n2'), sendTo('n3')]);
    lab.run(50);
    expect(sent(lab.node(1))).toEqual(['n2 true', 'n3 true']);
    const told = (node: number) =>
      lab
        .node(node)
        .traced('snapshot')
        .map(({ phase, peer, bytes }) => `${phase} ${peer} ${bytes > 0}`);
    expect(told(1)).toEqual([
      'taken null true',
      ...['sending n2 true', 'sending n3 true', 'sent n2 true', 'sent n3 true'],
    ]);
    expect(told(2)).toEqual(['receiving n1 true']);
  });

  it('traces whether the receiver installed or rejected the snapshot', () => {
    const { lab } = labWith();
    const install = (index: number): ToyMessage => ({
      type: 'do',
      effects: [{ type: 'installSnapshot', index, meta: null, ops: [] }],
    });
    lab.node(1).do([sendTo('n2', install(0)), sendTo('n3', install(5))]);
    lab.run(50);
    expect(lab.node(2).traced('snapshot').at(-1)).toMatchObject({ phase: 'installed', index: 0 });
    expect(lab.node(3).traced('snapshot').at(-1)).toMatchObject({ phase: 'rejected', index: 5 });
    for (const node of [2, 3])
      expect(lab.node(node).traced('snapshot').at(-1)?.bytes).toBe(lab.node(1).traced('snapshot')[0]?.bytes);
  });

  it('reuses the transfer number when the same snapshot is resent to the same node', () => {
    const { lab, chunks } = labWith();
    lab.node(1).do([sendTo('n2'), sendTo('n2'), sendTo('n3')]);
    const [first, again, other] = chunks().map(({ transfer }) => transfer);
    expect([again === first, other === first]).toEqual([true, false]);
  });

  it('stops retransmitting when the run stops', () => {
    const { lab, chunks } = labWith({ passes: () => false });
    const before = chunks().length;
    lab.node(1).do([sendTo('n2')]);
    lab.node(1).host.stopRun(labRun);
    lab.run(5 * snapshotRetryMs);
    expect(chunks().length - before).toBe(0);
    expect(lab.node(1).traced('snapshot').at(-1)?.phase).toBe('sending');
  });

  it("waits for the announcement's signature and for a pause to end, and sends nothing after a stop", () => {
    const crypto: LabOptions['crypto'] = (node, scheduler) => {
      const honest = honestCrypto(node);
      return { ...honest, sign: (...args) => void scheduler.schedule(10, () => honest.sign(...args)) };
    };
    const { lab, chunks } = labWith({ crypto });
    const signed = sendTo('n2', { type: 'claim', claim });
    lab.node(1).do([signed]);
    lab.node(1).host.setPace(1, true);
    lab.run(50);
    expect(chunks()).toEqual([]);
    lab.node(1).host.setPace(1, false);
    lab.run(5);
    expect([chunks().length, lab.node(2).texts()]).toEqual([1, ['a claim']]);
    lab.node(1).do([sendTo('n3', { type: 'claim', claim: { ...claim } })]);
    lab.node(1).host.stopRun(labRun);
    lab.run(50);
    expect(chunks()).toHaveLength(1);
  });

  it('ignores acknowledgements from other nodes or for other transfers', () => {
    const { lab, chunks } = labWith();
    setFaults(lab.node(2), { kind: 'delay', from: 'n1', to: 'n2', ms: 500 });
    lab.node(1).do([sendTo('n2')]);
    const [chunk] = chunks();
    const refusal = { kind: 'snapshotAck', run: labRun, to: 'server', received: 0, ok: false } as const;
    for (const transfer of [chunk?.transfer ?? 0, 7])
      lab.node(1).receive('n3', encodeFrame({ ...refusal, transfer }));
    lab.node(1).receive('n2', encodeFrame({ ...refusal, transfer: 7 }));
    lab.run(600);
    expect(sent(lab.node(1))).toEqual(['n2 true']);
  });
});

describe('receiving snapshots', () => {
  const chunk = {
    kind: 'snapshotChunk',
    run: labRun,
    to: 'server',
    transfer: 1,
    offset: 0,
    total: 1,
    data: Uint8Array.of(1),
    announcement: hello,
  } as const;

  it('drops waiting chunks when their link is cut, even if it heals before they are due', () => {
    const { lab } = labWith();
    lab.node(2).host.setPace(1, true);
    lab.node(1).do([sendTo('n2')]);
    lab.node(2).receive('n3', encodeFrame(chunk));
    lab.run(20);
    setFaults(lab.node(2), { kind: 'cut', from: 'n1', to: 'n2' });
    setFaults(lab.node(2));
    lab.node(2).host.setPace(1, false);
    lab.run(50);
    expect(arrived(lab.node(2))).toEqual(['n3']);
    lab.run(snapshotRetryMs);
    expect(arrived(lab.node(2))).toEqual(['n3', 'n1']);
  });

  it('does not acknowledge chunks on a cut link', () => {
    const { lab, frames } = labWith();
    setFaults(lab.node(2), { kind: 'cut', from: 'n3', to: 'n2' });
    lab.node(2).receive('n3', encodeFrame(chunk));
    lab.run(20);
    expect(frames).toEqual([]);
  });

  it('frees the slot when a complete snapshot is dropped by a cut or has a forged announcement', () => {
    const { lab, frames } = labWith();
    const node = lab.node(2);
    const acknowledged = () =>
      frames.flatMap((frame) => (frame.kind === 'snapshotAck' ? [frame.received] : []));
    for (const each of lab.nodes) each.host.setPace(1 / 40, false);
    node.receive('n1', encodeFrame(chunk));
    lab.run(80);
    setFaults(node, { kind: 'cut', from: 'n1', to: 'n2' });
    setFaults(node);
    for (const each of lab.nodes) each.host.setPace(1, false);
    const forged = { type: 'claim', claim: { ...claim, signature: Uint8Array.of(1) } };
    node.receive('n1', encodeFrame({ ...chunk, transfer: 2, announcement: forged }));
    lab.run(20);
    node.receive('n1', encodeFrame({ ...chunk, transfer: 3 }));
    lab.run(20);
    expect(acknowledged()).toEqual([1, 1, 1]);
    expect([arrived(node), node.traced('lost'), node.failures]).toEqual([['n1'], [], []]);
  });

  it('delivers the announcement as parsed by the protocol', () => {
    const parseMessage = (body: unknown): ToyMessage => {
      const message = toyProtocol.parseMessage(body, 'server');
      return message.type === 'say' ? { ...message, text: message.text.toUpperCase() } : message;
    };
    const { lab } = labWith({}, { ...toyProtocol, parseMessage });
    lab.node(2).receive('n3', encodeFrame(chunk));
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['A SNAPSHOT']);
  });

  it('limits one sender to half of the frame buffer while paused', () => {
    const { lab, frames } = labWith();
    lab.node(2).host.setPace(1, true);
    for (let i = 0; i < bulkFramesMax; i++)
      lab.node(2).receive('n3', encodeFrame({ ...chunk, offset: 1, total: 2, announcement: null }));
    lab.node(2).host.setPace(1, false);
    lab.run(20);
    expect(frames).toHaveLength(bulkFramesMax / 2);
  });

  it('ignores chunks for an instance that has not started', () => {
    const { lab, frames } = labWith();
    lab.startRun(lab.node(2));
    lab.node(2).receive('n3', encodeFrame(chunk));
    expect(frames).toEqual([]);
  });
});
