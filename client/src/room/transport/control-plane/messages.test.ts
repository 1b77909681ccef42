import { maxCounter } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { describe, expect, test } from 'vitest';
import { createTabRecord, signBroadcast } from '../../../../testing/room/fixtures.js';
import type { SignedDocument } from '../../state/document/signed.js';
import {
  type ControlMessage,
  ControlMessageError,
  controlPlaneVersion,
  decodeControlMessage,
  encodeControlMessage,
} from './messages.js';

const host = 'a'.repeat(26);
const document: SignedDocument = {
  coHostList: new Uint8Array(40).fill(1),
  coHostListSignature: new Uint8Array(64).fill(2),
  body: new Uint8Array(100).fill(3),
  key: new Uint8Array(32).fill(4),
  signature: new Uint8Array(64).fill(5),
};
const tab = createTabRecord(host);
const command = { type: 'command', id: 1, command: { type: 'node', action: 'crash' } } as const;
const tooMuch = maxCounter + 1;

describe('control messages', () => {
  const messages: readonly ControlMessage[] = [
    { type: 'hello', document, tab },
    { type: 'hello', document: null, tab },
    command,
    { type: 'requestSummaries' },
    { type: 'digest', document: 3, tabs: [0xffff_ffff] },
    {
      type: 'sync',
      document,
      tabs: [signBroadcast('room', tab.publicKey, { type: 'tab', tab }, { origin: host })],
      requestedBuckets: [true],
    },
    { type: 'overlay', message: { type: 'keepalive' } },
    { type: 'commandReply', id: 1, error: { code: 'not-host', message: 'Only the host may order that.' } },
    { type: 'summary', events: [{ type: 'stopped' }], faultCounts: { 'fault-1': 3 } },
    { type: 'proofs', events: [{ type: 'evidence' }] },
  ];

  test.each(messages)('round-trips a $type message', (message) => {
    expect(decodeControlMessage(encodeControlMessage(message))).toEqual(message);
  });

  test('rejects a message from another version of the application, with an error that says which tab to reload', () => {
    expect(() => decodeControlMessage(encodeValue([controlPlaneVersion + 1, messages[2]]))).toThrow(
      `version ${controlPlaneVersion}; reload the older tab`,
    );
  });

  test.each([
    ['no message', 'hello'],
    ['an unknown type', { type: 'explode' }],
    ['an invalid remote command', { ...command, command: { type: 'node', action: 'melt' } }],
    [
      'a document with half a signature',
      { type: 'document', document: { ...document, signature: new Uint8Array(32) } },
    ],
    ['an unsigned document', { type: 'document', document: { version: 1 } }],
    ['too many events', { type: 'summary', events: new Array(5000).fill(null), faultCounts: {} }],
  ])('rejects %s', (_, message) => {
    expect(() => decodeControlMessage(encodeValue([controlPlaneVersion, message]))).toThrow(
      ControlMessageError,
    );
  });

  test.each([
    ['a stamp', { type: 'tab', tab: { ...tab, stamp: tooMuch } }],
    ['a stamp in a hello', { ...messages[1], tab: { ...tab, stamp: tooMuch } }],
    ['an admission time', { type: 'tab', tab: { ...tab, ticket: { ...tab.ticket, admittedMs: 2 ** 53 } } }],
    ['a command id', { ...command, id: tooMuch }],
    ['a reply id', { type: 'commandReply', id: tooMuch, error: null }],
    ['a document digest', { ...messages[4], document: tooMuch }],
    ['a data channel id', { type: 'nodeChannel', id: tooMuch }],
    ['a fault count', { type: 'summary', events: [], faultCounts: { f: tooMuch } }],
  ])('rejects a message in which %s exceeds the maximum allowed integer', (_, message) => {
    expect(() => decodeControlMessage(encodeValue([controlPlaneVersion, message]))).toThrow(
      ControlMessageError,
    );
  });
});
