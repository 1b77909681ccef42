import { expect, test } from 'vitest';
import { listMutants } from '../../mutants/index.js';
import { loadRoomMutants } from '../room-fuzzer.js';
import { sampleMutants, selectMutants } from './mutants.js';

const all = listMutants(await loadRoomMutants());

test('selects mutants by ID and by set', () => {
  const [first, ...others] = selectMutants(all, ['raft/vote-twice', 'room']);
  expect(first?.name).toBe('vote-twice');
  expect(new Set(others.map(({ set }) => set))).toEqual(new Set(['room']));
});

test('lists the alternatives to an unknown name', () => {
  expect(() => selectMutants(all, ['raft/vote-thrice'])).toThrow(/Available: raft\/vote-twice, /);
  expect(() => selectMutants(all, ['vote-twice'])).toThrow(/Available: raft, .*detector, room\./);
});

test('samples mutants that each depend on a different single invariant', () => {
  const sample = sampleMutants(selectMutants(all, []));
  expect(sample.length).toBeGreaterThan(50);
  expect(sample.filter(({ foundBy }) => foundBy.length !== 1)).toEqual([]);
  expect(new Set(sample.flatMap(({ foundBy }) => foundBy)).size).toBe(sample.length);
});
