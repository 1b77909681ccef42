import { nextFloat, nextUint32, type RandomState, seedRandom } from '@quorate/shared/core';
import { type VirtualClass, virtualClass } from '../solo/virtual-class.js';
import { nameKey } from './answers.js';
import type { Exercise } from './exercise.js';

export { type ExerciseName, exerciseNames, exercises } from './all.js';
export { type Answer, movesMax, nameOf, readAnswers, writeAnswer } from './answers.js';
export { Attempt } from './attempt.js';
export type { Exercise, Verdict } from './exercise.js';

const seed = 1;
const teacher = 'Kim';
const students = ['Ada', 'Jun', 'Minji', 'Tomás', 'Lea'];

/** A challenge and a fresh simulated room in which to attempt it. */
export type Beginning = { readonly exercise: Exercise; readonly lesson: VirtualClass };

/**
 * Creates a student's own variant of a challenge. The name seeds the roles, the simulation and the order of
 * the moves, so one student's solution rarely works for another.
 */
export function beginningOf(exercise: Exercise, name: string): Beginning {
  const chance = seedRandom(seed, nameKey(name));
  const names = [teacher, ...shuffled(chance, students)];
  const lesson = virtualClass(exercise.tabs, nextUint32(chance), { names, isFast: true });
  return { exercise: { ...exercise, moves: shuffled(chance, exercise.moves) }, lesson };
}

function shuffled<Item>(chance: RandomState, items: readonly Item[]): readonly Item[] {
  const drawn = items.map((item) => ({ item, at: nextFloat(chance) }));
  return drawn.sort((a, b) => a.at - b.at).map(({ item }) => item);
}
