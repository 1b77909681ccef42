import { nextInt } from '@quorate/protocols/core';
import { ElectionRules } from '../election/rules.js';
import { createElectionTests, scheduleElections } from '../election/tests.js';
import { VoterRules } from '../election/voter-rules.js';
import {
  type Assignment,
  type AssignmentTest,
  createTestFactory,
  defineAssignment,
} from '../harness/assignment.js';
import { faultStages, runWithFaults } from '../harness/nemesis.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { AssignmentsText } from '../languages.js';
import { RaftChecker } from './checker.js';
import { runBareMajority, runKeysAndValues, runLongLog, runRequests } from './clients.js';
import { RaftDriver } from './driver.js';
import { formats } from './formats.js';
import { LogRules } from './log-rules.js';
import { peerMessages, runLogComparison, runLogTimers, ScriptedLeaders } from './one-node.js';
import {
  runFigure8,
  runLaggingCandidate,
  runLeaderChanges,
  runRetransmission,
  runSecondTerm,
  runStaleLeader,
  runStaleReads,
} from './schedules.js';

type Cluster = TestCluster<typeof formats>;
type Test = AssignmentTest<typeof formats>;

/** Schedules that expose mistakes in the handling of a late refusal, which no scripted test detects. */
const keptLeaderChanges = [
  { seed: 1931838460, nodeCount: 5 },
  { seed: 2481367665, nodeCount: 4 },
];

export function createRaftAssignment(text: AssignmentsText): Assignment {
  return defineAssignment(text.raft, {
    id: 'raft',
    formats,
    sampleRequests: [
      { type: 'put', key: 'lunch', value: 'pizza' },
      { type: 'get', key: 'lunch' },
    ],
    createChecker: (nodes, isLive) => new RaftChecker(nodes, text, isLive),
    createRules: (_node, nodes) => new ElectionRules(nodes, text.election),
    // The log rules infer commits from followers' replies, which a single node never receives.
    createTestRules: (node, nodes) =>
      nodes.length === 1 ? [] : [new VoterRules(text.election), new LogRules(node, nodes, text.raft)],
    canResumeRules: true,
    tests: createTests(text),
  });
}

function createTests(text: AssignmentsText): Test[] {
  const titles = { ...text.harness.stages, ...text.raft.tests };
  const createDriver = (cluster: Cluster) => new RaftDriver(cluster, text);
  const test = createTestFactory(titles, (cluster: Cluster, script: (driver: RaftDriver) => void) => {
    const driver = createDriver(cluster);
    script(driver);
    // Scripted nodes do not answer, so the others could not make progress.
    if (cluster.scripted.size === 0) driver.expectRecovery();
  });
  const randomTests = faultStages.slice(1).map(({ id, faults }) =>
    test(id, 15, [3, 4, 5], (driver) => {
      const { cluster } = driver;
      const durationMs = nextInt(cluster.random, 1_000, 3_000);
      driver.scheduleRequests(nextInt(cluster.random, 4, 24), durationMs);
      scheduleElections(driver, durationMs);
      runWithFaults(cluster, faults, durationMs);
    }),
  );
  const byStage = {
    election: createElectionTests(text.election, peerMessages, createDriver),
    replication: [
      test('requests', 4, [2, 3, 4, 5], runRequests),
      test('keys-and-values', 1, [3], runKeysAndValues),
    ],
    safety: [
      test('log-comparison', 2, [5], runLogComparison),
      test('log-timers', 1, [5], runLogTimers),
      test('follower', 40, [5], (driver) => new ScriptedLeaders(driver).run()),
      test('retransmission', 1, [3], runRetransmission),
      test('bare-majority', 7, [3, 4, 5, 6, 7, 8, 9], runBareMajority),
      test('lagging-candidate', 2, [3], runLaggingCandidate),
      test('stale-leader', 2, [3, 5], runStaleLeader),
      test('stale-reads', 4, [3, 5], runStaleReads),
      test('figure-8', 2, [5], runFigure8),
      test('second-term', 2, [5], runSecondTerm),
      test('long-log', 1, [3], runLongLog),
      { ...test('leader-changes', 30, [3, 4, 5], runLeaderChanges), kept: keptLeaderChanges },
      ...randomTests,
    ],
  };
  return Object.entries(byStage).flatMap(([stage, tests]) => tests.map((each) => ({ ...each, stage })));
}
