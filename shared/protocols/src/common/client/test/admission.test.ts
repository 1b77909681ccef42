import { expect, test } from 'vitest';
import { encodeBatch, encodeEnvelope } from '../../../commands/index.js';
import type { Effect } from '../../../core/index.js';
import { acceptClientRequests, type LeaderCapacity, selectRequestsWithinCapacity } from '../admission.js';
import type { ClientResponses } from '../messages.js';
import { recordPendingWrites, type UnansweredRequests } from '../responses.js';

const none: UnansweredRequests = { writes: [], recentWrites: [], waiting: [], confirming: [], queries: [] };
const capacity: LeaderCapacity = { maxPending: 64, writes: 64, bytes: 64, commitIndex: -1 };
const body = new Uint8Array();
const requestsOf = (mode: 'write' | 'read', count: number) =>
  Array.from({ length: count }, (_, request) => ({ request, mode, body }));
const countAdmitted = (...given: Parameters<typeof selectRequestsWithinCapacity>): number =>
  selectRequestsWithinCapacity(...given).taken.length;
const written = (client: string, count: number) =>
  Array.from({ length: count }, (_, index) => ({
    index,
    client,
    request: 1_000 + index,
    bytes: 0,
    commands: 1,
  }));
const read = { request: 1_000, operation: body };

test('a leader lets each new client use at most half of the remaining request capacity', () => {
  const writes = [];
  const counts: number[] = [];
  for (const client of ['a', 'b', 'c', 'd']) {
    const count = countAdmitted({ ...none, writes }, client, requestsOf('write', 100), capacity);
    counts.push(count);
    writes.push(...written(client, count));
    expect(countAdmitted({ ...none, writes }, client, requestsOf('write', 1), capacity)).toBe(0);
  }
  expect(counts).toEqual([32, 16, 1, 1]);
});

test.each([0, 16_000])(
  'a leader admits a write after 255 clients have flooded it with writes of %i bytes',
  (size) => {
    const flood = requestsOf('write', 2_000).map((each) => ({ ...each, body: new Uint8Array(size) }));
    const writes: UnansweredRequests['writes'] = [];
    const admit = (client: string) =>
      selectRequestsWithinCapacity({ ...none, writes }, client, flood, {
        maxPending: 4_096,
        writes: 16_384 - writes.length,
        bytes: 2 ** 24 - size * writes.length,
        commitIndex: -1,
      });
    expect(admit('first').isOverQuota).toBe(true);
    for (let i = 0; i < 255; i++)
      writes.push(...written(`${i}`, admit(`${i}`).taken.length).map((write) => ({ ...write, bytes: size })));
    expect(admit('ada').taken).not.toEqual([]);
    expect(admit('ada').isOverQuota).toBe(false);
  },
);

test.each<[string, UnansweredRequests]>([
  ['writes', { ...none, writes: written('a', 20) }],
  ['waiting reads', { ...none, waiting: Array(20).fill({ ...read, client: 'a' }) }],
  ['reads being confirmed', { ...none, confirming: Array(20).fill({ ...read, client: 'a' }) }],
  [
    'reads waiting for the store',
    { ...none, queries: Array(20).fill({ query: 1, request: 1_000, client: 'a' }) },
  ],
])(
  'a leader counts a client’s pending %s against that client more heavily than against others',
  (_what, open) => {
    expect(countAdmitted(open, 'a', requestsOf('read', 100), capacity)).toBe(12);
    expect(countAdmitted(open, 'b', requestsOf('read', 100), capacity)).toBe(22);
  },
);

test('a leader at its write limit admits only the reads that precede a batch’s first write', () => {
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

test('a leader skips a retry of a write that is still pending, without responding `busy`', () => {
  const open = { ...none, writes: written('a', 2).map((write) => ({ ...write, request: write.index + 1 })) };
  const numbers = (client: string) =>
    selectRequestsWithinCapacity(open, client, requestsOf('write', 4), capacity).taken.map(
      ({ request }) => request,
    );
  expect([numbers('a'), numbers('b')]).toEqual([
    [0, 3],
    [0, 1, 2, 3],
  ]);
  expect(
    selectRequestsWithinCapacity(open, 'a', requestsOf('write', 3), { ...capacity, writes: 0 }).refused,
  ).toHaveLength(1);
});

test('a leader limits one client’s pending and new writes to half of its byte capacity', () => {
  const large = requestsOf('write', 9).map((each) => ({ ...each, body: new Uint8Array(8) }));
  expect(countAdmitted(none, 'a', large, capacity)).toBe(4);
  const writes = written('a', 3).map((write) => ({ ...write, bytes: 8 }));
  const left = { ...capacity, bytes: 40 };
  expect(countAdmitted({ ...none, writes }, 'a', large, left)).toBe(1);
  expect(countAdmitted({ ...none, writes }, 'b', large, left)).toBe(3);
});

test('a leader admits the write that crosses its byte limit, but no later write', () => {
  const large = requestsOf('write', 5).map((request) => ({ ...request, body: new Uint8Array(40) }));
  expect(countAdmitted(none, 'a', large, capacity)).toBe(1);
  expect(countAdmitted(none, 'a', large, { ...capacity, bytes: 0 })).toBe(0);
  expect(countAdmitted(none, 'a', requestsOf('read', 2), { ...capacity, bytes: 0 })).toBe(2);
});

test('a leader does not count committed writes against a client’s limit of uncommitted writes', () => {
  const open = { ...none, writes: written('a', 3) };
  const count = (commitIndex: number) =>
    countAdmitted(open, 'a', requestsOf('write', 9), { ...capacity, writes: 3, commitIndex });
  expect([-1, 0, 2].map(count)).toEqual([0, 1, 2]);
});

/** Submits three requests from `client` to leader `s1`: two writes and a read. */
function take(client: string, limits = capacity) {
  const effects: Effect<ClientResponses>[] = [];
  const step = {
    state: {
      options: { oneEntryPerCommand: false, unsafeDisabledRules: [] },
      leader: 's1',
      appliedIndex: 0,
    },
    effects,
  };
  const requests = (['write', 'write', 'read'] as const).map((mode, request) => ({ request, mode, body }));
  const { writes, reads } = acceptClientRequests(step, none, client, requests, limits);
  const responses = effects.flatMap((effect) => (effect.type === 'send' ? effect.message.responses : []));
  return { writes: writes.map(({ mode }) => mode), reads, responses };
}

test('a leader accepts the reads and writes that fit', () => {
  const reads = [{ client: 's1', request: 2, operation: body }];
  expect(take('s1')).toEqual({ writes: ['write', 'write'], reads, responses: [] });
});

test('a leader responds `busy` to the requests that exceed its capacity', () => {
  const responses = [0, 1, 2].map((request) => ({ request, status: 'busy' }));
  expect(take('s1', { ...capacity, writes: 0 })).toEqual({ writes: [], reads: [], responses });
});

test('the quota counts each command of a batch', () => {
  const operation = encodeBatch(Array(32).fill(body));
  const batch = encodeEnvelope({ client: 'a', session: 1, sequence: 1, firstUnanswered: 1, operation });
  const flood = requestsOf('write', 100).map((each) => ({ ...each, body: batch }));
  const open = { ...none, writes: [] };
  recordPendingWrites(open, 'a', flood.slice(0, 40), 1);
  const large = { maxPending: 4_096, writes: 4_096, bytes: 2 ** 24, commitIndex: 0 };
  expect(countAdmitted(open, 'a', flood, large)).toBe(1_536 / 32 - 40);
});
