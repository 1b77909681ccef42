// @module-tag seeded

import type { Signed } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { pbft } from '@quorate/protocols/pbft';
import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeStatement, encodeStatement, parseEvidence } from './index.js';

const voters = ['a', 'b', 'c', 'd'];
const scope = { room: 'room', run: 'run', protocol: pbft, voters };

const prePrepare = (digest: string, signer = 'a', sequence = 1): Signed<unknown> => ({
  signer,
  instance: 'server',
  statement: 'pre-prepare',
  body: { view: 0, sequence, digest: digest.repeat(64) },
  signature: null,
});
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString('hex');
const part = (statement: Signed<unknown>, room = 'room', run = 'run') => ({
  bytes: hex(encodeStatement(room, run, statement)),
  signature: '00',
  from: 'b',
});
type Part = ReturnType<typeof part>;
const event = (first: Part, second: Part) =>
  ({
    type: 'evidence',
    signer: 'a',
    publicKey: '0102',
    slot: 'pre-prepare 0/1',
    statements: [first, second],
  }) as const;

describe('parseEvidence', () => {
  it('decodes two conflicting signed statements and the data needed to verify their signatures', () => {
    const read = parseEvidence(event(part(prePrepare('0')), part(prePrepare('1'))), scope);
    expect(read).toMatchObject({ signer: 'a', publicKey: Uint8Array.of(1, 2), slot: 'pre-prepare 0/1' });
    expect(read?.statements.map(({ decoded }) => decoded)).toEqual([prePrepare('0'), prePrepare('1')]);
    expect(read?.statements[0].bytes).toEqual(encodeStatement('room', 'run', prePrepare('0')));
  });

  it.each<[string, Part, Part]>([
    ['two identical statements', part(prePrepare('0')), part(prePrepare('0'))],
    ['statements for different slots', part(prePrepare('0')), part(prePrepare('1', 'a', 2))],
    ['different signers', part(prePrepare('0')), part(prePrepare('1', 'b'))],
    ['a statement from another room', part(prePrepare('0')), part(prePrepare('1'), 'elsewhere')],
    ['a statement from another run', part(prePrepare('0')), part(prePrepare('1'), 'room', 'earlier')],
    ['different statement types', part(prePrepare('0')), part({ ...prePrepare('1'), statement: 'prepare' })],
    ['an undecodable statement', part(prePrepare('0')), { ...part(prePrepare('1')), bytes: '00' }],
  ])('returns null for evidence with %s', (_what, first, second) => {
    expect(parseEvidence(event(first, second), scope)).toBeNull();
  });
});

describe('decodeStatement', () => {
  it('returns null for arbitrary bytes and never throws', () => {
    fc.assert(
      fc.property(fc.uint8Array({ maxLength: 200 }), (bytes) => {
        expect(decodeStatement(bytes, 'room', 'run')).toBeNull();
      }),
    );
  });

  it('accepts exactly an instance, a signer and a statement type that are strings, followed by a body', () => {
    const decode = (...fields: unknown[]) =>
      decodeStatement(encodeValue(['room', 'run', ...fields]), 'room', 'run');
    const fields: unknown[] = ['server', 'a', 'prepare', 7];
    expect(decode(...fields)).toEqual({
      instance: 'server',
      signer: 'a',
      statement: 'prepare',
      body: 7,
      signature: null,
    });
    expect([decode(...fields.slice(0, 3)), decode(...fields, 8)]).toEqual([null, null]);
    for (const at of [0, 1, 2])
      for (const other of [null, 1, ['a'], { a: 1 }]) expect(decode(...fields.with(at, other))).toBeNull();
  });
});
