import { type Assignment, createTestFactory, defineAssignment } from '../harness/assignment.js';
import { faultStages } from '../harness/nemesis.js';
import type { AssignmentsText } from '../languages.js';
import { PaxosChecker } from './checker.js';
import { formats, type PaxosCluster } from './formats.js';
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

type Script = (cluster: PaxosCluster) => void;

const roleSizes = [3, 4, 5, 6, 7] as const;

export function createPaxosAssignment({ paxos: text, harness }: AssignmentsText): Assignment {
  const titles = { ...harness.stages, ...text.tests };
  const test = createTestFactory(titles, (cluster: PaxosCluster, script: Script) => script(cluster));
  const stages = faultStages
    .slice(1)
    .map(({ id, faults }) => test(id, 40, [2, 3, 4, 5], (cluster) => proposeRandomly(cluster, faults)));
  return defineAssignment(text, {
    id: 'paxos',
    formats,
    sampleRequests: [
      { type: 'propose', value: 'pizza' },
      { type: 'propose', value: 'bulgogi' },
    ],
    createChecker: (nodes) => new PaxosChecker(nodes, text),
    createRules: (node, nodes, isLive) => new PaxosRules(node, nodes, text, isLive),
    tests: [
      test('one-proposer', 18, [2, 3, 4, 5, 6, 7], (cluster) => proposeWithoutFaults(cluster, text, 1)),
      test('acceptor', 120, [3, 5], (cluster) => testAcceptor(cluster, text, { restarts: false })),
      test('proposer', 600, roleSizes, (cluster) => testProposer(cluster, text, { restarts: false })),
      test('two-proposers', 30, [3, 4], (cluster) => proposeWithoutFaults(cluster, text, 2)),
      test('competition', 100, [3], interleaveProposers),
      test('proposer-crash', 24, [3, 5], crashProposer),
      ...stages.slice(0, -1),
      test('long-outage', 2, [3], (cluster) => isolateProposers(cluster, text)),
      test('late-recovery', 1, [3], healAfterRetry),
      test('acceptor-restart', 120, [3, 5], (cluster) => testAcceptor(cluster, text, { restarts: true })),
      test('proposer-restart', 600, roleSizes, (cluster) => testProposer(cluster, text, { restarts: true })),
      ...stages.slice(-1),
    ],
  });
}
