import { describe, expect, it } from 'vitest';
import {
  DetectorMessageError,
  describeDetectorMessage,
  isDetectorMessage,
  maxUpdatesPerMessage,
  parseDetectorMessage,
} from '../messages.js';
import { makeAck, makePing, makePingReq, makePingReqResponse } from './detector.js';

const update = { node: 'b', status: 'suspect', incarnation: 3 } as const;
const messages = [
  makePing(1, { updates: [update] }, 'c'),
  makeAck(2, { suspectedIncarnation: 9 }),
  makePingReq(3, 'b'),
  makePingReqResponse(4, 'x'.repeat(64), false),
];

describe('failure detector messages', () => {
  it.each(messages)('parses a $type message unchanged', (message) => {
    expect(parseDetectorMessage(message)).toEqual(message);
    expect(isDetectorMessage(message)).toBe(true);
  });

  it.each([
    ['an unknown type', { ...makePing(1), type: 'pong' }],
    ['an extra field', { ...makePing(1), more: 1 }],
    ['a negative sequence', makePing(-1)],
    ['a string body', 'ping'],
    ['an incarnation above the counter limit', makePing(1, { incarnation: 2 ** 53 })],
    ['an unknown status', makePing(1, { updates: [{ ...update, status: 'dead' as 'alive' }] })],
    ['the id __proto__', makePingReq(1, '__proto__')],
    ['an id that is too long', makePingReq(1, 'x'.repeat(65))],
    [
      'too many updates',
      makePing(1, { updates: Array.from({ length: maxUpdatesPerMessage + 1 }, () => update) }),
    ],
    ['a null body', null],
  ])('rejects a message with %s', (_, given) => {
    expect(() => parseDetectorMessage(given)).toThrow(DetectorMessageError);
  });

  it('names the first invalid field in the error', () => {
    expect(() => parseDetectorMessage({ ...makePing(-1), suspectedIncarnation: -1 })).toThrow(
      /^ping.sequence: /,
    );
  });

  it('describes each message type, including its piggybacked updates', () => {
    expect(
      messages.map(describeDetectorMessage).map(({ kind, answer, summary }) => [kind, answer, summary]),
    ).toEqual([
      ['Ping', undefined, { sequence: 1, incarnation: 1, updates: 'b suspect', onBehalfOf: 'c' }],
      ['Ack', 'yes', { sequence: 2, incarnation: 1, suspectedIncarnation: 9, onBehalfOf: null }],
      ['PingReq', undefined, { sequence: 3, incarnation: 1, target: 'b' }],
      ['PingReqResponse', 'no', { sequence: 4, incarnation: 1, target: 'x'.repeat(64) }],
    ]);
  });
});
