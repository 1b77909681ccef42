import { expect, test } from 'vitest';
import { encodeTestPayload, formatEffects, ProcessHarness } from '../../../testing/index.js';
import { type Effect, emptyDisk, nextInt, seedRandom } from '../../core/index.js';
import type { PaxosMessage, PaxosValue } from '../messages.js';
import { parseOptions } from '../options.js';
import { paxosServer } from '../paxos.js';
import { maxBackoffDoublings } from '../proposer.js';
import type { PaxosState } from '../state.js';
import { encodeDecision } from '../value.js';

type Server = ProcessHarness<PaxosState, PaxosMessage>;
/** An action on a server, and all the effects that it is expected to produce. */
type Case = readonly [
  action: (a: Server) => readonly Effect<PaxosMessage>[],
  expectedEffects: readonly string[],
];

const red: PaxosValue = { by: 'b', payload: encodeTestPayload('red') };
const own: PaxosValue = { by: 'a', payload: encodeTestPayload('own') };
/**
 * How trace events describe the test value "red": the node that submitted it, its bytes in hexadecimal, and
 * its digest.
 */
const redSummary = 'by b, value 726564, digest b1f51a511f1da0cd';
const ownSummary = 'by a, value 6f776e, digest 5b3975651c3cab92';
const ownAnswer = JSON.stringify(String.fromCharCode(...encodeDecision(own)));
const redShown = 'value {by b, payload "red"}';
const ownShown = 'value {by a, payload "own"}';

/**
 * Creates node `a`, by default in a cluster of three. Each node uses every third ballot number, so `a` uses
 * 1, 4, 7 and so on.
 */
function createNode(voters: readonly string[] = ['a', 'b', 'c'], options: object = {}): Server {
  return new ProcessHarness(paxosServer, { options: parseOptions(options), voters });
}

function runCases(a: Server, cases: readonly Case[]): void {
  for (const [action, expectedEffects] of cases) expect(formatEffects(action(a))).toEqual(expectedEffects);
}

const start = (a: Server) => a.step({ type: 'start', disk: emptyDisk });
const flush = (a: Server) => a.flush();
const up = (peer: string) => (a: Server) => a.step({ type: 'peerUp', peer });
const down = (peer: string) => (a: Server) => a.step({ type: 'peerDown', peer });
const deliver = (from: string, message: PaxosMessage) => (a: Server) => a.deliver(from, message);
const fire = (timer: string, afterMs: number) => (a: Server) => a.fire(timer, afterMs);
const propose = (request: number, text: string) => (a: Server) => a.propose(request, text);

/**
 * Returns the random numbers that the server under test will generate, in order, one for each inclusive
 * range.
 */
function expectedSamples(...ranges: readonly (readonly [number, number])[]): readonly number[] {
  const random = seedRandom(1, 'paxos');
  return ranges.map(([from, to]) => nextInt(random, from, to));
}

test('a proposer retries unanswered requests until a value is chosen, then announces it', () => {
  const [idle, soon] = expectedSamples([4_000, 8_000], [400, 800]);
  runCases(createNode(), [
    [start, ['connect, peer b', 'connect, peer c', `ask in ${idle} ms`]],
    [up('b'), []],
    [up('b'), []],
    [
      propose(1, 'own'),
      [
        'request in 60000 ms',
        'write 1: proposer = 1',
        'ballot-begun, ballot 1',
        'a <- prepare, ballot 1 (write 1)',
        'b <- prepare, ballot 1 (write 1)',
        'ballot in 300 ms',
      ],
    ],
    // A second request waits for the same decision. The timer stays set for the first.
    [propose(2, 'other'), []],
    [flush, []],
    [up('c'), ['c <- prepare, ballot 1']],
    [deliver('a', { type: 'promise', ballot: 1, accepted: null }), []],
    [fire('ballot', 300), ['b <- prepare, ballot 1', 'c <- prepare, ballot 1', 'ballot in 300 ms']],
    [deliver('d', { type: 'promise', ballot: 1, accepted: null }), []],
    [
      deliver('b', { type: 'promise', ballot: 1, accepted: null }),
      [
        `value-free, ballot 1, ${ownSummary}`,
        ...['a', 'b', 'c'].map((to) => `${to} <- accept, ballot 1, ${ownShown}`),
        'ballot in 300 ms',
      ],
    ],
    [deliver('c', { type: 'promise', ballot: 1, accepted: null }), []],
    [up('tab'), []],
    [down('tab'), []],
    [
      deliver('a', { type: 'accept', ballot: 1, value: own }),
      [
        `write 2: acceptor = {promised 1, accepted {ballot 1, ${ownShown}}}`,
        `accepted, ballot 1, ${ownSummary}`,
        ...['a', 'b', 'c'].map((to) => `${to} <- accepted, ballot 1, ${ownShown} (write 2)`),
      ],
    ],
    [flush, []],
    [deliver('a', { type: 'accepted', ballot: 1, value: own }), [`ask in ${soon} ms`]],
    [
      fire('ballot', 300),
      [...['b', 'c'].map((to) => `${to} <- accept, ballot 1, ${ownShown}`), 'ballot in 300 ms'],
    ],
    [down('b'), []],
    [fire('ballot', 300), [`c <- accept, ballot 1, ${ownShown}`, 'ballot in 300 ms']],
    [
      deliver('c', { type: 'accepted', ballot: 1, value: own }),
      [
        `write 3: chosen = {ballot 1, ${ownShown}}`,
        `chosen, ballot 1, ${ownSummary}, holders a c`,
        'indicate, output {type delivery, origin a, originIncarnation 1, sequence 1, payload "own"}',
        'no ask',
        'no ballot',
        ...[1, 2].map((request) => `reply, request ${request}, result ${ownAnswer}`),
        'no request',
        'no forward',
      ],
    ],
    // After the decision, late timers and Accepted messages have no effect.
    [fire('ballot', 300), []],
    [fire('ask', 300), []],
    [fire('request', 60_000), []],
    [deliver('b', { type: 'accepted', ballot: 1, value: own }), []],
    [deliver('c', { type: 'ask' }), [`c <- chosen, ballot 1, ${ownShown}`]],
    [up('d'), [`d <- chosen, ballot 1, ${ownShown}`]],
    [flush, []],
    [
      (a) => a.restart('b'),
      [
        'connect, peer b',
        'connect, peer c',
        'indicate, output {type recovery, deliveries [{type delivery, origin a, originIncarnation 1, sequence 1, payload "own"}]}',
        `b <- chosen, ballot 1, ${ownShown}`,
      ],
    ],
  ]);
});

test('a node starts its own ballot when a value that it accepted remains unchosen', () => {
  const [soonAgain, alone] = expectedSamples([400, 800], [400, 800]);
  const [idle, soon, first, again, second, later, third, last] = expectedSamples(
    [4_000, 8_000],
    [400, 800],
    [0, 1],
    [400, 800],
    [0, 1],
    [400, 800],
    [0, 1],
    [400, 800],
  );
  const asked = ['b', 'c'];
  runCases(createNode(), [
    [(a) => a.start('b', 'c'), ['connect, peer b', 'connect, peer c', `ask in ${idle} ms`]],
    [deliver('b', { type: 'ask' }), []],
    [
      deliver('b', { type: 'prepare', ballot: 2 }),
      [
        'write 1: acceptor = {promised 2, accepted null}',
        'promised, to b, ballot 2',
        'b <- promise, ballot 2, accepted null (write 1)',
      ],
    ],
    [deliver('b', { type: 'prepare', ballot: 2 }), ['b <- promise, ballot 2, accepted null (write 1)']],
    [flush, []],
    [deliver('b', { type: 'prepare', ballot: 2 }), ['b <- promise, ballot 2, accepted null']],
    [
      deliver('b', { type: 'accept', ballot: 2, value: red }),
      [
        `write 2: acceptor = {promised 2, accepted {ballot 2, ${redShown}}}`,
        `accepted, ballot 2, ${redSummary}`,
        ...['a', 'b', 'c'].map((to) => `${to} <- accepted, ballot 2, ${redShown} (write 2)`),
      ],
    ],
    [flush, []],
    [deliver('b', { type: 'accept', ballot: 2, value: red }), [`b <- accepted, ballot 2, ${redShown}`]],
    [deliver('c', { type: 'ask' }), [`c <- accepted, ballot 2, ${redShown}`]],
    [
      deliver('c', { type: 'prepare', ballot: 3 }),
      [
        `write 3: acceptor = {promised 3, accepted {ballot 2, ${redShown}}}`,
        'promised, to c, ballot 3',
        `c <- promise, ballot 3, accepted {ballot 2, ${redShown}} (write 3)`,
      ],
    ],
    [
      deliver('b', { type: 'prepare', ballot: 2 }),
      ['ballot-refused, to b, ballot 2, promised 3', 'b <- refused, ballot 2, promised 3'],
    ],
    [deliver('a', { type: 'accepted', ballot: 2, value: red }), [`ask in ${soon} ms`]],
    [fire('ask', 800), [`${asked[first ?? 0]} <- ask`, `ask in ${again} ms`]],
    [
      fire('ask', 800),
      [
        'write 4: proposer = 4',
        'ballot-begun, ballot 4',
        ...['a', 'b', 'c'].map((to) => `${to} <- prepare, ballot 4 (write 4)`),
        'ballot in 300 ms',
        `${asked[second ?? 0]} <- ask`,
        `ask in ${later} ms`,
      ],
    ],
    // No second ballot starts while one is in progress.
    [fire('ask', 800), [`${asked[third ?? 0]} <- ask`, `ask in ${last} ms`]],
    [deliver('b', { type: 'promise', ballot: 4, accepted: null }), []],
    [
      deliver('c', { type: 'promise', ballot: 4, accepted: { ballot: 2, value: red } }),
      [
        `value-bound, ballot 4, ${redSummary}, earlier 2`,
        ...['a', 'b', 'c'].map((to) => `${to} <- accept, ballot 4, ${redShown} (write 4)`),
        'ballot in 300 ms',
      ],
    ],
    [flush, []],
    // After a restart, the accepted proposal on disk selects the short polling interval.
    [(a) => a.restart(), ['connect, peer b', 'connect, peer c', `ask in ${soonAgain} ms`]],
    [fire('ask', 800), [`ask in ${alone} ms`]],
  ]);
});

test('a proposer that loses to a higher ballot retries with exponential backoff', () => {
  const a = createNode(['a', 'b', 'c'], { backoffMs: 100 });
  a.start('b', 'c');
  a.propose(1, 'own');
  a.flush();
  const maxWaitsMs = [100, 200, 400, 800, 1_600, 1_600];
  const [, ...waits] = expectedSamples([4_000, 8_000], ...maxWaitsMs.map((ms) => [1, ms] as const));
  expect(maxWaitsMs).toHaveLength(maxBackoffDoublings + 2);
  waits.forEach((ms, i) => {
    const [ballot, promised] = [3 * i + 1, 3 * i + 3];
    runCases(a, [
      // Rejections are ignored if they name another ballot, come from a non-acceptor or jump too far.
      [deliver('c', { type: 'refused', ballot: ballot + 3, promised: ballot + 5 }), []],
      [deliver('d', { type: 'refused', ballot, promised }), []],
      [deliver('c', { type: 'refused', ballot, promised: 2 ** 47 }), []],
      [
        deliver('c', { type: 'refused', ballot, promised }),
        [`pre-empted, ballot ${ballot}, promised ${promised}, from c`, `ballot in ${ms} ms`],
      ],
      [deliver('b', { type: 'refused', ballot, promised }), []],
      [deliver('b', { type: 'promise', ballot, accepted: null }), []],
      [up('c'), []],
      [
        fire('ballot', ms),
        [
          `write ${i + 2}: proposer = ${ballot + 3}`,
          `ballot-begun, ballot ${ballot + 3}`,
          ...['a', 'b', 'c'].map((to) => `${to} <- prepare, ballot ${ballot + 3} (write ${i + 2})`),
          'ballot in 300 ms',
        ],
      ],
      [flush, []],
      // Promises for the previous ballot are now ignored.
      ...['a', 'b', 'c'].map(
        (from): Case => [deliver(from, { type: 'promise', ballot, accepted: null }), []],
      ),
    ]);
  });
});

test('a proposer that loses to a higher ballot retries immediately when backoff is off', () => {
  const a = createNode(['a', 'b', 'c'], { backoffMs: 0 });
  a.start('b');
  a.propose(1, 'own');
  const lines = formatEffects(a.deliver('c', { type: 'refused', ballot: 1, promised: 12 }));
  expect(lines.slice(0, 3)).toEqual([
    'pre-empted, ballot 1, promised 12, from c',
    'write 2: proposer = 13',
    'ballot-begun, ballot 13',
  ]);
});

test('a learner counts each acceptor only once per ballot', () => {
  const a = createNode(['a', 'b', 'c', 'd', 'e']);
  a.start('b');
  const [, soon] = expectedSamples([4_000, 8_000], [400, 800]);
  runCases(a, [
    [deliver('b', { type: 'accepted', ballot: 2, value: red }), [`ask in ${soon} ms`]],
    [deliver('c', { type: 'accepted', ballot: 2, value: own }), []],
    [deliver('c', { type: 'accepted', ballot: 2, value: red }), []],
    [deliver('d', { type: 'accepted', ballot: 2, value: red }), []],
    // The node is not proposing, so it sends nothing to a peer that reconnects.
    [up('b'), []],
  ]);
  const late = createNode();
  late.start('b');
  expect(formatEffects(late.deliver('b', { type: 'chosen', ballot: 2, value: red }))).toContain(
    `chosen, ballot 2, ${redSummary}, from b`,
  );
  runCases(late, [[deliver('c', { type: 'accepted', ballot: 2, value: red }), []]]);
});

test('learning the chosen value resets the backoff and stops further ballots', () => {
  const a = createNode();
  a.start('b', 'c');
  a.propose(1, 'own');
  a.deliver('c', { type: 'refused', ballot: 1, promised: 3 });
  a.deliver('c', { type: 'chosen', ballot: 3, value: red });
  expect(a.state.proposer).toMatchObject({ value: null, ballot: { phase: 'idle' }, preempted: 0 });
  runCases(a, [[fire('ballot', 100), []]]);
});

test('with separate roles, proposers do not accept and acceptors do not propose', () => {
  const roles = { proposers: 1, valueBytesMax: 1_024 };
  const proposer = createNode(['a', 'b', 'c'], roles);
  proposer.start('b', 'c');
  const large: PaxosValue = { by: 'c', payload: new Uint8Array(1_025) };
  runCases(proposer, [
    [deliver('a', { type: 'prepare', ballot: 1 }), []],
    [deliver('a', { type: 'accept', ballot: 1, value: own }), []],
    [deliver('c', { type: 'propose', value: large }), []],
    [
      deliver('b', { type: 'propose', value: red }),
      [
        'write 1: proposer = 1',
        'ballot-begun, ballot 1',
        ...['b', 'c'].map((to) => `${to} <- prepare, ballot 1 (write 1)`),
        'ballot in 300 ms',
      ],
    ],
    [flush, []],
    // The proposer is not an acceptor, so its own promise does not count.
    [deliver('a', { type: 'promise', ballot: 1, accepted: null }), []],
    [deliver('b', { type: 'promise', ballot: 1, accepted: null }), []],
    [
      deliver('c', { type: 'promise', ballot: 1, accepted: null }),
      [
        `value-free, ballot 1, ${redSummary}`,
        ...['b', 'c'].map((to) => `${to} <- accept, ballot 1, ${redShown}`),
        'ballot in 300 ms',
      ],
    ],
    [deliver('a', { type: 'accepted', ballot: 1, value: red }), []],
  ]);
  const acceptor = createNode(['b', 'a', 'c'], roles);
  const [, first, second] = expectedSamples([4_000, 8_000], [0, 0], [0, 0]);
  expect([first, second]).toEqual([0, 0]);
  acceptor.start('b', 'c');
  runCases(acceptor, [
    [deliver('c', { type: 'propose', value: { by: 'c', payload: encodeTestPayload('x') } }), []],
    [propose(1, 'own'), ['request in 60000 ms', `b <- propose, ${ownShown}`, 'forward in 300 ms']],
    [propose(2, 'other'), []],
    [down('b'), []],
    [fire('forward', 300), ['forward in 300 ms']],
    [up('b'), []],
    [fire('forward', 300), [`b <- propose, ${ownShown}`, 'forward in 300 ms']],
  ]);
  // A pure acceptor never starts a ballot to finish an undecided value.
  acceptor.deliver('c', { type: 'accepted', ballot: 1, value: red });
  acceptor.fire('ask', 800);
  expect(formatEffects(acceptor.fire('ask', 800)).filter((line) => line.startsWith('ballot'))).toEqual([]);
});

test('a node that is neither proposer nor acceptor forwards its user’s value to a proposer', () => {
  const tab = createNode(['b', 'c', 'd']);
  tab.start('b', 'e');
  runCases(tab, [
    [deliver('b', { type: 'prepare', ballot: 1 }), []],
    [deliver('b', { type: 'accept', ballot: 1, value: red }), []],
    [propose(1, 'own'), ['request in 60000 ms', `b <- propose, ${ownShown}`, 'forward in 300 ms']],
  ]);
  const voter = createNode();
  voter.start('b', 'c', 'tab');
  voter.propose(1, 'own');
  runCases(voter, [
    [deliver('tab', { type: 'chosen', ballot: 9, value: red }), []],
    [deliver('tab', { type: 'accepted', ballot: 9, value: red }), []],
    [deliver('tab', { type: 'prepare', ballot: 9 }), []],
    [deliver('tab', { type: 'accept', ballot: 9, value: red }), []],
    [deliver('tab', { type: 'promise', ballot: 1, accepted: null }), []],
    [deliver('tab', { type: 'refused', ballot: 1, promised: 9 }), []],
  ]);
  // Only voters announce the chosen value to new peers.
  tab.deliver('b', { type: 'chosen', ballot: 1, value: red });
  runCases(tab, [[up('f'), []]]);
  voter.deliver('b', { type: 'chosen', ballot: 2, value: red });
  const late = { by: 'tab', payload: encodeTestPayload('late') };
  runCases(voter, [
    [deliver('tab', { type: 'propose', value: late }), [`tab <- chosen, ballot 2, ${redShown}`]],
  ]);
});

test('a node times out each proposal at its own deadline', () => {
  const a = createNode(['b', 'a', 'c'], { requestTimeoutMs: 1_000, proposers: 1 });
  a.start();
  runCases(a, [
    [propose(1, 'own'), ['request in 1000 ms', 'forward in 300 ms']],
    [fire('forward', 300), ['forward in 300 ms']],
    [propose(2, 'other'), []],
    [fire('request', 700), ['refuse, request 1, error timeout', 'request in 300 ms']],
    [fire('request', 200), ['request in 100 ms']],
    [fire('request', 100), ['refuse, request 2, error timeout']],
    [
      (each) => each.step({ type: 'read', request: 3, operation: encodeTestPayload('x') }),
      ['refuse, request 3, error unsupported'],
    ],
    [
      (each) => each.step({ type: 'control', request: 4, action: { kind: 'transferLeadership', to: 'b' } }),
      ['refuse, request 4, error unsupported'],
    ],
    [(each) => each.step({ type: 'suspect', node: 'b' }), []],
  ]);
});

test('a proposer accepts a forwarded value of exactly the maximum size', () => {
  const a = createNode(['a', 'b', 'c'], { valueBytesMax: 1_024 });
  a.start('b');
  const value = { by: 'b', payload: new Uint8Array(1_024) };
  expect(formatEffects(a.deliver('b', { type: 'propose', value }))).toContain('ballot-begun, ballot 1');
});
