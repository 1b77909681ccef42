import { encodeValue } from '@quorate/protocols/encoding';
import {
  decodeTraceEvents,
  deflate,
  MemberJoinedSchema,
  TicketSchema,
  traceCompressionDictionary,
} from '@quorate/runtime/wire';
import * as v from 'valibot';
import { expect, test, vi } from 'vitest';
import { createFakeTicket } from '../../testing/net/virtual-identity.js';
import { createTabRecord } from '../../testing/room/fixtures.js';
import { readTraceMessage } from './observation/trace/trace-messages.js';
import {
  controlPlaneVersion,
  decodeControlMessage,
  parseControlMessage,
} from './transport/control-plane/messages.js';

const id = 'a'.repeat(26);
const encodePadded = (message: object) =>
  encodeValue([controlPlaneVersion, { ...message, padding: 'x'.repeat(1_000) }]);
const createChunk = (bytes: number) => [id, 1, 1, 0, new Uint8Array(bytes), null];

test('stops validating a control message at its first invalid item', () => {
  const read = vi.fn();
  const tabs = Array(100).fill(Object.defineProperty({}, 'origin', { get: read }));
  expect(() => parseControlMessage([controlPlaneVersion, { type: 'sync', document: null, tabs }])).toThrow(
    'tabs.0.origin',
  );
  expect(read).toHaveBeenCalledOnce();
});

test('copies decoded byte arrays, so that they do not keep the whole received frame in memory', () => {
  const tab = createTabRecord(id, { publicKey: new Uint8Array(32) });
  expect(decodeControlMessage(encodePadded({ type: 'tab', tab }))).toHaveProperty(
    'tab.publicKey.buffer.byteLength',
    32,
  );
  const response = readTraceMessage(encodePadded({ type: 'chunks', chunks: [createChunk(9)] }));
  expect(response).toHaveProperty('chunks.0.chunk.essential.buffer.byteLength', 9);
});

test('rejects a trace response that continues after it has reached its size limit', () => {
  const chunks = Array(20).fill(createChunk(4_000));
  expect(readTraceMessage(encodePadded({ type: 'chunks', chunks }))).toMatchObject({ code: 'oversized' });
});

test('rejects compressed trace events that inflate to a hundred times their size', () => {
  const bomb = deflate(encodeValue(Array(60_000).fill({})), traceCompressionDictionary);
  expect(() => decodeTraceEvents(bomb, 1e6)).toThrow('when inflated');
});

test('accepts a member whose name is invalid in this browser', () => {
  expect(v.parse(MemberJoinedSchema, { nodeId: id, name: '\u0301', watch: false, admittedMs: 1 }).name).toBe(
    '?',
  );
});

test('leaves a signed ticket unchanged even if its name is invalid in this browser', () => {
  const ticket = createFakeTicket(id, { name: '\u0301' });
  expect(v.parse(TicketSchema, ticket)).toEqual(ticket);
});
