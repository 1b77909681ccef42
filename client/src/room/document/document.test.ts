import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { createRunEntry } from '../../../testing/room/run-entry.js';
import { maxGroups } from '../../api/plan-groups.js';
import {
  createRoomDocument,
  findActiveRun,
  findActiveRunForNode,
  findDisplayedRun,
  listActiveRuns,
  maxRunsInDocument,
  type RunEntry,
  RunEntrySchema,
  updateRun,
  upsertRun,
} from './document.js';

const host = 'a'.repeat(26);
const fresh = createRoomDocument('maple-otter-42', host, 1000);

const run = (id: string, running: boolean): RunEntry => createRunEntry(id, [host], { running });

const [ada, jun, leo] = ['b', 'c', 'd'].map((letter) => letter.repeat(26)) as [string, string, string];

/** Creates a group with these nodes. */
function group(number: number, servers: string[], running = true): RunEntry {
  return { ...run(`group${number}`, running), group: number, voters: servers, servers };
}

describe('a run that covers the whole room', () => {
  const runs = [run('one', false), run('two', true), run('three', false)];

  test('every node takes part in the newest active run', () => {
    for (const node of [host, ada]) expect(findActiveRunForNode({ ...fresh, runs }, node)?.id).toBe('two');
    expect(findActiveRunForNode({ ...fresh, runs: [run('one', false)] }, host)).toBeNull();
    expect(findActiveRunForNode(null, host)).toBeNull();
  });

  test('is displayed even if the tab has selected another run id', () => {
    for (const picked of [null, 'two', 'three', 'none'])
      expect(findDisplayedRun({ ...fresh, runs }, ada, picked)?.id).toBe('two');
  });
});

describe('groups', () => {
  const runs = [group(2, [ada, jun]), group(1, [host]), group(3, [leo], false)];
  const document = { ...fresh, runs };

  test('lists active groups in order of their numbers', () => {
    expect(listActiveRuns(document).map(({ id }) => id)).toEqual(['group1', 'group2']);
    expect(findActiveRun(document, 'group2')?.group).toBe(2);
    expect(findActiveRun(document, 'group3')).toBeNull();
    expect(maxRunsInDocument).toBeGreaterThan(maxGroups);
  });

  test('assigns a node to the group that lists it, and to no run if none does', () => {
    expect(findActiveRunForNode(document, host)?.id).toBe('group1');
    expect(findActiveRunForNode(document, jun)?.id).toBe('group2');
    expect(findActiveRunForNode(document, leo)).toBeNull();
  });

  test("displays a node's own group unless the user has selected another active group", () => {
    expect(findDisplayedRun(document, jun, null)?.id).toBe('group2');
    expect(findDisplayedRun(document, jun, 'group1')?.id).toBe('group1');
    expect(findDisplayedRun(document, jun, 'group3')?.id).toBe('group2');
    expect(findDisplayedRun(document, leo, null)?.id).toBe('group1');
    expect(findDisplayedRun(document, leo, 'group2')?.id).toBe('group2');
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

test('reads a run that 1.0 paused for a built-in poll', () => {
  const stored = { ...createRunEntry('one', [host]), paused: true, stoppedAt: 'poll' };
  expect(v.parse(RunEntrySchema, stored)).toMatchObject({ paused: true, stoppedAt: null });
});
