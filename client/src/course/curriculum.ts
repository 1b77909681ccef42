import { getOwn } from '@quorate/protocols/core';
import type { Lab } from '../activities/lab/lab.js';
import type { CourseEntry } from '../activities/lesson/lesson.js';
import type { Curriculum } from '../classroom/curriculum.js';
import { broadcastUnit } from './broadcast/unit.js';
import { introductionUnit } from './introduction/unit.js';
import { multiPaxosUnit } from './multi-paxos/unit.js';
import { paxosUnit } from './paxos/unit.js';
import { pbftUnit } from './pbft/unit.js';
import { raftUnit } from './raft/unit.js';
import { unitsText } from './text.js';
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
    assignment: units[name].assignments?.[id],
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

/** Returns a unit's quiz and a function that returns the unit's title, or undefined if there is no such quiz. */
export function findQuiz(unit: string) {
  const name = unitNames.find((each) => each === unit);
  const quiz = name && units[name].quiz;
  return name && quiz && { quiz, getUnitTitle: () => unitsText.value[name].title };
}
