import { expect, test } from 'vitest';
import { encodeAnswer, encodeOperation } from '../../../store/index.js';
import { createClientWithSession, getSentRequests, requestNumber } from './index.js';

test('a PBFT client limits its polling when one replica keeps announcing changes to watched keys', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const update = { sessionMs: 60_000, events: [] };
  const quiet = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update });
  client.receiveReply(['r0', 'r1', 'r2'], 3, quiet);
  let renewals = 0;
  for (let ms = 0; ms < 1_000; ms += 10) {
    const nudge = { type: 'reply', view: 0, number: 0, tentative: false, results: [] } as const;
    const nudged = client.step({ type: 'deliver', from: 'r3', message: nudge });
    const asked = getSentRequests([...nudged, ...client.advanceTime(10)]);
    const number = asked[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    client.receiveReply(['r0', 'r1', 'r2'], number - requestNumber(0), quiet);
  }
  expect(renewals).toBeGreaterThan(1);
  expect(renewals).toBeLessThanOrEqual(5);
});

test('a PBFT client reports a change to a watched key once f + 1 replicas confirm it', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const notificationsAfterReply = (from: string, watch: number): readonly unknown[] => {
    const update = { sessionMs: 60_000, events: [[1, watch, 9]] } as const;
    const answer = encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update });
    return client.receiveReply(from, 3, answer).filter(({ type }) => type === 'notify');
  };
  expect([
    notificationsAfterReply('r3', 5),
    notificationsAfterReply('r3', 5),
    notificationsAfterReply('r0', 4),
  ]).toEqual([[], [], []]);
  expect(notificationsAfterReply('r1', 4)).toEqual([
    { type: 'notify', notice: { kind: 'fired', watch: 4, index: 9 } },
  ]);
  expect(notificationsAfterReply('r2', 4)).toEqual([]);
});

test('a PBFT client stops renewing its session after a renewal is rejected', () => {
  const client = createClientWithSession();
  client.write(new Uint8Array(encodeOperation({ op: 'watch', path: '/a', of: 'value' })));
  const update = { sessionMs: 3_000, events: [] };
  client.receiveReply(
    ['r0', 'r1', 'r2'],
    3,
    encodeAnswer({ kind: 'result', result: Uint8Array.of(0), update }),
  );
  const refused = encodeAnswer({
    kind: 'bad-command',
    why: 'the client has already acknowledged this answer',
  });
  let renewals = 0;
  for (let ms = 0; ms < 10_000; ms += 100) {
    const number = getSentRequests(client.advanceTime(100))[0]?.request.body.number;
    if (number === undefined) continue;
    renewals += 1;
    client.receiveReply(['r0', 'r1', 'r2'], number - requestNumber(0), refused);
  }
  expect(renewals).toBe(1);
});
