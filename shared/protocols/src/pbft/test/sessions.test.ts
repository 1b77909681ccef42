import { createStore, encodeOperation } from '@quorate/runtime/store';
import { describe, expect, it } from 'vitest';
import { chooseSessionId, decodeAnswer, encodeEnvelope } from '../../commands/index.js';
import type { Request } from '../messages.js';
import { makePrePrepare, makeProposal, makeRequest, PbftCluster } from './index.js';

const all = ['r0', 'r1', 'r2', 'r3'];
const put = (client: string, session: number, sequence: number, value: number): Uint8Array =>
  encodeEnvelope({
    client,
    session: chooseSessionId(1, session),
    sequence,
    firstUnanswered: 1,
    operation: encodeOperation({ op: 'put', path: '/a', value }),
  });

function asked(client: string, number: number, ...operations: readonly Uint8Array[]): Request {
  return { ...makeRequest(client, number), body: { number, operations } };
}

/** Returns the kinds of the results in r1's last reply. */
function lastAnswers(group: PbftCluster): readonly string[] {
  const last = group.replies.filter(({ from }) => from === 'r1').at(-1);
  return (last?.message.results ?? []).map(({ result }) => decodeAnswer(result).kind);
}

function submit(group: PbftCluster, request: Request): void {
  group.sendFrom(request.signer, { type: 'request', request }, 'r0');
  group.settle();
}

describe('sessions under PBFT', () => {
  it('a client cannot use another client’s session', () => {
    const group = new PbftCluster();
    submit(group, asked('a', 1, put('a', 1, 3, 0)));
    expect(lastAnswers(group)).toEqual(['result']);
    submit(group, asked('b', 1, put('b', 1, 1, 666)));
    expect(lastAnswers(group)).toEqual(['session-expired']);
    submit(group, asked('b', 2, put('a', 1, 1, 666)));
    submit(group, asked('a', 2, put('a', 1, 1, 1), put('a', 1, 2, 2)));
    expect(lastAnswers(group)).toEqual(['result', 'result']);
    const other = createStore();
    other.apply(1, put('a', 1, 3, 0));
    other.apply(2, put('b', 1, 1, 666));
    other.apply(3, null);
    other.apply(4, put('a', 1, 1, 1));
    other.apply(5, put('a', 1, 2, 2));
    expect(group.node('r3').store.digest()).toBe(other.digest());
  });

  it('a request that the primary orders twice takes effect only once', () => {
    const group = new PbftCluster(4, { oneEntryPerCommand: false });
    const open = asked('a', 1, put('a', 1, 2, 0));
    const write = asked('a', 2, put('a', 1, 1, 1));
    const answers = (number: number) =>
      group.replies
        .filter(({ from, message }) => from === 'r2' && message.number === number)
        .map(({ message }) => message.results);
    submit(group, open);
    group.sendFrom('r3', { type: 'request', request: open }, 'r0');
    group.settle();
    submit(group, write);
    group.sendFrom('r3', { type: 'request', request: write }, 'r0');
    group.settle();
    expect(group.executed()).toEqual([4, 4, 4, 4]);
    for (const number of [1, 2]) expect(answers(number)).toEqual([answers(number)[0], answers(number)[0]]);
  });

  it('a state transfer includes the client sessions', () => {
    const group = new PbftCluster();
    const reaches = ({ from, to }: { from: string; to: string }): boolean => from !== 'r3' && to !== 'r3';
    group.sendFrom('a', { type: 'request', request: asked('a', 1, put('a', 1, 3, 0)) }, 'r0');
    group.settle(reaches);
    group.orderRequests(4, 'r0', reaches);
    group.advanceTime(5_000);
    submit(group, asked('b', 1, put('b', 1, 1, 666)));
    submit(group, asked('a', 2, put('a', 1, 1, 1)));
    expect(new Set(all.map((id) => group.node(id).store.digest())).size).toBe(1);
  });

  it('a client that opens too many sessions evicts only its own', () => {
    const group = new PbftCluster();
    submit(group, asked('correct', 1, put('correct', 1, 2, 0)));
    for (let number = 1; number <= 5; number++) {
      const opening = Array.from({ length: 256 }, (_, i) => put('greedy', 256 * number + i, 1, 0));
      submit(group, asked('greedy', number, ...opening));
    }
    submit(group, asked('correct', 2, put('correct', 1, 1, 1)));
    expect(lastAnswers(group)).toEqual(['result']);
  });

  it('a session survives when a Byzantine primary replays the client’s old requests', () => {
    const group = new PbftCluster();
    const openings = [1, 2, 3, 4, 5, 6].map((number) => asked('a', number, put('a', number, 3, 0)));
    for (const each of openings) submit(group, each);
    submit(group, asked('a', 7, put('a', 6, 1, 1)));
    group.markByzantine('r0');
    group.sendFrom('r0', makePrePrepare('r0', 0, 8, openings.slice(0, 4)), 'r1', 'r2', 'r3');
    group.sendFrom('r0', { type: 'commit', ...makeProposal(0, 8, openings.slice(0, 4)) }, 'r1', 'r2', 'r3');
    group.settle();
    group.sendFrom('a', { type: 'request', request: asked('a', 8, put('a', 6, 2, 2)) }, 'r1', 'r2', 'r3');
    group.advanceTime(3_000);
    expect(group.state('r1').executed).toBe(9);
    expect(lastAnswers(group)).toEqual(['result']);
  });
});
