import { assert } from '@quorate/protocols/core';
import { findProse } from '../ui/text/prose.js';

/** What a teacher's sheet adds to the text that the students see. */
export type RoundNotes = {
  readonly solution: string;
  readonly mistake: string;
  /** A question for discussion. */
  readonly question: string;
  readonly answer: string;
  /** Why the round can be skipped when time is short. An essential round has none. */
  readonly skip?: string;
};

// Only the teacher's sheet may import this module, so that the students' phones do not download the notes.
const files = import.meta.glob<{ readonly content: readonly RoundNotes[] }>('./*/*/notes.*.md', {
  eager: true,
  import: 'default',
});

/** Returns the notes on a lab's round in the current language. `round` counts from 1. */
export function getRoundNotes(lab: string, round: number): RoundNotes {
  const notes = findProse(files, `${lab}/notes`)?.[round - 1];
  assert(notes !== undefined, `the notes on ${lab} have no round ${round}`);
  return notes;
}
