import { type NodeId, nextCounter } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { changeRun, type RoomDocument, runOn } from './document.js';
import { type Asked, type Outcome, type Question, questionPhases, takesAnswers } from './question.js';

type Fields = Pick<RoomDocument, 'question' | 'runs'>;

/**
 * Returns the document fields after `by` opens a poll. The poll replaces any previous one and pauses the run
 * that it is about.
 */
export function askedAfter(document: RoomDocument, asked: Asked, by: NodeId): Fields {
  const question: Question = {
    ...asked,
    serial: nextCounter(document.version),
    by,
    phase: 'open',
    outcome: null,
  };
  if (asked.run === null) return { question, runs: document.runs };
  if (runOn(document, asked.run) === null)
    throw new QuorateError('not-running', 'The run that the poll is about has been stopped.');
  return { question, runs: changeRun(document.runs, asked.run, { paused: true, until: null }) };
}

/**
 * Returns the document fields after moving the poll to a later phase; it never moves back. The run resumes
 * when the poll stops accepting answers.
 */
export function nextPhaseAfter(
  document: RoomDocument,
  serial: number,
  phase: Question['phase'],
  outcome: Outcome | null,
): Fields {
  const question = standing(document, serial);
  if (questionPhases.indexOf(phase) <= questionPhases.indexOf(question.phase))
    throw new QuorateError('no-question', 'The poll has already reached that phase.');
  const isOver = !takesAnswers({ ...question, phase });
  const goesOn = isOver && takesAnswers(question) && question.run !== null;
  return {
    question: { ...question, phase, outcome },
    runs: goesOn
      ? changeRun(document.runs, question.run ?? '', { paused: false, stoppedAt: null })
      : document.runs,
  };
}

/** Returns the poll with corrected counts in its revealed result. */
export function recountedAfter(
  document: RoomDocument,
  serial: number,
  { first, last }: Omit<Outcome, 'right'>,
): Pick<Fields, 'question'> {
  const question = standing(document, serial);
  return { question: { ...question, outcome: question.outcome && { ...question.outcome, first, last } } };
}

/** Returns the document fields after removing the poll. A run that was paused for it stays paused. */
export function withdrawnAfter(document: RoomDocument, serial: number): Partial<Fields> {
  standing(document, serial);
  return { question: null };
}

/**
 * Returns the poll, or null if the run that it is about has ended. A leftover poll would block students from
 * acting on the next run.
 */
export function questionAfter({ question, runs }: Fields): Question | null {
  const run = question?.run ?? null;
  return run === null || runs.some(({ id, running }) => id === run && running) ? question : null;
}

function standing({ question }: RoomDocument, serial: number): Question {
  if (question?.serial === serial) return question;
  throw new QuorateError('no-question', 'That poll has ended.');
}
