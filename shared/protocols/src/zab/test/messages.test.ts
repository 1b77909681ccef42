import { expect, test } from 'vitest';
import { createMalformedMessages } from '../../../testing/index.js';
import { InvalidMessageError } from '../../core/index.js';
import { decodeValue, encodeValue } from '../../encoding/index.js';
import { parseMessage, type ZabMessage } from '../messages.js';
import { maxTransactionsPerMessage } from '../options.js';
import { describeZabMessage } from '../protocol.js';
import { initialZxid } from '../zxid.js';
import {
  makeAck,
  makeAckEpoch,
  makeNotification,
  makePropose,
  makeVote,
  transaction,
  writeRequest,
  zxid,
} from './index.js';

const synchronize = { type: 'synchronize', epoch: 2, of: zxid(1, 3), keep: zxid(1, 2), index: 2 } as const;

/** One example of each message, with the ZooKeeper name under which it is displayed. */
const messages: readonly (readonly [kind: string, message: ZabMessage])[] = [
  ['Notification', makeNotification()],
  ['Notification', makeNotification({ state: 'leading', vote: makeVote('b'), acked: false })],
  ['FollowerInfo', { type: 'followerInfo', acceptedEpoch: 0 }],
  ['LeaderInfo', { type: 'leaderInfo', epoch: 1 }],
  ['AckEpoch', makeAckEpoch()],
  ['Trunc', synchronize],
  ['Diff', { ...synchronize, of: zxid(1, 2) }],
  ['Snap', { type: 'snap', epoch: 2, of: initialZxid, index: 2, zxid: zxid(1, 2) }],
  ['Propose', makePropose(1, 1, transaction(1, 1))],
  ['NewLeader', { type: 'newLeader', epoch: 1, index: 0 }],
  ['Ack', makeAck()],
  ['Commit', { type: 'commit', epoch: 1, index: 1 }],
  ['Ping', { type: 'ping', epoch: 1, round: 1, committed: 0 }],
  ['ClientRequests', writeRequest(1)],
];

test.each(messages)(
  'parses an encoded %s message unchanged, and rejects malformed copies of it',
  (kind, message) => {
    expect(parseMessage(decodeValue(encodeValue(message)))).toEqual(message);
    for (const each of createMalformedMessages(message))
      expect(() => parseMessage(each)).toThrow(InvalidMessageError);
    expect(describeZabMessage(message).kind).toBe(kind);
  },
);

test('rejects a PROPOSE with no transactions, too many, or index 0', () => {
  const many = (count: number) => Array.from({ length: count }, () => transaction(1, 1));
  expect(parseMessage(makePropose(1, 1, ...many(maxTransactionsPerMessage))).type).toBe('propose');
  for (const each of [
    makePropose(1, 1),
    makePropose(1, 0, transaction(1, 1)),
    makePropose(1, 1, ...many(maxTransactionsPerMessage + 1)),
  ])
    expect(() => parseMessage(each)).toThrow(InvalidMessageError);
});
