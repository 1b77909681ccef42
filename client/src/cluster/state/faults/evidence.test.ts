import { expect, test } from 'vitest';
import type { SignedEvidence } from '../../../api/types.js';
import { buildEvidenceRows, getAccusedNodes, parseEquivocationPosition } from './evidence.js';

const statement = (body: SignedEvidence['statements'][0]['decoded']['body']) => ({
  bytes: '',
  signature: '',
  from: 'b',
  decoded: { instance: 'server', statement: 'pre-prepare', body },
});

test('compares two conflicting signed messages field by field and marks the differences', () => {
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
  expect(buildEvidenceRows(both)).toEqual([
    { name: 'view', values: ['0', '0'], differs: false },
    { name: 'digest', values: ['x', 'y'], differs: true },
    { name: 'more', values: ['', '[1]'], differs: true },
  ]);
});

test('shows unsigned evidence of equivocation as one row with the value that each node says it received', () => {
  const claims = [
    { reportedBy: 'b', value: 'x' },
    { reportedBy: 'c', value: 'y' },
  ] as const;
  const rows = buildEvidenceRows({
    kind: 'unsigned',
    run: 'r',
    slot: 'vote 3',
    sender: 'a',
    claims,
    atMs: 0,
  });
  expect(rows).toEqual([{ name: '', values: ['x', 'y'], differs: true }]);
});

test('lists each accused node once, preferring signed evidence to unsigned claims', () => {
  const claim = { kind: 'unsigned', run: 'r', slot: 'vote 3', atMs: 0 } as const;
  const claims = [
    { reportedBy: 'b', value: 'x' },
    { reportedBy: 'c', value: 'y' },
  ] as const;
  const against = (sender: string) => ({ ...claim, sender, claims });
  expect(getAccusedNodes([])).toEqual({ kind: 'unsigned', nodes: [] });
  expect(getAccusedNodes([against('a'), against('a'), against('d')])).toEqual({
    kind: 'unsigned',
    nodes: ['a', 'd'],
  });
  const signed = {
    ...claim,
    kind: 'signed',
    sender: 'e',
    publicKey: '',
    statements: [statement({}), statement({})],
    foundBy: 'b',
  } as const;
  expect(getAccusedNodes([against('a'), signed, signed])).toEqual({ kind: 'signed', nodes: ['e'] });
});

test('parses a label such as `prepare 0/6` into a message kind and two numbers', () => {
  expect(parseEquivocationPosition('pre-prepare 2/17')).toEqual({ kind: 'pre-prepare', a: 2, b: 17 });
  expect(parseEquivocationPosition('vote 3')).toEqual({ kind: 'vote', a: 3, b: 0 });
});
