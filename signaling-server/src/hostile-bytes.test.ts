// @module-tag seeded

import { seedRandom } from '@quorate/protocols/core';
import { isSweep, listSeeds } from '@quorate/protocols/testing/seeds.js';
import { TestMember } from '@quorate/runtime/testing/member.js';
import {
  ApplyRequestSchema,
  JoinRequestSchema,
  OpenRequestSchema,
  RoomPolicySchema,
  SignalRequestSchema,
  signalingVersion,
} from '@quorate/runtime/wire';
import { mutateBytes, mutateValue, randomBytes } from '@quorate/simulator/fuzz';
import * as v from 'valibot';
import { expect, test } from 'vitest';
import { sendRawWebSocketData } from './testing/raw-websocket.js';
import { flushServerEvents, openRoom, openTab, retryUntilPasses, startServer } from './testing/tabs.js';

const [seed = 1] = listSeeds([1], 1);
const highLimits = { maxMessagePoints: 10_000_000, maxConnections: 10_000 };
const key = new TestMember('eve');
const { nodeId } = key;
const credentials = key.createRoom('maple-otter-42');
const requests = {
  open: { host: nodeId },
  apply: key.createApplication('maple-otter-42'),
  join: { ...credentials, proof: key.prove() },
  policy: credentials.policy,
  signal: { to: nodeId, generation: 1, data: { kind: 'offer', session: 's', sdp: 'v=0' } },
} as const;
const names = ['open', 'apply', 'join', 'policy', 'signal'] as const;

test(`request schemas accept or reject fuzzed requests without throwing (seed ${seed})`, () => {
  const random = seedRandom(seed, 'requests');
  const schemas = {
    open: OpenRequestSchema,
    apply: ApplyRequestSchema,
    policy: RoomPolicySchema,
    join: JoinRequestSchema,
    signal: SignalRequestSchema,
  };
  const count = isSweep ? 150_000 : 2_000;
  let passed = 0;
  for (let input = 0; input < count; input++) {
    const name = names[input % names.length] ?? 'open';
    if (v.is(schemas[name], mutateValue(random, requests[name], requests))) passed += 1;
  }
  expect(passed).toBeGreaterThan(0);
  expect(passed).toBeLessThan(count);
});

test(`replies to every fuzzed event without an internal error, and other rooms are unaffected (seed ${seed})`, async () => {
  const random = seedRandom(seed, 'events');
  const server = await startServer({ limits: highLimits });
  const [ann, ben] = (await openRoom(server, 'ann', 'ben')).tabs;
  const eve = await openTab(server, 'eve');
  const count = isSweep ? 5_000 : 300;
  let refused = 0;
  for (let input = 0; input < count; input++) {
    const name = [...names, 'leave', 'constructor'][input % (names.length + 2)] ?? 'open';
    const request = mutateValue(random, Object.values(requests)[input % names.length], requests);
    const answer = await eve.request(name, request);
    expect(answer).toMatchObject({ ok: expect.any(Boolean) });
    if ((answer as { ok: boolean }).ok) continue;
    expect((answer as { error: { code: string } }).error.code).not.toBe('internal');
    refused += 1;
  }
  expect(refused).toBeGreaterThan(count / 4);
  await flushServerEvents(ben);
  expect(ben.signals).toEqual([]);
  expect(await ann.signal(ben.nodeId, 'still here')).toEqual({ ok: true });
  await retryUntilPasses(() => expect(ben.signals).toHaveLength(1));
});

test(`keeps serving clients after other connections send garbage packets (seed ${seed})`, async () => {
  const random = seedRandom(seed, 'packets');
  const server = await startServer({ limits: highLimits });
  const valid = [
    `40{"version":${signalingVersion}}`,
    `420["open",${JSON.stringify(requests.open)}]`,
    `421["signal",${JSON.stringify(requests.signal)}]`,
    '451-["signal",{"_placeholder":true,"num":0}]',
    '3',
  ].map((packet) => new TextEncoder().encode(packet));
  const garbage = randomBytes(random, 200);
  const hello = new TextEncoder().encode(`40{"version":${signalingVersion}}`);
  const connections = isSweep ? 300 : 30;
  for (let connection = 0; connection < connections; connection++) {
    const packets = Array.from({ length: 20 }, (_, i) =>
      mutateBytes(random, valid[i % 5] ?? garbage, valid[1] ?? garbage),
    );
    await sendRawWebSocketData(server.port, [hello, ...packets], randomBytes(random, 200));
  }
  const tiger = await openTab(server, 'tiger');
  expect(await tiger.open()).toMatchObject({ ok: true });
});
