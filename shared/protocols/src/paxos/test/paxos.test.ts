import { describe, expect, test } from 'vitest';
import {
  encodeTestPayload,
  extractDeliveredBroadcasts,
  extractSentMessages,
  ProcessHarness,
} from '../../../testing/index.js';
import { emptyDisk, maxCounter, maxCounterJump } from '../../core/index.js';
import type { PaxosMessage, PaxosValue, Proposal } from '../messages.js';
import { getLeadershipStatus } from '../observe.js';
import { parseOptions } from '../options.js';
import { paxosServer } from '../paxos.js';
import type { PaxosState } from '../state.js';
import { decodeDecision } from '../value.js';

const five = ['a', 'b', 'c', 'd', 'e'];
const red: PaxosValue = { by: 'b', payload: encodeTestPayload('red') };
const blue: PaxosValue = { by: 'c', payload: encodeTestPayload('blue') };

/**
 * Creates test node `a`. With the default three voters its ballot numbers are 1, 4, 7 and so on, and with
 * five they are 1, 6, 11.
 */
function createNode(voters: readonly string[] = ['a', 'b', 'c'], options: object = {}) {
  return new ProcessHarness<PaxosState, PaxosMessage>(paxosServer, {
    options: parseOptions(options),
    voters,
  });
}

/** Starts node `a`, connected to the other two voters. */
function startNode() {
  const a = createNode();
  a.start('b', 'c');
  return a;
}

function typesTo(effects: ReturnType<typeof extractSentMessages<PaxosMessage>>, to: string): string[] {
  return effects.filter(([node]) => node === to).map(([, { type }]) => type);
}

describe('an acceptor (phase 1b, 2b)', () => {
  test('persists a promise before sending it, and reports its highest accepted proposal', () => {
    const a = startNode();
    const [promise] = a.deliver('b', { type: 'prepare', ballot: 2 }).filter(({ type }) => type === 'send');
    expect(promise).toMatchObject({ after: 1, message: { type: 'promise', ballot: 2, accepted: null } });
    a.flush();
    a.deliver('b', { type: 'accept', ballot: 2, value: red });
    a.flush();
    expect(extractSentMessages(a.deliver('c', { type: 'prepare', ballot: 3 }))).toEqual([
      ['c', { type: 'promise', ballot: 3, accepted: { ballot: 2, value: red } }],
    ]);
  });

  test('rejects a ballot below its promise and reports the promised ballot', () => {
    const a = startNode();
    a.deliver('c', { type: 'prepare', ballot: 3 });
    const refusal = [['b', { type: 'refused', ballot: 2, promised: 3 }]];
    expect(extractSentMessages(a.deliver('b', { type: 'prepare', ballot: 2 }))).toEqual(refusal);
    expect(extractSentMessages(a.deliver('b', { type: 'accept', ballot: 2, value: red }))).toEqual(refusal);
  });

  test('ignores a ballot that the sender does not own', () => {
    const a = startNode();
    expect(a.deliver('b', { type: 'prepare', ballot: 3 })).toEqual([]);
    expect(a.deliver('b', { type: 'accept', ballot: 3, value: red })).toEqual([]);
  });

  test('answers a repeated Prepare or Accept without another disk write', () => {
    const a = startNode();
    const requests: readonly PaxosMessage[] = [
      { type: 'prepare', ballot: 2 },
      { type: 'accept', ballot: 2, value: red },
    ];
    for (const request of requests) {
      const first = a.deliver('b', request);
      expect(first.map(({ type }) => type)).toContain('persist');
      a.flush();
      const again = a.deliver('b', request);
      expect(again.map(({ type }) => type)).toEqual(['send']);
      expect(extractSentMessages(again)).toEqual(extractSentMessages(first).filter(([to]) => to === 'b'));
    }
  });

  test('accepts a proposal without a prior Prepare and treats that as a promise', () => {
    const a = startNode();
    a.deliver('c', { type: 'accept', ballot: 3, value: blue });
    a.flush();
    expect(extractSentMessages(a.deliver('b', { type: 'prepare', ballot: 2 }))).toEqual([
      ['b', { type: 'refused', ballot: 2, promised: 3 }],
    ]);
  });

  test('remembers its promise and accepted proposal across a restart', () => {
    const a = startNode();
    a.deliver('b', { type: 'accept', ballot: 2, value: red });
    a.deliver('c', { type: 'prepare', ballot: 6 });
    a.flush();
    a.restart('b', 'c');
    expect(extractSentMessages(a.deliver('c', { type: 'prepare', ballot: 3 }))).toEqual([
      ['c', { type: 'refused', ballot: 3, promised: 6 }],
    ]);
    expect(extractSentMessages(a.deliver('c', { type: 'prepare', ballot: 9 }))).toEqual([
      ['c', { type: 'promise', ballot: 9, accepted: { ballot: 2, value: red } }],
    ]);
  });
});

describe('a proposer (phase 1a, 2a)', () => {
  const promise = (accepted: Proposal | null, ballot = 1): PaxosMessage => ({
    type: 'promise',
    ballot,
    accepted,
  });

  test('proposes its own value if no promise reports an accepted proposal', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd');
    a.propose(1, 'mine');
    a.deliver('b', promise(null));
    expect(extractSentMessages(a.deliver('b', promise(null)))).toEqual([]);
    a.deliver('c', promise(null));
    expect(extractSentMessages(a.deliver('d', promise(null)))).toContainEqual([
      'b',
      { type: 'accept', ballot: 1, value: { by: 'a', payload: encodeTestPayload('mine') } },
    ]);
  });

  test('proposes the value of the highest reported proposal, regardless of arrival order', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd');
    a.propose(1, 'mine');
    a.deliver('b', { type: 'refused', ballot: 1, promised: 4 });
    a.fire('ballot', 1_000);
    a.deliver('b', promise({ ballot: 3, value: blue }, 6));
    a.deliver('c', promise({ ballot: 2, value: red }, 6));
    const effects = extractSentMessages(a.deliver('d', promise(null, 6)));
    expect(effects).toContainEqual(['b', { type: 'accept', ballot: 6, value: blue }]);
  });

  test('uses a new ballot after a restart, even if the last one got no response', () => {
    const a = startNode();
    a.propose(1, 'mine');
    a.flush();
    a.restart('b', 'c');
    expect(extractSentMessages(a.propose(1, 'other'))).toContainEqual(['b', { type: 'prepare', ballot: 4 }]);
  });

  test('resends Prepare to a newly connected acceptor, but not to one that has promised', () => {
    const a = createNode();
    a.start('b');
    a.propose(1, 'mine');
    a.deliver('b', promise(null));
    expect(typesTo(extractSentMessages(a.fire('ballot', 300)), 'b')).toEqual([]);
    expect(typesTo(extractSentMessages(a.step({ type: 'peerUp', peer: 'c' })), 'c')).toEqual(['prepare']);
  });

  test('falls back to a value that it has seen accepted when it has nothing else to propose', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd');
    a.deliver('b', { type: 'accepted', ballot: 2, value: red });
    a.fire('ask', 1_000);
    expect(typesTo(extractSentMessages(a.fire('ask', 1_000)), 'c')).toContain('prepare');
    for (const node of ['b', 'c']) a.deliver(node, promise(null, 1));
    expect(extractSentMessages(a.deliver('d', promise(null, 1)))).toContainEqual([
      'c',
      { type: 'accept', ballot: 1, value: red },
    ]);
  });

  test('ignores messages whose ballot is implausibly far ahead', () => {
    const a = startNode();
    a.propose(1, 'mine');
    const far = 3 * 2 ** 40 + 2;
    expect(a.deliver('b', { type: 'refused', ballot: 1, promised: far })).toEqual([]);
    expect(a.deliver('b', { type: 'prepare', ballot: far })).toEqual([]);
    expect(a.deliver('b', { type: 'accept', ballot: far, value: red })).toEqual([]);
  });

  test('an implausibly high ballot is accepted as genuine once its proposer has repeated it several times', () => {
    const a = startNode();
    const ballot = 3 * maxCounterJump + 2;
    for (let times = 0; times < 4; times++) a.deliver('b', { type: 'prepare', ballot });
    expect(a.state.acceptor.promised).toBe(ballot);
  });

  test('records a trace event and stays idle when it has run out of ballot numbers', () => {
    const a = createNode();
    const values = { proposer: maxCounter };
    a.step({ type: 'start', disk: { ...emptyDisk, values } });
    expect(a.propose(1, 'mine')).toContainEqual({
      type: 'note',
      code: 'no-ballot-left',
      data: { highest: 0 },
    });
    expect(a.state.proposer.ballot.phase).toBe('idle');
  });
});

describe('a learner', () => {
  test('learns a value only when a majority accepts it in the same ballot', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd', 'e');
    a.deliver('b', { type: 'accepted', ballot: 2, value: red });
    a.deliver('c', { type: 'accepted', ballot: 3, value: red });
    expect(extractDeliveredBroadcasts(a.deliver('d', { type: 'accepted', ballot: 3, value: red }))).toEqual(
      [],
    );
    // A delayed message from an older ballot is ignored.
    a.deliver('c', { type: 'accepted', ballot: 2, value: red });
    expect(extractDeliveredBroadcasts(a.deliver('e', { type: 'accepted', ballot: 3, value: red }))).toEqual([
      'b/1 red',
    ]);
  });

  test('keeps each acceptor’s highest ballot when an older Accepted arrives late', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd', 'e');
    for (const ballot of [7, 3]) {
      for (const node of ['b', 'c'])
        a.deliver(node, { type: 'accepted', ballot, value: ballot === 7 ? red : blue });
    }
    expect(extractDeliveredBroadcasts(a.deliver('d', { type: 'accepted', ballot: 7, value: red }))).toEqual([
      'b/1 red',
    ]);
  });

  test('does not count an acceptance of a different value in the same ballot', () => {
    const a = createNode(five);
    a.start('b', 'c', 'd', 'e');
    a.deliver('b', { type: 'accepted', ballot: 2, value: red });
    a.deliver('c', { type: 'accepted', ballot: 2, value: red });
    expect(extractDeliveredBroadcasts(a.deliver('d', { type: 'accepted', ballot: 2, value: blue }))).toEqual(
      [],
    );
    expect(extractDeliveredBroadcasts(a.deliver('e', { type: 'accepted', ballot: 2, value: red }))).toEqual([
      'b/1 red',
    ]);
  });

  test('delivers the chosen value once and sends it to learners that ask', () => {
    const a = startNode();
    expect(extractDeliveredBroadcasts(a.deliver('b', { type: 'chosen', ballot: 2, value: red }))).toEqual([
      'b/1 red',
    ]);
    expect(a.deliver('c', { type: 'chosen', ballot: 2, value: red })).toEqual([]);
    expect(extractSentMessages(a.deliver('c', { type: 'ask' }))).toEqual([
      ['c', { type: 'chosen', ballot: 2, value: red }],
    ]);
  });
});

describe('a node that handles user requests', () => {
  const answers = (effects: ReturnType<ProcessHarness<PaxosState, PaxosMessage>['step']>) =>
    effects.flatMap((effect) => {
      if (effect.type === 'refuse') return [`${effect.request} ${effect.error}`];
      if (effect.type !== 'reply') return [];
      const { by, payload } = decodeDecision(effect.result);
      return [`${effect.request} ${String.fromCharCode(...payload)} of ${by}`];
    });

  test('replies with the chosen value, even if the user proposed another', () => {
    const a = startNode();
    a.propose(1, 'mine');
    a.propose(2, 'other');
    const learned = a.deliver('b', { type: 'chosen', ballot: 2, value: red });
    expect(answers(learned)).toEqual(['1 red of b', '2 red of b']);
    expect(answers(a.propose(3, 'late'))).toEqual(['3 red of b']);
  });

  test('fails requests that are too large, exceed the queue limit or time out', () => {
    const a = createNode(undefined, { valueBytesMax: 1_024, requestTimeoutMs: 1_000 });
    a.start();
    expect(answers(a.propose(1, 'x'.repeat(1_025)))).toEqual(['1 too-large']);
    expect(answers(a.propose(2, 'x'.repeat(1_024)))).toEqual([]);
    for (let request = 3; request < 258; request++) expect(answers(a.propose(request, 'x'))).toEqual([]);
    expect(answers(a.propose(258, 'x'))).toEqual(['258 busy']);
    expect(answers(a.fire('request', 1_000))).toHaveLength(256);
    expect(answers(a.propose(259, 'x'))).toEqual([]);
  });

  test('forwards a non-proposer’s value to a proposer repeatedly until a value is chosen', () => {
    const a = new ProcessHarness<PaxosState, PaxosMessage>(paxosServer, {
      options: parseOptions({ proposers: 1 }),
      voters: ['b', 'a', 'c'],
    });
    a.start('b', 'c');
    const handed = ['b', { type: 'propose', value: { by: 'a', payload: encodeTestPayload('mine') } }];
    expect(extractSentMessages(a.propose(1, 'mine'))).toEqual([handed]);
    expect(extractSentMessages(a.fire('forward', 300))).toEqual([handed]);
    a.deliver('b', { type: 'chosen', ballot: 1, value: red });
    expect(extractSentMessages(a.fire('forward', 300))).toEqual([]);
  });
});

test('ignores a forwarded value whose submitter is not the node that sent it', () => {
  const a = startNode();
  expect(a.deliver('b', { type: 'propose', value: blue })).toEqual([]);
  expect(typesTo(extractSentMessages(a.deliver('b', { type: 'propose', value: red })), 'c')).toEqual([
    'prepare',
  ]);
});

test('keeps displaying the chosen value’s ballot after it promises a lower one', () => {
  const a = startNode();
  a.deliver('b', { type: 'chosen', ballot: 5, value: red });
  a.deliver('c', { type: 'prepare', ballot: 3 });
  expect(a.state.acceptor.promised).toBe(3);
  expect(getLeadershipStatus(a.state).epoch).toBe(5);
});

test('throws on startup if the disk contents are invalid', () => {
  const a = createNode();
  const values = { acceptor: { promised: 'much', accepted: null } };
  expect(() => a.step({ type: 'start', disk: { ...emptyDisk, values } })).toThrow();
});
