import { nextInt } from '@quorate/protocols/core';
import { ElectionRules } from '../election/rules.js';
import { createElectionTests, scheduleElections } from '../election/tests.js';
import { VoterRules } from '../election/voter-rules.js';
import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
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

type Test = AssignmentTest<typeof formats>;

/** Schedules that expose mistakes in the handling of a late refusal, which no scripted test detects. */
const keptLeaderChanges = [
  { seed: 1931838460, nodeCount: 5 },
  { seed: 2481367665, nodeCount: 4 },
];

export function createRaftAssignment(text: AssignmentsText): Assignment {
  const { title, summary, statement, hints, stages } = text.raft;
  return defineAssignment({
    id: 'raft',
    title,
    summary,
    statement,
    hints,
    formats,
    stages: Object.entries(stages).map(([id, stage]) => ({ id, ...stage })),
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
  const createDriver = (cluster: TestCluster<typeof formats>) => new RaftDriver(cluster, text);
  const define = (
    id: keyof typeof titles,
    runs: number,
    nodeCounts: Test['nodeCounts'],
    schedule: (driver: RaftDriver) => void,
  ): Test => ({
    id,
    title: titles[id],
    stage: 'safety',
    runs,
    nodeCounts,
    run(cluster) {
      const driver = createDriver(cluster);
      schedule(driver);
      // Scripted nodes do not answer, so the others could not make progress.
      if (cluster.scripted.size === 0) driver.expectRecovery();
    },
  });
  const randomTests = faultStages.slice(1).map(({ id, faults }) =>
    define(id, 15, [3, 4, 5], (driver) => {
      const { cluster } = driver;
      const durationMs = nextInt(cluster.random, 1_000, 3_000);
      driver.scheduleRequests(nextInt(cluster.random, 4, 24), durationMs);
      scheduleElections(driver, durationMs);
      runWithFaults(cluster, faults, durationMs);
    }),
  );
  return [
    ...createElectionTests(text.election, peerMessages, createDriver).map((test) => ({
      ...test,
      stage: 'election',
    })),
    { ...define('requests', 4, [2, 3, 4, 5], runRequests), stage: 'replication' },
    { ...define('keys-and-values', 1, [3], runKeysAndValues), stage: 'replication' },
    define('log-comparison', 2, [5], runLogComparison),
    define('log-timers', 1, [5], runLogTimers),
    define('follower', 40, [5], (driver) => new ScriptedLeaders(driver).run()),
    define('retransmission', 1, [3], runRetransmission),
    define('bare-majority', 7, [3, 4, 5, 6, 7, 8, 9], runBareMajority),
    define('lagging-candidate', 2, [3], runLaggingCandidate),
    define('stale-leader', 2, [3, 5], runStaleLeader),
    define('stale-reads', 4, [3, 5], runStaleReads),
    define('figure-8', 2, [5], runFigure8),
    define('second-term', 2, [5], runSecondTerm),
    define('long-log', 1, [3], runLongLog),
    { ...define('leader-changes', 30, [3, 4, 5], runLeaderChanges), kept: keptLeaderChanges },
    ...randomTests,
  ];
}
