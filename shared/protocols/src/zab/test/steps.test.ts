import { expect, test } from 'vitest';
import { formatEffects } from '../../../testing/index.js';
import { emptyDisk, nextInt, seedRandom } from '../../core/index.js';
import type { ZabMessage } from '../messages.js';
import { initialZxid } from '../zxid.js';
import {
  createServer,
  fiveVoters,
  makeAck,
  makeAckEpoch,
  makeNotification,
  makePropose,
  makeVote,
  startServer,
  type TestServer,
  transaction,
  writeRequest,
  zxid,
} from './index.js';

/** An action on a server, and the exact effects that it is expected to produce. */
type Case = readonly [
  action: (a: TestServer) => Parameters<typeof formatEffects<ZabMessage>>[0],
  expectedEffects: readonly string[],
];

function runCases(a: TestServer, cases: readonly Case[]): void {
  for (const [action, expectedEffects] of cases) expect(formatEffects(action(a))).toEqual(expectedEffects);
}

const start = (a: TestServer) => a.step({ type: 'start', disk: emptyDisk });
const flush = (a: TestServer) => a.flush();
const up = (peer: string) => (a: TestServer) => a.peerUp(peer);
const deliver = (from: string, message: ZabMessage) => (a: TestServer) => a.deliver(from, message);
const fire = (timer: string, afterMs: number) => (a: TestServer) => a.fire(timer, afterMs);

/**
 * Returns the first `count` random delays, in ms, that the server under test waits before it resends its
 * vote.
 */
function waits(count: number): readonly number[] {
  const random = seedRandom(1, 'zab');
  return Array.from({ length: count }, () => nextInt(random, 50, 100));
}

const emptyHistory = 'epoch 0, zxid {epoch 0, counter 0}';
const lookingNotification = (round: number, vote: string, acked: boolean, history = emptyHistory): string =>
  `notification, round ${round}, state looking, history {${history}}, vote ${vote}, acked ${acked}`;
const itself = `{leader a, ${emptyHistory}}`;
const leadingNotification = `notification, round 2, state leading, history {${emptyHistory}}, vote ${itself}, acked true`;

test('a leader emits the expected effects from election through discovery to its first commit', () => {
  const [first, second, third, fourth] = waits(4);
  const vote = makeVote('a');
  runCases(createServer(fiveVoters), [
    [start, ['looking, round 1, reason started', `vote in ${first} ms`]],
    [up('b'), [`b <- ${lookingNotification(1, 'null', false)}`]],
    [up('c'), [`c <- ${lookingNotification(1, 'null', false)}`]],
    [deliver('b', makeNotification()), [`b <- ${lookingNotification(1, 'null', true)}`]],
    [
      deliver('c', makeNotification()),
      [
        `b <- ${lookingNotification(1, itself, true)}`,
        `c <- ${lookingNotification(1, itself, true)}`,
        `vote in ${second} ms`,
      ],
    ],
    [up('d'), [`d <- ${lookingNotification(1, itself, false)}`]],
    [deliver('b', makeNotification({ vote })), []],
    [deliver('c', makeNotification({ vote })), ['settle in 50 ms']],
    [deliver('c', makeNotification({ vote })), []],
    // A new round discards all votes.
    [
      deliver('b', makeNotification({ round: 2 })),
      [
        'no settle',
        `b <- ${lookingNotification(2, 'null', true)}`,
        `c <- ${lookingNotification(2, 'null', false)}`,
        `d <- ${lookingNotification(2, 'null', false)}`,
        `vote in ${third} ms`,
      ],
    ],
    [
      deliver('c', makeNotification({ round: 2 })),
      [
        `b <- ${lookingNotification(2, itself, true)}`,
        `c <- ${lookingNotification(2, itself, true)}`,
        `d <- ${lookingNotification(2, itself, false)}`,
        `vote in ${fourth} ms`,
      ],
    ],
    [deliver('b', makeNotification({ round: 2, vote })), []],
    [deliver('c', makeNotification({ round: 2, vote })), ['settle in 50 ms']],
    [
      fire('settle', 50),
      [
        'no vote',
        'no settle',
        'prospective-leader-elected, round 2',
        'tick in 50 ms',
        `b <- ${leadingNotification}`,
        `c <- ${leadingNotification}`,
      ],
    ],
    [deliver('b', { type: 'followerInfo', acceptedEpoch: 0 }), []],
    [
      deliver('c', { type: 'followerInfo', acceptedEpoch: 3 }),
      [
        'write 1: epochs = {acceptedEpoch 4, acceptedFrom a, currentEpoch 0}',
        'epoch-promised, to a, term 4',
        'b <- leaderInfo, epoch 4 (write 1)',
        'c <- leaderInfo, epoch 4 (write 1)',
      ],
    ],
    [flush, []],
    [deliver('b', makeAckEpoch({ epoch: 4 })), []],
    [
      deliver('c', makeAckEpoch({ epoch: 4 })),
      [
        'write 2: epochs = {acceptedEpoch 4, acceptedFrom a, currentEpoch 4}',
        ...['b', 'c'].flatMap((to) => [
          `${to} <- synchronize, epoch 4, of {epoch 0, counter 0}, keep {epoch 0, counter 0}, index 0`,
          `synchronizes, to ${to}, mode DIFF, last (0, 0), keep (0, 0), lacks 0`,
          `${to} <- newLeader, epoch 4, index 0`,
        ]),
      ],
    ],
    [flush, []],
    [deliver('b', makeAck({ epoch: 4 })), []],
    [
      deliver('c', makeAck({ epoch: 4 })),
      [
        'established, epoch 4, holders a b c',
        'a/client <- clientResponses, leader a, applied 0, responses []',
      ],
    ],
    [
      deliver('z', writeRequest(65)),
      [
        'write 3: 1 = {zxid {epoch 4, counter 1}, command "A"}',
        'b <- propose, epoch 4, index 1, transactions [{zxid {epoch 4, counter 1}, command "A"}]',
        'c <- propose, epoch 4, index 1, transactions [{zxid {epoch 4, counter 1}, command "A"}]',
      ],
    ],
    [flush, []],
    [deliver('b', makeAck({ epoch: 4, index: 1, next: 2 })), []],
    [
      deliver('c', makeAck({ epoch: 4, index: 1, next: 2 })),
      [
        'committed, first 1, last 1, term 4, holders a b c',
        'commit, entries [{index 1, epoch 4, command "A"}]',
        'b <- commit, epoch 4, index 1',
        'c <- commit, epoch 4, index 1',
      ],
    ],
    [
      fire('tick', 50),
      ['tick in 50 ms', ...['b', 'c'].map((to) => `${to} <- ping, epoch 4, round 1, committed 1`)],
    ],
  ]);
});

test('a follower emits the expected effects as it synchronizes, commits, truncates and starts a new election', () => {
  const a = startServer();
  const newLeader = { type: 'newLeader', epoch: 2, index: 2 } as const;
  const two = makePropose(2, 1, transaction(1, 1), transaction(1, 2));
  const [, second, third, fourth] = waits(4);
  const held = 'epoch 2, zxid {epoch 1, counter 1}';
  const diff = { type: 'synchronize', epoch: 2, of: initialZxid, keep: initialZxid, index: 0 } as const;
  runCases(a, [
    [
      deliver('c', makeNotification({ state: 'leading', vote: makeVote('c') })),
      ['no vote', 'c <- followerInfo, acceptedEpoch 0', 'tick in 50 ms'],
    ],
    [
      deliver('c', { type: 'leaderInfo', epoch: 2 }),
      [
        'write 1: epochs = {acceptedEpoch 2, acceptedFrom c, currentEpoch 0}',
        'epoch-promised, to c, term 2',
        'c <- ackEpoch, epoch 2, isPromise true, currentEpoch 0, last {epoch 0, counter 0} (write 1)',
      ],
    ],
    [flush, []],
    [deliver('c', diff), ['c <- ack, epoch 2, follows false, index 0, next 1, round 0']],
    [deliver('c', diff), []],
    [
      deliver('c', two),
      [
        'write 2: 1 = {zxid {epoch 1, counter 1}, command "\\u0001\\u0001"}; 2 = {zxid {epoch 1, counter 2}, command "\\u0001\\u0002"}',
        'c <- ack, epoch 2, follows false, index 2, next 3, round 0 (write 2)',
      ],
    ],
    // A duplicate proposal: the transactions are not durable yet.
    [deliver('c', two), ['c <- ack, epoch 2, follows false, index 0, next 3, round 0']],
    [fire('tick', 50), ['tick in 50 ms']],
    [
      deliver('c', newLeader),
      [
        'write 3: epochs = {acceptedEpoch 2, acceptedFrom c, currentEpoch 2}',
        'epoch-adopted, leader c, epoch 2',
        'a/client <- clientResponses, leader c, applied 0, responses []',
        'c <- ack, epoch 2, follows true, index 2, next 3, round 0 (write 3)',
      ],
    ],
    [deliver('c', newLeader), ['c <- ack, epoch 2, follows true, index 0, next 3, round 0 (write 3)']],
    [flush, []],
    [
      deliver('c', { type: 'ping', epoch: 2, round: 3, committed: 1 }),
      [
        'commit, entries [{index 1, epoch 1, command "\\u0001\\u0001"}]',
        'c <- ack, epoch 2, follows true, index 2, next 3, round 3',
      ],
    ],
    [deliver('c', { type: 'commit', epoch: 2, index: 1 }), []],
    // The leader restarts discovery in the epoch that the follower has already adopted.
    [
      deliver('c', { type: 'leaderInfo', epoch: 2 }),
      ['c <- ackEpoch, epoch 2, isPromise true, currentEpoch 2, last {epoch 1, counter 2}'],
    ],
    [
      deliver('c', { ...diff, of: zxid(1, 2), keep: zxid(1, 1), index: 1 }),
      [
        'history-truncated, from 2, to 2, after (1, 1), last (1, 2)',
        'write 4: truncateFrom 2',
        'c <- ack, epoch 2, follows true, index 1, next 2, round 3',
      ],
    ],
    [
      fire('tick', 401),
      [
        'no tick',
        'looking, round 2, reason leader-silent',
        `b <- ${lookingNotification(2, 'null', false, held)}`,
        `c <- ${lookingNotification(2, 'null', false, held)}`,
        `vote in ${second} ms`,
      ],
    ],
    [
      deliver('b', makeNotification({ round: 2, vote: makeVote('b', { epoch: 2, zxid: zxid(1, 1) }) })),
      [
        'votes-for, to b, round 2, epoch 2, zxid (1, 1)',
        `b <- ${lookingNotification(2, `{leader b, ${held}}`, true, held)}`,
        `c <- ${lookingNotification(2, `{leader b, ${held}}`, false, held)}`,
        `vote in ${third} ms`,
      ],
    ],
    [
      deliver('b', makeNotification({ round: 2, state: 'leading' })),
      ['no vote', 'b <- followerInfo, acceptedEpoch 2', 'tick in 50 ms'],
    ],
    [
      deliver('b', { type: 'leaderInfo', epoch: 1 }),
      [
        'epoch-refused, from b, epoch 1, accepted 2',
        'b <- followerInfo, acceptedEpoch 2',
        'no tick',
        'looking, round 3, reason epoch-refused',
        `b <- ${lookingNotification(3, 'null', false, held)}`,
        `c <- ${lookingNotification(3, 'null', false, held)}`,
        `vote in ${fourth} ms`,
      ],
    ],
  ]);
});
