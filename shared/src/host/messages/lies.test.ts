import { describe, expect, it } from 'vitest';
import type { Forgery, Protocol, Signed } from '../../core/index.js';
import { type LiarSpec, type Strategy, strategies } from '../../faults/index.js';
import {
  type Claim,
  Lab,
  labRun,
  type ToyMessage,
  type ToyOptions,
  toyProtocol,
} from '../../sim/testing/index.js';
import { snapshotDigest } from '../snapshots/snapshot-digest.js';

const claim = (signer: string, text: string): Signed<Claim> => ({
  signer,
  instance: 'server',
  statement: 'claim',
  body: { text, inner: null },
  signature: null,
});

/** A mutator that treats claims as votes and texts as replies. */
const forgery: Forgery<ToyMessage> = {
  wordOf: ({ type }) => ({ kind: type === 'claim' ? 'vote' : 'reply', leader: null }),
  learn: () => undefined,
  forge: (message, lie, { self }) =>
    message.type === 'claim' && lie !== 'other-result' ? { type: 'claim', claim: claim(self, lie) } : null,
  agree: (message, { self }) =>
    message.type === 'claim' ? [{ type: 'claim', claim: claim(self, 'so say I') }] : [],
  impersonate: (message, as) =>
    message.type === 'claim'
      ? { type: 'claim', claim: { ...claim(as, 'forged'), signature: Uint8Array.of(1) } }
      : null,
};
type Toy = Protocol<never, never, ToyMessage, ToyOptions>;
const forgeable = { ...(toyProtocol as unknown as Toy), forgery };

/** Creates three nodes, the first of which is Byzantine. */
function labWith(strategy: Strategy): Lab {
  const lab = new Lab({ nodes: 3 });
  for (const node of lab.nodes) {
    node.boot();
    lab.startRun(node, { protocol: forgeable });
  }
  lab.run(100);
  const spec: LiarSpec = { strategies: [strategy], plan: 1, club: ['n1'] };
  lab.node(1).host.lie(labRun, spec);
  return lab;
}

const claimTo = (lab: Lab, instance = 'server'): void =>
  lab
    .node(1)
    .do([{ type: 'send', to: 'n2', message: { type: 'claim', claim: claim('n1', 'the truth') } }], instance);

describe('a Byzantine node', () => {
  it('signs mutated messages with its own key', () => {
    const lab = labWith('lie-in-checkpoint');
    claimTo(lab);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['other-state']);
    expect(lab.node(2).traced('lost')).toEqual([]);
  });

  it("cannot get a message delivered in another node's name", () => {
    const lab = labWith('forge-votes');
    claimTo(lab);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['the truth']);
    expect(
      lab
        .node(2)
        .traced('lost')
        .map(({ reason }) => reason),
    ).toEqual(['forged', 'forged']);
  });

  it('can withhold or delay messages', () => {
    const silent = labWith('silent');
    claimTo(silent);
    const late = labWith('delaying');
    claimTo(late);
    const stopped = labWith('delaying');
    claimTo(stopped);
    for (const lab of [silent, late, stopped]) lab.run(5);
    expect(late.node(2).texts()).toEqual([]);
    stopped.node(1).host.stopRun(labRun);
    for (const lab of [silent, late, stopped]) lab.run(2_100);
    expect([silent, late, stopped].map((lab) => lab.node(2).texts())).toEqual([[], ['the truth'], []]);
  });

  it('can withhold a snapshot, which looks like a failed transfer, or delay it', () => {
    const send = (strategy: Strategy): Lab => {
      const lab = labWith(strategy);
      lab.node(1).do([
        { type: 'commit', entries: [{ index: 1, reign: 1, command: null }] },
        { type: 'takeSnapshot', index: 1, meta: {}, ops: [] },
      ]);
      lab.run(20);
      lab.node(1).do([{ type: 'sendSnapshot', to: 'n2', message: { type: 'say', text: 'a snapshot' } }]);
      lab.run(20);
      return lab;
    };
    const [silent, late, repeating] = [send('silent'), send('delaying'), send('replay')];
    expect([silent, late, repeating].map((lab) => lab.node(2).texts())).toEqual([[], [], ['a snapshot']]);
    for (const lab of [silent, late]) lab.run(20_000);
    expect([silent, late].map((lab) => lab.node(2).texts())).toEqual([[], ['a snapshot']]);
    expect([silent, late].map((lab) => lab.node(1).seen('snapshotSent')[0]?.ok)).toEqual([false, true]);
  });

  it('can inject messages in response to those its server receives', () => {
    const lab = labWith('vote-for-all');
    lab.node(2).do([{ type: 'send', to: 'n1', message: { type: 'claim', claim: claim('n2', 'so it is') } }]);
    lab.run(20);
    expect([lab.node(2).texts(), lab.node(3).texts()]).toEqual([['so say I'], ['so say I']]);
    const toClient = { type: 'claim', claim: claim('n2', 'and so on') } as const;
    lab.node(2).do([{ type: 'send', to: 'n1', instance: 'client', message: toClient }]);
    lab.run(20);
    expect(lab.node(2).texts()).toHaveLength(1);
  });

  it("leaves its own client's messages unchanged", () => {
    const lab = labWith('silent');
    claimTo(lab, 'client');
    lab.run(20);
    expect(lab.node(2).seen('deliver', 'client')).toHaveLength(1);
  });

  it('can be made correct again, and supports only generic behaviours if the protocol has no mutator', () => {
    const lab = labWith('silent');
    lab.node(1).host.lie(labRun, null);
    claimTo(lab);
    lab.run(20);
    expect(lab.node(2).texts()).toEqual(['the truth']);
    const plain = new Lab({ nodes: 1 }).start();
    const tell = (strategy: Strategy): void =>
      plain.node(1).host.lie(labRun, { strategies: [strategy], plan: 1, club: [] });
    for (const strategy of ['silent', 'delaying', 'replay', 'targeted', 'random'] as const) tell(strategy);
    for (const strategy of ['equivocating', 'colluding'] as const)
      expect(() => tell(strategy)).toThrow(RangeError);
  });
});

describe('secrecy of Byzantine behaviour', () => {
  it.each(strategies)('does not reveal the strategy %s in the trace or the input recording', (strategy) => {
    const lab = labWith(strategy);
    claimTo(lab);
    lab.node(2).do([{ type: 'send', to: 'n1', message: { type: 'claim', claim: claim('n2', 'it is') } }]);
    lab.node(1).host.keyframe();
    lab.run(3_000);
    const left = JSON.stringify([lab.node(1).trace, lab.node(1).host.inputs(labRun, 'server')]);
    expect(left).not.toMatch(new RegExp(`"${strategy}"|liar|byzantine`, 'i'));
    expect(left.length).toBeGreaterThan(100);
  });
});

describe('snapshot digests', () => {
  it('accompany a snapshot that is taken, received or loaded, if the protocol asks for them', () => {
    const protocol = { ...toyProtocol, signed: { partsOf: () => [], provesSnapshots: true } };
    const lab = new Lab({ nodes: 2 });
    for (const node of lab.nodes) {
      node.boot();
      lab.startRun(node, { protocol });
    }
    lab.run(100);
    lab.node(1).do([
      { type: 'commit', entries: [{ index: 1, reign: 1, command: null }] },
      { type: 'takeSnapshot', index: 1, meta: {}, ops: [] },
    ]);
    lab.run(100);
    const [taken] = lab.node(1).seen('snapshotTaken');
    expect(taken?.digest).toMatch(/^[0-9a-f]{64}$/);
    lab.node(1).do([{ type: 'sendSnapshot', to: 'n2', message: { type: 'say', text: 'here' } }]);
    lab.run(500);
    expect(
      lab
        .node(2)
        .seen('deliver')
        .map(({ snapshot }) => snapshot?.digest),
    ).toContain(taken?.digest);
    lab.node(1).crash();
    lab.node(1).boot();
    lab.startRun(lab.node(1), { protocol });
    lab.run(100);
    expect(lab.node(1).seen('start').at(-1)?.disk.snapshot?.digest).toBe(taken?.digest);
  });

  it('are omitted for other protocols, and differ between snapshots', () => {
    const lab = new Lab({ nodes: 1 }).start();
    lab.node(1).do([
      { type: 'commit', entries: [{ index: 1, reign: 1, command: null }] },
      { type: 'takeSnapshot', index: 1, meta: {}, ops: [] },
    ]);
    lab.run(100);
    expect(lab.node(1).seen('snapshotTaken')).toMatchObject([{ index: 1 }]);
    expect(lab.node(1).seen('snapshotTaken')[0]?.digest).toBeUndefined();
    expect(snapshotDigest(Uint8Array.of(1))).not.toBe(snapshotDigest(Uint8Array.of(2)));
  });
});
