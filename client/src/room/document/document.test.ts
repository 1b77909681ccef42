import { describe, expect, test } from 'vitest';
import { maxGroups } from '../../api/plan-groups.js';
import { createRunEntry } from '../testing/run-entry.js';
import {
  activeRuns,
  createDocument,
  findActiveRun,
  maxRuns,
  type RunEntry,
  runInView,
  runOfNode,
  updateRun,
  withRun,
} from './document.js';

const host = 'a'.repeat(26);
const fresh = createDocument('maple-otter-42', host, 1000);

const run = (id: string, running: boolean): RunEntry => createRunEntry(id, [host], { running });

const [ada, jun, leo] = ['b', 'c', 'd'].map((letter) => letter.repeat(26)) as [string, string, string];

/** Creates a group with these nodes. */
function group(number: number, servers: string[], running = true): RunEntry {
  return { ...run(`group${number}`, running), group: number, voters: servers, servers };
}

describe('a room-wide run', () => {
  const runs = [run('one', false), run('two', true), run('three', false)];

  test('assigns every node to the newest active run', () => {
    for (const node of [host, ada]) expect(runOfNode({ ...fresh, runs }, node)?.id).toBe('two');
    expect(runOfNode({ ...fresh, runs: [run('one', false)] }, host)).toBeNull();
    expect(runOfNode(null, host)).toBeNull();
  });

  test('stays in view regardless of the selected run', () => {
    for (const picked of [null, 'two', 'three', 'none'])
      expect(runInView({ ...fresh, runs }, ada, picked)?.id).toBe('two');
  });
});

describe('groups', () => {
  const runs = [group(2, [ada, jun]), group(1, [host]), group(3, [leo], false)];
  const document = { ...fresh, runs };

  test('lists active groups in order of their numbers', () => {
    expect(activeRuns(document).map(({ id }) => id)).toEqual(['group1', 'group2']);
    expect(findActiveRun(document, 'group2')?.group).toBe(2);
    expect(findActiveRun(document, 'group3')).toBeNull();
    expect(maxRuns).toBeGreaterThan(maxGroups);
  });

  test('assigns each node to its own group and other nodes to none', () => {
    expect(runOfNode(document, host)?.id).toBe('group1');
    expect(runOfNode(document, jun)?.id).toBe('group2');
    expect(runOfNode(document, leo)).toBeNull();
  });

  test("shows a node's own group unless another active group is selected", () => {
    expect(runInView(document, jun, null)?.id).toBe('group2');
    expect(runInView(document, jun, 'group1')?.id).toBe('group1');
    expect(runInView(document, jun, 'group3')?.id).toBe('group2');
    expect(runInView(document, leo, null)?.id).toBe('group1');
    expect(runInView(document, leo, 'group2')?.id).toBe('group2');
  });
});

describe('the list of runs', () => {
  test('updates only the given run', () => {
    const runs = updateRun([run('one', true), run('two', true)], 'two', { paused: true });
    expect(runs.map((entry) => entry.paused)).toEqual([false, true]);
  });

  test('evicts the oldest stopped run and keeps active ones', () => {
    const many = Array.from({ length: maxRuns }, (_, i) => run(`run${i}`, i === 0));
    const runs = withRun(many, run('new', true));
    expect(runs).toHaveLength(maxRuns);
    expect(runs.map((entry) => entry.id)).toContain('run0');
    expect(runs.map((entry) => entry.id)).not.toContain('run1');
    expect(withRun(runs, { ...run('new', true), paused: true }).at(-1)?.paused).toBe(true);
  });
});
