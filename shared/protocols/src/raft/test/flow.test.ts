import { isolating } from '@quorate/runtime/testing';
import { describe, expect, it } from 'vitest';
import { makeClientMessage } from '../../../testing/index.js';
import type { Effect } from '../../core/index.js';
import { lastIndex } from '../log.js';
import type { RaftMessage } from '../messages.js';
import {
  createClusterWithLeader,
  createServer,
  electAsLeader,
  getSentMessages,
  makeAppendSuccess,
  testNowMs,
} from './index.js';

const write = (request: number, bytes = 1): RaftMessage =>
  makeClientMessage([{ request, mode: 'write', body: new Uint8Array(bytes) }]);
const isBusy = (effects: readonly Effect<RaftMessage>[]) =>
  getSentMessages(effects).some(
    ({ message }) =>
      message.type === 'clientResponses' && message.responses.some(({ status }) => status === 'busy'),
  );

describe('leader flow control', () => {
  it('resumes sending to a follower after all in-flight messages to it are lost', () => {
    const cluster = createClusterWithLeader(3, { inflightMessagesMax: 2 });
    const requests = [1, 2, 3, 4].flatMap((i) => cluster.propose('s1', `${i}`));
    cluster.settle(isolating('s1'));
    cluster.advanceTime(250);
    expect(requests.map((request) => cluster.statusesOf(request))).toEqual([['ok'], ['ok'], ['ok'], ['ok']]);
  });

  it('sends a snapshot to a slow follower once the entries it needs are compacted', () => {
    const cluster = createClusterWithLeader(3, {
      inflightMessagesMax: 1,
      entriesPerMessageMax: 1,
      snapshotEveryEntries: 10,
      snapshotTrailingEntries: 0,
    });
    cluster.delayMs = ({ to }) => (to === 's3' ? 40 : 1);
    for (let i = 0; i < 30; i++) {
      cluster.propose('s1', `${i}`);
      cluster.advanceTime(4);
    }
    expect(cluster.advanceUntil(() => cluster.state('s3').commitIndex === 31, 500)).toBe(true);
    expect(cluster.nodesThatNoted('snapshot-sent')).toContain('s1');
  });

  it('responds `busy` to writes until a commit brings the log below the uncommitted byte limit', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, { uncommittedBytesMax: 2_400 }));
    server.deliver('b', makeAppendSuccess(1, 1));
    const ask = (...numbers: readonly number[]) => {
      const requests = numbers.map((request) => ({
        request,
        mode: 'write' as const,
        body: new Uint8Array(600),
      }));
      const message = {
        type: 'clientRequests',
        client: 'z',
        hops: 0,
        configuration: { term: 0, index: 0 },
      } as const;
      return getSentMessages(server.deliver('z', { ...message, requests })).flatMap(({ message: answer }) =>
        answer.type === 'clientResponses'
          ? answer.responses.map(({ request, status }) => [request, status])
          : [],
      );
    };
    expect(ask(1, 2, 3, 4)).toEqual([
      [3, 'busy'],
      [4, 'busy'],
    ]);
    expect(ask(5)).toEqual([[5, 'busy']]);
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(3, 1));
    const outcomes = [2, 3].map((index) => ({ index, result: new Uint8Array() }));
    server.step({ type: 'executed', outcomes, digest: '' });
    expect(ask(6)).toEqual([]);
    expect(ask(7, 8)).toEqual([[8, 'busy']]);
  });

  it('combines several commit index updates into one message', () => {
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, { commitNoticeMs: 5 }));
    const isNoticeSet = (effects: readonly Effect<RaftMessage>[]) =>
      effects.some((effect) => effect.type === 'setTimer' && effect.timer === 'commit');
    expect(isNoticeSet(server.deliver('b', makeAppendSuccess(1, 1)))).toBe(true);
    server.deliver('z', write(1));
    server.completeWrite(server.state.durability.lastWrite);
    expect(isNoticeSet(server.deliver('b', makeAppendSuccess(2, 1)))).toBe(false);
    expect(isNoticeSet(server.fire('commit'))).toBe(true);
    expect(getSentMessages(server.fire('commit')).map(({ to }) => to)).toEqual(['b']);
    server.deliver('z', write(2));
    server.completeWrite(server.state.durability.lastWrite);
    expect(isNoticeSet(server.deliver('b', makeAppendSuccess(3, 1)))).toBe(true);
  });

  it('a new leader with too many uncommitted entries accepts no write until they commit', () => {
    const server = electAsLeader(
      createServer(
        { currentTerm: 1, terms: Array.from({ length: 66 }, () => 1), voters: ['a', 'b', 'c'] },
        { uncommittedEntriesMax: 64 },
      ),
    );
    expect(isBusy(server.deliver('z', write(1)))).toBe(true);
    server.deliver('b', makeAppendSuccess(67, 2));
    expect(isBusy(server.deliver('z', write(2)))).toBe(false);
    expect(lastIndex(server.state.log)).toBe(68);
  });

  it('accepts and replicates a write that exceeds all byte limits if no other write is pending', () => {
    const options = { uncommittedBytesMax: 1_024, inflightBytesMax: 1_024, bytesPerMessageMax: 1_024 };
    const server = electAsLeader(createServer({ voters: ['a', 'b', 'c'] }, options));
    server.deliver('b', makeAppendSuccess(1, 1));
    expect(getSentMessages(server.deliver('z', write(1, 5_000)))).toMatchObject([
      { to: 'b', message: { type: 'appendEntries', prevLogIndex: 1, entries: [{ kind: 'command' }] } },
    ]);
    expect(isBusy(server.deliver('z', write(2)))).toBe(true);
    server.completeWrite(server.state.durability.lastWrite);
    server.deliver('b', makeAppendSuccess(2, 1));
    expect(isBusy(server.deliver('z', write(3)))).toBe(false);
  });
});

describe('a leader whose follower keeps up', () => {
  const writeOf = (request: number) =>
    makeClientMessage([{ request, mode: 'write', body: new Uint8Array(100) }]);
  const createLeader = () => electAsLeader(createServer({ voters: ['a', 'b', 'c'] }));

  it('stops counting entries as uncommitted bytes once they are committed', () => {
    const server = createLeader();
    server.deliver('z', writeOf(1));
    server.flush();
    expect(server.state.role).not.toMatchObject({ uncommittedBytes: 0 });
    server.deliver('b', makeAppendSuccess(2, 1));
    expect(server.state.role).toMatchObject({ uncommittedBytes: 0 });
  });

  it('omits its heartbeat after recent entries, unless a user fires the timer early', () => {
    const server = createLeader();
    server.deliver('b', makeAppendSuccess(1, 1));
    const recipientsAt = (afterMs: number): readonly string[] => {
      server.deliver('z', writeOf(afterMs), testNowMs + afterMs);
      return getSentMessages(server.fireAt('heartbeat', testNowMs + afterMs)).map(({ to }) => to);
    };
    expect([49.5, 60].map(recipientsAt)).toEqual([['c'], ['b', 'c']]);
  });
});
