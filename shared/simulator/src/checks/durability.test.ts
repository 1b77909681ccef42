import { type DiskContents, type Effect, emptyDisk, type ProcessEvent } from '@quorate/protocols/core';
import { describe, expect, test } from 'vitest';
import { DurabilityChecker } from './durability.js';

type Step = readonly [event: ProcessEvent<unknown>, ...effects: Effect<unknown>[]];

const start = (disk: DiskContents): ProcessEvent<unknown> => ({ type: 'start', now: 0, disk });
const persisted = (write: number): ProcessEvent<unknown> => ({ type: 'persisted', now: 0, write });
const tick: ProcessEvent<unknown> = { type: 'timeout', now: 0, timer: 'any' };
const set = (write: number, value: unknown): Effect<unknown> => ({
  type: 'persist',
  write,
  ops: [{ kind: 'set', key: 'term', value }],
});
const append = (write: number, ...indexes: number[]): Effect<unknown> => ({
  type: 'persist',
  write,
  ops: indexes.map((index) => ({ kind: 'append', index, value: { term: 1, index } })),
});
const contents = (values: DiskContents['values'], ...indexes: number[]): DiskContents => ({
  values,
  log: indexes.map((index) => ({ index, value: { index, term: 1 } })),
  snapshot: null,
});

/** Returns the checker's complaint about the last step, after asserting that it accepts the earlier ones. */
function verdict(...steps: readonly Step[]): string | null {
  const checker = new DurabilityChecker();
  const found = steps.map(([event, ...effects]) => checker.afterStep('node1', 'server', event, effects));
  expect(found.slice(0, -1).filter((each) => each !== null)).toEqual([]);
  const last = found.at(-1) ?? null;
  if (last !== null) expect(last).toMatchObject({ invariant: 'durability', node: 'node1' });
  return last?.reason ?? null;
}

describe('DurabilityChecker', () => {
  const written: Step[] = [[start(emptyDisk), set(1, 5), append(2, 1, 2)], [persisted(1)]];

  test('accepts the acknowledged writes plus any prefix of the pending ones', () => {
    expect(verdict(...written, [start(contents({ term: 5 }))])).toBeNull();
    expect(verdict(...written, [start(contents({ term: 5 }, 1, 2))])).toBeNull();
  });

  test('reports the loss of an acknowledged write', () => {
    expect(verdict(...written, [start(emptyDisk)])).toBe(
      'the disk of its server holds 0 values, no entries and no snapshot, ' +
        'but 1 values, no entries and no snapshot was durable and 1 writes were pending',
    );
    expect(verdict(...written, [persisted(2)], [start(contents({ term: 5 }))])).toContain('entries 1 to 2');
  });

  test('reports a recovered disk that holds half of a write, data that was never written, or an altered value', () => {
    expect(verdict(...written, [start(contents({ term: 5 }, 1))])).not.toBeNull();
    expect(verdict(...written, [start(contents({ term: 5 }, 1, 2, 3))])).not.toBeNull();
    expect(verdict(...written, [start(contents({ term: 6 }))])).not.toBeNull();
    expect(verdict(...written, [start(contents({ term: 5, vote: 1 }))])).not.toBeNull();
  });

  test('tracks truncation and compaction of the log', () => {
    const cut: Effect<unknown> = {
      type: 'persist',
      write: 3,
      ops: [
        { kind: 'truncateFrom', index: 4 },
        { kind: 'compactTo', index: 1 },
      ],
    };
    const steps: Step[] = [[start(emptyDisk), append(1, 1, 2, 3, 4, 5), cut], [persisted(3)]];
    expect(verdict(...steps, [start(contents({}, 2, 3))])).toBeNull();
    expect(verdict(...steps, [start(contents({}, 1, 2, 3, 4, 5))])).not.toBeNull();
  });

  test('treats a snapshot as durable only once the disk reports that it was stored', () => {
    const snapshot = { index: 2, meta: { term: 1 } };
    const take: Effect<unknown> = {
      type: 'takeSnapshot',
      ...snapshot,
      ops: [{ kind: 'compactTo', index: 2 }],
    };
    const steps: Step[] = [[start(emptyDisk), append(1, 1, 2, 3), take]];
    expect(verdict(...steps, [start(contents({}, 1, 2, 3))])).toBeNull();
    const taken: Step[] = [...steps, [{ type: 'snapshotTaken', now: 0, index: 2 }]];
    expect(verdict(...taken, [start(contents({}, 1, 2, 3))])).not.toBeNull();
    expect(verdict(...taken, [start({ ...contents({}, 3), snapshot })])).toBeNull();

    const install: Effect<unknown> = { type: 'installSnapshot', index: 9, meta: {}, ops: [] };
    const rejected: Step[] = [
      [start(emptyDisk), install],
      [{ type: 'snapshotRejected', now: 0, reason: 'torn' }],
    ];
    expect(verdict(...rejected, [start(emptyDisk)])).toBeNull();
    expect(verdict(...rejected, [start({ ...emptyDisk, snapshot: { index: 9, meta: {} } })])).not.toBeNull();
  });

  test('treats whatever a process recovers from its own disk after a restart as durable', () => {
    const restarted: Step[] = [...written, [start(contents({ term: 5 }, 1, 2))]];
    expect(verdict(...restarted, [tick], [start(contents({ term: 5 }))])).not.toBeNull();
    const checker = new DurabilityChecker();
    checker.afterStep('node1', 'server', start(emptyDisk), [set(1, 5)]);
    checker.afterStep('node1', 'client', persisted(1), []);
    checker.afterStep('node2', 'server', persisted(1), []);
    expect(checker.afterStep('node1', 'server', start(emptyDisk), [])).toBeNull();
  });
});
