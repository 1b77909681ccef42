import type { Protocol } from '@quorate/protocols/core';
import {
  commitNoOps,
  createStatement,
  harnessRunId,
  RuntimeHarness,
  sendSnapshot,
  type ToyEffect,
  type ToyMessage,
  type ToyOptions,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';
import {
  type AdversarySpec,
  type MessageMutator,
  type SimulatorStrategy,
  simulatorStrategies,
} from '../../faults/index.js';
import { computeSnapshotDigest } from '../snapshots/snapshot-transfer.js';

const mutator: MessageMutator<ToyMessage> = {
  equivocate: () => null,
  corrupt: (message, mutation, { self }) =>
    message.type === 'claim' ? { type: 'claim', claim: createStatement(self, mutation) } : null,
  impersonate: (message, as) =>
    message.type === 'claim'
      ? { type: 'claim', claim: { ...createStatement(as, 'forged'), signature: Uint8Array.of(1) } }
      : null,
};
type Toy = Protocol<never, never, ToyMessage, ToyOptions>;
const forgeable = { ...(toyProtocol as unknown as Toy), mutator };

/** Creates three nodes, the first of which is Byzantine. */
function harnessWith(strategy: SimulatorStrategy): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 3 }).start({ protocol: forgeable });
  const spec: AdversarySpec = { strategies: [strategy], plan: 1, colluders: ['n1'] };
  harness.n1.runtime.setByzantine(harnessRunId, spec);
  return harness;
}

const sendStatement = (to: string, signer: string, text: string): ToyEffect => ({
  type: 'send',
  to,
  message: { type: 'claim', claim: createStatement(signer, text) },
});
const sendTruth = (harness: RuntimeHarness, instance = 'server'): void =>
  harness.n1.performEffects([sendStatement('n2', 'n1', 'the truth')], instance);

describe('a Byzantine node', () => {
  it('signs mutated messages with its own key', () => {
    const harness = harnessWith('corrupt-checkpoint');
    sendTruth(harness);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['alter-state']);
    expect(harness.n2.traced('lost')).toEqual([]);
  });

  it("cannot get a message delivered in another node's name", () => {
    const harness = harnessWith('forge-votes');
    sendTruth(harness);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['the truth']);
    expect(harness.n2.traced('lost').map(({ reason }) => reason)).toEqual(['forged', 'forged']);
  });

  it('can withhold messages', () => {
    const harness = harnessWith('silent');
    sendTruth(harness);
    harness.run(2_000);
    expect(harness.n2.texts()).toEqual([]);
  });

  it('can withhold a snapshot, so that the transfer appears to have failed', () => {
    const send = (strategy: SimulatorStrategy): RuntimeHarness => {
      const harness = harnessWith(strategy);
      harness.n1.performEffects([commitNoOps(1), { type: 'takeSnapshot', index: 1, meta: {}, ops: [] }]);
      harness.run(20);
      harness.n1.performEffects([sendSnapshot('n2')]);
      harness.run(20);
      return harness;
    };
    const [silent, forging] = [send('silent'), send('forge-votes')];
    for (const harness of [silent, forging]) harness.run(20_000);
    expect([silent, forging].map((harness) => harness.n2.texts())).toEqual([[], ['a snapshot']]);
    expect([silent, forging].map((harness) => harness.n1.eventsOfType('snapshotSent')[0]?.ok)).toEqual([
      false,
      true,
    ]);
  });

  it('does not alter the messages that it sends as a client', () => {
    const harness = harnessWith('silent');
    sendTruth(harness, 'client');
    harness.run(20);
    expect(harness.n2.eventsOfType('deliver', 'client')).toHaveLength(1);
  });

  it('behaves correctly again once its Byzantine behaviour is cleared', () => {
    const harness = harnessWith('silent');
    harness.n1.runtime.setByzantine(harnessRunId, null);
    sendTruth(harness);
    harness.run(20);
    expect(harness.n2.texts()).toEqual(['the truth']);
    const plain = new RuntimeHarness({ nodes: 1 }).start();
    const setStrategy = (strategy: SimulatorStrategy): void =>
      plain.node(1).runtime.setByzantine(harnessRunId, { strategies: [strategy], plan: 1, colluders: [] });
    setStrategy('silent');
    for (const strategy of ['equivocating', 'colluding'] as const)
      expect(() => setStrategy(strategy)).toThrow(RangeError);
  });
});

describe('secrecy of Byzantine behaviour', () => {
  it.each(simulatorStrategies)('does not reveal the strategy %s in the trace', (strategy) => {
    const harness = harnessWith(strategy);
    sendTruth(harness);
    harness.n2.performEffects([sendStatement('n1', 'n2', 'it is')]);
    harness.n1.runtime.emitKeyframes();
    harness.run(3_000);
    const exported = JSON.stringify(harness.n1.trace);
    expect(exported).not.toMatch(new RegExp(`"${strategy}"|adversary|colluders|byzantine`, 'i'));
    expect(exported.length).toBeGreaterThan(100);
  });
});

describe('snapshot digests', () => {
  it('accompany a snapshot that is taken, received or loaded, if the protocol asks for them', () => {
    const protocol = { ...toyProtocol, signed: { statementsIn: () => [], provesSnapshots: true } };
    const harness = new RuntimeHarness({ nodes: 2 }).start({ protocol });
    harness.n1.performEffects([commitNoOps(1), { type: 'takeSnapshot', index: 1, meta: {}, ops: [] }]);
    harness.run(100);
    const [taken] = harness.n1.eventsOfType('snapshotTaken');
    expect(taken?.digest).toMatch(/^[0-9a-f]{64}$/);
    harness.n1.performEffects([sendSnapshot('n2')]);
    harness.run(500);
    expect(harness.n2.eventsOfType('deliver').map(({ snapshot }) => snapshot?.digest)).toContain(
      taken?.digest,
    );
    harness.n1.restart({ protocol });
    harness.run(100);
    expect(harness.n1.eventsOfType('start').at(-1)?.disk.snapshot?.digest).toBe(taken?.digest);
  });

  it('are omitted if the protocol does not ask for them', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([commitNoOps(1), { type: 'takeSnapshot', index: 1, meta: {}, ops: [] }]);
    harness.run(100);
    expect(harness.n1.eventsOfType('snapshotTaken')).toMatchObject([{ index: 1 }]);
    expect(harness.n1.eventsOfType('snapshotTaken')[0]?.digest).toBeUndefined();
    expect(computeSnapshotDigest(Uint8Array.of(1))).not.toBe(computeSnapshotDigest(Uint8Array.of(2)));
  });
});
