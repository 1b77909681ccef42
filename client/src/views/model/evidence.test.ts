import { expect, test } from 'vitest';
import type { SignedEvidence } from '../../api/types.js';
import { accusedOf, placeOf, rowsOf } from './evidence.js';

const statement = (body: SignedEvidence['statements'][0]['says']['body']) => ({
  bytes: '',
  signature: '',
  from: 'b',
  says: { instance: 'server', statement: 'pre-prepare', body },
});

test('compares two signed statements field by field and marks the differences', () => {
  const both = {
    kind: 'signed',
    run: 'r',
    slot: 'pre-prepare 0/7',
    sender: 'a',
    publicKey: '',
    statements: [statement({ view: 0, digest: 'x' }), statement({ view: 0, digest: 'y', more: [1] })],
    foundBy: 'b',
    atMs: 0,
  } as const;
  expect(rowsOf(both)).toEqual([
    { name: 'view', values: ['0', '0'], differs: false },
    { name: 'digest', values: ['x', 'y'], differs: true },
    { name: 'more', values: ['', '[1]'], differs: true },
  ]);
});

test('shows unsigned claims as one row with what each node received', () => {
  const hearings = [
    { by: 'b', what: 'x' },
    { by: 'c', what: 'y' },
  ] as const;
  const rows = rowsOf({ kind: 'unsigned', run: 'r', slot: 'vote 3', sender: 'a', hearings, atMs: 0 });
  expect(rows).toEqual([{ name: '', values: ['x', 'y'], differs: true }]);
});

test('lists each accused node once and ignores unsigned claims when there is signed evidence', () => {
  const word = { kind: 'unsigned', run: 'r', slot: 'vote 3', atMs: 0 } as const;
  const hearings = [
    { by: 'b', what: 'x' },
    { by: 'c', what: 'y' },
  ] as const;
  const against = (sender: string) => ({ ...word, sender, hearings });
  expect(accusedOf([])).toEqual({ kind: 'unsigned', nodes: [] });
  expect(accusedOf([against('a'), against('a'), against('d')])).toEqual({
    kind: 'unsigned',
    nodes: ['a', 'd'],
  });
  const signed = {
    ...word,
    kind: 'signed',
    sender: 'e',
    publicKey: '',
    statements: [statement({}), statement({})],
    foundBy: 'b',
  } as const;
  expect(accusedOf([against('a'), signed, signed])).toEqual({ kind: 'signed', nodes: ['e'] });
});

test('parses an evidence slot into its kind and numbers', () => {
  expect(placeOf('pre-prepare 2/17')).toEqual({ kind: 'pre-prepare', a: 2, b: 17 });
  expect(placeOf('vote 3')).toEqual({ kind: 'vote', a: 3, b: 0 });
});
