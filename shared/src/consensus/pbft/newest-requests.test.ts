import { expect, it } from 'vitest';
import { maxClients, type NewestRequest } from './messages.js';
import { recordIfNotStale } from './newest-requests.js';
import { makeRequest } from './testing/index.js';

it('treats a request as stale only after a newer one from the same client has been executed', () => {
  const newest: NewestRequest[] = [];
  const results = [
    ['a', 2],
    ['b', 1],
    ['a', 1],
    ['a', 2],
    ['a', 3],
    ['a', 2],
  ].map(([client, number]) => recordIfNotStale(newest, makeRequest(String(client), Number(number))));
  expect(results).toEqual([true, true, false, true, true, false]);
  expect(newest).toEqual([
    { client: 'b', number: 1 },
    { client: 'a', number: 3 },
  ]);
});

it('evicts the least recently active client when the client limit is exceeded', () => {
  const newest = Array.from({ length: maxClients }, (_, i) => ({ client: `c${i}`, number: 1 }));
  recordIfNotStale(newest, makeRequest('c0', 2));
  expect(newest).toHaveLength(maxClients);
  recordIfNotStale(newest, makeRequest('new', 1));
  expect([newest.length, newest[0]?.client, newest.at(-1)?.client]).toEqual([maxClients, 'c2', 'new']);
});
