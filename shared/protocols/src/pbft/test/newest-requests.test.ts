import { expect, it } from 'vitest';
import { recordRequestIfNotStale } from '../execution.js';
import { type LatestExecutedRequest, maxTrackedClients } from '../messages.js';
import { makeRequest } from './index.js';

it('treats a request as stale only after a newer one from the same client has been executed', () => {
  const newest: LatestExecutedRequest[] = [];
  const results = [
    ['a', 2],
    ['b', 1],
    ['a', 1],
    ['a', 2],
    ['a', 3],
    ['a', 2],
  ].map(([client, number]) => recordRequestIfNotStale(newest, makeRequest(String(client), Number(number))));
  expect(results).toEqual([true, true, false, true, true, false]);
  expect(newest).toEqual([
    { client: 'b', number: 1 },
    { client: 'a', number: 3 },
  ]);
});

it('evicts the least recently active client when the client limit is exceeded', () => {
  const newest = Array.from({ length: maxTrackedClients }, (_, i) => ({ client: `c${i}`, number: 1 }));
  recordRequestIfNotStale(newest, makeRequest('c0', 2));
  expect(newest).toHaveLength(maxTrackedClients);
  recordRequestIfNotStale(newest, makeRequest('new', 1));
  expect([newest.length, newest[0]?.client, newest.at(-1)?.client]).toEqual([maxTrackedClients, 'c2', 'new']);
});
