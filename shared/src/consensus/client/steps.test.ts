import { expect, test } from 'vitest';
import { emptyDisk } from '../../core/index.js';
import { bytes } from '../../testing/index.js';
import { leaderClient } from './client.js';
import {
  busy,
  clientWithSession,
  ok,
  peerDown,
  peerUp,
  result,
  retry,
  sessionExpiredResult,
  sessionOpenedResult,
  TestClient,
  transferRequest,
} from './testing/client.js';

type Case = readonly [action: (z: TestClient) => readonly string[], expectedEffects: readonly string[]];
function runCases(z: TestClient, cases: readonly Case[]): void {
  for (const [action, expectedEffects] of cases) expect(action(z)).toEqual(expectedEffects);
}

test('an empty operation only opens a session, once', () => {
  runCases(new TestClient(), [
    [
      (z) => z.write(1, new Uint8Array()),
      ['retry in 60000 ms', 'reply, request 1, result ""', 'retry in 100 ms', 's1 <- 1 openSession'],
    ],
    [(z) => z.write(2, new Uint8Array()), ['reply, request 2, result ""']],
    [(z) => z.receive('s1', 's1', ok(1, sessionOpenedResult)), []],
    [(z) => z.write(3, new Uint8Array()), ['reply, request 3, result ""']],
    [(z) => z.write(4), ['s1 <- 2 write 1 from 1']],
  ]);
});

test('resends unanswered requests to the next server with capped exponential backoff', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.write(3), []],
    [(z) => z.wake(99), ['retry in 1 ms']],
    [(z) => z.wake(1), ['retry in 59900 ms', 'retry in 200 ms', 's2 <- 1 openSession, 3 read']],
    [
      (z) => z.receive('s2', 's2', ok(1, sessionOpenedResult)),
      ['retry in 100 ms', 's2 <- 2 write 1 from 1, 4 write 2 from 1'],
    ],
    [
      (z) => z.wake(100),
      ['retry in 59800 ms', 'retry in 100 ms', 's3 <- 2 write 1 from 1, 4 write 2 from 1'],
    ],
    [(z) => z.wake(100), ['retry in 100 ms', 'z <- 3 read']],
    [
      (z) => z.wake(200),
      ['retry in 59500 ms', 'retry in 200 ms', 's1 <- 2 write 1 from 1, 4 write 2 from 1'],
    ],
    [
      (z) => z.wake(400),
      ['retry in 59100 ms', 'retry in 400 ms', 's2 <- 2 write 1 from 1, 3 read, 4 write 2 from 1'],
    ],
    [
      (z) => z.wake(400),
      ['retry in 58700 ms', 'retry in 400 ms', 's3 <- 2 write 1 from 1, 3 read, 4 write 2 from 1'],
    ],
    [
      (z) => z.receive('s3', 's3', ok(2, result('x')), ok(4, result('y')), ok(3, bytes('z'))),
      ['reply, request 1, result "x"', 'reply, request 3, result "y"', 'reply, request 2, result "z"'],
    ],
    [(z) => z.wake(400), []],
  ]);
});

test('follows leader hints immediately a few times, and then with a delay', () => {
  runCases(clientWithSession(), [
    [(z) => z.write(2), ['s1 <- 3 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retry(3)), ['s2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', 's3', retry(3)), ['s3 <- 3 write 2 from 2']],
    [(z) => z.receive('s3', 's1', retry(3)), ['s1 <- 3 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retry(3)), ['retry in 40 ms']],
    [(z) => z.receive('s1', 's2', retry(3)), []],
    [(z) => z.wake(20), ['retry in 20 ms']],
    [(z) => z.wake(20), ['retry in 59960 ms', 'retry in 100 ms', 's2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', 's2', busy(3)), ['retry in 40 ms']],
    [(z) => z.wake(40), ['retry in 59920 ms', 'retry in 100 ms', 's2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', null, retry(3)), ['retry in 40 ms']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    [(z) => z.wake(40), ['retry in 59880 ms', 'retry in 60 ms', 's2 <- 3 write 2 from 2']],
  ]);
});

test('adopts a leader named by a server, and forgets it only when that leader denies it', () => {
  runCases(clientWithSession(), [
    [(z) => z.receive('s1', 'stranger', retry(9)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s2', null, retry(9)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s1', null, retry(9)), []],
    [(z) => [String(z.state.leader)], ['null']],
    [(z) => z.receive('z', 's3', retry(9)), []],
    [(z) => [String(z.state.leader)], ['s3']],
    [(z) => z.receive('stranger', 's2', retry(9)), []],
    [(z) => [String(z.state.leader)], ['s3']],
  ]);
});

test('resends requests immediately only when the link to their server goes down', () => {
  runCases(clientWithSession(), [
    [peerUp('s1'), []],
    [peerUp('s1'), []],
    [peerUp('s2'), []],
    [(z) => z.write(2), ['s1 <- 3 write 2 from 2']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    [peerDown('s2'), []],
    [peerUp('s2'), []],
    [peerDown('s1'), ['z <- 3 write 2 from 2, 4 read']],
    [peerDown('s1'), []],
    [(z) => z.receive('s2', 's2', ok(3, result('x'))), ['reply, request 2, result "x"']],
    [peerDown('s2'), ['s3 <- 4 read']],
    [(z) => z.wake(100), ['retry in 59900 ms', 'retry in 200 ms', 'z <- 4 read']],
  ]);
});

test('limits the requests per message and sends control requests separately', () => {
  const z = clientWithSession();
  for (let i = 0; i < 4; i++) z.read(i + 2);
  for (let i = 0; i < 600; i++) z.read(i + 10);
  const sent = (lines: readonly string[]) =>
    lines.map((line) => (line.includes(' read') ? `${line.slice(0, 8)}.. ${line.split(',').length}` : line));
  runCases(z, [
    [
      (each) =>
        each.step({ type: 'control', request: 1_000, action: { kind: 'transferLeadership', to: 's2' } }),
      ['s1 <- 607 transferLeadership'],
    ],
    [(each) => each.read(1_001), []],
    [
      (each) => sent(each.receive('s1', 's1', ok(3, bytes('x')))),
      ['reply, request 2, result "x"', 's1 <- 7 .. 512'],
    ],
    [
      (each) => sent(each.receive('s1', 's1', ok(4, bytes('x')))),
      ['reply, request 3, result "x"', 's1 <- 51.. 89'],
    ],
    [(each) => sent(each.receive('s1', 's1', ok(5, bytes('x')))), ['reply, request 4, result "x"']],
  ]);
});

test('limits the bytes per message, but sends an oversized command alone', () => {
  const z = clientWithSession({ commandBytesMax: 256 * 1024 });
  const [full, more] = [64 * 1024, 64 * 1024 + 1].map((length) => new Uint8Array(length));
  for (let i = 0; i < 4; i++) z.write(i + 2);
  runCases(z, [
    [(each) => each.write(10, full), []],
    [(each) => each.write(11, full), []],
    [(each) => each.write(12, more), []],
    [(each) => each.write(13, full), []],
    [(each) => each.write(14, new Uint8Array(200 * 1024)), []],
    [(each) => each.write(15), []],
    [
      (each) => each.receive('s1', 's1', ok(3, result('x'))),
      ['reply, request 2, result "x"', 's1 <- 7 write 6 from 3, 8 write 7 from 3'],
    ],
    [
      (each) => each.receive('s1', 's1', ok(4, result('x'))),
      ['reply, request 3, result "x"', 's1 <- 9 write 8 from 4'],
    ],
    [
      (each) => each.receive('s1', 's1', ok(5, result('x'))),
      ['reply, request 4, result "x"', 's1 <- 10 write 9 from 5'],
    ],
    [
      (each) => each.receive('s1', 's1', ok(6, result('x'))),
      ['reply, request 5, result "x"', 's1 <- 11 write 10 from 6'],
    ],
  ]);
});

test('holds commands until a session is open, and moves unsent ones to the next session on expiry', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.receive('s1', 's1', ok(1, bytes('?'))), ['s1 <- 3 openSession']],
    [(z) => z.receive('s1', 's1', ok(3, sessionOpenedResult)), ['s1 <- 2 write 1 from 1']],
    [(z) => z.read(2), ['s1 <- 4 read']],
    [(z) => z.write(3), ['s1 <- 5 write 2 from 1']],
    [(z) => z.write(4), ['s1 <- 6 write 3 from 1']],
    [(z) => z.write(5), []],
    [(z) => z.write(6), []],
    [
      (z) => z.receive('s1', 's1', ok(2, sessionExpiredResult)),
      [
        'refuse, request 1, error session-expired',
        'refuse, request 4, error session-expired',
        'refuse, request 3, error session-expired',
        's1 <- 9 openSession',
      ],
    ],
    [(z) => z.receive('s1', 's1', ok(5, sessionExpiredResult)), []],
    [(z) => z.receive('s1', 's1', ok(9, sessionOpenedResult)), ['s1 <- 7 write 1 from 1, 8 write 2 from 1']],
    [
      (z) => z.receive('s1', 's1', ok(8, sessionExpiredResult)),
      ['refuse, request 6, error session-expired', 'refuse, request 5, error session-expired'],
    ],
    [(z) => z.read(7), ['s1 <- 10 read']],
  ]);
});

test('fails requests at their deadline, but keeps opening a session while a write waits for it', () => {
  runCases(new TestClient({ requestTimeoutMs: 5_000, retryMinMs: 2_000, retryMaxMs: 2_000 }), [
    [(z) => z.write(1), ['retry in 5000 ms', 'retry in 2000 ms', 's1 <- 1 openSession']],
    [(z) => z.wake(2_000), ['retry in 3000 ms', 'retry in 2000 ms', 's2 <- 1 openSession']],
    [(z) => z.write(2), []],
    [(z) => z.read(3), ['s2 <- 4 read']],
    [
      (z) => z.wake(3_000),
      [
        'refuse, request 1, error timeout',
        'retry in 5000 ms',
        'retry in 2000 ms',
        's3 <- 1 openSession, 4 read',
      ],
    ],
    [
      (z) => z.wake(2_000),
      [
        'refuse, request 3, error timeout',
        'refuse, request 2, error timeout',
        'retry in 3000 ms',
        'retry in 2000 ms',
        'z <- 1 openSession',
      ],
    ],
    [(z) => z.write(4), []],
    [(z) => z.receive('s3', 's3', ok(1, sessionOpenedResult)), ['s3 <- 5 write 1 from 1']],
  ]);
});

test('recovers from a refused session request and from an expiry before the session is open', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.write(2), []],
    [(z) => z.receive('s1', 's1', { request: 1, status: 'refused', reason: 'bad-voters' }), []],
    [(z) => z.receive('s1', 's1', ok(2, sessionExpiredResult)), ['refuse, request 1, error session-expired']],
    [(z) => z.wake(100), ['retry in 59900 ms', 'retry in 200 ms', 's2 <- 1 openSession']],
    [(z) => z.receive('s2', 's2', ok(1, sessionOpenedResult)), ['retry in 100 ms', 's2 <- 3 write 1 from 1']],
  ]);
});

test('does not resend a request that is waiting for a leader when a link goes down', () => {
  runCases(clientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retry(3)), ['retry in 20 ms']],
    [peerDown('s1'), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's3 <- 3 read']],
  ]);
});

test('resends immediately to a new leader announced by the local server', () => {
  runCases(clientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retry(3)), ['retry in 20 ms']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    // An announcement from a remote server may be stale, so it triggers no resend.
    [(z) => z.receive('s2', 's3'), []],
    [(z) => z.receive('z', 's2'), ['s2 <- 3 read, 4 read']],
    [(z) => z.receive('z', 's2'), []],
  ]);
});

test('leaves resending to the retry timer, even if that timer is late', () => {
  const z = clientWithSession();
  z.read(2);
  z.nowMs += 150;
  expect(z.read(3)).toEqual(['s1 <- 4 read']);
  z.nowMs += 1;
  expect(z.receive('s1', 's1', ok(4, bytes('x')))).toEqual(['reply, request 3, result "x"']);
});

test('resends only the request that timed out and keeps waiting for the others', () => {
  const z = clientWithSession();
  z.read(2);
  z.nowMs += 50;
  for (const request of [3, 4, 5]) z.read(request);
  expect(z.wake(50)).toEqual(['retry in 59900 ms', 'retry in 50 ms', 's2 <- 3 read']);
  expect(z.read(6)).toEqual([]);
});

test('stops opening a session when no write waits for it, and starts again for the next write', () => {
  runCases(new TestClient({ requestTimeoutMs: 5_000, retryMinMs: 1_250, retryMaxMs: 5_000 }), [
    [(z) => z.write(1), ['retry in 5000 ms', 'retry in 1250 ms', 's1 <- 1 openSession']],
    [(z) => z.wake(5_000), ['refuse, request 1, error timeout']],
    [(z) => z.wake(5_000), []],
    [(z) => z.read(2), ['retry in 5000 ms', 'retry in 1250 ms', 's2 <- 3 read']],
    [(z) => z.write(3), ['s2 <- 4 openSession']],
    [(z) => z.receive('s2', 's2', ok(4, sessionOpenedResult)), ['s2 <- 5 write 1 from 1']],
  ]);
});

test('ignores a second retry response for the same attempt', () => {
  runCases(clientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retry(3)), ['retry in 20 ms']],
    [(z) => z.receive('s2', 's2', retry(3)), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's2 <- 3 read']],
    [(z) => z.write(3), ['s2 <- 4 write 2 from 2']],
  ]);
});

test('frees a window slot only when all requests in its message are answered', () => {
  const z = clientWithSession();
  for (const request of [2, 3, 4, 5, 6, 7]) z.read(request);
  runCases(z, [
    [
      (each) => each.receive('s1', 's1', ok(3, bytes('x'))),
      ['reply, request 2, result "x"', 's1 <- 7 read, 8 read'],
    ],
    [(each) => each.receive('s1', 's1', ok(7, bytes('x'))), ['reply, request 6, result "x"']],
    [(each) => each.read(8), []],
    [(each) => each.receive('s1', 's1', ok(8, bytes('x'))), ['reply, request 7, result "x"', 's1 <- 9 read']],
  ]);
});

test('frees a control request’s window slot when it is answered', () => {
  const z = clientWithSession();
  for (let id = 3; id < 9; id++) {
    const action = { kind: 'transferLeadership', to: 's2' } as const;
    expect(z.step({ type: 'control', request: id, action })).toEqual([`s1 <- ${id} transferLeadership`]);
    z.receive('s1', 's1', ok(id, bytes('')));
  }
});

test('treats a link as down after one peerDown, even after duplicate peerUp events', () => {
  const z = clientWithSession();
  for (const peer of ['s1', 's2', 's2']) peerUp(peer)(z);
  for (const peer of ['s2', 's3']) peerDown(peer)(z);
  z.read(2);
  const asked = [100, 200, 400, 400].flatMap((ms) => z.wake(ms)).filter((line) => line.includes('<-'));
  expect(asked).toEqual(['z <- 3 read', 's1 <- 3 read', 'z <- 3 read', 's1 <- 3 read']);
});

test('ignores a message that is meant for servers', () => {
  const z = clientWithSession();
  const configuration = { term: 0, index: 0 };
  const requests = [{ request: 1, mode: 'read', body: bytes('r') }] as const;
  const message = { type: 'clientRequests', client: 's1', hops: 0, configuration, requests } as const;
  expect(z.step({ type: 'deliver', from: 's1', message })).toEqual([]);
});

test('increments and persists its incarnation number on each start', () => {
  const begin = (values: { readonly [key: string]: unknown }) =>
    new TestClient().step({ type: 'start', disk: { ...emptyDisk, values } });
  expect(begin({})).toEqual(['write 1: incarnation = 1']);
  expect(begin({ incarnation: 4 })).toEqual(['write 1: incarnation = 5']);
});

test('enforces the command size limit and the pending request limits', () => {
  const small = new Uint8Array(1_024);
  runCases(clientWithSession({ clientRequestsMax: 2, commandBytesMax: small.length }), [
    [(z) => z.write(2, small), ['s1 <- 3 write 2 from 2']],
    [(z) => z.write(3, new Uint8Array(small.length + 1)), ['refuse, request 3, error too-large']],
    [(z) => z.read(4), ['s1 <- 4 read']],
    [(z) => z.read(5), ['refuse, request 5, error busy']],
    [(z) => z.step(transferRequest(6)), ['s1 <- 5 transferLeadership']],
    [(z) => z.step(transferRequest(7)), ['s1 <- 6 transferLeadership']],
    [(z) => z.step(transferRequest(8)), ['refuse, request 8, error busy']],
  ]);
});

test('reports its session, leader and pending requests in its observation', () => {
  const z = clientWithSession();
  for (const request of [2, 3, 4, 5, 6]) z.read(request);
  expect(leaderClient.observe(z.state)).toMatchObject({
    role: 'client',
    leader: 's1',
    detail: { session: 1, requests: 5, messages: 4 },
  });
});
