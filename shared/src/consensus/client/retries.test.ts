import { expect, test } from 'vitest';
import { emptyDisk } from '../../core/index.js';
import { encodeAnswer, encodeExpiryClaim, maxCachedAnswers } from '../../store/index.js';
import { bytes } from '../../testing/index.js';
import {
  busy,
  clientWithSession,
  ok,
  peerDown,
  peerUp,
  result,
  retry,
  sessionExpiredResult,
  TestClient,
  transferRequest,
} from './testing/client.js';

test('counts session expiry claims separately from commands', () => {
  const claim = encodeExpiryClaim({ session: 7, lastUse: 9 });
  const z = clientWithSession({ clientRequestsMax: 1 });
  expect(z.write(2)).toEqual(['s1 <- 3 write 2 from 2']);
  expect(z.write(3, claim)).toEqual(['s1 <- 4 write 3 from 2']);
  expect(z.write(4, claim)).toEqual(['refuse, request 4, error busy']);
  expect(z.receive('s1', 's1', ok(3, result('x')))).toEqual(['reply, request 2, result "x"']);
  expect(z.write(5)).toEqual(['s1 <- 5 write 4 from 3']);
});

test('sends a control request while the command window is full', () => {
  const z = clientWithSession();
  for (const request of [2, 3, 4, 5, 6]) z.read(request);
  expect(z.step(transferRequest(7))).toEqual(['s1 <- 8 transferLeadership']);
});

test('gives a waiting control request the next free slot, so that it can cancel a stuck one', () => {
  const z = clientWithSession();
  for (const request of [3, 4, 5, 6]) z.step(transferRequest(request));
  const cancel = { kind: 'reconfigure', voters: ['s1', 's2', 's3'] } as const;
  expect(z.step({ type: 'control', request: 7, action: cancel })).toEqual([]);
  expect(z.wake(100).filter((line) => line.includes('<-'))).toEqual([
    's2 <- 7 reconfigure',
    's2 <- 3 transferLeadership',
    's2 <- 4 transferLeadership',
    's2 <- 5 transferLeadership',
  ]);
});

test('sends no more commands after an unanswered one than the store retains results for', () => {
  const z = clientWithSession();
  z.write(2);
  // Skip ahead, as if all but one of the commands that fit had been sent and answered.
  const last = maxCachedAnswers + 1;
  z.state.nextSequence = last;
  expect(z.write(3)).toEqual([`s1 <- 4 write ${last} from 2`]);
  z.receive('s1', 's1', ok(4, result('x')));
  expect(z.write(4)).toEqual([]);
  expect(z.read(5)).toEqual(['s1 <- 6 read']);
  z.receive('s1', 's1', busy(3));
  expect(z.wake(20).at(-1)).toBe('s1 <- 3 write 2 from 2');
  expect(z.receive('s1', 's1', ok(3, result('x'))).at(-1)).toBe(`s1 <- 5 write ${last + 1} from ${last + 1}`);
});

test.each([busy, retry])('treats a command that is waiting for a retry as unanswered (%#)', (response) => {
  const z = clientWithSession();
  z.write(2);
  z.receive('s1', null, response(3));
  expect(z.write(3)).toEqual(['s1 <- 4 write 3 from 2']);
  z.receive('s1', 's1', ok(4, result('x')));
  expect(z.write(4)).toEqual(['s1 <- 5 write 4 from 2']);
  expect(z.wake(20).at(-1)).toBe('s1 <- 3 write 2 from 2');
});

test('treats a command as unanswered while an earlier read is pending, and until it times out', () => {
  const z = clientWithSession({ requestTimeoutMs: 5_000 });
  z.read(2);
  z.write(3);
  z.nowMs += 50;
  expect(z.write(4)).toEqual(['s1 <- 5 write 3 from 2']);
  expect(z.wake(4_950).at(-1)).toBe('s2 <- 5 write 3 from 3');
});

test('keeps the sequence number of a command when the link to the leader is lost', () => {
  const z = clientWithSession();
  for (const peer of ['s1', 's2']) peerUp(peer)(z);
  z.write(2);
  z.write(3);
  expect(peerDown('s1')(z)).toEqual(['z <- 3 write 2 from 2, 4 write 3 from 2']);
});

test('never resends a command in a new session, even if it was only waiting for a retry', () => {
  const z = clientWithSession();
  z.write(2);
  z.write(3);
  z.receive('s1', 's1', busy(3));
  expect(z.receive('s1', 's1', ok(4, sessionExpiredResult))).toEqual([
    'refuse, request 3, error session-expired',
    'refuse, request 2, error session-expired',
  ]);
  expect(z.wake(20)).toEqual([]);
});

test('keeps its session when the store rejects one command', () => {
  const z = clientWithSession();
  z.write(2);
  const rejected = encodeAnswer({ kind: 'bad-command', why: 'no such operation' });
  expect(z.receive('s1', 's1', ok(3, rejected))).toEqual(['refuse, request 2, error bad-command']);
  expect(z.write(3)).toEqual(['s1 <- 4 write 3 from 3']);
});

test('ignores a response to a request of an earlier incarnation', () => {
  const z = new TestClient();
  z.step({ type: 'start', disk: { ...emptyDisk, values: { incarnation: 1 } } });
  z.read(1);
  expect(z.receive('s1', 's1', ok(1, bytes('stale')))).toEqual([]);
});

test('does not switch servers for a slow control request while a command is in flight', () => {
  const z = clientWithSession();
  z.step(transferRequest(2));
  z.nowMs += 50;
  z.read(3);
  expect(z.wake(50).at(-1)).toBe('s1 <- 3 transferLeadership');
});

test('switches servers when its only request, a control request, times out', () => {
  const z = clientWithSession();
  z.step(transferRequest(2));
  expect(z.wake(100).at(-1)).toBe('s2 <- 3 transferLeadership');
});

test('waits before it retries a control request that the leader was too busy for', () => {
  const z = clientWithSession();
  z.step(transferRequest(2));
  expect(z.receive('s1', 's1', busy(3))).toEqual(['retry in 20 ms']);
});

test('skips an unresponsive leader when it is next in the rotation', () => {
  const z = clientWithSession();
  z.receive('s1', 's2');
  z.read(2);
  expect(z.wake(100).at(-1)).toBe('s3 <- 3 read');
});

test('does not count the opening of a session against the request limit', () => {
  const z = new TestClient({ clientRequestsMax: 1 });
  z.write(1);
  expect(z.write(2, encodeExpiryClaim({ session: 7, lastUse: 9 }))).toEqual([]);
});

test('resends all requests when the local server announces a new leader, but not on an ordinary response', () => {
  const z = clientWithSession();
  z.read(2);
  z.read(3);
  expect(z.receive('z', 's2', ok(3, bytes('x')))).toEqual(['reply, request 2, result "x"']);
  expect(z.receive('z', 's3')).toEqual(['s3 <- 4 read']);
});

test('does not retry a control request that the leader refused', () => {
  const z = clientWithSession();
  z.step(transferRequest(2));
  z.receive('s1', 's1', { request: 3, status: 'refused', reason: 'not-transferred' });
  expect(z.wake(100)).toEqual([]);
});

test('keeps rotating through the servers when each of them names an unreachable leader', () => {
  const z = clientWithSession();
  z.read(2);
  const asked = [100, 200, 400].map((ms) => {
    const line = z.wake(ms).at(-1);
    z.receive('s2', 's1');
    return line;
  });
  expect(asked).toEqual(['s2 <- 3 read', 's3 <- 3 read', 'z <- 3 read']);
});
