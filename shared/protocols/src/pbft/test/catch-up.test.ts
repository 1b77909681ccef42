import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { createStatusMessage } from '../extensions/status.js';
import type { Batch, PbftMessage } from '../messages.js';
import { summarizePbftState } from '../observe.js';
import type { PbftOptions } from '../options.js';
import { maxSlotsFilledPerStep } from '../slots.js';
import { createOwnViewChange } from '../view-change.js';
import { type InFlightPbftMessage, makePrePrepare, makeProposal, makeRequest, PbftCluster } from './index.js';

const batch: Batch = [makeRequest('other', 1)];
const proposal = makeProposal(0, 1, batch);
const commit: PbftMessage = { type: 'commit', ...proposal };
const report: PbftMessage = { type: 'commitReport', proposals: [proposal] };
const noCheckpoints = { checkpointInterval: 16, window: 32 };

/** Creates four replicas, of which `r3` has started a view change alone while it was partitioned. */
function withLoneViewChange(options: Partial<PbftOptions> = noCheckpoints): PbftCluster {
  const group = new PbftCluster(4, options);
  group.sendRequest('client', 'r3');
  group.advanceTime(5_000, isolating('r3'));
  expect(group.state('r3')).toMatchObject({ view: 1, isActive: false });
  return group;
}

/** Delivers `message` to `r3` from each sender, then supplies the batch and completes the disk writes. */
function sendToR3(group: PbftCluster, message: PbftMessage, ...senders: readonly string[]): void {
  for (const from of senders) group.sendFrom(from, message, 'r3');
  group.sendFrom('r0', { type: 'batch', batch }, 'r3');
  group.settle(() => false);
}

const countStores = (group: PbftCluster, ids = group.ids): number =>
  new Set(ids.map((id) => group.node(id).store.digest())).size;

it.each(['was sent another batch', 'misses the commits'])(
  'a backup that %s stops asking for votes once it has caught up',
  (fault) => {
    const group = new PbftCluster(4, noCheckpoints);
    const isMisled = fault === 'was sent another batch';
    if (isMisled) group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r3');
    const sent = new Set<string>();
    const record = ({ to, message: { type } }: InFlightPbftMessage): boolean => {
      sent.add(type);
      return to !== 'r3' || type !== (isMisled ? 'prePrepare' : 'commit');
    };
    group.orderRequests(1, 'r0', record);
    group.advanceTime(2_000, record);
    expect(group.executed()).toEqual([1, 1, 1, 1]);
    sent.clear();
    group.advanceTime(2_000, record);
    expect([...sent]).toEqual(['status']);
  },
);

describe('a replica that has started a view change alone', () => {
  it('executes what the others commit during and after its partition, without voting', () => {
    const group = withLoneViewChange();
    group.orderRequests(3, 'r0', isolating('r3'));
    const sent = new Set<string>();
    const record = ({ from, message }: InFlightPbftMessage): boolean => {
      if (from === 'r3') sent.add(message.type);
      return true;
    };
    group.orderRequests(5, 'r0', record);
    group.advanceTime(2_000, record);
    expect(group.executed()).toEqual([8, 8, 8, 8]);
    expect(countStores(group)).toBe(1);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 1]);
    expect([...sent].sort()).toEqual(['status', 'viewChange']);
  });

  it('converges if its timer expired just before a crashed primary returned', () => {
    const group = new PbftCluster(4, noCheckpoints);
    group.crash('r0');
    const request = group.sendRequest('client', 'r3');
    group.advanceTime(600);
    group.sendFrom('client', { type: 'request', request }, 'r1', 'r2');
    group.advanceTime(500);
    group.restart('r0');
    group.advanceTime(3_000);
    expect(group.ids.map((id) => group.state(id).view)).toEqual([0, 0, 0, 1]);
    expect(group.executed()).toEqual([1, 1, 1, 1]);
  });

  it('keeps up across checkpoints without a state transfer', () => {
    const group = withLoneViewChange({});
    for (let i = 0; i < 10; i++) {
      group.orderRequests(1, 'r0');
      group.advanceTime(150);
    }
    group.advanceTime(500);
    expect(group.state('r3')).toMatchObject({ executed: 10, stable: { sequence: 8 } });
    expect(Object.keys(group.state('r3').slots)).toEqual(['9', '10']);
    expect(group.nodesThatNoted('state-requested')).toEqual([]);
  });

  it.each([
    ['a quorum of matching COMMITs', commit, ['r0', 'r1', 'r2'], 1],
    ['one COMMIT too few', commit, ['r0', 'r1'], 0],
    ['COMMITs that one replica sends for the others', commit, ['r0', 'r0', 'r0'], 0],
    ['f + 1 reports', report, ['r0', 'r1'], 1],
    ['f reports, however often they are repeated', report, ['r0', 'r0'], 0],
    ['reports from itself and from a client', report, ['r0', 'r3', 'client'], 0],
  ])('executes a batch only with proof that it committed: %s', (_evidence, message, senders, executed) => {
    const group = withLoneViewChange();
    sendToR3(group, message, ...senders);
    expect(group.state('r3').executed).toBe(executed);
  });

  it('does not add up COMMITs of different views, or reports of different digests', () => {
    const group = withLoneViewChange();
    group.sendFrom('r2', { type: 'commit', ...proposal, view: 1 }, 'r3');
    sendToR3(group, commit, 'r0', 'r1');
    sendToR3(group, { type: 'commitReport', proposals: [makeProposal(0, 1, [])] }, 'r0');
    sendToR3(group, report, 'r1');
    expect(group.state('r3').executed).toBe(0);
  });

  it('asks for the committed batch, and accepts no other', () => {
    const group = withLoneViewChange();
    for (const from of ['r0', 'r1']) group.sendFrom(from, report, 'r3');
    expect(group.inFlightOfType('status').at(-1)?.message.missing).toEqual([proposal.digest]);
    group.sendFrom('r0', { type: 'batch', batch: [makeRequest('other', 2)] }, 'r3');
    group.settle(() => false);
    expect(group.state('r3').executed).toBe(0);
    sendToR3(group, report);
    expect(group.state('r3').executed).toBe(1);
    expect(createStatusMessage(group.state('r3')).missing).toEqual([]);
  });

  it('stores nothing for sequence numbers above the high watermark', () => {
    const group = withLoneViewChange();
    const above = makeProposal(0, 33, batch);
    sendToR3(group, { type: 'commitReport', proposals: [above] }, 'r0', 'r1');
    sendToR3(group, { type: 'commit', ...above }, 'r0', 'r1', 'r2');
    expect(group.state('r3').slots).toEqual({});
  });

  it('executes the batch only once it is on disk, and again after a restart without any help', () => {
    const group = withLoneViewChange();
    for (const from of ['r0', 'r1']) group.sendFrom(from, report, 'r3');
    group.sendFrom('r0', { type: 'batch', batch }, 'r3');
    expect(group.state('r3').lastSubmitted).toBe(0);
    group.settle(() => false);
    group.crash('r3');
    group.restart('r3');
    group.settle(() => false);
    expect(group.state('r3')).toMatchObject({ executed: 1, view: 1, isActive: false });
  });

  it('claims no certificate for those batches, and takes part in the next view', () => {
    const group = withLoneViewChange();
    group.orderRequests(2, 'r0');
    group.advanceTime(1_000);
    expect(group.state('r3').executed).toBe(2);
    expect(createOwnViewChange(group.state('r3')).body.prepared).toEqual([]);
    group.crash('r0');
    group.sendRequest('client', 'r1', 'r2');
    group.advanceTime(3_000);
    expect(group.state('r3')).toMatchObject({ view: 1, isActive: true, executed: 3 });
    expect(countStores(group, ['r1', 'r2', 'r3'])).toBe(1);
  });

  it('stores a limited number of learned batches when it enters a view, and the rest afterwards', () => {
    const group = withLoneViewChange({ checkpointInterval: 32, window: 64 });
    const last = maxSlotsFilledPerStep + 4;
    group.markByzantine('r0');
    // Sequence number 1 is skipped, so r3 can neither execute nor persist what it learns.
    for (let sequence = 2; sequence <= last; sequence++) {
      const prePrepare = makePrePrepare('r0', 0, sequence, [makeRequest('other', sequence)]);
      group.sendFrom('r0', prePrepare, 'r1', 'r2', 'r3');
      group.sendFrom('r0', { type: 'commit', ...prePrepare.prePrepare.body }, 'r1', 'r2', 'r3');
    }
    group.settle();
    expect(group.state('r3').slots[last]?.learned?.batch).toHaveLength(1);
    group.sendRequest('client', 'r1', 'r2');
    group.advanceTime(3_000);
    const batchesPerWrite = group
      .effectsOfType('persist')
      .filter(({ node }) => node === 'r3')
      .map(({ ops }) => ops.filter((op) => op.kind === 'set' && op.key.startsWith('batch')).length);
    expect(Math.max(...batchesPerWrite)).toBe(maxSlotsFilledPerStep);
    // The two pending requests follow, and commit only with r3's votes.
    expect(group.executed().slice(1)).toEqual([last + 2, last + 2, last + 2]);
    expect(createStatusMessage(group.state('r3'))).toMatchObject({ view: 1, open: last + 3, missing: [] });
  });

  it('keeps its view-change backoff when it executes a learned batch', () => {
    const group = withLoneViewChange();
    sendToR3(group, report, 'r0', 'r1');
    expect(group.state('r3').executed).toBe(1);
    group.failFirstPrimary();
    group.settle(({ message }) => message.type === 'viewChange');
    expect(group.timerRemainingMs('r3', 'view')).toBe(2 * group.options.viewTimeoutMs);
  });

  it('shows such a batch as learned, in the view in which it committed', () => {
    const group = withLoneViewChange();
    sendToR3(group, report, 'r0', 'r1');
    expect(summarizePbftState(group.state('r3'))).toMatchObject({
      role: 'view-change',
      logEpochs: [[1, 0]],
      slots: {
        shown: [{ sequence: 1, phase: 'executed', epoch: 0, prepares: 0, commits: 0, isLearned: true }],
      },
    });
  });
});

describe('a replica that cannot collect a quorum of COMMITs in its view', () => {
  it('catches up after a restart while one replica has left the view and another is down', () => {
    const group = withLoneViewChange();
    group.orderRequests(3, 'r0');
    group.advanceTime(1_000);
    group.crash('r0');
    group.crash('r1');
    group.restart('r1');
    group.advanceTime(2_000);
    expect(group.state('r1')).toMatchObject({ executed: 3, view: 0 });
  });

  it('executes the committed batch instead of the one that an equivocating primary sent it', () => {
    const group = new PbftCluster(4, noCheckpoints);
    group.markByzantine('r0');
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, [makeRequest('other', 2)]), 'r3');
    for (const message of [makePrePrepare('r0', 0, 1, batch), commit])
      group.sendFrom('r0', message, 'r1', 'r2');
    group.advanceTime(2_000);
    expect(group.state('r3')).toMatchObject({
      executed: 1,
      view: 0,
      newest: [{ client: 'other', number: 1 }],
    });
  });

  it('starts a view change if too few replicas know that the batch committed, although no request is pending', () => {
    const group = withLoneViewChange({ ...noCheckpoints, viewTimeoutMaxMs: 2_000 });
    group.orderRequests(2, 'r0', isolating('r3'));
    group.crash('r0');
    group.crash('r2');
    group.restart('r2');
    group.advanceTime(10_000);
    expect(group.executed().slice(1)).toEqual([2, 2, 2]);
    expect(group.state('r2')).toMatchObject({ view: 1, isActive: true });
  });

  it('stays in its view while it is partitioned and has no pending request', () => {
    const group = new PbftCluster(4, { ...noCheckpoints, viewTimeoutMaxMs: 2_000 });
    group.advanceTime(2_000);
    group.orderRequests(1, 'r0', ({ to, message }) => to !== 'r3' || message.type === 'prePrepare');
    group.advanceTime(10_000, isolating('r3'));
    group.advanceTime(5_000);
    expect(group.state('r3')).toMatchObject({ executed: 1, view: 0, isActive: true });
  });

  it.each([
    ['shorter', 1_000],
    ['longer', 8_000],
  ])(
    'stays in its view if it is partitioned after a stall began, with a delay %s than an idle status interval',
    (_length, viewTimeoutMaxMs) => {
      const group = new PbftCluster(4, { ...noCheckpoints, viewTimeoutMaxMs });
      const withoutCommits = ({ to, message }: InFlightPbftMessage): boolean =>
        to !== 'r3' || (message.type !== 'commit' && message.type !== 'commitReport');
      group.orderRequests(1, 'r0', withoutCommits);
      group.advanceTime(1_500, withoutCommits);
      expect(group.state('r3').stall?.deadline).toBeGreaterThan(group.nowMs);
      group.advanceTime(10_000, isolating('r3'));
      // The others' statuses arrive before their COMMITs do.
      group.advanceTime(900, withoutCommits);
      group.advanceTime(2_000);
      expect(group.state('r3')).toMatchObject({ executed: 1, view: 0, isActive: true });
    },
  );
});
