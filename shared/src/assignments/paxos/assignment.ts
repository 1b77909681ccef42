import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages } from '../harness/faults.js';
import type { AssignmentsText } from '../languages.js';
import { PaxosChecker } from './checker.js';
import { formats } from './formats.js';
import { testAcceptor, testProposer } from './roles.js';
import { PaxosRules } from './rules.js';
import { crashProposer, interleaveProposers, proposeOnce, proposeRandomly } from './schedules.js';

type Test = AssignmentTest<typeof formats>;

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
      nodeCounts: [3, 4, 5],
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
    createRules: (node, nodes) => new PaxosRules(node, nodes, text),
    tests: [
      script('one-proposer', 6, [3, 4, 5], (cluster) => proposeOnce(cluster, text)),
      script('acceptor', 40, [5], (cluster) => testAcceptor(cluster, { restarts: false })),
      script('proposer', 24, [5], testProposer),
      script('competition', 250, [3], interleaveProposers),
      script('proposer-crash', 10, [3, 5], (cluster) => crashProposer(cluster, { restarts: false })),
      ...stages.slice(0, -1),
      script('acceptor-restart', 20, [5], (cluster) => testAcceptor(cluster, { restarts: true })),
      script('proposer-restart', 20, [3, 5], (cluster) => crashProposer(cluster, { restarts: true })),
      ...stages.slice(-1),
    ],
  });
}
