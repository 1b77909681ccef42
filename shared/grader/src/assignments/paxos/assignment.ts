import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages } from '../harness/nemesis.js';
import type { AssignmentsText } from '../languages.js';
import { PaxosChecker } from './checker.js';
import { formats } from './formats.js';
import { testAcceptor, testProposer } from './roles.js';
import { PaxosRules } from './rules.js';
import {
  crashProposer,
  healAfterRetry,
  interleaveProposers,
  isolateProposers,
  proposeRandomly,
  proposeWithoutFaults,
} from './schedules.js';

type Test = AssignmentTest<typeof formats>;

const roleSizes = [3, 4, 5, 6, 7] as const;

export function createPaxosAssignment({ paxos: text, harness }: AssignmentsText): Assignment {
  const { title, summary, statement, hints } = text;
  const script = (
    id: keyof typeof text.tests,
    runs: number,
    nodeCounts: Test['nodeCounts'],
    run: Test['run'],
  ): Test => ({ id, title: text.tests[id], runs, nodeCounts, run });
  const stages = faultStages.slice(1).map(
    ({ id, faults }): Test => ({
      id,
      title: harness.stages[id],
      runs: 40,
      nodeCounts: [2, 3, 4, 5],
      run: (cluster) => proposeRandomly(cluster, faults),
    }),
  );
  return defineAssignment({
    id: 'paxos',
    title,
    summary,
    statement,
    hints,
    formats,
    sampleRequests: [
      { type: 'propose', value: 'pizza' },
      { type: 'propose', value: 'bulgogi' },
    ],
    createChecker: (nodes) => new PaxosChecker(nodes, text),
    createRules: (node, nodes, isLive) => new PaxosRules(node, nodes, text, isLive),
    tests: [
      script('one-proposer', 18, [2, 3, 4, 5, 6, 7], (cluster) => proposeWithoutFaults(cluster, text, 1)),
      script('acceptor', 120, [3, 5], (cluster) => testAcceptor(cluster, text, { restarts: false })),
      script('proposer', 600, roleSizes, (cluster) => testProposer(cluster, text, { restarts: false })),
      script('two-proposers', 30, [3, 4], (cluster) => proposeWithoutFaults(cluster, text, 2)),
      script('competition', 100, [3], interleaveProposers),
      script('proposer-crash', 24, [3, 5], crashProposer),
      ...stages.slice(0, -1),
      script('long-outage', 2, [3], (cluster) => isolateProposers(cluster, text)),
      script('late-recovery', 1, [3], healAfterRetry),
      script('acceptor-restart', 120, [3, 5], (cluster) => testAcceptor(cluster, text, { restarts: true })),
      script('proposer-restart', 600, roleSizes, (cluster) =>
        testProposer(cluster, text, { restarts: true }),
      ),
      ...stages.slice(-1),
    ],
  });
}
