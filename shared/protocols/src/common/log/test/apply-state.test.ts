import { expect, test } from 'vitest';
import type { Effect } from '../../../core/index.js';
import {
  appendEntry,
  commitEntries,
  completeSnapshot,
  createLog,
  createLogApplyProgress,
  type Log,
  recordAppliedEntries,
  requestSnapshotIfDue,
} from '../index.js';

/** Creates a server whose log has `entries` entries of `bytes` bytes each. */
function createServer(entries: number, bytes = 100) {
  const log: Log<string, string> = createLog('');
  for (let index = 1; index <= entries; index++) appendEntry(log, `e${index}`, 1, bytes);
  const state = createLogApplyProgress<string>();
  const effects: Effect<string>[] = [];
  const step = { state, now: 0, effects };
  return {
    state,
    effects,
    commit: (upTo: number) =>
      commitEntries(step, log, upTo, (entry) => ({ epoch: 1, command: new TextEncoder().encode(entry) })),
    execute(upTo: number) {
      recordAppliedEntries(state, log, [{ index: upTo, result: new Uint8Array() }]);
      effects.length = 0;
      requestSnapshotIfDue(step, log, 4, 1, (index, compactedIndex) => `${index} behind ${compactedIndex}`);
      return effects;
    },
  };
}

test('a server passes each committed entry to the store once, in order', () => {
  const { effects, commit } = createServer(3);
  commit(2);
  commit(1);
  commit(3);
  const given = effects.map((effect) =>
    effect.type === 'commit' ? effect.entries.map(({ index }) => index) : [],
  );
  expect(given).toEqual([[1, 2], [3]]);
});

test('a server takes a snapshot once enough entries are applied and the store has caught up', () => {
  const { state, commit, execute } = createServer(9);
  commit(5);
  expect(execute(3)).toEqual([]);
  expect(execute(4)).toEqual([]);
  const ops = [{ kind: 'compactTo', index: 4 }];
  expect(execute(5)).toEqual([{ type: 'takeSnapshot', index: 5, meta: '5 behind 4', ops }]);
  commit(9);
  expect(execute(9)).toEqual([]);
  expect(completeSnapshot(state)).toBe('5 behind 4');
  expect(execute(9)).toHaveLength(1);
});

test('a server with large log entries takes a snapshot after fewer entries', () => {
  const { commit, execute } = createServer(2, 8 * 1024 * 1024);
  commit(1);
  expect(execute(1)).toEqual([]);
  commit(2);
  expect(execute(2)).toMatchObject([{ type: 'takeSnapshot', meta: '2 behind 2' }]);
});
