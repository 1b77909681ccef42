import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { computeBatchDigest } from '../digests.js';
import {
  type InFlightPbftMessage,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  PbftCluster,
} from './index.js';

const backups = ['r1', 'r2', 'r3'];
const views = (group: PbftCluster, ids = group.ids): readonly (readonly [number, boolean])[] =>
  ids.map((id) => [group.state(id).view, group.state(id).isActive]);

describe('recovery from crashes and message loss', () => {
  it('a view change stalls with two of four replicas running, and completes once a third restarts', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0');
    group.crash('r0');
    group.crash('r1');
    group.sendRequest('client', 'r2', 'r3');
    group.advanceTime(20_000);
    // Both replicas have sent VIEW-CHANGE for view 1, and neither moves further on its own.
    expect(views(group, ['r2', 'r3'])).toEqual([
      [1, false],
      [1, false],
    ]);
    group.restart('r1');
    group.advanceTime(5_000);
    expect(views(group, backups)).toEqual(backups.map(() => [1, true]));
    expect(backups.map((id) => group.state(id).executed)).toEqual([2, 2, 2]);
  });

  it('the primary retransmits a NEW-VIEW that no backup received', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 5_000 });
    group.failFirstPrimary();
    group.settle(({ message }) => message.type !== 'newView');
    expect(views(group, backups)).toEqual([
      [1, true],
      [1, false],
      [1, false],
    ]);
    group.advanceTime(1_000);
    expect(views(group, backups)).toEqual(backups.map(() => [1, true]));
    expect(backups.map((id) => group.state(id).executed)).toEqual([1, 1, 1]);
  });

  it('the group makes progress under a new primary that lacks the checkpoint from which its view starts', () => {
    const group = new PbftCluster();
    group.orderRequests(5, 'r0', isolating('r1'));
    expect(group.state('r1').executed).toBe(0);
    group.failFirstPrimary();
    group.advanceTime(5_000);
    expect(views(group, backups)).toEqual(backups.map(() => [1, true]));
    expect(backups.map((id) => group.state(id).waiting)).toEqual([[], [], []]);
    expect(new Set(backups.map((id) => group.node(id).store.digest())).size).toBe(1);
  });

  it('a new primary can propose batches before its own state transfer completes', () => {
    const group = new PbftCluster(4, { pipelineMax: 2 });
    group.orderRequests(5, 'r0', isolating('r1'));
    group.failFirstPrimary();
    group.settle(({ message }) => message.type !== 'fetch');
    // The new view starts at sequence number 5.
    expect(group.state('r1')).toMatchObject({ view: 1, isActive: true, executed: 0, nextSequence: 7 });
    expect(group.state('r2').executed).toBe(6);
  });

  it('a replica that missed two view changes joins the current view', () => {
    const group = new PbftCluster(7);
    const others = group.ids.slice(0, 6);
    for (const view of [1, 2]) {
      group.sendRequest('client', ...others);
      for (const id of others) group.fire(id, 'view');
      group.settle(isolating('r6'));
      expect(views(group, others)).toEqual(others.map(() => [view, true]));
    }
    expect(views(group, ['r6'])).toEqual([[0, true]]);
    group.advanceTime(3_000);
    expect(views(group)).toEqual(group.ids.map(() => [2, true]));
    expect(group.executed()).toEqual(group.ids.map(() => 2));
  });

  it('checkpoints become stable both before and after a view change', () => {
    const group = new PbftCluster();
    group.orderRequests(4, 'r0');
    group.failFirstPrimary();
    group.settle();
    group.orderRequests(3, 'r1');
    expect(backups.map((id) => [group.state(id).view, group.state(id).stable.sequence])).toEqual(
      backups.map(() => [1, 8]),
    );
  });

  it('a replica recovers batches that were above its high watermark once the watermark advances', () => {
    const group = new PbftCluster(4, { pipelineMax: 16 });
    // r3 misses the other replicas' checkpoints, so its window ends at 8 while theirs ends at 12.
    const toAll = ({ to, message }: InFlightPbftMessage): boolean =>
      to !== 'r3' || message.type !== 'checkpoint';
    group.orderRequests(9, 'r0', toAll);
    expect([group.state('r3').stable.sequence, group.state('r3').slots[9]]).toEqual([0, undefined]);
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([9, 9, 9, 9]);
    expect(group.nodesThatNoted('state-sent')).toEqual([]);
  });

  it('a replica recovers all the messages it missed by reporting its progress once', () => {
    const group = new PbftCluster(4, { checkpointInterval: 64, window: 128 });
    group.orderRequests(50, 'r0', isolating('r3'));
    expect(group.executed()).toEqual([50, 50, 50, 0]);
    // An idle replica sends its status only every eighth tick.
    group.advanceTime(9 * group.options.statusMs);
    expect(group.executed()).toEqual([50, 50, 50, 50]);
  });

  it('a request that only one backup received is ordered, even if the client never retransmits', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r2');
    group.settle(({ message }) => message.type !== 'request');
    expect(group.executed()).toEqual([0, 0, 0, 0]);
    group.advanceTime(2_000);
    expect(group.executed()).toEqual([1, 1, 1, 1]);
    expect(views(group)).toEqual(group.ids.map(() => [0, true]));
  });
});

it('a replica builds no prepared certificate from prepares without a pre-prepare', () => {
  const group = new PbftCluster();
  group.markByzantine('r0', 'r2', 'r3');
  const batch = [makeRequest('a', 1)];
  const body = makeProposal(0, 1, batch);
  for (const from of ['r2', 'r3'])
    group.sendFrom(from, { type: 'prepare', prepare: makePrepare(from, body) }, 'r1');
  group.settle();
  expect(group.state('r1').slots[1]).toMatchObject({ prepared: null, accepted: null });
  expect(group.inFlightOfType('commit')).toEqual([]);
  group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1');
  group.flush('r1');
  expect(group.state('r1').slots[1]?.prepared?.prePrepare.body.digest).toBe(computeBatchDigest(batch));
});
