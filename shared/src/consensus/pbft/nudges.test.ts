import { expect, test } from 'vitest';
import { encodeAnswer, encodeOperation } from '../../store/index.js';
import { life, ready, requestsIn } from './testing/index.js';

test('rate-limits session renewals when one replica keeps announcing watch events', () => {
  const client = ready();
  client.propose(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const news = { sessionMs: 60_000, events: [] };
  const quiet = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), news });
  for (const from of ['r0', 'r1', 'r2']) client.hear(from, life + 3, quiet);
  let renewals = 0;
  for (let ms = 0; ms < 1_000; ms += 10) {
    const nudge = { type: 'reply', view: 0, number: 0, tentative: false, results: [] } as const;
    const nudged = client.step({ type: 'deliver', now: client.nowMs, from: 'r3', message: nudge });
    const asked = requestsIn([...nudged, ...client.pass(10)]);
    const number = asked[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    for (const from of ['r0', 'r1', 'r2']) client.hear(from, number, quiet);
  }
  expect(renewals).toBeGreaterThan(1);
  expect(renewals).toBeLessThanOrEqual(5);
});

test('delivers a watch event exactly once, after f + 1 replicas report it', () => {
  const client = ready();
  client.propose(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const told = (from: string, watch: number): readonly unknown[] => {
    const news = { sessionMs: 60_000, events: [[1, watch, 9]] } as const;
    const answer = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), news });
    return client.hear(from, life + 3, answer).filter(({ type }) => type === 'notify');
  };
  expect([told('r3', 5), told('r3', 5), told('r0', 4)]).toEqual([[], [], []]);
  expect(told('r1', 4)).toEqual([{ type: 'notify', notice: { kind: 'fired', watch: 4, index: 9 } }]);
  expect(told('r2', 4)).toEqual([]);
});

test('stops renewing a session after a renewal is rejected', () => {
  const client = ready();
  client.propose(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const news = { sessionMs: 3_000, events: [] };
  for (const from of ['r0', 'r1', 'r2'])
    client.hear(from, life + 3, encodeAnswer({ kind: 'result', result: Uint8Array.of(0), news }));
  const refused = encodeAnswer({ kind: 'bad-command', why: 'the client has already acknowledged this answer' });
  let renewals = 0;
  for (let ms = 0; ms < 10_000; ms += 100) {
    const number = requestsIn(client.pass(100))[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    for (const from of ['r0', 'r1', 'r2']) client.hear(from, number, refused);
  }
  expect(renewals).toBe(1);
});
