import { beforeEach, expect, test } from 'vitest';
import type { ProcessHarness, TestEvent } from '../../../../../testing/index.js';
import type { Effect } from '../../../../core/index.js';
import {
  decodeLogCommand,
  encodeAnswer,
  encodeOperation,
  encodeSessionExpiryClaim,
  type SessionUpdate,
  type StoreAnswer,
  sessionRenewalOperation,
} from '../../../../store/index.js';
import type { ClientState } from '../client-state.js';
import type { ClientMessage, ClientRequest } from '../messages.js';
import { startClient } from './client.js';

const watch = encodeOperation({ op: 'watch', path: '/a', of: 'value' });
const get = encodeOperation({ op: 'get', path: '/a' });
const found = Uint8Array.of(0x80);
const answer = (update?: SessionUpdate): StoreAnswer =>
  update === undefined ? { kind: 'result', result: found } : { kind: 'result', result: found, update };

let client: ProcessHarness<ClientState, ClientMessage>;
/** The requests that the client has sent, including internal ones such as session renewals. */
let sent: ClientRequest[];

function step(event: object): readonly Effect<ClientMessage>[] {
  const effects = client.step(event as TestEvent<ClientMessage>);
  for (const effect of effects)
    if (effect.type === 'send' && effect.message.type === 'clientRequests')
      sent.push(...effect.message.requests);
  return effects.filter(({ type }) => type === 'reply' || type === 'refuse' || type === 'notify');
}

function receive(
  ...answers: readonly (readonly [ClientRequest | undefined, Uint8Array])[]
): readonly string[] {
  const responses = answers.map(([asked, result]) => ({ request: asked?.request, status: 'ok', result }));
  const message = { type: 'clientResponses', leader: 's1', applied: 0, responses };
  return step({ type: 'deliver', from: 's1', message }).map(textOf);
}

function textOf(effect: Effect<ClientMessage>): string {
  if (effect.type !== 'notify') return effect.type;
  const { notice } = effect;
  return notice.kind === 'fired' ? `watch ${notice.watch} fired at ${notice.index}` : notice.kind;
}

/** Returns and clears the kinds of the requests sent since the last call. */
function takeSent(): readonly string[] {
  const texts = sent.map(({ mode, body }) => {
    const command = decodeLogCommand(body);
    const own = command?.kind === 'command' && command.operation.length === sessionRenewalOperation.length;
    return `${mode}${command === null ? ' alone' : own ? ' renewal' : ''}`;
  });
  sent = [];
  return texts;
}

function after(ms: number): readonly string[] {
  client.nowMs += ms;
  return step({ type: 'timeout', timer: 'retry' }).map(textOf);
}

beforeEach(() => {
  client = startClient({}, ['s1']);
  sent = [];
  step({ type: 'propose', request: 1, operation: watch });
  receive([sent[0], encodeAnswer({ kind: 'opened', session: 7 })]);
  receive([sent[1], encodeAnswer(answer({ sessionMs: 3_000, events: [] }))]);
  takeSent();
});

test('a client renews its session three times per session timeout while it has watches or ephemeral entries', () => {
  after(999);
  expect(takeSent()).toEqual([]);
  after(1);
  const [renewed] = sent;
  expect(takeSent()).toEqual(['write renewal']);
  expect(receive([renewed, encodeAnswer(answer({ sessionMs: 3_000, events: [] }))])).toEqual([]);
  after(1_000);
  const [last] = sent;
  expect(takeSent()).toEqual(['write renewal']);
  receive([last, encodeAnswer(answer())]);
  after(1_000);
  expect(takeSent()).toEqual([]);
});

test('a client keeps renewing its session when no responses arrive, with at most two renewals in flight', () => {
  const renewals = new Set<number>();
  for (let round = 1; round <= 5; round += 1) {
    after(1_000);
    for (const { request } of sent) renewals.add(request);
    expect(renewals.size).toBe(Math.min(round, 2));
  }
});

test('a client keeps renewing its session when a stale response says that it has no watches', () => {
  after(1_000);
  const [renewed] = sent;
  takeSent();
  step({ type: 'propose', request: 2, operation: watch });
  const [watched] = sent;
  takeSent();
  receive([watched, encodeAnswer(answer({ sessionMs: 3_000, events: [] }))]);
  receive([renewed, encodeAnswer(answer())]);
  after(1_000);
  expect(takeSent()).toEqual(['write renewal']);
});

test('a client delivers watch events before the result that arrived in the same response', () => {
  step({ type: 'read', request: 2, operation: get });
  step({ type: 'read', request: 3, operation: get });
  const [first, second] = sent;
  const two = [
    [1, 5, 8],
    [2, 4, 9],
  ] as const;
  expect(receive([second, encodeAnswer(answer({ sessionMs: 0, events: two }))])).toEqual([
    'watch 5 fired at 8',
    'watch 4 fired at 9',
    'reply',
  ]);
  expect(receive([first, encodeAnswer(answer({ sessionMs: 0, events: two.slice(0, 1) }))])).toEqual([
    'reply',
  ]);
});

test('a client fetches watch events again if it is notified of more during a fetch', () => {
  receive();
  receive();
  receive();
  const [asked] = sent;
  expect(takeSent()).toEqual(['read renewal']);
  expect(receive([asked, encodeAnswer(answer({ sessionMs: 3_000, events: [[1, 2, 3]] }))])).toEqual([
    'watch 2 fired at 3',
  ]);
  const [again] = sent;
  expect(takeSent()).toEqual(['read renewal']);
  receive([again, encodeAnswer(answer({ sessionMs: 3_000, events: [] }))]);
  expect(takeSent()).toEqual([]);
});

test('a client with watches repeats a read whose response carries no information about watch events', () => {
  step({ type: 'read', request: 2, operation: get });
  const [asked] = sent;
  takeSent();
  expect(receive([asked, found])).toEqual([]);
  expect(takeSent()).toEqual(['read']);
});

test('a client notifies the user and stops renewing when its session expires', () => {
  step({ type: 'read', request: 2, operation: get });
  const [asked] = sent;
  takeSent();
  expect(receive([asked, encodeAnswer({ kind: 'session-expired' })])).toEqual(['session-expired']);
  const [plain] = sent;
  expect(takeSent()).toEqual(['read alone']);
  expect(receive([asked, found])).toEqual([]);
  expect(receive([plain, found])).toEqual(['reply']);
  after(5_000);
  expect(takeSent()).toEqual([]);
});

test('a client treats a rejected session renewal as an expired session', () => {
  after(1_000);
  const [asked] = sent;
  expect(takeSent()).toEqual(['write renewal']);
  const refused = encodeAnswer({
    kind: 'bad-command',
    why: 'the client has already acknowledged this answer',
  });
  expect(receive([asked, refused])).toEqual(['session-expired']);
  expect(takeSent()).toEqual([]);
});

const put = encodeOperation({ op: 'put', path: '/a', value: 1 });
const owning = encodeAnswer(answer({ sessionMs: 3_000, events: [] }));

/** Submits an operation and returns the request that was sent for it. */
function submit(type: 'propose' | 'read', operation: Uint8Array): ClientRequest | undefined {
  step({ type, request: 2, operation });
  return sent.splice(0)[0];
}

/** Advances time until the client sends its next session renewal, and returns that request. */
function nextRenewal(afterMs = 1_000): ClientRequest | undefined {
  after(afterMs);
  const [request] = sent;
  expect(takeSent()).toEqual(['write renewal']);
  return request;
}

test('a client postpones its next session renewal when it sends a write', () => {
  client.nowMs += 100;
  const write = submit('propose', put);
  client.nowMs += 100;
  receive([write, owning]);
  receive([submit('read', get), owning]);
  after(899);
  expect(takeSent()).toEqual([]);
  nextRenewal(1);
});

test('a client asks for watch events with every read as soon as the user has requested a watch', () => {
  receive([nextRenewal(), encodeAnswer(answer())]);
  step({ type: 'read', request: 2, operation: get });
  step({ type: 'propose', request: 3, operation: watch });
  step({ type: 'read', request: 4, operation: get });
  expect(takeSent()).toEqual(['read alone', 'write', 'read']);
});

test('a client keeps renewing its session while a request to set a watch is in flight', () => {
  const renewed = nextRenewal();
  submit('propose', watch);
  receive([renewed, encodeAnswer(answer())]);
  expect(client.state.ownership.sessionMs).toBe(3_000);
});

test('a client stops renewing its session only when a renewal response reports no watches or ephemeral entries', () => {
  const nothingOwned = encodeAnswer(answer({ sessionMs: 0, events: [[1, 2, 3]] }));
  receive([submit('propose', put), nothingOwned]);
  after(999);
  expect(takeSent()).toEqual([]);
  receive([nextRenewal(1), nothingOwned]);
  after(5_000);
  expect(takeSent()).toEqual([]);
});

test('a client renews its session sooner when a response reports a shorter session timeout', () => {
  receive([submit('propose', watch), encodeAnswer(answer({ sessionMs: 300, events: [] }))]);
  nextRenewal(100);
});

test('a client renews its session and polls for watch events however many other requests are pending', () => {
  for (const type of ['propose', 'propose', 'read'] as const) submit(type, type === 'read' ? get : put);
  after(1_000);
  expect(takeSent()).toEqual(['write', 'write', 'read', 'write renewal']);
  receive();
  expect(takeSent()).toEqual(['read renewal']);
});

test('a client delivers a watch event only once if two responses carry it', () => {
  const withEvent = encodeAnswer(answer({ sessionMs: 3_000, events: [[1, 2, 3]] }));
  expect(receive([submit('read', get), withEvent])).toEqual(['watch 2 fired at 3', 'reply']);
  expect(receive([submit('propose', put), withEvent])).toEqual(['reply']);
  for (const request of [submit('propose', put), submit('read', get)])
    expect(decodeLogCommand(request?.body ?? found)).toMatchObject({ lastEventSeen: 1 });
});

test('a client polls for watch events again only after the previous poll is answered', () => {
  receive();
  receive();
  takeSent();
  receive([submit('read', get), owning]);
  expect(takeSent()).toEqual([]);
});

test('a client moves unsent writes and watches to a new session when the old one expires', () => {
  const withEvent = encodeAnswer(answer({ sessionMs: 3_000, events: [[1, 2, 3]] }));
  receive([submit('propose', put), withEvent]);
  const [inFlight] = [1, 2, 3, 4].map(() => submit('propose', put));
  step({ type: 'propose', request: 3, operation: watch });
  receive([inFlight, encodeAnswer({ kind: 'session-expired' })]);
  expect(client.state.ownership.sessionMs).toBeGreaterThan(0);
  const [opening] = sent.splice(0);
  after(4_000);
  sent = [];
  receive([opening, encodeAnswer({ kind: 'opened', session: 9 })]);
  const [watched] = sent;
  expect(decodeLogCommand(watched?.body ?? found)).toMatchObject({
    session: 9,
    sequence: 1,
    operation: watch,
  });
  expect(receive([watched, withEvent])).toEqual(['watch 2 fired at 3', 'reply']);
});

test('a client marks a command that expires a session with the special `claim` request mode', () => {
  expect(submit('propose', encodeSessionExpiryClaim({ session: 3, lastUse: 4 }))?.mode).toBe('claim');
});

test('a client sets its timer for the next session renewal', () => {
  expect(client.fire('retry', 400)).toEqual([{ type: 'setTimer', timer: 'retry', afterMs: 600 }]);
});

test('a client reports no error to the user when a session renewal times out', () => {
  nextRenewal();
  expect(after(60_000)).toEqual([]);
});

test('a client can complete a read while its session is still being opened', () => {
  receive([nextRenewal(), encodeAnswer({ kind: 'session-expired' })]);
  submit('propose', watch);
  const read = submit('read', get);
  expect([read?.body, receive([read, found])]).toEqual([get, ['reply']]);
});

test('a client does not reuse the id of a reissued read for its next request', () => {
  receive([submit('read', get), found]);
  const [repeated] = sent.splice(0);
  expect(submit('read', get)?.request).toBeGreaterThan(repeated?.request ?? Number.POSITIVE_INFINITY);
});

test('a client ignores a stale renewal response even after a later read has completed', () => {
  const renewed = nextRenewal();
  receive([submit('propose', watch), owning]);
  receive([submit('read', get), owning]);
  receive([renewed, encodeAnswer(answer())]);
  nextRenewal();
});

test('keeps renewing after the late response to a renewal that overtook a watch', () => {
  sent = [];
  step({ type: 'propose', request: 2, operation: watch });
  const [watching] = sent;
  after(1_000);
  const renewal = sent.find(({ request }) => request !== watching?.request) ?? expect.fail('no renewal');
  receive([watching, encodeAnswer(answer({ sessionMs: 3_000, events: [] }))]);
  receive([renewal, encodeAnswer(answer())]);
  takeSent();
  after(1_000);
  expect(takeSent()).toEqual(['write renewal']);
});
