import { getOwn } from '@quorate/protocols/core';
import type { Lab } from '../activities/lab/lab.js';
import type { CourseEntry, Lesson } from '../activities/lesson/lesson.js';
import type { Quiz } from '../activities/quiz/quiz.js';
import type { Curriculum } from '../classroom/curriculum.js';
import { type AssignmentName, findAssignmentLink } from './assignments.js';
import { atomicBroadcast } from './broadcast/atomic-broadcast/lesson.js';
import { bestEffort } from './broadcast/best-effort/lesson.js';
import { failureDetection } from './broadcast/failure-detection/lesson.js';
import { getTheMessageThrough } from './broadcast/get-the-message-through/lab.js';
import { gossip } from './broadcast/gossip/lesson.js';
import { broadcastQuiz } from './broadcast/quiz/quiz.js';
import { reliableBroadcast } from './broadcast/reliable-broadcast/lesson.js';
import { whyConsensus } from './introduction/why-consensus/lesson.js';
import { agreeWithPaxos } from './multi-paxos/agree-with-paxos/lab.js';
import { leases } from './multi-paxos/leases/lesson.js';
import { stableLeader } from './multi-paxos/stable-leader/lesson.js';
import { acceptedValueSurvives } from './paxos/accepted-value-survives/lesson.js';
import { choosingOneValue } from './paxos/choosing-one-value/lesson.js';
import { competingProposers } from './paxos/competing-proposers/lesson.js';
import { paxosQuiz } from './paxos/quiz/quiz.js';
import { breakPbft } from './pbft/break-pbft/lab.js';
import { byzantinePrimary } from './pbft/byzantine-primary/lesson.js';
import { costOfByzantineTolerance } from './pbft/cost-of-byzantine-tolerance/lesson.js';
import { pbftQuiz } from './pbft/quiz/quiz.js';
import { threePhases } from './pbft/three-phases/lesson.js';
import { whyThreeFPlusOne } from './pbft/why-3f-plus-1/lesson.js';
import { crashRaft } from './raft/crash-raft/lab.js';
import { electionRestriction } from './raft/election-restriction/lesson.js';
import { figure8 } from './raft/figure-8/lesson.js';
import { leaderElection } from './raft/leader-election/lesson.js';
import { logRepair } from './raft/log-repair/lesson.js';
import { logReplication } from './raft/log-replication/lesson.js';
import { membershipChange } from './raft/membership-change/lesson.js';
import { networkPartition } from './raft/network-partition/lesson.js';
import { raftQuiz } from './raft/quiz/quiz.js';
import { recoveryAndDuplicates } from './raft/recovery-and-duplicates/lesson.js';
import { splitVote } from './raft/split-vote/lesson.js';
import { unitsText } from './text.js';
import { zabBroadcast } from './zab/broadcast/lesson.js';
import { zabDiscovery } from './zab/discovery/lesson.js';
import { zabQuiz } from './zab/quiz/quiz.js';
import { recoverZab } from './zab/recover-zab/lab.js';
import { zabSynchronization } from './zab/synchronization/lesson.js';

/** The lessons on one topic, with its labs, its quiz and its programming assignments. */
type Unit = {
  /** The lessons in order, by the id that appears in URLs. */
  readonly lessons: { readonly [id: string]: Lesson };
  /** The id of the lesson whose question and its figure represent the unit in the table of contents. */
  readonly cover: string;
  /** The labs, by the id that appears in URLs. */
  readonly labs?: { readonly [id: string]: Lab };
  readonly quiz?: Quiz;
  readonly assignments?: readonly AssignmentName[];
};

export type UnitName = keyof typeof unitsText.value;

/** The units in the order in which they are taught. */
export const units: { readonly [name in UnitName]: Unit } = {
  introduction: { lessons: { 'why-consensus': whyConsensus }, cover: 'why-consensus', assignments: ['ping'] },
  broadcast: {
    lessons: {
      'best-effort': bestEffort,
      'failure-detection': failureDetection,
      'reliable-broadcast': reliableBroadcast,
      gossip,
      'atomic-broadcast': atomicBroadcast,
    },
    cover: 'reliable-broadcast',
    labs: { 'get-the-message-through': getTheMessageThrough },
    quiz: broadcastQuiz,
    assignments: ['reliable-broadcast', 'gossip'],
  },
  raft: {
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
    cover: 'network-partition',
    labs: { 'crash-raft': crashRaft },
    quiz: raftQuiz,
    assignments: ['election', 'raft'],
  },
  paxos: {
    lessons: {
      'choosing-one-value': choosingOneValue,
      'competing-proposers': competingProposers,
      'accepted-value-survives': acceptedValueSurvives,
    },
    cover: 'accepted-value-survives',
    quiz: paxosQuiz,
    assignments: ['paxos'],
  },
  multiPaxos: {
    lessons: { 'stable-leader': stableLeader, leases },
    cover: 'leases',
    labs: { 'agree-with-paxos': agreeWithPaxos },
  },
  zab: {
    lessons: {
      'zab-broadcast': zabBroadcast,
      'zab-discovery': zabDiscovery,
      'zab-synchronization': zabSynchronization,
    },
    cover: 'zab-broadcast',
    labs: { 'recover-zab': recoverZab },
    quiz: zabQuiz,
  },
  pbft: {
    lessons: {
      'three-phases': threePhases,
      'byzantine-primary': byzantinePrimary,
      'why-3f-plus-1': whyThreeFPlusOne,
      'cost-of-byzantine-tolerance': costOfByzantineTolerance,
    },
    cover: 'byzantine-primary',
    labs: { 'break-pbft': breakPbft },
    quiz: pbftQuiz,
    assignments: ['bracha', 'pbft'],
  },
};
export const unitNames = Object.keys(units) as readonly UnitName[];
/** Each unit has a summary, and the course ends with a comparison of the protocols. */
export const summaryNames: readonly string[] = [...unitNames, 'comparison'];

/** All lessons in order. */
export const course: readonly CourseEntry[] = unitNames.flatMap((name) => {
  const lessons = Object.entries(units[name].lessons);
  const unit = { id: name, lessonCount: lessons.length, getTitle: () => unitsText.value[name].title };
  return lessons.map(([id, lesson], i) => ({
    id,
    lesson,
    unit,
    number: i + 1,
    assignment: findAssignmentLink(id),
  }));
});

/** All labs in order, by id. */
export const labs: Curriculum['labs'] = Object.fromEntries(
  unitNames.flatMap((name) => Object.entries(units[name].labs ?? {})),
);

export const curriculum: Curriculum = { lessons: course, labs, findLesson, findLab };

export function findLesson(id: string | null): CourseEntry | undefined {
  return course.find((entry) => entry.id === id);
}

export function findLab(id: string | null): Lab | undefined {
  return id === null ? undefined : getOwn(labs, id);
}

/** Returns a unit's quiz with what its page needs from the course, or undefined if there is no such quiz. */
export function findQuiz(unit: string) {
  const name = unitNames.find((each) => each === unit);
  const quiz = name && units[name].quiz;
  return name && quiz && { quiz, findLesson, getUnitTitle: () => unitsText.value[name].title };
}
