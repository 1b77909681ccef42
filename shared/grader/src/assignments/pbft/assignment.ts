import { type Assignment, defineAssignment } from '../harness/assignment.js';
import type { AssignmentsText } from '../languages.js';
import { PbftChecker } from './checker.js';
import {
  runByzantineBackups,
  runByzantinePrimaries,
  runEquivocation,
  runSilentPrimaries,
  runWithoutFaults,
} from './cluster-scripts.js';
import { formats } from './formats.js';
import { historyCases } from './history.js';
import { runBackupHistory, runLaterView, runPrimaryHistory } from './history-scripts.js';
import {
  runExactlyOnce,
  runPrePrepares,
  runReordering,
  runRequests,
  runVotes,
} from './normal-case-scripts.js';
import { ReplicaLog } from './replica-log.js';
import { PbftRules } from './rules.js';
import { runJoining, runRequestTimer, runTimeoutLengths, runViewTimer } from './timer-scripts.js';
import { ReplicaGroup } from './validator.js';
import {
  runLargeNumbers,
  runManyViews,
  runNewPrimary,
  runNewView,
  runOvertakenViews,
} from './view-change-scripts.js';

const cases = historyCases.length;
const tests = [
  { stage: 'normal-case', id: 'no-faults', runs: 3, run: runWithoutFaults },
  { stage: 'normal-case', id: 'requests', runs: 2, run: runRequests },
  { stage: 'normal-case', id: 'votes', runs: 30, run: runVotes },
  { stage: 'normal-case', id: 'reordering', runs: 6, run: runReordering },
  { stage: 'normal-case', id: 'byzantine-backups', runs: 3, run: runByzantineBackups },
  { stage: 'equivocation', id: 'pre-prepares', runs: 15, run: runPrePrepares },
  { stage: 'equivocation', id: 'exactly-once', runs: 6, run: runExactlyOnce },
  { stage: 'equivocation', id: 'equivocation', runs: 6, run: runEquivocation },
  { stage: 'view-change', id: 'silent-primaries', runs: 3, run: runSilentPrimaries },
  { stage: 'view-change', id: 'request-timer', runs: 18, run: runRequestTimer },
  { stage: 'view-change', id: 'joining', runs: 48, run: runJoining },
  { stage: 'view-change', id: 'view-timer', runs: 15, run: runViewTimer },
  { stage: 'view-change', id: 'timeout-lengths', runs: 8, run: runTimeoutLengths },
  { stage: 'view-change', id: 'new-primary', runs: 20, run: runNewPrimary },
  { stage: 'view-change', id: 'new-view', runs: 11, run: runNewView },
  { stage: 'view-change', id: 'overtaken-views', runs: 3, run: runOvertakenViews },
  { stage: 'view-change', id: 'large-numbers', runs: 3, run: runLargeNumbers },
  { stage: 'view-change', id: 'many-views', runs: 20, run: runManyViews },
  { stage: 'view-change', id: 'later-view', runs: cases, cases, run: runLaterView },
  { stage: 'view-change', id: 'primary-history', runs: cases, cases, run: runPrimaryHistory },
  { stage: 'view-change', id: 'backup-history', runs: cases, cases, run: runBackupHistory },
  { stage: 'view-change', id: 'byzantine-primaries', runs: 5, run: runByzantinePrimaries },
] as const;

export function createPbftAssignment({ pbft: text }: AssignmentsText): Assignment {
  return defineAssignment<typeof formats>(text, {
    id: 'pbft',
    formats,
    sampleRequests: [{ type: 'submit', operation: 'pizza' }],
    createChecker: (nodes) => new PbftChecker(new ReplicaGroup(nodes), text),
    createRules: (node, nodes, isLive, secret) =>
      new PbftRules(new ReplicaLog(node, new ReplicaGroup(nodes, secret), text), text, isLive),
    tests: tests.map((test) => ({
      ...test,
      title: text.tests[test.id],
      nodeCounts: [4, 5, 7],
      run: (cluster) => test.run(cluster, text),
    })),
  });
}
