import { describe, expect, it } from 'vitest';
import { maxCounter, maxCounterJump } from '../../core/index.js';
import { computeBatchDigest, nullRequestDigest } from '../digests.js';
import type { Batch } from '../messages.js';
import type { PbftState } from '../state.js';
import {
  type InFlightPbftMessage,
  makeCertificate,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  makeSignedStatement,
  makeViewChange,
  PbftCluster,
} from './index.js';

const backups = ['r1', 'r2', 'r3'];
const digestAt = (state: PbftState, sequence: number): string | undefined =>
  state.slots[sequence]?.accepted?.body.digest;

describe('view change (section 4.4)', () => {
  it('replaces a silent primary, and the new primary orders the pending requests', () => {
    const group = new PbftCluster();
    group.crash('r0');
    group.sendRequest('client', ...backups);
    group.advanceTime(5_000);
    expect(backups.map((id) => group.state(id).view)).toEqual([1, 1, 1]);
    expect(backups.map((id) => group.state(id).executed)).toEqual([1, 1, 1]);
  });

  it('skips a view whose primary is also down', () => {
    const group = new PbftCluster(7);
    group.crash('r0');
    group.crash('r1');
    const others = group.ids.slice(2);
    group.sendRequest('client', ...others);
    group.advanceTime(20_000);
    expect(others.map((id) => [group.state(id).view, group.state(id).executed])).toEqual(
      others.map(() => [2, 1]),
    );
  });

  it('makes the primary leave its own view when a backup has left and no quorum remains', () => {
    const group = new PbftCluster();
    group.crash('r3');
    group.sendRequest('client', 'r0', 'r1', 'r2');
    // Only r1 receives commits. Then r2, whose COMMIT r0 would need, leaves the view.
    group.settle(
      ({ message, to }) => message.type === 'prePrepare' || message.type === 'prepare' || to === 'r1',
    );
    group.fire('r2', 'view');
    const others = group.ids.slice(0, 3);
    expect(others.map((id) => group.state(id).executed)).toEqual([0, 1, 0]);
    group.advanceTime(30_000);
    expect(others.map((id) => group.state(id).executed >= 1)).toEqual([true, true, true]);
    expect(others.map((id) => group.state(id).waiting)).toEqual([[], [], []]);
  });

  it('does not make the primary leave its view while no backup has left', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r0');
    group.advanceTime(10_000, () => false);
    expect([group.state('r0').view, group.state('r0').isActive]).toEqual([0, true]);
    expect([...group.node('r0').timers.keys()]).toContain('view');
  });

  it('doubles the view timeout after each failed view, up to a limit', () => {
    const group = new PbftCluster(7, { viewTimeoutMs: 100, viewTimeoutMaxMs: 300, statusMs: 50 });
    const waits: number[] = [];
    const isNoNewView = ({ message }: InFlightPbftMessage): boolean => message.type !== 'newView';
    const others = group.ids.slice(1);
    group.crash('r0');
    group.sendRequest('client', ...others);
    for (let view = 0; view <= 3; view++) {
      expect(group.state('r6').view).toBe(view);
      waits.push(group.timerRemainingMs('r6', 'view'));
      group.advanceTime(group.timerRemainingMs('r6', 'view'), isNoNewView);
    }
    expect(waits).toEqual([100, 200, 300, 300]);
    group.advanceTime(2_000);
    expect(group.state('r6').executed).toBeGreaterThan(0);
    group.sendRequest('client', ...others);
    expect(group.timerRemainingMs('r6', 'view')).toBe(100);
  });

  it('is joined by a replica once f + 1 others have requested it', () => {
    const group = new PbftCluster();
    group.markByzantine('r2', 'r3');
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', 9) }, 'r1');
    expect(group.state('r1').view).toBe(0);
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', 12) }, 'r1');
    expect(group.state('r1').view).toBe(0);
    group.sendFrom('r2', { type: 'viewChange', viewChange: makeViewChange('r2', 5) }, 'r1');
    expect([group.state('r1').view, group.state('r1').isActive]).toEqual([5, false]);
  });

  it('does not follow a single replica’s view change', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r3');
    group.settle(({ to }) => to === 'r3');
    group.fire('r3', 'view');
    expect(group.state('r3').view).toBe(1);
    group.advanceTime(group.options.viewTimeoutMaxMs - 1_000);
    expect(group.state('r0').view).toBe(0);
    group.advanceTime(2_000);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 1]);
    expect(group.state('r3').isActive).toBe(false);
  });

  it('is not joined when a Byzantine replica requests the maximum view number', () => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    group.sendFrom(
      'r3',
      { type: 'viewChange', viewChange: makeViewChange('r3', maxCounter) },
      'r0',
      'r1',
      'r2',
    );
    group.advanceTime(2 * group.options.viewTimeoutMaxMs);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 0]);
  });

  it('jumps to a much higher view once f + 1 replicas have repeatedly sent VIEW-CHANGE for it', () => {
    const group = new PbftCluster();
    const view = 2 * maxCounterJump + 1;
    for (const replica of ['r2', 'r2', 'r2', 'r3', 'r3', 'r3'])
      group.sendFrom(replica, { type: 'viewChange', viewChange: makeViewChange(replica, view) }, 'r0');
    expect(group.state('r0').view).toBe(view);
  });

  it('resumes after a restart, because it is persisted before VIEW-CHANGE is sent', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0');
    group.sendRequest('client', 'r1');
    group.inFlight.length = 0;
    group.fire('r1', 'view');
    expect(group.inFlightOfType('viewChange')).toEqual([]);
    group.flush('r1');
    expect(group.inFlightOfType('viewChange')).toHaveLength(3);
    group.inFlight.length = 0;
    group.crash('r1');
    group.restart('r1');
    expect([group.state('r1').view, group.state('r1').isActive]).toEqual([1, false]);
    expect(group.inFlightOfType('viewChange')).toHaveLength(3);
    group.inFlight.length = 0;
    group.sendFrom('r0', makePrePrepare('r0', 0, 2, [makeRequest('b', 1)]), 'r1');
    group.flush('r1');
    expect(group.inFlightOfType('prepare')).toEqual([]);
  });

  it('does not start the NEW-VIEW timer until a quorum has reached the view', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r2');
    group.fire('r2', 'view');
    group.advanceTime(20_000, ({ from }) => from !== 'r2');
    expect(group.state('r2').view).toBe(1);
    expect([...group.node('r2').timers.keys()]).not.toContain('view');
  });

  it('preserves a batch that prepared at only one replica', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    // Only r3 receives enough prepares, no replica receives a commit, and then the primary crashes.
    group.settle(
      ({ to, message }) => message.type !== 'commit' && (message.type !== 'prepare' || to === 'r3'),
    );
    expect(backups.map((id) => group.state(id).slots[1]?.prepared !== null)).toEqual([false, false, true]);
    group.crash('r0');
    group.sendRequest('other', ...backups);
    group.advanceTime(10_000);
    expect(backups.map((id) => digestAt(group.state(id), 1))).toEqual(
      backups.map(() => computeBatchDigest([asked])),
    );
    expect(backups.map((id) => group.state(id).executed)).toEqual([2, 2, 2]);
  });

  it('keeps a certificate’s batch across a restart even if a later view accepted another batch', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    group.settle(
      ({ to, message }) => message.type !== 'commit' && (message.type !== 'prepare' || to === 'r3'),
    );
    // r3's messages are lost, so view 1 starts without its certificate and proposes another batch. r3
    // receives no prepares for that batch.
    group.sendRequest('other', 'r1', 'r2');
    for (const id of ['r1', 'r2']) group.fire(id, 'view');
    group.settle(({ from, to, message }) => from !== 'r3' && !(to === 'r3' && message.type === 'prepare'));
    const prepared = group.state('r3').slots[1]?.prepared?.prePrepare.body;
    expect([group.state('r3').view, prepared?.view, prepared?.digest]).toEqual([
      1,
      0,
      computeBatchDigest([asked]),
    ]);
    expect(digestAt(group.state('r3'), 1)).not.toBe(prepared?.digest);
    group.crash('r3');
    group.restart('r3');
    expect(group.state('r3').slots[1]?.preparedBatch).toEqual([asked]);
  });

  it('accepts a pre-prepare that arrived before its NEW-VIEW once the NEW-VIEW arrives', () => {
    const group = new PbftCluster();
    group.failFirstPrimary();
    const late: InFlightPbftMessage[] = [];
    group.settle((flight) => {
      const isLate = flight.to === 'r3' && flight.message.type === 'newView';
      if (isLate) late.push(flight);
      return !isLate;
    });
    expect(group.state('r3').isActive).toBe(false);
    expect(group.executed()).toEqual([0, 0, 0, 0]);
    // r3 is needed for the quorum, and no status message has triggered a retransmission.
    for (const flight of late) group.deliver(flight);
    group.settle();
    expect(backups.map((id) => group.state(id).executed)).toEqual([1, 1, 1]);
  });

  it('does not write a stored batch to disk again in a new view', () => {
    const group = new PbftCluster();
    const isAgreed = ({ message }: InFlightPbftMessage): boolean => message.type !== 'commit';
    for (let i = 0; i < 8; i++) group.sendRequest('client', ...group.ids);
    group.settle(isAgreed);
    for (const id of backups) group.fire(id, 'view');
    group.settle(isAgreed);
    expect(backups.map((id) => group.state(id).isActive)).toEqual([true, true, true]);
    const written = group.written('r3').filter((key) => key.startsWith('batch'));
    expect(written).toHaveLength(8);
    expect(group.written('r3').filter((key) => key.startsWith('accepted'))).toHaveLength(16);
  });

  it('re-proposes a batch even if the only replica with its prepared certificate withholds the batch', () => {
    const group = new PbftCluster();
    const asked = group.sendRequest('client', 'r0');
    group.settle(
      ({ to, message }) => message.type !== 'commit' && (message.type !== 'prepare' || to === 'r3'),
    );
    // View 1 starts without r3's certificate, and the others accept another batch, which does not prepare.
    group.sendRequest('other', 'r1', 'r2');
    for (const id of ['r0', 'r1', 'r2']) group.fire(id, 'view');
    group.settle(
      ({ from, to, message }) =>
        from !== 'r3' && to !== 'r3' && message.type !== 'prepare' && message.type !== 'request',
    );
    const correct = ['r0', 'r1', 'r2'];
    expect(correct.map((id) => group.state(id).view)).toEqual([1, 1, 1]);
    expect(correct.map((id) => digestAt(group.state(id), 1) === computeBatchDigest([asked]))).toEqual([
      false,
      false,
      false,
    ]);
    const isWithheld = ({ from, to, message }: InFlightPbftMessage): boolean =>
      (to === 'r2' && message.type === 'viewChange' && message.viewChange.signer === 'r0') ||
      (from === 'r3' && (message.type === 'batch' || message.type === 'prePrepare'));
    for (const id of ['r0', 'r2']) group.fire(id, 'view');
    group.settle((flight) => flight.to !== 'r3' && !isWithheld(flight));
    // The restart also clears their pending requests, so the batch itself must have been persisted.
    for (const id of correct) {
      group.crash(id);
      group.restart(id);
    }
    group.advanceTime(10_000, (flight) => !isWithheld(flight));
    expect(correct.map((id) => digestAt(group.state(id), 1))).toEqual(
      correct.map(() => computeBatchDigest([asked])),
    );
    expect(correct.map((id) => group.state(id).executed)).toEqual([1, 1, 1]);
  });

  it('fills a gap in the sequence numbers with the null request', () => {
    const group = new PbftCluster();
    group.sendRequest('a', 'r0');
    group.sendRequest('b', 'r0');
    const isFirst = ({ message }: InFlightPbftMessage): boolean =>
      message.type === 'prePrepare' && message.prePrepare.body.sequence === 1;
    group.settle((flight) => !isFirst(flight));
    expect(backups.map((id) => group.state(id).executed)).toEqual([0, 0, 0]);
    group.crash('r0');
    group.sendRequest('c', ...backups);
    group.advanceTime(10_000);
    expect(digestAt(group.state('r2'), 1)).toBe(nullRequestDigest);
    expect(backups.map((id) => group.state(id).executed)).toEqual([3, 3, 3]);
  });

  it('recovers from a primary that sent conflicting proposals to two sides of a partition', () => {
    const group = new PbftCluster(7);
    group.markByzantine('r0');
    const correct = group.ids.slice(1);
    const [a, b]: Batch[] = [[makeRequest('a', 1)], [makeRequest('b', 1)]];
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, a ?? []), 'r1', 'r2', 'r3');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, b ?? []), 'r4', 'r5', 'r6');
    const side = (id: string): boolean => ['r1', 'r2', 'r3'].includes(id);
    group.settle(({ from, to }) => side(from) === side(to));
    expect(correct.map((id) => group.state(id).executed)).toEqual([0, 0, 0, 0, 0, 0]);
    group.sendRequest('client', ...correct);
    group.advanceTime(20_000);
    const stores = new Set(correct.map((id) => group.node(id).store.digest()));
    expect(stores.size).toBe(1);
    expect(correct.every((id) => group.state(id).executed >= 1)).toBe(true);
  });

  it('retransmits votes for an already executed batch to replicas that have not committed it', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 60_000, viewTimeoutMaxMs: 60_000 });
    group.sendRequest('client', 'r0');
    group.settle(({ to, message }) => !(to === 'r2' && message.type === 'commit'));
    expect(group.executed()).toEqual([1, 1, 0, 1]);
    group.crash('r0');
    group.sendRequest('other', ...backups);
    for (const id of ['r1', 'r2']) group.fire(id, 'view');
    group.settle(({ from, to, message }) => !(from === 'r2' && to === 'r3' && message.type === 'prepare'));
    expect(group.state('r2').executed).toBe(0);
    group.advanceTime(2_000);
    expect(backups.map((id) => [group.state(id).view, group.state(id).executed])).toEqual(
      backups.map(() => [1, 2]),
    );
  });

  it('completes a view change after all replicas restart in the middle of it', () => {
    const group = new PbftCluster();
    group.orderRequests(2, 'r0');
    group.failFirstPrimary();
    group.flush();
    for (const id of backups) group.crash(id);
    group.inFlight.length = 0;
    for (const id of backups) group.restart(id);
    group.advanceTime(2_000);
    expect(backups.map((id) => [group.state(id).view, group.state(id).isActive])).toEqual(
      backups.map(() => [1, true]),
    );
    expect(backups.map((id) => group.state(id).executed)).toEqual([2, 2, 2]);
  });

  it('accepts a NEW-VIEW that references a VIEW-CHANGE sent before the receiver restarted', () => {
    const group = new PbftCluster();
    // r3 misses the other replicas' checkpoints, so its VIEW-CHANGE does not include them.
    group.orderRequests(4, 'r0', ({ to, message }) => to !== 'r3' || message.type !== 'checkpoint');
    group.failFirstPrimary();
    expect(group.state('r3').stable.sequence).toBe(0);
    group.settle(({ to, message }) => to !== 'r3' || message.type !== 'newView');
    expect(group.state('r1').isActive).toBe(true);
    expect([group.state('r3').stable.sequence, group.state('r3').isActive]).toEqual([4, false]);
    const own = () => group.state('r3').viewChanges['r3'];
    const before = own()?.latest;
    group.crash('r3');
    group.restart('r3');
    const afterRestart = own()?.latest;
    expect([before, afterRestart].map((each) => each?.body.stable.sequence)).toEqual([0, 4]);
    // Other replicas may forward either VIEW-CHANGE.
    for (const each of [before, afterRestart])
      if (each !== undefined) group.sendFrom('r1', { type: 'viewChange', viewChange: each }, 'r3');
    expect(own()).toEqual({ latest: afterRestart, earlier: null });
    group.advanceTime(1_000);
    expect(backups.map((id) => [group.state(id).view, group.state(id).isActive])).toEqual(
      backups.map(() => [1, true]),
    );
  });

  it('delivers the NEW-VIEW through backups to a replica that missed it, after the primary has crashed', () => {
    const group = new PbftCluster(7);
    group.crash('r0');
    const others = group.ids.slice(1);
    group.sendRequest('client', ...others);
    group.advanceTime(4_000, ({ to }) => to !== 'r6');
    expect(group.state('r5').view).toBe(1);
    group.crash('r1');
    group.advanceTime(2_000);
    expect([group.state('r6').view, group.state('r6').isActive]).toEqual([1, true]);
  });
});

describe('a VIEW-CHANGE from a Byzantine replica', () => {
  const body = makeProposal(0, 1, [makeRequest('a', 1)]);
  it.each([
    ['too few prepares', makeCertificate('r0', ['r2'], body)],
    ['the same backup twice', makeCertificate('r0', ['r2', 'r2'], body)],
    ['the primary as a backup', makeCertificate('r0', ['r0', 'r2'], body)],
    ['prepares from non-replicas', makeCertificate('r0', ['x', 'r2'], body)],
    ['a pre-prepare from a backup', makeCertificate('r2', ['r1', 'r3'], body)],
    [
      'prepares for another batch',
      {
        ...makeCertificate('r0', ['r1'], body),
        prepares: [makePrepare('r1', body), makePrepare('r2', makeProposal(0, 1, []))],
      },
    ],
    [
      'a certificate from the view that it requests',
      makeCertificate('r1', ['r2', 'r3'], { ...body, view: 1 }),
    ],
    ['a sequence number above the window', makeCertificate('r0', ['r1', 'r2'], { ...body, sequence: 9 })],
  ])('is rejected if it has %s', (_what, fabricated) => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', 1, [fabricated]) }, 'r1');
    expect(group.notes).toMatchObject([
      { node: 'r1', code: 'view-change-refused', data: { from: 'r3', view: 1, fault: expect.any(String) } },
    ]);
    expect(group.state('r1').viewChanges['r3']).toBeUndefined();
  });

  it.each([
    ['too few statements', ['r1', 'r2'], 4],
    ['one replica’s statement twice', ['r1', 'r2', 'r2'], 4],
    ['statements from non-replicas', ['r1', 'r2', 'x'], 4],
    ['a sequence number that is not a checkpoint', ['r1', 'r2', 'r3'], 3],
  ])('is rejected if its checkpoint proof has %s', (_what, signers, sequence) => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    const checkpoint = { sequence, digest: 'd'.repeat(64) };
    const proof = signers.map((signer) => makeSignedStatement(signer, 'checkpoint', checkpoint));
    group.sendFrom(
      'r3',
      { type: 'viewChange', viewChange: makeViewChange('r3', 1, [], { ...checkpoint, proof }) },
      'r1',
    );
    expect(group.nodesThatNoted('view-change-refused')).toEqual(['r1']);
  });

  it('uses bounded memory however many are sent', () => {
    const group = new PbftCluster();
    group.markByzantine('r3');
    for (let view = 1; view <= 500; view++) {
      group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', view) }, 'r1');
    }
    expect(group.state('r1').view).toBe(0);
    expect(Object.keys(group.state('r1').viewChanges)).toEqual(['r3']);
    expect(group.state('r1').viewChanges['r3']?.latest.body.view).toBe(500);
  });

  it('is stored together with one earlier VIEW-CHANGE from the same replica', () => {
    const group = new PbftCluster(7);
    const views = [3, 2, 6, 4, 6].map((view) => {
      group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r3', view) }, 'r1');
      const { latest, earlier } = group.state('r1').viewChanges['r3'] ?? {};
      return [latest?.body.view, earlier?.body.view];
    });
    expect(views).toEqual([
      [3, undefined],
      [3, 2],
      [6, 3],
      [6, 4],
      [6, 4],
    ]);
  });

  it('is ignored if its view has already started or it names the receiver as its signer', () => {
    const group = new PbftCluster();
    group.sendFrom('r3', { type: 'viewChange', viewChange: makeViewChange('r1', 2) }, 'r1');
    expect(group.state('r1').viewChanges).toEqual({});
    group.sendRequest('client', ...group.ids);
    for (const id of backups) group.fire(id, 'view');
    group.settle();
    const latest = (): unknown => group.state('r2').viewChanges['r3']?.latest;
    const before = latest();
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
    const again = makeViewChange('r3', 1, [makeCertificate('r0', ['r1', 'r2'], body)]);
    group.sendFrom('r3', { type: 'viewChange', viewChange: again }, 'r2');
    expect(latest()).toBe(before);
  });
});

describe('the view timer', () => {
  it('runs for one request at a time, and restarts for the next when that request is executed', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 1_000 });
    group.orderRequests(1, 'r0');
    expect([...group.node('r1').timers.keys()]).not.toContain('view');
    group.sendRequest('a', 'r1');
    group.nowMs += 400;
    group.sendRequest('b', 'r1');
    expect(group.timerRemainingMs('r1', 'view')).toBe(600);
    expect(group.state('r1').timedRequest).toEqual({ client: 'a', number: 2, remindAt: 1_500 });
    group.settle(({ message }) => message.type !== 'request' || message.request.signer === 'a');
    expect(group.state('r1').timedRequest).toMatchObject({ client: 'b', number: 3 });
    expect(group.timerRemainingMs('r1', 'view')).toBe(1_000);
  });

  it('restarts for a request after a sleep, but not after a change of speed', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 1_000 });
    group.sendRequest('client', 'r1');
    group.nowMs += 400;
    group.step('r1', { type: 'clockJumped', byMs: 0 });
    expect(group.timerRemainingMs('r1', 'view')).toBe(600);
    group.nowMs += 60_000;
    group.step('r1', { type: 'clockJumped', byMs: 60_000 });
    expect(group.timerRemainingMs('r1', 'view')).toBe(1_000);
  });

  it('restarts for a NEW-VIEW after a sleep', () => {
    const group = new PbftCluster(4, { viewTimeoutMs: 1_000 });
    group.failFirstPrimary();
    group.settle(({ message }) => message.type !== 'newView');
    expect(group.state('r2').timer).toBe('new-view');
    group.nowMs += 60_000;
    group.step('r2', { type: 'clockJumped', byMs: 60_000 });
    expect(group.timerRemainingMs('r2', 'view')).toBe(2_000);
  });

  it('is extended once, and only once, while the primary executes a backlog under fastViewChanges', () => {
    const group = new PbftCluster(4, { fastViewChanges: true, pipelineMax: 2 });
    group.sendRequest('starved', 'r1');
    for (const view of [0, 1]) {
      group.orderRequests(
        2,
        'r0',
        ({ message }) => message.type !== 'request' || message.request.signer !== 'starved',
      );
      group.fire('r1', 'view');
      expect(group.state('r1').view).toBe(view);
    }
  });

  it('has no effect when it fires after its view has ended', () => {
    const group = new PbftCluster();
    group.sendRequest('client', ...group.ids);
    for (const id of backups) group.fire(id, 'view');
    group.settle();
    for (const id of group.ids) group.fire(id, 'view');
    expect(group.ids.map((id) => [group.state(id).view, group.state(id).isActive])).toEqual(
      group.ids.map(() => [1, true]),
    );
    // No other replica is waiting for the next view.
    group.sendRequest('client', 'r2');
    for (let i = 0; i < 2; i++) group.fire('r2', 'view');
    expect(group.state('r2')).toMatchObject({ view: 2, isActive: false });
  });
});
