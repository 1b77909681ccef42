import { readLines, type Unread, writeLine } from '../course/answer-lines.js';
import { type ExerciseName, exerciseNames, exercises } from './all.js';

/** What somebody has solved at home, and why it worked, in their words. */
export type Answer = {
  readonly exercise: ExerciseName;
  /** What was done, by the numbers of the moves. */
  readonly moves: readonly number[];
  readonly name: string;
  readonly why: string;
};

/** More moves than that solve nothing that fewer would not. */
export const movesMax = 50;

/** An answer as one line of text. */
export function writeAnswer({ exercise, moves, name, why }: Answer): string {
  return writeLine({ task: exercise, done: moves.join('.'), name, why });
}

/** All answers in what a teacher has pasted, each once, and whose could not be read. */
export function readAnswers(pasted: string): {
  readonly answers: readonly Answer[];
  readonly unread: readonly Unread[];
} {
  return readLines(pasted, ({ task, done, name, why }) => {
    const exercise = exerciseNames.find((each) => each === task);
    if (exercise === undefined) return 'otherTask';
    const moves = done.split('.').map(Number);
    const isMove = (move: number): boolean => exercises[exercise].moves[move] !== undefined;
    const isDone = /^\d(?:\.\d)*$/.test(done) && moves.length <= movesMax && moves.every(isMove);
    return isDone ? { exercise, moves, name, why } : 'damaged';
  });
}
