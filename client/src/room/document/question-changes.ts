import { type NodeId, nextCounter } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import { changeRun, type RoomDocument, runOn } from './document.js';
import { type Asked, type Outcome, type Question, questionPhases, takesAnswers } from './question.js';

type Fields = Pick<RoomDocument, 'question' | 'runs'>;

/** The room once `by` has asked everybody something: the run that it is about stands still. Another question that was there is over. */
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
    throw new QuorateError('not-running', 'The run that the question is about has been stopped.');
  return { question, runs: changeRun(document.runs, asked.run, { paused: true, until: null }) };
}

/** The room once its question is a step further, which it never goes back. When no more answers are taken, the run goes on. */
export function nextPhaseAfter(
  document: RoomDocument,
  serial: number,
  phase: Question['phase'],
  outcome: Outcome | null,
): Fields {
  const question = standing(document, serial);
  if (questionPhases.indexOf(phase) <= questionPhases.indexOf(question.phase))
    throw new QuorateError('no-question', 'The question is as far as that already.');
  const isOver = !takesAnswers({ ...question, phase });
  const goesOn = isOver && takesAnswers(question) && question.run !== null;
  return {
    question: { ...question, phase, outcome },
    runs: goesOn
      ? changeRun(document.runs, question.run ?? '', { paused: false, stoppedAt: null })
      : document.runs,
  };
}

/** Returns the question with corrected counts in its revealed result. */
export function recountedAfter(
  document: RoomDocument,
  serial: number,
  { first, last }: Omit<Outcome, 'right'>,
): Pick<Fields, 'question'> {
  const question = standing(document, serial);
  return { question: { ...question, outcome: question.outcome && { ...question.outcome, first, last } } };
}

/** The room without its question. What stood still for it goes on standing still. */
export function withdrawnAfter(document: RoomDocument, serial: number): Partial<Fields> {
  standing(document, serial);
  return { question: null };
}

/** The question that is left: one about a run is over with it, or nobody could do anything to the next. */
export function questionAfter({ question, runs }: Fields): Question | null {
  const run = question?.run ?? null;
  return run === null || runs.some(({ id, running }) => id === run && running) ? question : null;
}

function standing({ question }: RoomDocument, serial: number): Question {
  if (question?.serial === serial) return question;
  throw new QuorateError('no-question', 'That question is over.');
}
