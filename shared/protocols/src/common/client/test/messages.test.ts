import { encodeOperation } from '@quorate/runtime/store';
import { sampleClientOptions } from '@quorate/simulator/samplers/consensus.js';
import { expect, test } from 'vitest';
import { encodeEnvelope } from '../../../commands/index.js';
import {
  createMessageParser,
  InvalidMessageError,
  maxVoters,
  parseNamedOptions,
  seedRandom,
} from '../../../core/index.js';
import {
  type ClientMessage,
  clientMessageSchemas,
  isAuthorizedRequest,
  maxCommandBytes,
  maxForwardingHops,
  maxRequestsPerMessage,
} from '../messages.js';
import { type ClientOptions, checkClientOptions, clientLimits, clientOptionSpecs } from '../options.js';

const parse = createMessageParser<ClientMessage>('clients', clientMessageSchemas);
const configuration = { term: 1, index: 2 };
const request = { request: 1, mode: 'write', body: Uint8Array.of(1, 2) } as const;
const requests = {
  type: 'clientRequests',
  client: 'z',
  hops: maxForwardingHops,
  configuration,
  requests: [request, { ...request, mode: 'read' }],
} as const;
const operation = encodeOperation({ op: 'put', path: '/a', value: 1 });
const commandOf = (client: string) =>
  encodeEnvelope({ client, session: 1, sequence: 1, firstUnanswered: 1, operation });
const voters = Array.from({ length: maxVoters }, (_, i) => `s${i}`);
const control = {
  type: 'controlRequest',
  client: 'z',
  hops: 0,
  configuration,
  request: 1,
  action: { kind: 'reconfigure', voters },
} as const;
const responses = {
  type: 'clientResponses',
  applied: 0,
  leader: null,
  responses: [
    { request: 1, status: 'ok', result: new Uint8Array(1) },
    { request: 2, status: 'retry' },
    { request: 3, status: 'busy' },
    { request: 4, status: 'refused', reason: 'bad-voters' },
  ],
} as const;
const servers = { type: 'clusterServers', configuration, servers: voters } as const;

test.each<ClientMessage>([
  requests,
  control,
  { ...control, action: { kind: 'transferLeadership', to: 's1' } },
  responses,
  { ...responses, leader: 's1' },
  servers,
])('parses a valid $type message unchanged', (message) => {
  expect(parse(message)).toEqual(message);
});

test('accepts a command of the maximum size', () => {
  const body = new Uint8Array(maxCommandBytes);
  expect(parse({ ...requests, requests: [{ ...request, body }] }).type).toBe('clientRequests');
});

const many = <Item>(item: Item): readonly Item[] =>
  Array.from({ length: maxRequestsPerMessage + 1 }, () => item);

test.each<[string, unknown]>([
  [
    'a command that is too large',
    { ...requests, requests: [{ ...request, body: new Uint8Array(maxCommandBytes + 1) }] },
  ],
  ['an unknown request mode', { ...requests, requests: [{ ...request, mode: 'open' }] }],
  ['too many requests', { ...requests, requests: many(request) }],
  ['no requests', { ...requests, requests: [] }],
  ['too many hops', { ...requests, hops: maxForwardingHops + 1 }],
  ['an extra field in a request batch', { ...requests, more: 1 }],
  ['an unknown action', { ...control, action: { kind: 'stop' } }],
  ['a duplicate voter', { ...control, action: { kind: 'reconfigure', voters: ['s1', 's1'] } }],
  ['no voters', { ...control, action: { kind: 'reconfigure', voters: [] } }],
  ['too many voters', { ...control, action: { kind: 'reconfigure', voters: [...voters, 'one'] } }],
  ['a leadership transfer without a target', { ...control, action: { kind: 'transferLeadership' } }],
  ['an extra field in a control request', { ...control, more: 1 }],
  ['an ok response without a result', { ...responses, responses: [{ request: 1, status: 'ok' }] }],
  ['a refusal without a reason', { ...responses, responses: [{ request: 1, status: 'refused' }] }],
  ['too many responses', { ...responses, responses: many(responses.responses[1]) }],
  ['an extra field in a response batch', { ...responses, more: 1 }],
  ['no servers', { ...servers, servers: [] }],
])('rejects %s', (_what, message) => {
  expect(() => parse(message)).toThrow(InvalidMessageError);
});

test('the client’s retry options are rejected if they are inconsistent with each other', () => {
  const defaults: ClientOptions = parseNamedOptions(
    'The client',
    clientOptionSpecs,
    {},
    { limits: clientLimits },
  );
  expect(() => checkClientOptions({ ...defaults, retryMinMs: 2_000 })).not.toThrow();
  expect(() => checkClientOptions({ ...defaults, retryMinMs: 2_001 })).toThrow(
    'retryMinMs must not be above retryMaxMs',
  );
  expect(() => checkClientOptions({ ...defaults, requestTimeoutMs: 5_000 })).not.toThrow();
  expect(() => checkClientOptions({ ...defaults, requestTimeoutMs: 5_000, retryMinMs: 1_251 })).toThrow(
    'requestTimeoutMs must be at least four times retryMinMs',
  );
  const random = seedRandom(1, 'options');
  const samples = Array.from({ length: 300 }, () => sampleClientOptions(random));
  for (const options of samples) checkClientOptions({ ...defaults, ...options });
  const spread = (name: Exclude<keyof (typeof samples)[number], 'oneEntryPerCommand'>) => [
    Math.min(...samples.map((options) => options[name])),
    Math.max(...samples.map((options) => options[name])),
  ];
  expect([spread('clientRequestsMax'), spread('requestTimeoutMs')]).toEqual([
    [1, 1_024],
    [5_000, 60_000],
  ]);
  expect(spread('retryMinMs')[0]).toBeLessThan(30);
  expect(spread('retryMaxMs')[1]).toBeGreaterThan(4_900);
});

test.each<[string, boolean, readonly Uint8Array[]]>([
  ['its own commands', true, [commandOf('z')]],
  ['bytes that are not a session command', true, [Uint8Array.of(0xc1), operation]],
  ['a command in another client’s session', false, [commandOf('z'), commandOf('y')]],
])('checks authorisation when a client submits %s (authorised: %s)', (_what, isTaken, bodies) => {
  const asked = bodies.map((body, number) => ({ request: number, mode: 'write' as const, body }));
  const message = { type: 'clientRequests', client: 'z', hops: 0, configuration, requests: asked } as const;
  expect(isAuthorizedRequest('z', message, voters)).toBe(isTaken);
});

test.each<[string, string, number, boolean]>([
  ['the client itself', 'z', 0, true],
  ['another client', 'y', 0, false],
  ['a server that forwards it', 's1', 1, true],
  ['a server that poses as the client', 's1', 0, false],
  ['another client that claims to forward it', 'y', 1, false],
  ['the client itself with a non-zero hop count', 'z', 1, false],
])('checks whether a client request is authorised when its sender is %s', (_what, from, hops, isTaken) => {
  for (const message of [requests, control])
    expect(isAuthorizedRequest(from, { ...message, hops }, voters)).toBe(isTaken);
});
