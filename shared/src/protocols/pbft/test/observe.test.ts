import { describe, expect, it } from 'vitest';
import { maxShownSequenceNumbers } from '../../../core/index.js';
import { pbftClient } from '../client/client.js';
import type { PbftMessage } from '../messages.js';
import { getLeadershipStatus, summarizePbftState } from '../observe.js';
import { viewTimerName } from '../step.js';
import { createClientWithSession, encodeTestResult, type InFlightPbftMessage, PbftCluster } from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];
const only =
  (...types: readonly PbftMessage['type'][]) =>
  ({ message }: InFlightPbftMessage): boolean =>
    types.includes(message.type);

it('a client’s state summary includes its presumed primary and its pending operations', () => {
  const client = createClientWithSession({ readOnlyOptimisation: true });
  client.read();
  for (let i = 0; i < 3; i++) client.write();
  for (const from of ['r0', 'r1']) client.receiveReply(from, 0, encodeTestResult(0), { view: 5 });
  expect(pbftClient.observe(client.state)).toMatchObject({
    role: 'client',
    epoch: 5,
    leader: 'r1',
    logEpochs: [],
    detail: { session: 1, waiting: 2, messages: 2 },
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

  it('marks a batch that was executed before committing as tentative', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.orderRequests(1, 'r0', only('prePrepare', 'prepare'));
    expect(summarizePbftState(group.state('r1')).slots?.shown).toMatchObject([
      { phase: 'tentative', commits: 1 },
    ]);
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
});
