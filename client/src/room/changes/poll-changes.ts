import { type NodeId, nextCounterValue } from '@quorate/protocols/core';
import { QuorateError } from '../../api/error.js';
import { resumeRun } from '../document/breakpoints.js';
import { findActiveRun, type RoomDocument, updateRun } from '../document/document.js';
import {
  isPollAcceptingAnswers,
  type Poll,
  type PollContent,
  type PollOutcome,
  pollPhases,
} from '../document/poll.js';

type Fields = Pick<RoomDocument, 'poll' | 'runs'>;

/**
 * Returns the document fields after `by` opens a poll. The poll replaces any previous one and pauses the run
 * that it is about.
 */
export function openPoll(document: RoomDocument, content: PollContent, by: NodeId): Fields {
  const poll: Poll = {
    ...content,
    serial: nextCounterValue(document.version),
    by,
    phase: 'open',
    outcome: null,
  };
  if (content.run === null) return { poll, runs: document.runs };
  const run = findActiveRun(document, content.run);
  if (run === null) throw new QuorateError('not-running', 'The run that the poll is about has been stopped.');
  const keepsRunPaused = run.paused;
  return { poll: { ...poll, keepsRunPaused }, runs: updateRun(document.runs, content.run, { paused: true }) };
}

/**
 * Returns the document fields after moving the poll to a later phase; it never moves back. The run resumes
 * when the poll stops accepting answers, unless `keepsRunPaused` is set.
 */
export function advancePoll(
  document: RoomDocument,
  serial: number,
  phase: Poll['phase'],
  outcome: PollOutcome | null,
): Fields {
  const poll = requirePoll(document, serial);
  if (pollPhases.indexOf(phase) <= pollPhases.indexOf(poll.phase))
    throw new QuorateError('no-poll', 'The poll has already reached that phase.');
  const isOver = !isPollAcceptingAnswers({ ...poll, phase });
  const resumesRun = isOver && isPollAcceptingAnswers(poll) && poll.keepsRunPaused !== true;
  return {
    poll: { ...poll, phase, outcome },
    runs: document.runs.map((run) => (resumesRun && run.id === poll.run ? resumeRun(run) : run)),
  };
}

/** Returns the poll with corrected counts in its revealed result. */
export function recountPoll(
  document: RoomDocument,
  serial: number,
  { first, last }: Pick<PollOutcome, 'first' | 'last'>,
): Pick<Fields, 'poll'> {
  const poll = requirePoll(document, serial);
  return { poll: { ...poll, outcome: poll.outcome && { ...poll.outcome, first, last } } };
}

/** Returns the document fields after removing the poll. A run that was paused for it stays paused. */
export function withdrawPoll(document: RoomDocument, serial: number): Partial<Fields> {
  requirePoll(document, serial);
  return { poll: null };
}

/**
 * Returns the poll, or null if the run that it is about has ended. A leftover poll would block students from
 * acting on the next run.
 */
export function getPollIfRunActive({ poll, runs }: Fields): Poll | null {
  const run = poll?.run ?? null;
  return run === null || runs.some(({ id, running }) => id === run && running) ? poll : null;
}

function requirePoll({ poll }: RoomDocument, serial: number): Poll {
  if (poll?.serial === serial) return poll;
  throw new QuorateError('no-poll', 'That poll has ended.');
}
