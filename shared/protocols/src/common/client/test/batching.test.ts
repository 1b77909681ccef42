import { createStore, encodeOperation } from '@quorate/runtime/store';
import { expect, test } from 'vitest';
import { type Command, decodeResult, listEntryOperations } from '../../../commands/index.js';
import type { Effect } from '../../../core/index.js';
import { encodeValue } from '../../../encoding/index.js';
import type { ClientMessage, ClientRequest } from '../messages.js';
import type { ClientOptions } from '../options.js';
import { encodeTextResult, sessionExpiredResult, startClient } from './client.js';

type Effects = readonly Effect<ClientMessage>[];

const puts = (count: number, value = 'v'): Command[] => Array(count).fill({ op: 'put', path: '/a', value });
const sentBy = (effects: Effects): ClientRequest[] =>
  effects.flatMap((each) =>
    each.type === 'send' && each.message.type === 'clientRequests' ? each.message.requests : [],
  );
const sizesOf = (effects: Effects): number[] =>
  sentBy(effects).map(({ body }) => listEntryOperations(body).length);
const errorsOf = (effects: Effects): string[] =>
  effects.flatMap((each) => (each.type === 'refuse' ? each.error : []));

function start(options: Partial<ClientOptions> = {}, encode = encodeOperation) {
  const client = startClient({ oneEntryPerCommand: false, ...options }, ['s1']);
  const store = createStore();
  let request = 0;
  const submit = (commands: readonly Command[], mayBatch = true): Effects =>
    commands.flatMap((command, at) =>
      client.step({
        type: 'propose',
        request: ++request,
        operation: encode(command),
        mayBatch,
        hasMore: at + 1 < commands.length,
      }),
    );
  const apply = (body: Uint8Array): Uint8Array => store.apply(store.appliedIndex + 1, body);
  const respond = (effects: Effects, answer = apply): Effects => {
    const responses = sentBy(effects).map(
      ({ request, body }) => ({ request, status: 'ok', result: answer(body) }) as const,
    );
    return client.step({
      type: 'deliver',
      from: 's1',
      message: { type: 'clientResponses', leader: 's1', applied: 1, responses },
    });
  };
  return { client, submit, apply, respond };
}

test('only a backlog forms batches, and nothing is held back', () => {
  expect(sizesOf(start().submit(puts(1)))).toEqual([1]);
  expect(sizesOf(start().submit(puts(7)))).toEqual(Array(7).fill(1));
  expect(sizesOf(start().submit(puts(65)))).toEqual([32, 32, 1]);
  expect(sizesOf(start().submit(puts(9), false))).toEqual(Array(9).fill(1));
});

test('commands that wait for the window form a batch when it opens', () => {
  const { submit, respond } = start();
  const sent = puts(14).flatMap((command) => submit([command]));
  expect(sizesOf(sent)).toEqual([1, 1, 1, 1]);
  expect(sizesOf(respond(sent))).toEqual([10]);
});

test('a chat message keeps its own entry and its place in the order', () => {
  const command: Command = { op: 'put', path: '/chat/z', value: 'hi' };
  expect(sizesOf(start().submit([...puts(5), command, ...puts(4)]))).toEqual([5, 1, 4]);
});

test('a batch is no larger than the largest command', () => {
  expect(sizesOf(start({ commandBytesMax: 1_024 }).submit(puts(8, 'x'.repeat(300))))).toEqual([3, 3, 2]);
});

test('a retried batch is executed once, and each command receives its own result', () => {
  const { client, submit, apply, respond } = start({}, encodeValue);
  const failing: Command[] = [
    { op: 'cas', path: '/a', from: 0, to: 1 },
    { op: 'put', path: 'invalid path', value: 1 },
  ];
  for (const { body } of sentBy(submit([...puts(3), ...failing, ...puts(3)]))) apply(body);
  const outcomes = respond(client.fire('retry', 250)).flatMap((each): unknown[] => {
    if (each.type === 'reply') return [[each.request, decodeResult(each.result)]];
    return each.type === 'refuse' ? [[each.request, each.error]] : [];
  });
  const written = (version: number) => ({ ok: true, version, index: 1 });
  const expected = [
    ...[1, 2, 3].map(written),
    { reason: 'value-mismatch' },
    'bad-command',
    ...[4, 5, 6].map(written),
  ];
  expect(outcomes).toMatchObject(expected.map((outcome, at) => [at + 1, outcome]));
});

test('commands that were sent separately are retried separately', () => {
  const { client, submit } = start();
  for (let i = 0; i < 4; i++) submit(puts(3));
  expect(sizesOf(client.fire('retry', 250))).toEqual(Array(12).fill(1));
});

test('every command of a batch fails when the batch does', () => {
  const { client, submit, respond } = start();
  expect(errorsOf(respond(submit(puts(8)), () => encodeTextResult('x')))).toEqual(
    Array(8).fill('bad-command'),
  );
  submit(puts(9));
  expect(errorsOf(client.fire('retry', 60_000))).toEqual(Array(9).fill('timeout'));
  expect(errorsOf(respond(submit(puts(40)), () => sessionExpiredResult))).toEqual(
    Array(40).fill('session-expired'),
  );
});

test('the limit on pending requests counts each command of a batch', () => {
  const { submit } = start({ clientRequestsMax: 40 });
  submit(puts(39));
  expect(errorsOf(submit(puts(2)))).toEqual(['busy']);
});
