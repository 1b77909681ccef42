import { expect, test } from 'vitest';
import { maxFaultPhaseMs } from '../faults/schedule.js';
import { formatSeedQuery, parseSeedQuery, type SimulationTask } from './seed-task.js';

const task: SimulationTask = {
  protocol: 'raft',
  nodes: 3,
  steps: 10_000_000,
  until: 160,
  faults: new Set(['crashes', 'freezing']),
  byzantineNodes: 'sampled',
  actions: new Set(['crashes-3']),
  checkpoints: false,
};
const ended = { seed: 7, hash: '68d934d3af820a72' };

function readBack(query: string) {
  const params = new Map(query.split('&').map((field) => field.split('=') as [string, string]));
  return parseSeedQuery((name) => params.get(name) ?? null);
}

test.each([
  ['with selected faults', task],
  ['with no faults', { ...task, faults: new Set<never>(), actions: new Set<string>() }],
  ['with all sampled actions', { ...task, until: maxFaultPhaseMs, actions: null }],
  ['with too many Byzantine nodes', { ...task, byzantineNodes: 'beyond' as const }],
])('formats the parameters of a simulation %s as a query string and parses them back', (_what, asked) => {
  expect(readBack(formatSeedQuery(asked, ended))).toMatchObject({ task: asked, ...ended });
});

test.each([
  ['seed=many', 'seed has to be'],
  ['nodes=17', 'nodes has to be'],
  ['faults=gremlins', 'there is no fault gremlins'],
])('rejects a query with %s and explains why', (wrong, why) => {
  expect(() => readBack(`protocol=raft&nodes=3&steps=100&seed=1&${wrong}`)).toThrow(why);
});
