import { describe, expect, it } from 'vitest';
import { maxShownSequenceNumbers } from '../../core/index.js';
import { pbftClient } from '../client.js';
import type { PbftMessage } from '../messages.js';
import { getLeadershipStatus, summarizePbftState } from '../observe.js';
import { viewTimerName } from '../step.js';
import {
  createClientWithSession,
  encodeTestResult,
  type InFlightPbftMessage,
  makeCertificate,
  makeNewView,
  makePrePrepare,
  makePrepare,
  makeProposal,
  makeRequest,
  PbftCluster,
} from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];
const only =
  (...types: readonly PbftMessage['type'][]) =>
  ({ message }: InFlightPbftMessage): boolean =>
    types.includes(message.type);

it('a client’s state summary includes its presumed primary and its pending operations', () => {
  const client = createClientWithSession();
  client.read();
  for (let i = 0; i < 3; i++) client.write();
  for (const from of ['r0', 'r1']) client.receiveReply(from, 0, encodeTestResult(0), { view: 5 });
  expect(pbftClient.observe(client.state)).toMatchObject({
    role: 'client',
    epoch: 5,
    leader: 'r1',
    logEpochs: [],
    detail: { session: client.state.session, waiting: 3, messages: 1 },
  });
});

describe('a replica’s state summary for the UI', () => {
  it('counts the pre-prepare as one of the prepares for a sequence number', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', only('prePrepare'));
    expect(summarizePbftState(group.state('r1')).slots).toMatchObject({
      low: 0,
      executed: 0,
      last: 1,
      quorum: 3,
      shown: [{ sequence: 1, phase: 'pre-prepared', epoch: 0, prepares: 2, commits: 0, isNull: false }],
    });
  });

  it('shows the number of commits for a sequence number and whether it was executed', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', only('prePrepare', 'prepare'));
    expect(summarizePbftState(group.state('r1')).slots?.shown).toMatchObject([
      { phase: 'prepared', prepares: 4, commits: 1 },
    ]);
    const undisturbed = new PbftCluster();
    undisturbed.orderRequests(1, 'r0');
    expect(summarizePbftState(undisturbed.state('r1')).slots).toMatchObject({
      executed: 1,
      shown: [{ phase: 'executed', prepares: 4, commits: 4 }],
    });
  });

  it('shows the prepared batches and the VIEW-CHANGE votes during a view change', () => {
    const group = new PbftCluster();
    group.sendRequest('client', ...all);
    group.settle(only('prePrepare', 'prepare'));
    group.fire('r1', viewTimerName);
    group.settle(() => false);
    const shown = summarizePbftState(group.state('r1'));
    expect(shown).toMatchObject({ role: 'view-change', epoch: 1, leader: null, votesNeeded: 3 });
    expect(getLeadershipStatus(group.state('r1'))).toEqual({ role: 'view-change', epoch: 1, leader: null });
    expect(shown.votes).toEqual({ r1: 'yes' });
    expect(shown.slots?.shown).toMatchObject([{ sequence: 1, phase: 'prepared', epoch: 0, prepares: 4 }]);
  });

  it('reports the role, view and primary of each replica', () => {
    const group = new PbftCluster();
    expect(getLeadershipStatus(group.state('r0'))).toEqual({ role: 'primary', epoch: 0, leader: 'r0' });
    expect(getLeadershipStatus(group.state('r1'))).toEqual({ role: 'backup', epoch: 0, leader: 'r0' });
  });

  it('shows only sequence numbers above the stable checkpoint', () => {
    const group = new PbftCluster(4, { checkpointInterval: 2, window: 4 });
    group.orderRequests(3, 'r0');
    expect(summarizePbftState(group.state('r1')).slots).toMatchObject({
      low: 2,
      high: 6,
      shown: [{ sequence: 3, phase: 'executed' }],
    });
  });

  it('shows a limited range of sequence numbers that includes the first unexecuted one', () => {
    const group = new PbftCluster(4, { pipelineMax: 64, window: 64, checkpointInterval: 32 });
    for (let i = 0; i < 40; i++) group.sendRequest(`client ${i}`, 'r0');
    group.settle(() => false);
    const { slots } = summarizePbftState(group.state('r0'));
    expect(slots?.last).toBe(40);
    expect(slots?.shown.map(({ sequence }) => sequence)).toEqual(
      Array.from({ length: maxShownSequenceNumbers }, (_, i) => i + 1),
    );
  });

  it('counts only the votes for the accepted digest', () => {
    const group = new PbftCluster();
    group.markByzantine('r0', 'r2', 'r3');
    const batch = [makeRequest('a', 1)];
    const [body, other] = [makeProposal(0, 1, batch), makeProposal(0, 1, [makeRequest('b', 1)])];
    group.sendFrom('r0', makePrePrepare('r0', 0, 1, batch), 'r1');
    group.sendFrom('r2', { type: 'prepare', prepare: makePrepare('r2', body) }, 'r1');
    group.sendFrom('r3', { type: 'prepare', prepare: makePrepare('r3', other) }, 'r1');
    group.sendFrom('r3', { type: 'commit', ...other }, 'r1');
    group.settle(() => false);
    expect(summarizePbftState(group.state('r1')).slots?.shown).toMatchObject([{ prepares: 3, commits: 1 }]);
  });

  it('omits a sequence number for which it has votes but no pre-prepare', () => {
    const group = new PbftCluster();
    group.orderRequests(1, 'r0', ({ to, message }) => to !== 'r1' || message.type !== 'prePrepare');
    expect(summarizePbftState(group.state('r1')).slots).toMatchObject({ last: 0, shown: [] });
  });

  it('shows that a batch from a NEW-VIEW is missing', () => {
    const group = new PbftCluster();
    group.markByzantine('r1');
    const certificate = makeCertificate('r0', ['r2', 'r3'], makeProposal(0, 1, [makeRequest('a', 1)]));
    group.sendFrom('r1', makeNewView('r1', 1, group.forwardViewChanges([certificate])), 'r2');
    expect(summarizePbftState(group.state('r2')).slots?.shown).toMatchObject([
      { phase: 'batch-missing', epoch: 1 },
    ]);
  });

  it('shows a batch that did not prepare before a view change as pre-prepared', () => {
    const group = new PbftCluster();
    group.sendRequest('client', ...all);
    group.settle(only('prePrepare'));
    group.fire('r1', viewTimerName);
    expect(summarizePbftState(group.state('r1')).slots?.shown).toMatchObject([
      { phase: 'pre-prepared', epoch: 0 },
    ]);
  });

  it('shows the view in which each entry was executed, and the digest of the stable checkpoint', () => {
    const group = new PbftCluster();
    const observe = () => summarizePbftState(group.state('r2'));
    expect(observe()).toMatchObject({ firstIndex: 1, logEpochs: [], detail: { stableDigest: null } });
    expect(observe().votes).toBeUndefined();
    group.orderRequests(2, 'r0');
    group.failFirstPrimary();
    group.settle();
    group.orderRequests(1, 'r1');
    expect(observe().logEpochs).toEqual([
      [1, 0],
      [3, 1],
    ]);
    expect(observe().detail['stableDigest']).toBe(group.state('r2').stable.digest.slice(0, 8));
  });
});
