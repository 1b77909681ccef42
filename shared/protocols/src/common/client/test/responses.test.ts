import { expect, test } from 'vitest';
import type { Effect } from '../../../core/index.js';
import { type ClientResponses, maxRequestBytesPerMessage, maxRequestsPerMessage } from '../messages.js';
import {
  countUnansweredRequests,
  notifyLocalClientOfLeader,
  recordPendingWrites,
  respondToAppliedWrites,
  respondWithReadResult,
  respondWithRetry,
  respondWithRetryToAllPending,
  sendClientResponses,
  type UnansweredRequests,
} from '../responses.js';

const operation = new Uint8Array();
const result = Uint8Array.of(1);

function open(): UnansweredRequests {
  return {
    writes: [
      { index: 5, client: 'a', request: 1, bytes: 0, commands: 1 },
      { index: 7, client: 'b', request: 2, bytes: 0, commands: 1 },
      { index: 8, client: 'a', request: 3, bytes: 0, commands: 1 },
    ],
    recentWrites: [],
    waiting: [{ client: 'a', request: 4, operation }],
    confirming: [
      { client: 'b', request: 5, operation },
      { client: 'b', request: 6, operation },
    ],
    queries: [
      { query: 1, client: 'a', request: 7 },
      { query: 2, client: 'b', request: 8 },
    ],
  };
}

/** Runs a callback and formats each message that it sends, such as `a: 1 ok, 3 retry`. */
function formatResponses(
  answers: (step: Parameters<typeof sendClientResponses>[0]) => void,
): readonly string[] {
  const effects: Effect<ClientResponses>[] = [];
  answers({ state: { leader: 's1', appliedIndex: 0 }, effects });
  return effects.flatMap((effect) => {
    if (effect.type !== 'send') return [effect.type];
    expect(effect).toMatchObject({
      instance: 'client',
      message: { type: 'clientResponses', applied: 0, leader: 's1' },
    });
    const { to, message } = effect;
    return [`${to}: ${message.responses.map(({ request, status }) => `${request} ${status}`).join(', ')}`];
  });
}

test('a leader responds to a pending write when its log entry is applied', () => {
  const requests = open();
  const outcomes = [5, 6, 7].map((index) => ({ index, result }));
  expect(formatResponses((step) => respondToAppliedWrites(step, requests, outcomes))).toEqual([
    'a: 1 ok',
    'b: 2 ok',
  ]);
  expect(requests.writes).toEqual([{ index: 8, client: 'a', request: 3, bytes: 0, commands: 1 }]);
});

test('a leader responds to a read exactly once, when the store returns the result', () => {
  const requests = open();
  expect(formatResponses((step) => respondWithReadResult(step, requests, 2, result))).toEqual(['b: 8 ok']);
  expect(formatResponses((step) => respondWithReadResult(step, requests, 2, result))).toEqual([]);
  expect(requests.queries).toEqual([{ query: 1, client: 'a', request: 7 }]);
});

test('a leader that steps down asks clients to retry all pending requests', () => {
  expect(countUnansweredRequests(open())).toBe(8);
  const others = [{ client: 'c', request: 9 }];
  expect(formatResponses((step) => respondWithRetryToAllPending(step, open(), others))).toEqual([
    'a: 1 retry, 3 retry, 4 retry, 7 retry',
    'b: 2 retry, 5 retry, 6 retry, 8 retry',
    'c: 9 retry',
  ]);
});

test('a server splits responses across messages at the count and byte limits', () => {
  const sizes = (responses: readonly number[]): readonly number[] =>
    formatResponses((step) =>
      sendClientResponses(
        step,
        'a',
        responses.map((length, request) => ({ request, status: 'ok', result: new Uint8Array(length) })),
      ),
    ).map((line) => line.split(',').length);
  const half = maxRequestBytesPerMessage / 2;
  expect(sizes([half, half, 0, 1])).toEqual([3, 1]);
  expect(sizes([3 * half, 3 * half])).toEqual([1, 1]);
  expect(sizes(Array.from({ length: maxRequestsPerMessage + 1 }, () => 0))).toEqual([
    maxRequestsPerMessage,
    1,
  ]);
  expect(sizes([])).toEqual([]);
});

test('a server responds `retry` to every request that it has not accepted', () => {
  const requests = [4, 7].map((request) => ({ request, mode: 'read' as const, body: operation }));
  expect(formatResponses((step) => respondWithRetry(step, 'a', requests))).toEqual(['a: 4 retry, 7 retry']);
});

test('a leader records a batch of pending writes at consecutive log indexes', () => {
  const requests = { ...open(), writes: [] };
  const writes = [4, 7].map((request) => ({
    request,
    mode: 'write' as const,
    body: new Uint8Array(request),
  }));
  recordPendingWrites(requests, 'a', writes, 12);
  expect(requests.writes).toEqual([
    { index: 12, client: 'a', request: 4, bytes: 4, commands: 1 },
    { index: 13, client: 'a', request: 7, bytes: 7, commands: 1 },
  ]);
});

test('a server sends an empty response to notify a client of a new leader ', () => {
  const effects: Effect<ClientResponses>[] = [];
  const step = { state: { self: 's1', leader: 's2', appliedIndex: 4 }, effects };
  notifyLocalClientOfLeader(step);
  const message = { type: 'clientResponses', leader: 's2', applied: 4, responses: [] };
  expect(effects).toEqual([{ type: 'send', to: 's1', instance: 'client', message }]);
});

test('a server fills each response message up to the byte limit', () => {
  const effects: Effect<ClientResponses>[] = [];
  const half = new Uint8Array(maxRequestBytesPerMessage / 2);
  const responses = [1, 2, 3, 4].map((request) => ({ request, status: 'ok', result: half }) as const);
  sendClientResponses({ state: { leader: null, appliedIndex: 0 }, effects }, 'a', responses);
  expect(effects).toHaveLength(2);
});
