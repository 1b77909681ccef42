import { describe, expect, it } from 'vitest';
import { decodeAnswer, encodeEnvelope } from '../../../store/index.js';
import { computeBatchDigest } from '../digests.js';
import { type InFlightPbftMessage, makePrePrepare, makeRequest, PbftCluster } from './index.js';

const backups = ['r1', 'r2', 'r3'];
const noCommit = ({ message }: InFlightPbftMessage): boolean => message.type !== 'commit';
const answersOf = (group: PbftCluster, id: string): readonly boolean[] =>
  group.replies.filter(({ from }) => from === id).map(({ message }) => message.tentative);

describe('tentative execution (executing a request before it commits, section 5.1)', () => {
  it('replies once a request has prepared, and does not reply again when it commits', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.sendRequest('client', 'r0');
    group.settle(noCommit);
    expect(group.executed()).toEqual([0, 0, 0, 0]);
    expect(backups.map((id) => answersOf(group, id))).toEqual([[true], [true], [true]]);
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([1, 1, 1, 1]);
    expect(backups.map((id) => answersOf(group, id))).toEqual([[true], [true], [true]]);
  });

  it('sends each client in a batch its own results', () => {
    const group = new PbftCluster(4, {
      tentativeExecution: true,
      requestsPerBatchMax: 4,
      pipelineMax: 1,
    });
    for (const client of ['first', 'a', 'b', 'c']) {
      const operations = [
        encodeEnvelope({ client, session: 99, sequence: 1, firstUnanswered: 1, operation: Uint8Array.of(1) }),
      ];
      const asked = { ...makeRequest(client, 1), body: { number: 1, operations } };
      group.sendFrom(client, { type: 'request', request: asked }, 'r0');
    }
    group.settle();
    const sessions = group.replies.flatMap(({ from, to, message }) =>
      from === 'r1' && message.tentative
        ? [[to, ...message.results.map(({ result }) => decodeAnswer(result))]]
        : [],
    );
    expect(sessions).toEqual(
      ['first', 'a', 'b', 'c'].map((client, i) => [client, { kind: 'session-expired', nextSession: i + 1 }]),
    );
  });

  it('sends a final reply when the client repeats a committed request', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    const asked = group.sendRequest('client', 'r0');
    group.settle();
    group.sendFrom('client', { type: 'request', request: asked }, 'r2');
    expect(answersOf(group, 'r2').at(-1)).toBe(false);
  });

  it('executes a batch tentatively only after all earlier batches have committed', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.sendRequest('a', 'r0');
    group.sendRequest('b', 'r0');
    group.settle(noCommit);
    expect(backups.map((id) => group.state(id).tentative?.sequence)).toEqual([1, 1, 1]);
    expect(answersOf(group, 'r1')).toEqual([true]);
    group.advanceTime(1_000);
    expect(group.executed()).toEqual([2, 2, 2, 2]);
  });

  it('is rolled back on a view change, after which a different batch may be ordered', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    const asked = group.sendRequest('client', 'r0');
    // Only r3 prepares and executes the request. The others start the next view without it.
    group.settle(
      ({ to, message }) => message.type !== 'commit' && (message.type !== 'prepare' || to === 'r3'),
    );
    expect(answersOf(group, 'r3')).toEqual([true]);
    group.sendRequest('other', 'r1', 'r2');
    for (const id of ['r1', 'r2']) group.fire(id, 'view');
    group.settle(({ from }) => from !== 'r3');
    expect(group.rolledBack).toContain('r3');
    group.advanceTime(3_000);
    expect(new Set(group.ids.map((id) => group.node(id).store.digest())).size).toBe(1);
    const first = group.state('r2').slots[1]?.accepted?.body.digest;
    expect(first).not.toBe(computeBatchDigest([asked]));
  });

  it('makes a read-only request wait for writes that were answered but have not committed', () => {
    const group = new PbftCluster(4, { tentativeExecution: true, readOnlyOptimisation: true });
    group.sendRequest('client', 'r0');
    group.settle(noCommit);
    const effects = group.step('r1', {
      type: 'deliver',
      from: 'client',
      message: { type: 'read', number: 1, operation: Uint8Array.of(1) },
    });
    expect(effects.filter(({ type }) => type === 'query')).toMatchObject([{ atIndex: 1 }]);
  });

  it('is off by default', () => {
    const group = new PbftCluster();
    group.sendRequest('client', 'r0');
    group.settle(noCommit);
    expect(group.replies).toEqual([]);
  });

  it('ignores execution results that are duplicates or belong to another batch', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    const deliverResults = (id: string, ...indexes: readonly number[]): number => {
      const outcomes = indexes.map((index) => ({ index, result: Uint8Array.of(1) }));
      return group.step(id, { type: 'executed', outcomes, digest: '', isTentative: true }).length;
    };
    expect(deliverResults('r1', 1)).toBe(0);
    group.sendRequest('client', 'r0');
    group.onStep = (id, event, effects) => {
      const isBegun = effects.some((effect) => effect.type === 'commit' && effect.isTentative === true);
      if (id !== 'r1' || event.type === 'executed' || !isBegun) return;
      expect([
        deliverResults('r1', 2),
        deliverResults('r1', 1, 2),
        deliverResults('r1', 1),
        deliverResults('r1', 1),
      ]).toEqual([0, 0, 1, 0]);
    };
    group.settle(noCommit);
    expect(answersOf(group, 'r1')).toEqual([true]);
  });

  it('skips a request that is older than its client’s latest', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.orderRequests(2, 'r0');
    group.markByzantine('r0');
    const commands: boolean[] = [];
    group.onStep = (id, _event, effects) => {
      for (const effect of effects)
        if (id === 'r1' && effect.type === 'commit')
          commands.push(...effect.entries.map(({ command }) => command !== null));
    };
    group.sendFrom(
      'r0',
      makePrePrepare('r0', 0, 3, [makeRequest('client', 1), makeRequest('client', 3)]),
      'r1',
      'r2',
      'r3',
    );
    group.settle(noCommit);
    expect(commands).toEqual([false, true]);
  });

  it('ignores the store’s tentative results after leaving the view', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.sendRequest('client', ...group.ids);
    group.settle(noCommit);
    group.fire('r1', 'view');
    expect(group.rolledBack).toEqual(['r1']);
    expect(group.state('r1')).toMatchObject({ tentative: null, readsFrom: 1 });
    const outcomes = [{ index: 1, result: Uint8Array.of(1) }];
    expect(group.step('r1', { type: 'executed', outcomes, digest: '', isTentative: true })).toEqual([]);
  });

  it('does not execute past a checkpoint until its snapshot has been requested', () => {
    const group = new PbftCluster(4, { tentativeExecution: true });
    group.orderRequests(3, 'r0');
    for (let i = 0; i < 2; i++) group.sendRequest('client', 'r0');
    const done: string[] = [];
    group.onStep = (id, _event, effects) => {
      if (id !== 'r2') return;
      for (const effect of effects) {
        if (effect.type === 'takeSnapshot') done.push(`snapshot ${effect.index}`);
        if (effect.type === 'commit')
          done.push(`${effect.isTentative === true ? 'tentative' : 'final'} ${effect.entries[0]?.index}`);
      }
    };
    group.settle(({ message }) => message.type !== 'commit' || message.sequence !== 5);
    expect(done).toEqual(['tentative 4', 'final 4', 'snapshot 4', 'tentative 5']);
  });
});
