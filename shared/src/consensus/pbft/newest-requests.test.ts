import { expect, it } from 'vitest';
import { clientsMax, type NewestRequest } from './messages.js';
import { isNotPast } from './newest-requests.js';
import { request } from './testing/index.js';

it('treats a request as stale only after a newer one from the same client has been executed', () => {
  const newest: NewestRequest[] = [];
  const judged = [
    ['a', 2],
    ['b', 1],
    ['a', 1],
    ['a', 2],
    ['a', 3],
    ['a', 2],
  ].map(([client, number]) => isNotPast(newest, request(String(client), Number(number))));
  expect(judged).toEqual([true, true, false, true, true, false]);
  expect(newest).toEqual([
    { client: 'b', number: 1 },
    { client: 'a', number: 3 },
  ]);
});

it('evicts the least recently active client when the client limit is exceeded', () => {
  const newest = Array.from({ length: clientsMax }, (_, i) => ({ client: `c${i}`, number: 1 }));
  isNotPast(newest, request('c0', 2));
  expect(newest).toHaveLength(clientsMax);
  isNotPast(newest, request('new', 1));
  expect([newest.length, newest[0]?.client, newest.at(-1)?.client]).toEqual([clientsMax, 'c2', 'new']);
});
