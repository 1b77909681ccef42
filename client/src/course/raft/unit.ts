import type { Unit } from '../unit.js';
import { crashRaft } from './crash-raft/lab.js';
import { electionRestriction } from './election-restriction/lesson.js';
import { figure8 } from './figure-8/lesson.js';
import { leaderElection } from './leader-election/lesson.js';
import { logRepair } from './log-repair/lesson.js';
import { logReplication } from './log-replication/lesson.js';
import { membershipChange } from './membership-change/lesson.js';
import { networkPartition } from './network-partition/lesson.js';
import { raftQuiz } from './quiz/quiz.js';
import { recoveryAndDuplicates } from './recovery-and-duplicates/lesson.js';
import { splitVote } from './split-vote/lesson.js';

export const raftUnit: Unit = {
  lessons: {
    'leader-election': leaderElection,
    'split-vote': splitVote,
    'log-replication': logReplication,
    'election-restriction': electionRestriction,
    'log-repair': logRepair,
    'network-partition': networkPartition,
    'recovery-and-duplicates': recoveryAndDuplicates,
    'figure-8': figure8,
    'membership-change': membershipChange,
  },
  assignments: {
    'leader-election': 'election',
    'split-vote': 'election',
    'log-replication': 'raft',
    'election-restriction': 'raft',
    'log-repair': 'raft',
    'network-partition': 'raft',
    'recovery-and-duplicates': 'raft',
    'figure-8': 'raft',
  },
  labs: { 'crash-raft': crashRaft },
  quiz: raftQuiz,
};
