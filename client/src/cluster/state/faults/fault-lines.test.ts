import { type FaultInput, parseFault } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { groupFaultsForDisplay } from './fault-lines.js';
import { createPartitionFaults } from './partition-faults.js';

const shown = (...faults: readonly FaultInput[]): readonly string[] =>
  groupFaultsForDisplay(
    faults.map((fault, i) => ({ id: `${i}`, fault: parseFault(fault), affectedCount: 1 })),
  ).map((line) =>
    'from' in line
      ? `${line.fault.kind} ${line.from.join('')} ${line.isBidirectional ? '↔' : '→'} ${line.to.join('')} ${line.affectedCount}`
      : `clock ${line.fault.node}`,
  );

test('summarises the many cut links of a network partition in a few list items', () => {
  expect(shown(...createPartitionFaults(['a', 'b'], ['c', 'd', 'e'], ['v', 'w', 'x', 'y', 'z']))).toEqual([
    'cut ab ↔ cde 12',
    'cut vwy → ab 6',
    'cut xz → cde 6',
  ]);
});

test('displays faults of a different kind, strength or direction as separate list items', () => {
  expect(
    shown(
      { kind: 'delay', from: 'a', to: '*', ms: 10 },
      { kind: 'delay', from: 'b', to: '*', ms: 20 },
      { kind: 'cut', from: 'a', to: 'b' },
      { kind: 'clock', node: 'a', rate: 0.5 },
    ),
  ).toEqual(['delay a → * 1', 'delay b → * 1', 'cut a → b 1', 'clock a']);
});
