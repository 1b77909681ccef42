import { broadcastUnit } from './broadcast/unit.js';
import { introductionUnit } from './introduction/unit.js';
import type { Lesson } from './lesson.js';
import { multiPaxosUnit } from './multi-paxos/unit.js';
import { paxosUnit } from './paxos/unit.js';
import { pbftUnit } from './pbft/unit.js';
import type { QuizName } from './quiz/all.js';
import { raftUnit } from './raft/unit.js';
import { zabUnit } from './zab/unit.js';

/** The units in the order in which they are taught. */
export const units = {
  introduction: introductionUnit,
  broadcast: broadcastUnit,
  raft: raftUnit,
  paxos: paxosUnit,
  multiPaxos: multiPaxosUnit,
  zab: zabUnit,
  pbft: pbftUnit,
};
export type UnitName = keyof typeof units;
export const unitNames = Object.keys(units) as readonly UnitName[];

/** A lesson and its place in the course. */
export type CourseEntry = {
  readonly id: string;
  readonly lesson: Lesson;
  readonly unit: UnitName;
  /** The lesson's position in its unit, from 1. */
  readonly number: number;
};

/** All lessons in order. */
export const course: readonly CourseEntry[] = unitNames.flatMap((unit) =>
  Object.entries(units[unit].lessons).map(([id, lesson], i) => ({ id, lesson, unit, number: i + 1 })),
);

export function findLesson(id: string | null): CourseEntry | undefined {
  return course.find((entry) => entry.id === id);
}

export function findQuiz(name: string | null): QuizName | undefined {
  return unitNames.flatMap((unit) => units[unit].quizzes).find((quiz) => quiz === name);
}
