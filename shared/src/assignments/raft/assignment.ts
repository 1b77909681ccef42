import { ElectionRules } from '../election/rules.js';
import { runTwoCandidates, scheduleElections } from '../election/schedules.js';
import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages, runWithFaults } from '../harness/faults.js';
import type { AssignmentsText } from '../languages.js';
import { RaftChecker } from './checker.js';
import { RaftDriver } from './driver.js';
import { formats } from './formats.js';
import {
  runFigure8,
  runLaggingCandidate,
  runPartialAppend,
  runStaleAppend,
  runStaleLeader,
  runStaleReply,
} from './schedules.js';

type Test = AssignmentTest<typeof formats>;

const faultPhaseMs = 2_000;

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
    createChecker: (nodes) => new RaftChecker(nodes, text),
    createRules: (_node, nodes) => new ElectionRules(nodes, text.election),
    canResumeRules: true,
    tests: createTests(text),
  });
}

function createTests(text: AssignmentsText): Test[] {
  const titles = {
    ...text.harness.stages,
    ...text.raft.tests,
    'two-candidates': text.election.twoCandidates,
  };
  const define = (
    id: keyof typeof titles,
    runs: number,
    nodeCounts: Test['nodeCounts'],
    schedule: (driver: RaftDriver) => void,
  ): Test => ({
    id,
    title: titles[id],
    runs,
    nodeCounts,
    run(cluster) {
      const driver = new RaftDriver(cluster, text);
      schedule(driver);
      // Scripted nodes do not answer, so the others could not make progress.
      if (cluster.scripted.size === 0) driver.expectRecovery();
    },
  });
  return [
    {
      id: 'elections',
      title: titles.elections,
      stage: 'election',
      runs: 6,
      nodeCounts: [3, 4, 5],
      run(cluster) {
        const driver = new RaftDriver(cluster, text);
        scheduleElections(cluster, faultPhaseMs);
        runWithFaults(cluster, ['messages', 'partitions', 'crashes'], faultPhaseMs);
        driver.expectStableLeader();
      },
    },
    {
      stage: 'replication',
      ...define('no-faults', 4, [3, 5], (driver) => {
        driver.scheduleRequests(8, 800);
        runWithFaults(driver.cluster, [], 800);
        driver.expectStableLeader();
        driver.expectWrites();
      }),
    },
    define('two-candidates', 2, [3], ({ cluster }) => runTwoCandidates(cluster)),
    define('lagging-candidate', 2, [3], runLaggingCandidate),
    define('stale-append', 2, [3], runStaleAppend),
    define('stale-leader', 2, [3, 5], runStaleLeader),
    define('partial-append', 1, [5], runPartialAppend),
    define('figure-8', 2, [5], runFigure8),
    define('stale-reply', 2, [5], runStaleReply),
    ...faultStages.slice(1).map(({ id, faults }) =>
      define(id, 36, [3, 4, 5], (driver) => {
        driver.scheduleRequests(14, faultPhaseMs);
        scheduleElections(driver.cluster, faultPhaseMs);
        runWithFaults(driver.cluster, faults, faultPhaseMs);
      }),
    ),
  ];
}
