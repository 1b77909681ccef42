import { getOwn } from '@quorate/protocols/core';
import type { AssignmentLink } from '../activities/lesson/lesson.js';
import { assignmentsText } from './text.js';

/* What the course needs to know about the programming assignments. It does not load the grader, which defines them. */

export type AssignmentName = keyof typeof assignmentsText.value.titles;

/** The ids of the stages of each assignment that has several, in order. */
const stages: { readonly [name in AssignmentName]?: readonly string[] } = {
  raft: ['election', 'replication', 'safety'],
  pbft: ['normal-case', 'equivocation', 'view-change'],
};

/** For each lesson whose rule a learner can implement, the assignment and the stage that first tests that rule. */
export const assignmentsByLesson: { readonly [lesson: string]: readonly [AssignmentName, stage?: string] } = {
  'reliable-broadcast': ['reliable-broadcast'],
  gossip: ['gossip'],
  'leader-election': ['election'],
  'split-vote': ['election'],
  'log-replication': ['raft', 'replication'],
  'election-restriction': ['raft', 'safety'],
  'log-repair': ['raft', 'safety'],
  'network-partition': ['raft', 'safety'],
  'figure-8': ['raft', 'safety'],
  'choosing-one-value': ['paxos'],
  'competing-proposers': ['paxos'],
  'accepted-value-survives': ['paxos'],
  'three-phases': ['pbft', 'normal-case'],
  'byzantine-primary': ['pbft', 'equivocation'],
  'why-3f-plus-1': ['pbft', 'equivocation'],
};

/** Returns the ids of an assignment's stages. An assignment with a single stage uses its own id for it. */
export function listStageIds(name: AssignmentName): readonly string[] {
  return stages[name] ?? [name];
}

export function findAssignmentLink(lesson: string): AssignmentLink | undefined {
  const [name, stage] = getOwn(assignmentsByLesson, lesson) ?? [];
  if (name === undefined) return undefined;
  const getTitle = (): string => {
    const text = assignmentsText.value;
    const title = text.titles[name];
    return stage === undefined ? title : text.stage(title, listStageIds(name).indexOf(stage) + 1);
  };
  return { assignment: name, stage: stage ?? null, getTitle };
}
