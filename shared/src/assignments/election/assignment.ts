import * as v from 'valibot';
import { type Assignment, type AssignmentTest, defineAssignment } from '../harness/assignment.js';
import { faultStages, runWithFaults } from '../harness/faults.js';
import { defineFormat, naturalNumber } from '../harness/formats.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { AssignmentsText } from '../languages.js';
import { ElectionChecker } from './checker.js';
import { ElectionRules, getMajority } from './rules.js';
import { recoveryMs, runTwoCandidates, scheduleElections } from './schedules.js';

const term = naturalNumber;
const formats = {
  messages: [
    defineFormat('RequestVote', { term }),
    defineFormat('RequestVoteReply', { term, voteGranted: v.boolean() }),
    defineFormat('Heartbeat', { term }),
  ],
  requests: [],
  outputs: [defineFormat('leader', { term })],
  timers: ['election', 'heartbeat'],
};
type Cluster = TestCluster<typeof formats>;
type Test = AssignmentTest<typeof formats>;

const faultPhaseMs = 1_500;

export function createElectionAssignment({ election: text, harness }: AssignmentsText): Assignment {
  const { title, summary, statement, hints } = text;
  /**
   * Creates a test's `run` function, which calls `schedule` and then requires the cluster to have a stable
   * leader.
   */
  const endingStable =
    (schedule: (cluster: Cluster, elections: ElectionChecker) => void) => (cluster: Cluster) => {
      const elections = new ElectionChecker(cluster.nodes, text);
      cluster.onStep((step) => elections.afterStep(step));
      schedule(cluster, elections);
      cluster.expectProgress(recoveryMs, () => elections.findInstability(cluster.running, cluster.nowMs));
    };
  const nodeCounts = [3, 4, 5] as const;
  const randomTests = faultStages.slice(1).map(
    ({ id, faults }): Test => ({
      id,
      title: harness.stages[id],
      runs: 50,
      nodeCounts,
      run: endingStable((cluster) => {
        scheduleElections(cluster, faultPhaseMs);
        runWithFaults(cluster, faults, faultPhaseMs);
      }),
    }),
  );
  return defineAssignment({
    id: 'election',
    title,
    summary,
    statement,
    hints,
    formats,
    sampleRequests: [],
    createChecker: (nodes) => new ElectionChecker(nodes, text),
    createRules: (_node, nodes) => new ElectionRules(nodes, text),
    canResumeRules: true,
    tests: [
      {
        id: 'no-faults',
        title: harness.stages['no-faults'],
        runs: 12,
        nodeCounts,
        run: endingStable((cluster) => cluster.start()),
      },
      { id: 'failover', title: text.failover, runs: 12, nodeCounts, run: endingStable(crashLeaders) },
      {
        id: 'two-candidates',
        title: text.twoCandidates,
        runs: 3,
        nodeCounts: [3],
        run: endingStable(runTwoCandidates),
      },
      ...randomTests,
    ],
  });
}

/**
 * Crashes one leader after another until a bare majority of the nodes is left. Then partitions those nodes
 * briefly, so that their first elections fail.
 */
function crashLeaders(cluster: Cluster, elections: ElectionChecker): void {
  cluster.start();
  while (cluster.running.length > getMajority(cluster.nodes)) {
    cluster.expectProgress(recoveryMs, () => elections.findPending(cluster.running, cluster.nowMs));
    const leader = elections.findLeader(cluster.running);
    cluster.runFor(100);
    if (leader !== undefined) cluster.crash(leader);
  }
  cluster.scheduleOptional(0, () => cluster.network.partition(cluster.running.slice(0, 1)));
  cluster.runFor(700);
  cluster.network.heal();
}
