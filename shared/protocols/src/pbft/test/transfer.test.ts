import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { computeStateDigest } from '../digests.js';
import type { StateTransferMessage } from '../messages.js';
import {
  type InFlightPbftMessage,
  makeNewView,
  makeSignedStatement,
  makeViewChange,
  PbftCluster,
  recordTranscript,
} from './index.js';

describe('state transfer (section 4.3)', () => {
  /**
   * Creates a test group in which replica r3 has missed all messages, while the others have passed a stable
   * checkpoint at sequence number 4.
   */
  const behind = (): PbftCluster => {
    const group = new PbftCluster();
    group.orderRequests(5, 'r0', isolating('r3'));
    return group;
  };

  it('brings a lagging replica to the stable checkpoint, after which it takes part normally', () => {
    const group = behind();
    group.advanceTime(5_000);
    expect(group.executed()).toEqual([5, 5, 5, 5]);
    expect(group.nodesThatNoted('state-sent')).toHaveLength(1);
    expect(group.node('r3').store.digest()).toBe(group.node('r0').store.digest());
    group.crash('r0');
    group.sendRequest('client', 'r1', 'r2', 'r3');
    group.advanceTime(5_000);
    expect(group.state('r3').executed).toBe(6);
  });

  it('accepts a forwarded checkpoint proof even if one signer sent this replica a different digest', () => {
    const group = new PbftCluster();
    const falseData = makeSignedStatement('r2', 'checkpoint', { sequence: 4, digest: 'f'.repeat(64) });
    group.sendFrom('r2', { type: 'checkpoint', checkpoints: [falseData] }, 'r3');
    group.orderRequests(5, 'r0', isolating('r3'));
    // Towards the other replicas r2 behaves correctly, so its statement is part of their proof.
    const isWithheld = ({ from, to, message }: InFlightPbftMessage): boolean =>
      from === 'r2' && to === 'r3' && message.type === 'checkpoint' && message.checkpoints.length === 1;
    group.advanceTime(10_000, (flight) => !isWithheld(flight));
    expect(group.state('r3').executed).toBe(5);
  });

  it('trims a checkpoint proof with surplus signatures to exactly one quorum', () => {
    const group = new PbftCluster();
    const isCheckpoint = ({ message }: InFlightPbftMessage): boolean => message.type === 'checkpoint';
    group.orderRequests(4, 'r0', (flight) => !isCheckpoint(flight));
    // r3 has sent r1 a different digest, so r1 cannot count r3's statement and must use the forwarded proof.
    const falseData = makeSignedStatement('r3', 'checkpoint', { sequence: 4, digest: 'f'.repeat(64) });
    group.sendFrom('r3', { type: 'checkpoint', checkpoints: [falseData] }, 'r1');
    const proof = ['r0', 'r1', 'r3'].flatMap((id) => group.state(id).checkpoints[id] ?? []);
    expect(proof).toHaveLength(3);
    group.sendFrom('r3', { type: 'checkpoint', checkpoints: [...proof, ...proof, ...proof] }, 'r1');
    expect(group.state('r1').stable.sequence).toBe(4);
    expect(group.state('r1').stable.proof).toEqual(proof);
  });

  it('resumes after a restart', () => {
    const group = behind();
    group.advanceTime(2_000, ({ snapshot }) => snapshot === undefined);
    expect(group.state('r3').fetch).not.toBeNull();
    group.crash('r3');
    group.restart('r3');
    expect(group.state('r3').fetch).not.toBeNull();
    group.advanceTime(5_000);
    expect(group.state('r3').executed).toBe(5);
  });

  it('asks the next replica when one does not respond', () => {
    const group = behind();
    group.advanceTime(20_000, ({ from, snapshot }) => snapshot === undefined || from === 'r2');
    expect(group.state('r3').executed).toBe(5);
  });

  const expectStateRejected = (
    group: PbftCluster,
    change: (message: StateTransferMessage, data: Uint8Array) => InFlightPbftMessage,
  ): void => {
    group.advanceTime(4_000, ({ snapshot }) => snapshot === undefined);
    const { snapshot } = group.state('r0');
    const { stable } = group.state('r0');
    if (snapshot === null) throw new Error('r0 has no snapshot');
    group.deliver(
      change({ type: 'state', checkpoint: stable, meta: snapshot.meta }, group.node('r0').store.snapshot()),
    );
    group.flush('r3');
    expect(group.state('r3').executed).toBe(0);
    expect(group.notes.filter(({ code }) => code === 'state-refused')).toEqual([
      {
        node: 'r3',
        code: 'state-refused',
        data: { from: 'r1', sequence: 4, why: expect.any(String) },
      },
    ]);
  };

  it('rejects a snapshot that does not match the proof', () => {
    expectStateRejected(behind(), (message) => ({
      from: 'r1',
      to: 'r3',
      message,
      snapshot: Uint8Array.of(1, 2, 3),
    }));
  });

  it('rejects metadata that does not match the proof', () => {
    const owner = { session: 1, client: 'byzantine', number: 1, at: 0, usedAt: 1 };
    expectStateRejected(behind(), (message, snapshot) => ({
      from: 'r1',
      to: 'r3',
      message: { ...message, meta: { ...message.meta, sessions: [owner] } },
      snapshot,
    }));
  });

  it('rejects a matching snapshot whose proof has only f signers', () => {
    const falseData = Uint8Array.of(1, 2, 3);
    expectStateRejected(behind(), ({ meta }) => {
      const body = { sequence: 4, digest: computeStateDigest(bytesToHex(sha256(falseData)), meta) };
      const proof = [
        makeSignedStatement('r1', 'checkpoint', body),
        makeSignedStatement('r1', 'checkpoint', body),
      ];
      return {
        from: 'r1',
        to: 'r3',
        message: { type: 'state', checkpoint: { ...body, proof }, meta },
        snapshot: falseData,
      };
    });
  });

  it('accepts a snapshot whose checkpoint f + 1 replicas have signed but that is not stable yet', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    group.crash('r2');
    const noProof = ({ message }: InFlightPbftMessage): boolean =>
      message.type !== 'checkpoint' || message.checkpoints.length < 3;
    // Batches 5 to 8 commit with r3's votes, although r3 has not executed 1 to 4. Checkpoint 8 cannot become
    // stable without r3.
    for (let i = 0; i < 4; i++) group.sendRequest('client', 'r0');
    group.advanceTime(10_000, noProof);
    group.advanceTime(10_000);
    expect([group.state('r3').executed, group.state('r3').stable.sequence]).toEqual([8, 8]);
    expect(group.ids.filter((id) => group.state(id).stable.sequence === 8)).toHaveLength(3);
  });
});

/**
 * Returns the state transfer message that carries replica `from`'s latest snapshot to `r3`, without
 * delivering it.
 */
function stateOf(group: PbftCluster, from = 'r0'): InFlightPbftMessage {
  group.sendFrom('r3', { type: 'fetch', sequence: 1 }, from);
  const [flight] = group.inFlightOfType('state');
  if (flight === undefined) throw new Error(`${from} has no proven state`);
  group.inFlight.splice(group.inFlight.indexOf(flight), 1);
  return flight;
}

/** Sends `r3` the stable checkpoint's proof and fires its status timer until it starts a state transfer. */
function overtake(group: PbftCluster): void {
  group.sendFrom('r0', { type: 'checkpoint', checkpoints: group.state('r0').stable.proof }, 'r3');
  for (let i = 0; i < 3; i++) group.fire('r3', 'status');
}

describe('a replica that requests a state transfer', () => {
  it('asks each replica in turn, with a timeout, until the state arrives', () => {
    const group = new PbftCluster(4, { fetchMs: 500 });
    group.orderRequests(5, 'r0', isolating('r3'));
    overtake(group);
    const asked = (): readonly object[] =>
      group.notes.flatMap(({ code, data }) => (code === 'state-requested' ? [data] : []));
    expect(asked()).toEqual([{ from: 'r0', sequence: 4 }]);
    for (let i = 0; i < 3; i++) {
      expect(group.timerRemainingMs('r3', 'fetch')).toBe(500);
      group.fire('r3', 'fetch');
    }
    expect(asked().slice(1)).toEqual(['r1', 'r2', 'r0'].map((from) => ({ from, sequence: 4 })));
    group.settle();
    expect(group.state('r3').executed).toBeGreaterThanOrEqual(4);
    expect([...group.node('r3').timers.keys()]).not.toContain('fetch');
    group.fire('r3', 'fetch');
    expect(asked()).toHaveLength(4);
  });
});

describe('a replica that serves a state transfer', () => {
  const sentTo = (group: PbftCluster): readonly string[] => group.inFlightOfType('state').map(({ to }) => to);

  it('sends the state only to replicas, with one transfer per replica at a time', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    for (const from of ['r3', 'r3', 'r2', 'x', 'r0'])
      group.sendFrom(from, { type: 'fetch', sequence: 4 }, 'r0');
    expect(sentTo(group)).toEqual(['r3', 'r2']);
    group.step('r0', { type: 'snapshotSent', to: 'r2', ok: true });
    group.step('r0', { type: 'snapshotSent', to: 'x', ok: true });
    for (const from of ['r3', 'r2']) group.sendFrom(from, { type: 'fetch', sequence: 4 }, 'r0');
    expect(sentTo(group)).toEqual(['r3', 'r2', 'r2']);
  });

  it('sends the state only if its snapshot is at the requested checkpoint or later', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    group.sendFrom('r3', { type: 'fetch', sequence: 8 }, 'r0');
    group.orderRequests(4, 'r0');
    expect(sentTo(group)).toEqual([]);
    group.sendFrom('r3', { type: 'fetch', sequence: 4 }, 'r0');
    expect(group.inFlightOfType('state').map(({ message }) => message)).toMatchObject([
      { meta: { sequence: 8 } },
    ]);
  });

  it('defers sending the state until f + 1 replicas have signed its checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', ({ message }) => message.type !== 'checkpoint');
    // A request for a checkpoint that this replica has not reached is not queued.
    group.sendFrom('r1', { type: 'fetch', sequence: 8 }, 'r0');
    for (const from of ['r3', 'r2', 'r3']) group.sendFrom(from, { type: 'fetch', sequence: 4 }, 'r0');
    expect(sentTo(group)).toEqual([]);
    expect(group.state('r0').fetchers.map(({ node }) => node)).toEqual(['r2', 'r3']);
    const [own] = group.state('r1').checkpoints['r1'] ?? [];
    if (own === undefined) throw new Error('r1 has no CHECKPOINT statement');
    group.sendFrom('r1', { type: 'checkpoint', checkpoints: [own] }, 'r0');
    expect(sentTo(group)).toEqual(['r2', 'r3']);
  });
});

describe('a replica that installs a transferred state', () => {
  it('replaces the local state and makes the checkpoint stable if a quorum has signed it', () => {
    const group = new PbftCluster();
    group.orderRequests(5, 'r0', isolating('r3'));
    const notInSnapshot = group.sendRequest('client', 'r3');
    const lines = recordTranscript(group, 'r3');
    group.deliver(stateOf(group));
    group.flush('r3');
    const meta = '{sequence 4, index 4, newest [{client client, number 4}]}';
    expect(lines).toEqual([
      '- state of r0',
      `installSnapshot, index 4, meta ${meta}, ops []`,
      '- snapshotInstalled',
      'r0 r1 r2 <- checkpoint, checkpoints [{r3 checkpoint 4 A}]',
      'write 1: stable = {sequence 4, digest A, proof [{r0 checkpoint 4 A} {r1 checkpoint 4 A} {r2 checkpoint 4 A}]}',
      'checkpoint-stable, sequence 4',
      'no fetch',
      'r0 r1 r2 <- status, view 0, isActive true, stable 4, executed 4, open 5, phases [], missing [], viewChanges []',
    ]);
    expect(group.state('r3')).toMatchObject({
      executed: 4,
      lastSubmitted: 4,
      submittedIndex: 4,
      appliedIndex: 4,
      newest: [{ client: 'client', number: 4 }],
      waiting: [{ request: notInSnapshot }],
      installing: null,
      stable: { sequence: 4 },
    });
  });

  it('does not mark the checkpoint stable if only f + 1 replicas have signed it', () => {
    const group = new PbftCluster();
    group.orderRequests(
      4,
      'r0',
      (flight) => isolating('r3')(flight) && (flight.from !== 'r2' || flight.message.type !== 'checkpoint'),
    );
    group.deliver(stateOf(group));
    group.flush('r3');
    expect(group.state('r3')).toMatchObject({ executed: 4, stable: { sequence: 0 }, fetch: null });
  });

  it('can still mark an older checkpoint stable after installing a newer, unstable one', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const { proof } = group.state('r0').stable;
    group.orderRequests(4, 'r0', (flight) => isolating('r3')(flight) && flight.message.type !== 'checkpoint');
    const [own] = group.state('r1').checkpoints['r1'] ?? [];
    if (own === undefined) throw new Error('r1 has no CHECKPOINT statement');
    group.sendFrom('r1', { type: 'checkpoint', checkpoints: [own] }, 'r0');
    group.deliver(stateOf(group));
    group.flush('r3');
    expect(group.state('r3')).toMatchObject({ executed: 8, stable: { sequence: 0 } });
    group.sendFrom('r0', { type: 'checkpoint', checkpoints: proof }, 'r3');
    expect(group.state('r3')).toMatchObject({ stable: { sequence: 4 }, ahead: null, fetch: null });
  });

  it('starts another transfer if a later checkpoint became stable during installation', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const early = stateOf(group);
    group.orderRequests(4, 'r0', isolating('r3'));
    group.deliver(early);
    overtake(group);
    // No new transfer starts yet, because the state being installed may be sufficient.
    expect(group.state('r3')).toMatchObject({ stable: { sequence: 0 }, ahead: { sequence: 8 }, fetch: null });
    group.flush('r3');
    group.fire('r3', 'status');
    expect(group.state('r3')).toMatchObject({ executed: 4, stable: { sequence: 8 }, fetch: { sequence: 8 } });
  });

  it('ignores a snapshot that it has already executed past, or that arrives during another installation', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    const early = stateOf(group);
    group.deliver(early);
    expect(group.state('r3').installing).toBeNull();
    group.orderRequests(4, 'r0', isolating('r3'));
    overtake(group);
    expect(group.state('r3')).toMatchObject({ executed: 4, stable: { sequence: 8 } });
    group.deliver(early);
    expect(group.state('r3').installing).toBeNull();
    expect(group.nodesThatNoted('state-refused')).toEqual([]);
    group.deliver(stateOf(group));
    const { installing } = group.state('r3');
    expect(installing).not.toBeNull();
    group.deliver(stateOf(group, 'r1'));
    expect(group.state('r3').installing).toBe(installing);
  });

  it('ignores a state older than the stable checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const early = stateOf(group);
    group.orderRequests(4, 'r0', isolating('r3'));
    overtake(group);
    group.deliver(early);
    expect(group.state('r3')).toMatchObject({ executed: 0, installing: null, stable: { sequence: 8 } });
  });

  it('starts another transfer if a NEW-VIEW with a later checkpoint arrives during installation', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const early = stateOf(group);
    group.orderRequests(4, 'r0', isolating('r3'));
    group.deliver(early);
    const { stable } = group.state('r0');
    const viewChanges = ['r0', 'r1', 'r2'].map((signer) => makeViewChange(signer, 1, [], stable));
    for (const each of viewChanges) group.sendFrom('r1', { type: 'viewChange', viewChange: each }, 'r3');
    group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r3');
    group.flush('r3');
    expect(group.state('r3')).toMatchObject({ executed: 4, stable: { sequence: 8 }, fetch: { sequence: 8 } });
  });

  it('does not install a state while the store is executing or taking a snapshot', () => {
    const group = new PbftCluster();
    const isFourth = ({ to, message }: InFlightPbftMessage): boolean =>
      to === 'r3' && message.type === 'commit' && message.sequence === 4;
    const late: InFlightPbftMessage[] = [];
    group.orderRequests(8, 'r0', (flight) => {
      if (isFourth(flight)) late.push(flight);
      return !isFourth(flight);
    });
    const state = stateOf(group);
    const busy: string[] = [];
    group.onStep = (id, _event, effects) => {
      const [doing] = effects.filter(({ type }) => type === 'commit' || type === 'takeSnapshot');
      if (id !== 'r3' || doing === undefined || busy.includes(doing.type)) return;
      busy.push(doing.type);
      group.deliver(state);
      expect(group.state('r3').installing).toBeNull();
    };
    for (const flight of late) group.deliver(flight);
    expect(busy).toEqual(['commit', 'takeSnapshot']);
    group.flush('r3');
    expect(group.state('r3').executed).toBe(8);
  });

  it('executes no batches while a state is being installed', () => {
    const group = new PbftCluster();
    const late: InFlightPbftMessage[] = [];
    group.orderRequests(5, 'r0', (flight) => {
      const isLate = flight.to === 'r3' && flight.message.type === 'commit';
      if (isLate) late.push(flight);
      return !isLate;
    });
    const state = stateOf(group);
    const given: string[] = [];
    group.onStep = (id, event, effects) => {
      if (id === 'r3' && effects.some(({ type }) => type === 'commit')) given.push(event.type);
    };
    group.deliver(state);
    const { installing } = group.state('r3');
    for (const flight of late) group.deliver(flight);
    // The certificates become durable before the snapshot does.
    for (let write = 1; write <= group.state('r3').durability.lastWrite; write++)
      group.step('r3', { type: 'persisted', write });
    expect([group.state('r3').installing, given]).toEqual([installing, []]);
    group.flush('r3');
    expect(group.state('r3').executed).toBe(5);
  });

  it('keeps its own state when the snapshot is missing or corrupt', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isolating('r3'));
    const whole = stateOf(group);
    const effects = group.step('r3', {
      type: 'deliver',
      from: 'r0',
      message: whole.message,
    });
    expect(effects).toEqual([]);
    group.deliver(whole);
    group.step('r3', { type: 'snapshotRejected', reason: 'damaged' });
    expect(group.state('r3')).toMatchObject({ executed: 0, installing: null });
  });
});
