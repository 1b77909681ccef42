import { expect, test } from 'vitest';
import {
  encodeConnectRequest,
  encodeCreateRequest,
  encodeSetDataRequest,
  MessageFramer,
  parseReplyHeader,
} from './zookeeper-wire.js';

/** Parses hexadecimal bytes, ignoring spaces. */
const bytes = (hex: string): Buffer => Buffer.from(hex.replaceAll(' ', ''), 'hex');

test('encodes a connect request with no last zxid, session ID or password', () => {
  const password = `00000010 ${'00'.repeat(16)}`;
  expect(encodeConnectRequest(40_000)).toEqual(
    bytes(`0000002c 00000000 0000000000000000 00009c40 0000000000000000 ${password}`),
  );
});

test('encodes a create request for an empty persistent znode with an open ACL', () => {
  const world = '0000001f 00000005 776f726c64 00000006 616e796f6e65';
  expect(encodeCreateRequest(7, '/a')).toEqual(
    bytes(`00000031 00000007 00000001 00000002 2f61 00000000 00000001 ${world} 00000000`),
  );
});

test('encodes a setData request that matches any version', () => {
  expect(encodeSetDataRequest(8, '/a', 'v')).toEqual(
    bytes('00000017 00000008 00000005 00000002 2f61 00000001 76 ffffffff'),
  );
});

test('parses the request ID and error code of a response', () => {
  expect(parseReplyHeader(bytes('00000007 0000000100000002 ffffff92'))).toEqual({ xid: 7, error: -110 });
});

test('reassembles messages wherever the stream is split', () => {
  const stream = bytes('00000002 aabb 00000000 00000001 cc');
  const expected = [bytes('aabb'), bytes(''), bytes('cc')];
  for (let cut = 0; cut <= stream.length; cut += 1) {
    const messages = new MessageFramer();
    const taken = [...messages.take(stream.subarray(0, cut)), ...messages.take(stream.subarray(cut))];
    expect(taken).toEqual(expected);
  }
});
