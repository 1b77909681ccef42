import { expect, test } from 'vitest';
import { ReportJudge, type Safety } from '../check/index.js';
import { findProtocol } from '../registry.js';
import type { TraceEvent } from '../trace/index.js';
import { faultKinds } from './fault-kinds.js';
import type { Liars } from './liars.js';
import { runSeed, type SeedReport } from './run-seed.js';
import { smallGroup } from './testing/index.js';

const steps = 800;

function run(name: string, nodes: number, seed: number, liars: Liars | 'beyond', faulty: boolean) {
  const found = findProtocol(name);
  if (found === null) throw new Error(`there is ${name}`);
  // Disable the simulator's own checker, which would end the run at the first violation before any node could
  // report it.
  const blind = { rules: [], afterStep: () => null, afterCrash: () => undefined, lies: () => undefined };
  const rules = liars === 'beyond' ? { ...found.rules, createChecker: () => blind } : found.rules;
  const drawOptions = () => found.parseOptions(smallGroup);
  const protocol = {
    ...found,
    rules,
    bears: name === 'pbft' ? { ...found.bears, drawOptions } : found.bears,
  };
  const events: TraceEvent[] = [];
  const faults = new Set(faulty ? faultKinds.filter((kind) => kind !== 'liars') : []);
  const onTrace = (told: readonly TraceEvent[]): void => void events.push(...told);
  const report: SeedReport = runSeed({ protocol, nodes, seed, steps, faults, liars, onTrace });
  const judge = new ReportJudge(rules.ofReports?.(protocol.bears.drawOptions({} as never)) ?? []);
  for (const event of events) judge.take(event, event.wallMs);
  const safety = (...known: string[]): Safety => judge.verdict(new Set(known));
  const proven = new Set(events.flatMap((event) => (event.type === 'evidence' ? [event.signer] : [])));
  return { report, safety, proven };
}

const colluding = (...club: string[]): Liars =>
  new Map(club.map((node) => [node, { strategies: ['colluding'], plan: 3, club }]));
const broken = ({ rules }: Safety): string[] =>
  rules.filter(({ verdict }) => verdict === 'broken').map(({ rule }) => rule);

test.each(['raft', 'pbft', 'paxos'])(
  "%s: correct nodes' trace reports violate no invariant under all faults",
  (name) => {
    for (const seed of [1, 2]) {
      const { report, safety } = run(name, name === 'pbft' ? 4 : 3, seed, new Map(), true);
      expect(report.verdict).toBe('clean');
      const { rules } = safety();
      expect({ seed, broken: rules.filter(({ verdict }) => verdict === 'broken') }).toEqual({
        seed,
        broken: [],
      });
      // Lease reads are reported only if leases are enabled.
      expect(rules.every(({ told, kind }) => told > 0 || kind === 'fresh-reads')).toBe(true);
    }
  },
);

test("PBFT with f known Byzantine nodes: the other nodes' reports violate no invariant", () => {
  const { safety } = run('pbft', 4, 1, colluding('node1'), false);
  expect(broken(safety('node1'))).toEqual([]);
});

test("PBFT with f + 1 colluders: correct nodes' reports show an agreement violation and prove both Byzantine", () => {
  const runs = [1, 2, 3, 4].map((seed) => run('pbft', 4, seed, 'beyond', false));
  // In some seeds one of the colluders never has to equivocate.
  const most = 3;
  const liarsOf = ({ liars }: SeedReport): string[] => Object.keys(liars);
  const known = runs.filter(({ safety, report }) => broken(safety(...liarsOf(report))).includes('agreement'));
  expect(known.length).toBeGreaterThanOrEqual(most);
  expect(runs.filter(({ proven }) => proven.size === 2).length).toBeGreaterThanOrEqual(most);
  for (const { report, proven } of runs) expect(liarsOf(report)).toEqual(expect.arrayContaining([...proven]));
});
