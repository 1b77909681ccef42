import { expect, test } from 'vitest';
import type { Effect } from '../../core/index.js';
import { decodeAnswer } from '../../store/index.js';
import { acceptClientRequests, admitRequests, type LeaderCapacity } from './admission.js';
import type { ClientResponses } from './messages.js';
import type { OpenRequests } from './responses.js';

const none: OpenRequests = { writes: [], waiting: [], confirming: [], queries: [] };
const capacity: LeaderCapacity = { maxPending: 64, writes: 64, bytes: 64, commitIndex: -1 };
const body = new Uint8Array();
const requestsOf = (mode: 'write' | 'read', count: number) =>
  Array.from({ length: count }, (_, request) => ({ request, mode, body }));
const countAdmitted = (...given: Parameters<typeof admitRequests>): number =>
  admitRequests(...given).taken.length;
const written = (client: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({ index, client, request: 1_000 + index, bytes: 0 }));
const read = { request: 1_000, operation: body };

test('gives each successive client half of the remaining capacity', () => {
  const writes = [];
  const counts: number[] = [];
  for (const client of ['a', 'b', 'c', 'd']) {
    const count = countAdmitted({ ...none, writes }, client, requestsOf('write', 100), capacity);
    counts.push(count);
    writes.push(...written(client, count));
    expect(countAdmitted({ ...none, writes }, client, requestsOf('write', 1), capacity)).toBe(0);
  }
  expect(counts).toEqual([32, 16, 8, 4]);
});

test.each<[string, OpenRequests]>([
  ['writes', { ...none, writes: written('a', 20) }],
  ['waiting reads', { ...none, waiting: Array(20).fill({ ...read, client: 'a' }) }],
  ['reads being confirmed', { ...none, confirming: Array(20).fill({ ...read, client: 'a' }) }],
  [
    'reads waiting for the store',
    { ...none, queries: Array(20).fill({ query: 1, request: 1_000, client: 'a' }) },
  ],
])('counts a client’s own %s twice and those of other clients once', (_what, open) => {
  expect(countAdmitted(open, 'a', requestsOf('read', 100), capacity)).toBe(12);
  expect(countAdmitted(open, 'b', requestsOf('read', 100), capacity)).toBe(22);
});

test('admits reads but no writes at the write limit, and stops at the first request that does not fit', () => {
  const full = { ...capacity, writes: 0 };
  expect(countAdmitted(none, 'a', requestsOf('write', 1), full)).toBe(0);
  expect(countAdmitted(none, 'a', requestsOf('read', 100), full)).toBe(32);
  const [write, ...reads] = [...requestsOf('write', 1), ...requestsOf('read', 2)];
  if (write === undefined) throw new Error('there is a write');
  expect(countAdmitted(none, 'a', [...reads, write, ...reads], full)).toBe(2);
  const some = { ...capacity, writes: 4 };
  expect(countAdmitted(none, 'a', requestsOf('write', 9), some)).toBe(2);
  expect(countAdmitted({ ...none, writes: written('a', 3) }, 'a', requestsOf('write', 9), some)).toBe(1);
});

test('neither admits nor refuses a retry of a pending write', () => {
  const open = { ...none, writes: written('a', 2).map((write) => ({ ...write, request: write.index + 1 })) };
  const numbers = (client: string) =>
    admitRequests(open, client, requestsOf('write', 4), capacity).taken.map(({ request }) => request);
  expect([numbers('a'), numbers('b')]).toEqual([
    [0, 3],
    [0, 1, 2, 3],
  ]);
  expect(admitRequests(open, 'a', requestsOf('write', 3), { ...capacity, writes: 0 }).refused).toHaveLength(
    1,
  );
});

test('limits a client to half of the byte capacity, including its pending writes', () => {
  const large = requestsOf('write', 9).map((each) => ({ ...each, body: new Uint8Array(8) }));
  expect(countAdmitted(none, 'a', large, capacity)).toBe(4);
  const writes = written('a', 3).map((write) => ({ ...write, bytes: 8 }));
  const left = { ...capacity, bytes: 40 };
  expect(countAdmitted({ ...none, writes }, 'a', large, left)).toBe(1);
  expect(countAdmitted({ ...none, writes }, 'b', large, left)).toBe(3);
});

test('admits the write that crosses the byte limit but none after it', () => {
  const large = requestsOf('write', 5).map((request) => ({ ...request, body: new Uint8Array(40) }));
  expect(countAdmitted(none, 'a', large, capacity)).toBe(1);
  expect(countAdmitted(none, 'a', large, { ...capacity, bytes: 0 })).toBe(0);
  expect(countAdmitted(none, 'a', requestsOf('read', 2), { ...capacity, bytes: 0 })).toBe(2);
});

test('does not count committed writes against a client’s share of the uncommitted ones', () => {
  const open = { ...none, writes: written('a', 3) };
  const count = (commitIndex: number) =>
    countAdmitted(open, 'a', requestsOf('write', 9), { ...capacity, writes: 3, commitIndex });
  expect([-1, 0, 2].map(count)).toEqual([0, 1, 2]);
});

/** Passes an expiry claim, a write and a read from `client` to leader `s1`. */
function take(client: string, limits = capacity) {
  const effects: Effect<ClientResponses>[] = [];
  const step = { state: { self: 's1', leader: 's1', appliedIndex: 0 }, effects };
  const requests = (['claim', 'write', 'read'] as const).map((mode, request) => ({ request, mode, body }));
  const { writes, reads } = acceptClientRequests(step, none, client, requests, limits);
  const responses = effects.flatMap((effect) => (effect.type === 'send' ? effect.message.responses : []));
  return { writes: writes.map(({ mode }) => mode), reads, responses };
}

test('accepts an expiry claim from the leader’s own client', () => {
  const reads = [{ client: 's1', request: 2, operation: body }];
  expect(take('s1')).toEqual({ writes: ['claim', 'write'], reads, responses: [] });
});

test('rejects an expiry claim from any other client, but accepts its other requests', () => {
  const { writes, reads, responses } = take('s2');
  expect([writes, reads.length]).toEqual([['write'], 1]);
  expect(responses.map((each) => each.status === 'ok' && decodeAnswer(each.result).kind)).toEqual([
    'bad-command',
  ]);
});

test('responds busy to the requests that do not fit', () => {
  const responses = [0, 1, 2].map((request) => ({ request, status: 'busy' }));
  expect(take('s1', { ...capacity, writes: 0 })).toEqual({ writes: [], reads: [], responses });
});
