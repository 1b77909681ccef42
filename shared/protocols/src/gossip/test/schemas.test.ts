import { expect, test } from 'vitest';
import { describeMessage, parseMessage } from '../schemas.js';

const ids = (count: number): string[] => Array.from({ length: count }, (_, i) => `n${i}`);
const digestOf = (ranges: unknown): object => ({
  type: 'digest',
  after: null,
  upTo: null,
  streams: [{ origin: 'a', originIncarnation: 1, ranges }],
  isReply: false,
});
const shuffle = { type: 'shuffle', shuffle: 1, timeToLive: 16, path: ids(17), nodes: ids(49) };

test.each([
  [
    'ranges that overlap',
    digestOf([
      [1, 5],
      [4, 9],
    ]),
  ],
  [
    'descending ranges',
    digestOf([
      [4, 9],
      [1, 2],
    ]),
  ],
  ['an incomplete range', digestOf([[1]])],
  ['a stream without an origin', { ...digestOf([]), streams: [{ originIncarnation: 1, ranges: [] }] }],
  [
    'an invalid origin id',
    { ...digestOf([]), streams: [{ origin: 'a b', originIncarnation: 1, ranges: [] }] },
  ],
  ['a cursor that is too long', { ...digestOf([]), after: 'x'.repeat(200) }],
  ['a path that is too long', { ...shuffle, path: ids(18) }],
  ['an empty path', { ...shuffle, path: [] }],
  ['too many shuffled nodes', { ...shuffle, nodes: ids(50) }],
])('rejects a message with %s', (_what, message) => {
  expect(() => parseMessage(message, 'server')).toThrow();
});

test.each([
  digestOf([
    [1, 5],
    [7, 9],
  ]),
  shuffle,
])('accepts a valid digest and a shuffle of the maximum size', (message) => {
  expect(parseMessage(message, 'server')).toEqual(message);
});

const message = { origin: 'a', originIncarnation: 1, sequence: 2, payload: 'hi' };
const { payload: _, ...id } = message;

test.each([
  [{ type: 'forwardJoin', newNode: 'b', timeToLive: 3 }, 'ForwardJoin', { newNode: 'b', timeToLive: 3 }],
  [{ type: 'neighbor', priority: 'high' }, 'Neighbor', { priority: 'high' }],
  [shuffle, 'Shuffle', { origin: 'n0', timeToLive: 16, nodes: 49 }],
  [
    { type: 'shuffleReply', shuffle: 1, path: ids(2), nodes: ids(3) },
    'ShuffleReply',
    { origin: 'n0', nodes: 3 },
  ],
  [{ type: 'ihave', announcements: [{ ...id, round: 1 }] }, 'IHave', { message: 'a/1/2', announcements: 1 }],
  [{ type: 'graft', message: id, round: 1 }, 'Graft', { message: 'a/1/2' }],
  [{ type: 'graft', message: null, round: 1 }, 'Graft', { message: null }],
  [digestOf([]), 'Digest', { streams: 1, isReply: false }],
])('summarises the message %o for display', (given, kind, summary) => {
  expect(describeMessage(parseMessage(given, 'server'))).toMatchObject({ kind, summary });
});
