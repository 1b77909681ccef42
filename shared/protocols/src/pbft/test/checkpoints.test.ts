import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import type { SignedCheckpoint } from '../messages.js';
import {
  type InFlightPbftMessage,
  makeNewView,
  makePrePrepare,
  makeRequest,
  makeSignedStatement,
  makeViewChange,
  PbftCluster,
} from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];
const lowWatermarks = (group: PbftCluster): readonly number[] =>
  all.map((id) => group.state(id).stable.sequence);

describe('checkpoints (section 4.3)', () => {
  it('a replica that has a quorum of CHECKPOINT messages marks the checkpoint stable and discards earlier slots', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    expect(lowWatermarks(group)).toEqual([4, 4, 4, 4]);
    expect(Object.keys(group.state('r2').slots)).toEqual([]);
    expect(group.state('r2').stable.proof).toHaveLength(3);
  });

  it('a replica broadcasts CHECKPOINT only after its snapshot is durable', () => {
    const group = new PbftCluster();
    group.orderRequests(3, 'r0');
    group.sendRequest('client', 'r0');
    group.settle(({ message }) => message.type !== 'commit');
    for (const id of all)
      for (const other of all)
        if (id !== other)
          group.sendFrom(
            other,
            {
              type: 'commit',
              ...(group.state(id).slots[4]?.accepted?.body ?? { view: 0, sequence: 4, digest: '' }),
            },
            id,
          );
    expect(group.state('r1').executed).toBe(4);
    expect(group.inFlightOfType('checkpoint')).toEqual([]);
    group.flush('r1');
    expect(group.inFlightOfType('checkpoint').map(({ from }) => from)).toEqual(['r1', 'r1', 'r1']);
  });

  it('the primary stops proposing at the high watermark until a checkpoint becomes stable', () => {
    const group = new PbftCluster();
    const noCheckpoint = ({ message }: InFlightPbftMessage): boolean => message.type !== 'checkpoint';
    group.orderRequests(12, 'r0', noCheckpoint);
    expect(group.executed()).toEqual([8, 8, 8, 8]);
    expect(group.state('r0').waiting).toHaveLength(4);
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([12, 12, 12, 12]);
    expect(lowWatermarks(group)).toEqual([12, 12, 12, 12]);
  });

  it('a CHECKPOINT with a different digest does not count towards making a checkpoint stable', () => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    group.orderRequests(4, 'r0', isolating('r2'));
    const wrongCheckpoint = makeSignedStatement('r3', 'checkpoint', { sequence: 4, digest: 'f'.repeat(64) });
    for (let i = 0; i < 3; i++)
      group.sendFrom('r3', { type: 'checkpoint', checkpoints: [wrongCheckpoint] }, 'r0', 'r1');
    expect(group.state('r0').stable.sequence).toBe(0);
    group.advanceTime(3_000);
    expect([group.state('r0').stable.sequence, group.state('r2').executed]).toEqual([4, 4]);
  });

  it('a replica stores only two of the 200 future checkpoints that a Byzantine replica announces', () => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    for (let i = 1; i <= 200; i++) {
      const body = { sequence: 4 * i, digest: 'f'.repeat(64) };
      group.sendFrom(
        'r3',
        { type: 'checkpoint', checkpoints: [makeSignedStatement('r3', 'checkpoint', body)] },
        'r1',
      );
    }
    expect(group.state('r1').checkpoints['r3']).toHaveLength(2);
    expect(group.state('r1').stable.sequence).toBe(0);
  });

  it('a restarted replica resumes from its checkpoint and the batches that it prepared after that checkpoint', () => {
    const group = new PbftCluster();
    group.orderRequests(6, 'r0');
    group.crash('r2');
    group.restart('r2');
    expect([group.state('r2').executed, group.state('r2').stable.sequence]).toEqual([4, 4]);
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([6, 6, 6, 6]);
    expect(group.node('r2').store.digest()).toBe(group.node('r1').store.digest());
  });
});

it('a replica does not announce a checkpoint that became stable before its own snapshot was written', () => {
  const group = new PbftCluster();
  group.orderRequests(3, 'r0');
  group.sendRequest('client', 'r0');
  // Only r3 has a slow disk.
  for (let i = 0; i < 20; i++) {
    for (const id of ['r0', 'r1', 'r2']) group.flush(id);
    if (group.state('r3').executed < 4) group.flush('r3');
    for (const flight of group.inFlight.splice(0)) group.deliver(flight);
  }
  expect(group.state('r3')).toMatchObject({ executed: 4, snapshot: null, stable: { sequence: 0 } });
  const { stable } = group.state('r0');
  const viewChanges = ['r0', 'r1', 'r2'].map((signer) => makeViewChange(signer, 1, [], stable));
  for (const each of viewChanges) group.sendFrom('r1', { type: 'viewChange', viewChange: each }, 'r3');
  group.sendFrom('r1', makeNewView('r1', 1, viewChanges), 'r3');
  expect(group.state('r3')).toMatchObject({ view: 1, stable: { sequence: 4 }, fetch: null });
  group.flush('r3');
  expect(group.state('r3').snapshot?.meta.sequence).toBe(4);
  expect(group.inFlightOfType('checkpoint')).toEqual([]);
});

describe('a replica that receives CHECKPOINT messages', () => {
  const digest = 'd'.repeat(64);
  const checkpointFrom = (signer: string, sequence: number, what = digest): SignedCheckpoint =>
    makeSignedStatement(signer, 'checkpoint', { sequence, digest: what });
  const sendCheckpoints = (group: PbftCluster, ...checkpoints: readonly SignedCheckpoint[]): void =>
    group.sendFrom('r3', { type: 'checkpoint', checkpoints }, 'r1');
  const known = (group: PbftCluster, id = 'r3'): readonly number[] =>
    (group.state('r1').checkpoints[id] ?? []).map(({ body }) => body.sequence);

  it('stores a limited number per sender and evicts the oldest first', () => {
    const group = new PbftCluster(4, { checkpointInterval: 4, window: 12 });
    for (const sequence of [12, 4, 8]) sendCheckpoints(group, checkpointFrom('r3', sequence));
    expect(known(group)).toEqual([4, 8, 12]);
    sendCheckpoints(group, checkpointFrom('r3', 8, 'e'.repeat(64)));
    expect(group.state('r1').checkpoints['r3']?.[1]?.body.digest).toBe(digest);
    sendCheckpoints(group, checkpointFrom('r3', 16));
    expect(known(group)).toEqual([8, 12, 16]);
    sendCheckpoints(group, checkpointFrom('r3', 4));
    expect(known(group)).toEqual([8, 12, 16]);
  });

  it('ignores those from non-replicas and those for sequence numbers that are not checkpoints', () => {
    const group = new PbftCluster();
    sendCheckpoints(
      group,
      checkpointFrom('r3', 3),
      checkpointFrom('x', 4),
      checkpointFrom('r1', 4),
      checkpointFrom('r2', 8),
    );
    expect(group.state('r1').checkpoints).toEqual({ r2: [checkpointFrom('r2', 8)] });
  });

  it('discards those at or below its stable checkpoint', () => {
    const group = new PbftCluster();
    sendCheckpoints(group, checkpointFrom('r3', 8));
    group.orderRequests(4, 'r0');
    expect([known(group), known(group, 'r2'), known(group, 'r1')]).toEqual([[8], [], []]);
    sendCheckpoints(group, checkpointFrom('r2', 4));
    expect(known(group, 'r2')).toEqual([]);
  });

  it('remembers the highest quorum-signed checkpoint that is ahead of its own execution', () => {
    const group = new PbftCluster();
    const proofOf = (sequence: number): SignedCheckpoint[] =>
      ['r0', 'r2', 'r3'].map((signer) => checkpointFrom(signer, sequence));
    sendCheckpoints(group, ...proofOf(8));
    sendCheckpoints(group, ...proofOf(4));
    expect(group.state('r1')).toMatchObject({ ahead: { sequence: 8 }, stable: { sequence: 0 } });
    sendCheckpoints(group, ...proofOf(12));
    expect(group.state('r1').ahead?.sequence).toBe(12);
  });

  it('rejects a proof with a mismatched digest or a duplicate signer', () => {
    const group = new PbftCluster();
    sendCheckpoints(
      group,
      checkpointFrom('r0', 4),
      checkpointFrom('r2', 4),
      checkpointFrom('r3', 4, 'e'.repeat(64)),
    );
    expect(group.state('r1').ahead).toBeNull();
    sendCheckpoints(group, checkpointFrom('r0', 8), checkpointFrom('r2', 8), checkpointFrom('r2', 8));
    expect(group.state('r1').ahead).toBeNull();
  });

  it.each([4, 8])(
    'reports that its state has diverged when a quorum signs a different digest (after %i requests)',
    (ordered) => {
      const group = new PbftCluster();
      group.orderRequests(ordered, 'r0', ({ message }) => message.type !== 'checkpoint');
      sendCheckpoints(group, ...['r0', 'r2', 'r3'].map((signer) => checkpointFrom(signer, 4)));
      expect(group.notes).toContainEqual({ node: 'r1', code: 'state-diverged', data: { sequence: 4 } });
      expect(group.state('r1').stable.sequence).toBe(0);
    },
  );
});

describe('a replica that lags behind a stable checkpoint', () => {
  const isNoCommit = ({ to, message }: InFlightPbftMessage): boolean =>
    to !== 'r3' || message.type !== 'commit';

  it('waits three timer ticks for delayed messages before it requests a state transfer', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isNoCommit);
    expect(group.state('r3')).toMatchObject({ executed: 0, ahead: { sequence: 4 } });
    const lowWatermarks = [1, 2, 3].map(() => {
      group.fire('r3', 'status');
      return group.state('r3').stable.sequence;
    });
    expect(lowWatermarks).toEqual([0, 0, 4]);
    expect(group.nodesThatNoted('state-requested')).toEqual(['r3']);
    expect(group.state('r3')).toMatchObject({ ahead: null, slots: {}, nextSequence: 5 });
  });

  it('continues its state transfer when a later checkpoint becomes stable', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0', isNoCommit);
    for (let i = 0; i < 3; i++) group.fire('r3', 'status');
    group.orderRequests(4, 'r0', ({ from, to }) => from !== 'r3' && to !== 'r3');
    group.sendFrom('r0', { type: 'checkpoint', checkpoints: group.state('r0').stable.proof }, 'r3');
    for (let i = 0; i < 4; i++) group.fire('r3', 'status');
    expect(group.state('r3')).toMatchObject({
      stable: { sequence: 4 },
      ahead: { sequence: 8 },
      fetch: { sequence: 4 },
    });
  });

  it('discards its pending votes for slots below the new low watermark', () => {
    const group = new PbftCluster();
    group.orderRequests(3, 'r0', isNoCommit);
    group.sendRequest('client', 'r0');
    for (const id of ['r0', 'r1', 'r2']) group.flush(id);
    const toR3: InFlightPbftMessage[] = [];
    for (const flight of group.inFlight.splice(0)) (flight.to === 'r3' ? toR3 : group.inFlight).push(flight);
    for (const flight of toR3) group.deliver(flight);
    const proof = ['r0', 'r1', 'r2'].map((signer) =>
      makeSignedStatement(signer, 'checkpoint', { sequence: 4, digest: 'd'.repeat(64) }),
    );
    group.sendFrom('r0', { type: 'checkpoint', checkpoints: proof }, 'r3');
    for (let i = 0; i < 3; i++) group.fire('r3', 'status');
    expect(group.state('r3')).toMatchObject({ stable: { sequence: 4 }, slots: {} });
    expect(group.state('r3').durability.marks).toMatchObject([{ sequence: 4, what: 'accepted' }]);
    group.flush('r3');
    expect(group.state('r3')).toMatchObject({ slots: {}, durability: { marks: [] } });
  });

  it('requests no state transfer if it reaches the checkpoint by itself in time', () => {
    const group = new PbftCluster();
    const late: InFlightPbftMessage[] = [];
    group.orderRequests(4, 'r0', (flight) => {
      if (!isNoCommit(flight)) late.push(flight);
      return isNoCommit(flight);
    });
    for (let i = 0; i < 2; i++) group.fire('r3', 'status');
    for (const flight of late) group.deliver(flight);
    expect(group.state('r3').executed).toBe(4);
    // The replica's own snapshot is not yet durable.
    for (let i = 0; i < 3; i++) group.fire('r3', 'status');
    expect(group.state('r3')).toMatchObject({ stable: { sequence: 0 }, aheadTicks: 0, fetch: null });
    group.flush('r3');
    expect(group.state('r3')).toMatchObject({ stable: { sequence: 4 }, ahead: null });
    expect(group.nodesThatNoted('state-requested')).toEqual([]);
  });
});

describe('watermarks', () => {
  it('a replica stores nothing for a Byzantine primary’s messages above the high watermark', () => {
    const group = new PbftCluster();
    group.markByzantine('r0');
    for (let sequence = 9; sequence <= 400; sequence++) {
      group.sendFrom('r0', makePrePrepare('r0', 0, sequence, [makeRequest('a', sequence)]), 'r1');
      group.sendFrom('r0', { type: 'commit', view: 0, sequence, digest: 'f'.repeat(64) }, 'r1');
    }
    expect(Object.keys(group.state('r1').slots)).toEqual([]);
  });
});
