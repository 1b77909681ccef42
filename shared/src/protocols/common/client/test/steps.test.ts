import { expect, test } from 'vitest';
import { encodeTestPayload } from '../../../../../testing/index.js';
import { emptyDisk } from '../../../../core/index.js';
import { leaderBasedClientProcess } from '../client.js';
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
  sessionOpenedResult,
  TestClient,
} from './client.js';

type Case = readonly [action: (z: TestClient) => readonly string[], expectedEffects: readonly string[]];
function runCases(z: TestClient, cases: readonly Case[]): void {
  for (const [action, expectedEffects] of cases) expect(action(z)).toEqual(expectedEffects);
}

test('a client that is given only empty operations opens a session but sends no command', () => {
  runCases(new TestClient(), [
    [
      (z) => z.write(1, new Uint8Array()),
      ['retry in 60000 ms', 'reply, request 1, result ""', 'retry in 100 ms', 's1 <- 1 openSession'],
    ],
    [(z) => z.write(2, new Uint8Array()), ['reply, request 2, result ""']],
    [(z) => z.receive('s1', 's1', okResponse(1, sessionOpenedResult)), []],
    [(z) => z.write(3, new Uint8Array()), ['reply, request 3, result ""']],
    [(z) => z.write(4), ['s1 <- 2 write 1 from 1']],
  ]);
});

test('a client resends unanswered requests to the next server with capped exponential backoff', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.write(3), []],
    [(z) => z.wake(99), ['retry in 1 ms']],
    [(z) => z.wake(1), ['retry in 59900 ms', 'retry in 200 ms', 's2 <- 1 openSession, 3 read']],
    [
      (z) => z.receive('s2', 's2', okResponse(1, sessionOpenedResult)),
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
      (z) =>
        z.receive(
          's3',
          's3',
          okResponse(2, encodeTextResult('x')),
          okResponse(4, encodeTextResult('y')),
          okResponse(3, encodeTestPayload('z')),
        ),
      ['reply, request 1, result "x"', 'reply, request 3, result "y"', 'reply, request 2, result "z"'],
    ],
    [(z) => z.wake(400), []],
  ]);
});

test('a client follows the first few redirects to a leader immediately, and later ones after a delay', () => {
  runCases(createClientWithSession(), [
    [(z) => z.write(2), ['s1 <- 3 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retryResponse(3)), ['s2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', 's3', retryResponse(3)), ['s3 <- 3 write 2 from 2']],
    [(z) => z.receive('s3', 's1', retryResponse(3)), ['s1 <- 3 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retryResponse(3)), ['retry in 40 ms']],
    [(z) => z.receive('s1', 's2', retryResponse(3)), []],
    [(z) => z.wake(20), ['retry in 20 ms']],
    [(z) => z.wake(20), ['retry in 59960 ms', 'retry in 100 ms', 's2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', 's2', busyResponse(3)), ['retry in 40 ms']],
    [(z) => z.wake(40), ['retry in 59920 ms', 'retry in 100 ms', 's2 <- 3 write 2 from 2']],
    [(z) => z.receive('s2', null, retryResponse(3)), ['retry in 40 ms']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    [(z) => z.wake(40), ['retry in 59880 ms', 'retry in 60 ms', 's2 <- 3 write 2 from 2']],
  ]);
});

test('a client keeps its presumed leader until a response contradicts it', () => {
  runCases(createClientWithSession(), [
    [(z) => z.receive('s1', 'stranger', retryResponse(9)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s2', null, retryResponse(9)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s1', null, retryResponse(9)), []],
    [(z) => [String(z.state.leader)], ['null']],
    [(z) => z.receive('z', 's3', retryResponse(9)), []],
    [(z) => [String(z.state.leader)], ['s3']],
    [(z) => z.receive('stranger', 's2', retryResponse(9)), []],
    [(z) => [String(z.state.leader)], ['s3']],
  ]);
});

test('a client asks its local server once that announces a leader which the client does not know', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s2', 'newcomer'), []],
    [(z) => z.receive('z', 'newcomer'), ['z <- 3 read']],
  ]);
});

test('a client resends requests immediately when the link to their server goes down, but not for other links', () => {
  const client = createClientWithSession();
  client.state.hasLocalServer = true;
  runCases(client, [
    [peerUpAction('s1'), []],
    [peerUpAction('s1'), []],
    [peerUpAction('s2'), []],
    [(z) => z.write(2), ['s1 <- 3 write 2 from 2']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    [peerDownAction('s2'), []],
    [peerUpAction('s2'), []],
    [peerDownAction('s1'), ['z <- 3 write 2 from 2, 4 read']],
    [peerDownAction('s1'), []],
    [(z) => z.receive('s2', 's2', okResponse(3, encodeTextResult('x'))), ['reply, request 2, result "x"']],
    [peerDownAction('s2'), ['s3 <- 4 read']],
    [(z) => z.wake(100), ['retry in 59900 ms', 'retry in 200 ms', 'z <- 4 read']],
  ]);
});

test('a client limits the number of requests per message, and sends administrative requests separately', () => {
  const z = createClientWithSession();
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
      (each) => sent(each.receive('s1', 's1', okResponse(3, encodeTestPayload('x')))),
      ['reply, request 2, result "x"', 's1 <- 7 .. 512'],
    ],
    [
      (each) => sent(each.receive('s1', 's1', okResponse(4, encodeTestPayload('x')))),
      ['reply, request 3, result "x"', 's1 <- 51.. 89'],
    ],
    [
      (each) => sent(each.receive('s1', 's1', okResponse(5, encodeTestPayload('x')))),
      ['reply, request 4, result "x"'],
    ],
  ]);
});

test('a client limits the bytes per message, but sends an oversized command alone', () => {
  const z = createClientWithSession({ commandBytesMax: 256 * 1024 });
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
      (each) => each.receive('s1', 's1', okResponse(3, encodeTextResult('x'))),
      ['reply, request 2, result "x"', 's1 <- 7 write 6 from 3, 8 write 7 from 3'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(4, encodeTextResult('x'))),
      ['reply, request 3, result "x"', 's1 <- 9 write 8 from 4'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(5, encodeTextResult('x'))),
      ['reply, request 4, result "x"', 's1 <- 10 write 9 from 5'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(6, encodeTextResult('x'))),
      ['reply, request 5, result "x"', 's1 <- 11 write 10 from 6'],
    ],
  ]);
});

test('a client holds back commands until a session is open', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.receive('s1', 's1', okResponse(1, encodeTestPayload('?'))), ['s1 <- 3 openSession']],
    [(z) => z.receive('s1', 's1', okResponse(3, sessionOpenedResult)), ['s1 <- 2 write 1 from 1']],
    [(z) => z.read(2), ['s1 <- 4 read']],
    [(z) => z.write(3), ['s1 <- 5 write 2 from 1']],
    [(z) => z.write(4), ['s1 <- 6 write 3 from 1']],
    [(z) => z.write(5), []],
    [(z) => z.write(6), []],
    [
      (z) => z.receive('s1', 's1', okResponse(2, sessionExpiredResult)),
      [
        'refuse, request 1, error session-expired',
        'refuse, request 4, error session-expired',
        'refuse, request 3, error session-expired',
        's1 <- 9 openSession',
      ],
    ],
    [(z) => z.receive('s1', 's1', okResponse(5, sessionExpiredResult)), []],
    [
      (z) => z.receive('s1', 's1', okResponse(9, sessionOpenedResult)),
      ['s1 <- 7 write 1 from 1, 8 write 2 from 1'],
    ],
    [
      (z) => z.receive('s1', 's1', okResponse(8, sessionExpiredResult)),
      ['refuse, request 6, error session-expired', 'refuse, request 5, error session-expired'],
    ],
    [(z) => z.read(7), ['s1 <- 10 read']],
  ]);
});

test('a client keeps trying to open a session past the deadline while a write needs one', () => {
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
    [(z) => z.receive('s3', 's3', okResponse(1, sessionOpenedResult)), ['s3 <- 5 write 1 from 1']],
  ]);
});

test('a client recovers when its request to open a session fails', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 openSession']],
    [(z) => z.write(2), []],
    [(z) => z.receive('s1', 's1', { request: 1, status: 'refused', reason: 'bad-voters' }), []],
    [
      (z) => z.receive('s1', 's1', okResponse(2, sessionExpiredResult)),
      ['refuse, request 1, error session-expired'],
    ],
    [(z) => z.wake(100), ['retry in 59900 ms', 'retry in 200 ms', 's2 <- 1 openSession']],
    [
      (z) => z.receive('s2', 's2', okResponse(1, sessionOpenedResult)),
      ['retry in 100 ms', 's2 <- 3 write 1 from 1'],
    ],
  ]);
});

test('a link failure does not make a client resend a request that is waiting for an election', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retryResponse(3)), ['retry in 20 ms']],
    [peerDownAction('s1'), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's3 <- 3 read']],
  ]);
});

test('a client resends requests immediately to a new leader that the local server announces', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retryResponse(3)), ['retry in 20 ms']],
    [(z) => z.read(3), ['s1 <- 4 read']],
    // An announcement from a remote server may be stale, so it triggers no resend.
    [(z) => z.receive('s2', 's3'), []],
    [(z) => z.receive('z', 's2'), ['s2 <- 3 read, 4 read']],
    [(z) => z.receive('z', 's2'), []],
  ]);
});

test('a client resends an overdue request only when the retry timer fires, not on other events', () => {
  const z = createClientWithSession();
  z.read(2);
  z.harness.nowMs += 150;
  expect(z.read(3)).toEqual(['s1 <- 4 read']);
  z.harness.nowMs += 1;
  expect(z.receive('s1', 's1', okResponse(4, encodeTestPayload('x')))).toEqual([
    'reply, request 3, result "x"',
  ]);
});

test('a client resends only the request that timed out, and keeps waiting for the others', () => {
  const z = createClientWithSession();
  z.read(2);
  z.harness.nowMs += 50;
  for (const request of [3, 4, 5]) z.read(request);
  expect(z.wake(50)).toEqual(['retry in 59900 ms', 'retry in 50 ms', 's2 <- 3 read']);
  expect(z.read(6)).toEqual([]);
});

test('a client stops trying to open a session when no write needs one', () => {
  runCases(new TestClient({ requestTimeoutMs: 5_000, retryMinMs: 1_250, retryMaxMs: 5_000 }), [
    [(z) => z.write(1), ['retry in 5000 ms', 'retry in 1250 ms', 's1 <- 1 openSession']],
    [(z) => z.wake(5_000), ['refuse, request 1, error timeout']],
    [(z) => z.wake(5_000), []],
    [(z) => z.read(2), ['retry in 5000 ms', 'retry in 1250 ms', 's2 <- 3 read']],
    [(z) => z.write(3), ['s2 <- 4 openSession']],
    [(z) => z.receive('s2', 's2', okResponse(4, sessionOpenedResult)), ['s2 <- 5 write 1 from 1']],
  ]);
});

test('a client ignores a second `retry` response to the same attempt', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 3 read']],
    [(z) => z.receive('s1', null, retryResponse(3)), ['retry in 20 ms']],
    [(z) => z.receive('s2', 's2', retryResponse(3)), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's2 <- 3 read']],
    [(z) => z.write(3), ['s2 <- 4 write 2 from 2']],
  ]);
});

test('a client counts a message as in flight until all requests in it are answered', () => {
  const z = createClientWithSession();
  for (const request of [2, 3, 4, 5, 6, 7]) z.read(request);
  runCases(z, [
    [
      (each) => each.receive('s1', 's1', okResponse(3, encodeTestPayload('x'))),
      ['reply, request 2, result "x"', 's1 <- 7 read, 8 read'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(7, encodeTestPayload('x'))),
      ['reply, request 6, result "x"'],
    ],
    [(each) => each.read(8), []],
    [
      (each) => each.receive('s1', 's1', okResponse(8, encodeTestPayload('x'))),
      ['reply, request 7, result "x"', 's1 <- 9 read'],
    ],
  ]);
});

test('a client stops counting an administrative request as in flight once it is answered', () => {
  const z = createClientWithSession();
  for (let id = 3; id < 9; id++) {
    const action = { kind: 'transferLeadership', to: 's2' } as const;
    expect(z.step({ type: 'control', request: id, action })).toEqual([`s1 <- ${id} transferLeadership`]);
    z.receive('s1', 's1', okResponse(id, encodeTestPayload('')));
  }
});

test('a client treats a link as down after one `peerDown` event, even after duplicate `peerUp` events', () => {
  const z = createClientWithSession();
  for (const peer of ['s1', 's2', 's2']) peerUpAction(peer)(z);
  for (const peer of ['s2', 's3']) peerDownAction(peer)(z);
  z.read(2);
  const asked = [100, 200, 400, 400].flatMap((ms) => z.wake(ms)).filter((line) => line.includes('<-'));
  expect(asked).toEqual(Array(4).fill('s1 <- 3 read'));
});

test('a client ignores a message that is meant for servers', () => {
  const z = createClientWithSession();
  const configuration = { term: 0, index: 0 };
  const requests = [{ request: 1, mode: 'read', body: encodeTestPayload('r') }] as const;
  const message = { type: 'clientRequests', client: 's1', hops: 0, configuration, requests } as const;
  expect(z.step({ type: 'deliver', from: 's1', message })).toEqual([]);
});

test('a client increments and persists its restart counter on each start', () => {
  const begin = (values: { readonly [key: string]: unknown }) =>
    new TestClient().step({ type: 'start', disk: { ...emptyDisk, values } });
  expect(begin({})).toEqual(['write 1: incarnation = 1']);
  expect(begin({ incarnation: 4 })).toEqual(['write 1: incarnation = 5']);
});

test('a client enforces the command size limit and the pending request limits', () => {
  const small = new Uint8Array(1_024);
  runCases(createClientWithSession({ clientRequestsMax: 2, commandBytesMax: small.length }), [
    [(z) => z.write(2, small), ['s1 <- 3 write 2 from 2']],
    [(z) => z.write(3, new Uint8Array(small.length + 1)), ['refuse, request 3, error too-large']],
    [(z) => z.read(4), ['s1 <- 4 read']],
    [(z) => z.read(5), ['refuse, request 5, error busy']],
    [(z) => z.step(createLeadershipTransferEvent(6)), ['s1 <- 5 transferLeadership']],
    [(z) => z.step(createLeadershipTransferEvent(7)), ['s1 <- 6 transferLeadership']],
    [(z) => z.step(createLeadershipTransferEvent(8)), ['refuse, request 8, error busy']],
  ]);
});

test('a client’s state summary includes its session, presumed leader and pending requests', () => {
  const z = createClientWithSession();
  for (const request of [2, 3, 4, 5, 6]) z.read(request);
  expect(leaderBasedClientProcess.observe(z.state)).toMatchObject({
    role: 'client',
    leader: 's1',
    detail: { session: 1, requests: 5, messages: 4 },
  });
});
