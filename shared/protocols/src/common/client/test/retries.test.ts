import { expect, test } from 'vitest';
import { encodeTestPayload } from '../../../../testing/index.js';
import { encodeAnswer, maxCachedAnswersPerSession } from '../../../commands/index.js';
import { emptyDisk } from '../../../core/index.js';
import {
  busyResponse,
  createClientWithSession,
  createLeadershipTransferEvent,
  encodeTextResult,
  okResponse,
  peerDownAction,
  peerUpAction,
  retryResponse,
  sessionExpiredResult,
  TestClient,
} from './client.js';

test('a client sends an administrative request even when the maximum number of commands is in flight', () => {
  const z = createClientWithSession();
  for (const request of [2, 3, 4, 5, 6]) z.read(request);
  expect(z.step(createLeadershipTransferEvent(7))).toEqual(['s1 <- 7 transferLeadership']);
});

test('a client sends the administrative request that has waited longest first', () => {
  const z = createClientWithSession();
  for (const request of [3, 4, 5, 6]) z.step(createLeadershipTransferEvent(request));
  const cancel = { kind: 'reconfigure', voters: ['s1', 's2', 's3'] } as const;
  expect(z.step({ type: 'control', request: 7, action: cancel })).toEqual([]);
  expect(z.wake(100).filter((line) => line.includes('<-'))).toEqual([
    's2 <- 6 reconfigure',
    's2 <- 2 transferLeadership',
    's2 <- 3 transferLeadership',
    's2 <- 4 transferLeadership',
  ]);
});

test("a client stops sending commands when an unanswered one is about to leave the store's deduplication cache", () => {
  const z = createClientWithSession();
  z.write(2);
  // Skip ahead, as if all but one of the commands that fit had been sent and answered.
  const last = maxCachedAnswersPerSession + 1;
  z.state.nextSequence = last;
  expect(z.write(3)).toEqual([`s1 <- 3 write ${last} from 2`]);
  z.receive('s1', 's1', okResponse(3, encodeTextResult('x')));
  expect(z.write(4)).toEqual([]);
  expect(z.read(5)).toEqual(['s1 <- 5 read']);
  z.receive('s1', 's1', busyResponse(2));
  expect(z.wake(20).at(-1)).toBe('s1 <- 2 write 2 from 2');
  expect(z.receive('s1', 's1', okResponse(2, encodeTextResult('x'))).at(-1)).toBe(
    `s1 <- 4 write ${last + 1} from ${last + 1}`,
  );
});

test.each([busyResponse, retryResponse])(
  'a client still reports a command as unanswered while it waits for a retry (case %#)',
  (response) => {
    const z = createClientWithSession();
    z.write(2);
    z.receive('s1', null, response(2));
    expect(z.write(3)).toEqual(['s1 <- 3 write 3 from 2']);
    expect(z.receive('s1', 's1', okResponse(3, encodeTextResult('x'))).at(-1)).toBe('s1 <- 2 write 2 from 2');
    expect(z.write(4)).toEqual(['s1 <- 4 write 4 from 2']);
  },
);

test('a client stops reporting a command as unanswered once it has timed out', () => {
  const z = createClientWithSession({ requestTimeoutMs: 5_000 });
  z.read(2);
  z.write(3);
  z.harness.nowMs += 50;
  expect(z.write(4)).toEqual(['s1 <- 4 write 3 from 2']);
  expect(z.wake(4_950).at(-1)).toBe('s2 <- 4 write 3 from 3');
});

test('a client keeps a command’s sequence number when the link to the leader is lost', () => {
  const z = createClientWithSession();
  for (const peer of ['s1', 's2']) peerUpAction(peer)(z);
  z.write(2);
  z.write(3);
  expect(peerDownAction('s1')(z)).toEqual(['s2 <- 2 write 2 from 2, 3 write 3 from 2']);
});

test('a client that could reach no server resends a timed-out command to the first server that connects', () => {
  const z = createClientWithSession();
  z.write(2);
  z.wake(100);
  expect(peerUpAction('another client')(z)).toEqual([]);
  expect(peerUpAction('s3')(z)).toEqual(['s3 <- 2 write 2 from 2']);
  expect(peerUpAction('s1')(z)).toEqual([]);
});

test('a client never resends a command in a new session, even if the command was only waiting for a retry', () => {
  const z = createClientWithSession();
  z.write(2);
  z.write(3);
  z.receive('s1', 's1', busyResponse(2));
  expect(z.receive('s1', 's1', okResponse(3, sessionExpiredResult))).toEqual([
    'refuse, request 3, error session-expired',
    'refuse, request 2, error session-expired',
  ]);
  expect(z.wake(20)).toEqual([]);
});

test('a client keeps its session when the store rejects one command', () => {
  const z = createClientWithSession();
  z.write(2);
  const rejected = encodeAnswer({ kind: 'bad-command', why: 'no such operation' });
  expect(z.receive('s1', 's1', okResponse(2, rejected))).toEqual(['refuse, request 2, error bad-command']);
  expect(z.write(3)).toEqual(['s1 <- 3 write 3 from 3']);
});

test('a client ignores a response to a request that it sent before restarting', () => {
  const z = new TestClient();
  z.step({ type: 'start', disk: { ...emptyDisk, values: { incarnation: 1 } } });
  z.read(1);
  expect(z.receive('s1', 's1', okResponse(1, encodeTestPayload('stale')))).toEqual([]);
});

test('a client with a command in flight does not switch servers when an administrative request is slow', () => {
  const z = createClientWithSession();
  z.step(createLeadershipTransferEvent(2));
  z.harness.nowMs += 50;
  z.read(3);
  expect(z.wake(50).at(-1)).toBe('s1 <- 2 transferLeadership');
});

test('a client switches servers when its only pending request is administrative and times out', () => {
  const z = createClientWithSession();
  z.step(createLeadershipTransferEvent(2));
  expect(z.wake(100).at(-1)).toBe('s2 <- 2 transferLeadership');
});

test('a client waits before retrying an administrative request that got a `busy` response', () => {
  const z = createClientWithSession();
  z.step(createLeadershipTransferEvent(2));
  expect(z.receive('s1', 's1', busyResponse(2))).toEqual(['retry in 20 ms']);
});

test('a client tries a different server after a request to the leader times out', () => {
  const z = createClientWithSession();
  z.receive('s1', 's2');
  z.read(2);
  expect(z.wake(100).at(-1)).toBe('s3 <- 2 read');
});

test('a client resends all requests when the server on its own node announces a new leader', () => {
  const z = createClientWithSession();
  z.read(2);
  z.read(3);
  expect(z.receive('z', 's2', okResponse(2, encodeTestPayload('x')))).toEqual([
    'reply, request 2, result "x"',
  ]);
  expect(z.receive('z', 's3')).toEqual(['s3 <- 3 read']);
});

test('a client does not retry an administrative request that the leader refused', () => {
  const z = createClientWithSession();
  z.step(createLeadershipTransferEvent(2));
  z.receive('s1', 's1', { request: 2, status: 'refused', reason: 'not-transferred' });
  expect(z.wake(100)).toEqual([]);
});

test('a client keeps trying the servers in turn when each of them names an unreachable leader', () => {
  const z = createClientWithSession();
  z.read(2);
  const asked = [100, 200, 400].map((ms) => {
    const line = z.wake(ms).at(-1);
    z.receive('s2', 's1');
    return line;
  });
  expect(asked).toEqual(['s2 <- 2 read', 's3 <- 2 read', 'z <- 2 read']);
});

test('a client holds back a write until the last one of its burst, and sends them together', () => {
  const z = createClientWithSession();
  expect(z.step({ type: 'propose', request: 2, operation: encodeTestPayload('w'), hasMore: true })).toEqual(
    [],
  );
  expect(z.write(3)[0]).toBe('s1 <- 2 write 2 from 2, 3 write 3 from 2');
});

test('a client keeps its leader when its first link comes up and no request has timed out', () => {
  const z = createClientWithSession();
  z.write(2);
  expect(peerUpAction('s2')(z)).toEqual([]);
  expect(z.state.leader).toBe('s1');
});

test('a client resends a command as soon as the link to the server that it was sent to comes up', () => {
  const z = createClientWithSession();
  z.write(2);
  expect(peerUpAction('s1')(z)).toEqual(['s1 <- 2 write 2 from 2']);
});
