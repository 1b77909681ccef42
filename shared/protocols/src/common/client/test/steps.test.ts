import { expect, test } from 'vitest';
import { encodeTestPayload } from '../../../../testing/index.js';
import { encodeAnswer, resultDiscardedAnswer } from '../../../commands/index.js';
import { emptyDisk } from '../../../core/index.js';
import { leaderBasedClientProcess } from '../client.js';
import {
  busyResponse,
  createClientWithSession,
  createLeadershipTransferEvent,
  encodeTextResult,
  nextSession,
  okResponse,
  peerDownAction,
  peerUpAction,
  retryResponse,
  sessionExpiredResult,
  TestClient,
} from './client.js';

type Case = readonly [action: (z: TestClient) => readonly string[], expectedEffects: readonly string[]];
function runCases(z: TestClient, cases: readonly Case[]): void {
  for (const [action, expectedEffects] of cases) expect(action(z)).toEqual(expectedEffects);
}

test('a client resends unanswered requests to the next server with capped exponential backoff', () => {
  runCases(new TestClient(), [
    [(z) => z.write(1), ['retry in 60000 ms', 'retry in 100 ms', 's1 <- 1 write 1 from 1']],
    [(z) => z.read(2), ['s1 <- 2 read']],
    [(z) => z.wake(99), ['retry in 1 ms']],
    [(z) => z.wake(1), ['retry in 59900 ms', 'retry in 200 ms', 's2 <- 1 write 1 from 1, 2 read']],
    [(z) => z.write(3), ['retry in 100 ms', 's2 <- 3 write 2 from 1']],
    [(z) => z.wake(100), ['retry in 100 ms', 's3 <- 3 write 2 from 1']],
    [(z) => z.wake(100), ['retry in 59700 ms', 'retry in 100 ms', 'z <- 1 write 1 from 1, 2 read']],
    [(z) => z.wake(100), ['retry in 300 ms', 's1 <- 3 write 2 from 1']],
    [
      (z) => z.wake(400),
      ['retry in 59200 ms', 'retry in 400 ms', 's2 <- 1 write 1 from 1, 2 read, 3 write 2 from 1'],
    ],
    [
      (z) => z.wake(400),
      ['retry in 58800 ms', 'retry in 400 ms', 's3 <- 1 write 1 from 1, 2 read, 3 write 2 from 1'],
    ],
    [
      (z) =>
        z.receive(
          's3',
          's3',
          okResponse(1, encodeTextResult('x')),
          okResponse(3, encodeTextResult('y')),
          okResponse(2, encodeTestPayload('z')),
        ),
      ['reply, request 1, result "x"', 'reply, request 3, result "y"', 'reply, request 2, result "z"'],
    ],
    [(z) => z.wake(400), []],
  ]);
});

test('a client follows the first few redirects to a leader immediately, and later ones after a delay', () => {
  runCases(createClientWithSession(), [
    [(z) => z.write(2), ['s1 <- 2 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retryResponse(2)), ['s2 <- 2 write 2 from 2']],
    [(z) => z.receive('s2', 's3', retryResponse(2)), ['s3 <- 2 write 2 from 2']],
    [(z) => z.receive('s3', 's1', retryResponse(2)), ['s1 <- 2 write 2 from 2']],
    [(z) => z.receive('s1', 's2', retryResponse(2)), ['retry in 40 ms']],
    [(z) => z.receive('s1', 's2', retryResponse(2)), []],
    [(z) => z.wake(20), ['retry in 20 ms']],
    [(z) => z.wake(20), ['retry in 59960 ms', 'retry in 100 ms', 's2 <- 2 write 2 from 2']],
    [(z) => z.receive('s2', 's2', busyResponse(2)), ['retry in 40 ms']],
    [(z) => z.wake(40), ['retry in 59920 ms', 'retry in 100 ms', 's2 <- 2 write 2 from 2']],
    [(z) => z.receive('s2', null, retryResponse(2)), ['retry in 40 ms']],
    [(z) => z.read(3), ['s1 <- 3 read']],
    [(z) => z.wake(40), ['retry in 59880 ms', 'retry in 60 ms', 's2 <- 2 write 2 from 2']],
  ]);
});

test('a client keeps its presumed leader until a response contradicts it', () => {
  runCases(createClientWithSession(), [
    [(z) => z.receive('s1', 'stranger', retryResponse(8)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s2', null, retryResponse(8)), []],
    [(z) => [String(z.state.leader)], ['s1']],
    [(z) => z.receive('s1', null, retryResponse(8)), []],
    [(z) => [String(z.state.leader)], ['null']],
    [(z) => z.receive('z', 's3', retryResponse(8)), []],
    [(z) => [String(z.state.leader)], ['s3']],
    [(z) => z.receive('stranger', 's2', retryResponse(8)), []],
    [(z) => [String(z.state.leader)], ['s3']],
  ]);
});

test('a client asks its local server once that announces a leader which the client does not know', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 2 read']],
    [(z) => z.receive('s2', 'newcomer'), []],
    [(z) => z.receive('z', 'newcomer'), ['z <- 2 read']],
  ]);
});

test('a client resends requests immediately when the link to their server goes down, but not for other links', () => {
  const client = createClientWithSession();
  client.state.hasLocalServer = true;
  runCases(client, [
    [peerUpAction('s1'), []],
    [peerUpAction('s1'), []],
    [peerUpAction('s2'), []],
    [(z) => z.write(2), ['s1 <- 2 write 2 from 2']],
    [(z) => z.read(3), ['s1 <- 3 read']],
    [peerDownAction('s2'), []],
    [peerUpAction('s2'), []],
    [peerDownAction('s1'), ['z <- 2 write 2 from 2, 3 read']],
    [peerDownAction('s1'), []],
    [(z) => z.receive('s2', 's2', okResponse(2, encodeTextResult('x'))), ['reply, request 2, result "x"']],
    [peerDownAction('s2'), ['s3 <- 3 read']],
    [(z) => z.wake(100), ['retry in 59900 ms', 'retry in 200 ms', 'z <- 3 read']],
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
      ['s1 <- 606 transferLeadership'],
    ],
    [(each) => each.read(1_001), []],
    [
      (each) => sent(each.receive('s1', 's1', okResponse(2, encodeTestPayload('x')))),
      ['reply, request 2, result "x"', 's1 <- 6 .. 512'],
    ],
    [
      (each) => sent(each.receive('s1', 's1', okResponse(3, encodeTestPayload('x')))),
      ['reply, request 3, result "x"', 's1 <- 51.. 89'],
    ],
    [
      (each) => sent(each.receive('s1', 's1', okResponse(4, encodeTestPayload('x')))),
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
      (each) => each.receive('s1', 's1', okResponse(2, encodeTextResult('x'))),
      ['reply, request 2, result "x"', 's1 <- 6 write 6 from 3, 7 write 7 from 3'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(3, encodeTextResult('x'))),
      ['reply, request 3, result "x"', 's1 <- 8 write 8 from 4'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(4, encodeTextResult('x'))),
      ['reply, request 4, result "x"', 's1 <- 9 write 9 from 5'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(5, encodeTextResult('x'))),
      ['reply, request 5, result "x"', 's1 <- 10 write 10 from 6'],
    ],
  ]);
});

test('when its session expires, a client fails the writes that it has sent, and sends the others in the next session', () => {
  const client = createClientWithSession();
  client.write(2);
  client.read(3);
  for (const request of [4, 5, 6, 7]) client.write(request);
  runCases(client, [
    [
      (z) => z.receive('s1', 's1', okResponse(2, sessionExpiredResult)),
      [
        'refuse, request 2, error session-expired',
        'refuse, request 4, error session-expired',
        'refuse, request 5, error session-expired',
        's1 <- 6 write 1 from 1, 7 write 2 from 1',
      ],
    ],
    [(z) => z.receive('s1', 's1', okResponse(4, sessionExpiredResult)), []],
    [(z) => z.receive('s1', 's1', okResponse(3, encodeTestPayload('x'))), ['reply, request 3, result "x"']],
  ]);
  expect(client.state.session).toBe(nextSession);
});

test('a client chooses a new session when a faulty server has used up its sequence numbers', () => {
  const z = createClientWithSession();
  const { session } = z.state;
  z.write(2);
  expect(z.receive('s1', 's1', okResponse(2, encodeAnswer(resultDiscardedAnswer)))).toEqual([
    'refuse, request 2, error session-expired',
  ]);
  expect(z.write(3)).toEqual(['s1 <- 3 write 1 from 1']);
  expect(z.state.session).not.toBe(session);
});

test('a link failure does not make a client resend a request that is waiting for an election', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 2 read']],
    [(z) => z.receive('s1', null, retryResponse(2)), ['retry in 20 ms']],
    [peerDownAction('s1'), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's3 <- 2 read']],
  ]);
});

test('a client resends requests immediately to a new leader that the local server announces', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 2 read']],
    [(z) => z.receive('s1', null, retryResponse(2)), ['retry in 20 ms']],
    [(z) => z.read(3), ['s1 <- 3 read']],
    // An announcement from a remote server may be stale, so it triggers no resend.
    [(z) => z.receive('s2', 's3'), []],
    [(z) => z.receive('z', 's2'), ['s2 <- 2 read, 3 read']],
    [(z) => z.receive('z', 's2'), []],
  ]);
});

test('a client resends an overdue request only when the retry timer fires, not on other events', () => {
  const z = createClientWithSession();
  z.read(2);
  z.harness.nowMs += 150;
  expect(z.read(3)).toEqual(['s1 <- 3 read']);
  z.harness.nowMs += 1;
  expect(z.receive('s1', 's1', okResponse(3, encodeTestPayload('x')))).toEqual([
    'reply, request 3, result "x"',
  ]);
});

test('a client resends only the request that timed out, and keeps waiting for the others', () => {
  const z = createClientWithSession();
  z.read(2);
  z.harness.nowMs += 50;
  for (const request of [3, 4, 5]) z.read(request);
  expect(z.wake(50)).toEqual(['retry in 59900 ms', 'retry in 50 ms', 's2 <- 2 read']);
  expect(z.read(6)).toEqual([]);
});

test('a client ignores a second `retry` response to the same attempt', () => {
  runCases(createClientWithSession(), [
    [(z) => z.read(2), ['s1 <- 2 read']],
    [(z) => z.receive('s1', null, retryResponse(2)), ['retry in 20 ms']],
    [(z) => z.receive('s2', 's2', retryResponse(2)), []],
    [(z) => z.wake(20), ['retry in 59980 ms', 'retry in 100 ms', 's2 <- 2 read']],
    [(z) => z.write(3), ['s2 <- 3 write 2 from 2']],
  ]);
});

test('a client counts a message as in flight until all requests in it are answered', () => {
  const z = createClientWithSession();
  for (const request of [2, 3, 4, 5, 6, 7]) z.read(request);
  runCases(z, [
    [
      (each) => each.receive('s1', 's1', okResponse(2, encodeTestPayload('x'))),
      ['reply, request 2, result "x"', 's1 <- 6 read, 7 read'],
    ],
    [
      (each) => each.receive('s1', 's1', okResponse(6, encodeTestPayload('x'))),
      ['reply, request 6, result "x"'],
    ],
    [(each) => each.read(8), []],
    [
      (each) => each.receive('s1', 's1', okResponse(7, encodeTestPayload('x'))),
      ['reply, request 7, result "x"', 's1 <- 8 read'],
    ],
  ]);
});

test('a client stops counting an administrative request as in flight once it is answered', () => {
  const z = createClientWithSession();
  for (let id = 2; id < 8; id++) {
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
  expect(asked).toEqual(Array(4).fill('s1 <- 2 read'));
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
    [(z) => z.write(2, small), ['s1 <- 2 write 2 from 2']],
    [(z) => z.write(3, new Uint8Array(small.length + 1)), ['refuse, request 3, error too-large']],
    [(z) => z.read(4), ['s1 <- 3 read']],
    [(z) => z.read(5), ['refuse, request 5, error busy']],
    [(z) => z.step(createLeadershipTransferEvent(6)), ['s1 <- 4 transferLeadership']],
    [(z) => z.step(createLeadershipTransferEvent(7)), ['s1 <- 5 transferLeadership']],
    [(z) => z.step(createLeadershipTransferEvent(8)), ['refuse, request 8, error busy']],
  ]);
});

test('a client’s state summary includes its session, presumed leader and pending requests', () => {
  const z = createClientWithSession();
  for (const request of [2, 3, 4, 5, 6]) z.read(request);
  expect(leaderBasedClientProcess.observe(z.state)).toMatchObject({
    role: 'client',
    leader: 's1',
    detail: { session: z.state.session, requests: 5, messages: 4 },
  });
});
