import {
  chooseSessionId,
  decodeAnswer,
  decodeBatchResults,
  encodeBatch,
  encodeEnvelope,
  maxCommandsPerBatch,
} from '@quorate/protocols/commands';
import { encodeValue } from '@quorate/protocols/encoding';
import { expect, test } from 'vitest';
import { describeEntry, extractChatMessageFromEntry } from './entry-contents.js';
import { createStore } from './store.js';

const session = chooseSessionId(1, 1);
const put = encodeValue({ op: 'put', path: '/a', value: 1 });
const toEntry = (operation: Uint8Array, sequence = 1): Uint8Array =>
  encodeEnvelope({ client: 'ada', session, sequence, firstUnanswered: 1, operation });

test.each([
  ['a list', encodeValue({ op: 'list', path: '/' })],
  ['a chat message', encodeValue({ op: 'put', path: '/chat/ada', value: 1 })],
  ['a batch', encodeBatch([put, put])],
  ['garbage', Uint8Array.of(0xc1)],
])('rejects %s inside a batch, and executes the other commands', (_, operation) => {
  const batch = encodeBatch([put, operation, put]);
  const entry = toEntry(batch);
  const bytes = createStore().apply(1, entry);
  const answer = decodeAnswer(bytes);
  expect(answer.kind === 'result' && decodeBatchResults(batch, answer.result).map(Boolean)).toEqual([
    true,
    false,
    true,
  ]);
  expect(extractChatMessageFromEntry(1, entry, bytes)).toBeNull();
  expect(describeEntry(toEntry(encodeBatch([operation, put])))?.text).toBe('[2] put /a 1, …');
});

test.each([[[]], [[put, 1]], ['put'], [Array(maxCommandsPerBatch + 1).fill(put)]])(
  'rejects malformed batch %#',
  (operations) => {
    expect(decodeAnswer(createStore().apply(1, toEntry(encodeValue(['batch', operations])))).kind).toBe(
      'bad-command',
    );
  },
);

test('a retry of a batch after a snapshot receives the same answer', () => {
  const [store, restored] = [createStore(), createStore()];
  const entry = toEntry(encodeBatch([put, put]));
  const answer = store.apply(1, entry);
  restored.restore(store.snapshot());
  expect(restored.apply(2, entry)).toEqual(answer);
});

test('a batch is displayed as its size and its first command', () => {
  expect(describeEntry(toEntry(encodeBatch([put, put])))).toMatchObject({
    author: 'ada',
    text: '[2] put /a 1, …',
  });
});

test('repeats the large answer of a batch for a retry, but not for a small command with its sequence number', () => {
  const store = createStore();
  store.apply(1, toEntry(encodeValue({ op: 'put', path: '/a', value: 'x'.repeat(16_380) })));
  const failing = encodeValue({ op: 'cas', path: '/a', from: 0, to: 1 });
  const batch = toEntry(encodeBatch(Array(maxCommandsPerBatch).fill(failing)), 2);
  const answer = store.apply(2, batch);
  expect(answer.length).toBeGreaterThan(500_000);
  expect(store.apply(3, batch)).toEqual(answer);
  expect(decodeAnswer(store.apply(4, toEntry(put, 2))).kind).toBe('bad-command');
});
