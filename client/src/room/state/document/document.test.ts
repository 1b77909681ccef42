import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { createRunEntry } from '../../../../testing/room/fixtures.js';
import {
  createRoomDocument,
  findActiveRunForNode,
  maxRunsInDocument,
  type RunEntry,
  RunEntrySchema,
  updateRun,
  upsertRun,
} from './document.js';

const host = 'a'.repeat(26);
const fresh = createRoomDocument('maple-otter-42', host, 1000);

const run = (id: string, running: boolean): RunEntry => createRunEntry(id, [host], { running });

const ada = 'b'.repeat(26);

describe('a run that covers the whole room', () => {
  const runs = [run('one', false), run('two', true), run('three', false)];

  test('every node takes part in the newest active run', () => {
    for (const node of [host, ada]) expect(findActiveRunForNode({ ...fresh, runs }, node)?.id).toBe('two');
    expect(findActiveRunForNode({ ...fresh, runs: [run('one', false)] }, host)).toBeNull();
    expect(findActiveRunForNode(null, host)).toBeNull();
  });
});

describe('the list of runs', () => {
  test('updates only the given run', () => {
    const runs = updateRun([run('one', true), run('two', true)], 'two', { paused: true });
    expect(runs.map((entry) => entry.paused)).toEqual([false, true]);
  });

  test('evicts the oldest stopped run when the list is full, and keeps active ones', () => {
    const many = Array.from({ length: maxRunsInDocument }, (_, i) => run(`run${i}`, i === 0));
    const runs = upsertRun(many, run('new', true));
    expect(runs).toHaveLength(maxRunsInDocument);
    expect(runs.map((entry) => entry.id)).toContain('run0');
    expect(runs.map((entry) => entry.id)).not.toContain('run1');
    expect(upsertRun(runs, { ...run('new', true), paused: true }).at(-1)?.paused).toBe(true);
  });
});

test('rejects a run of an unknown protocol with a message that names it', () => {
  const { issues } = v.safeParse(RunEntrySchema.entries.protocol, 'epaxos');
  expect(issues?.[0].message).toBe('this version of Quorate has no protocol named "epaxos"');
});
