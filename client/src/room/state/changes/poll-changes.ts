import { nextCounterValue } from '@quorate/protocols/core';
import { QuorateError } from '../../../api/error.js';
import { resumeRun } from '../document/breakpoints.js';
import { findActiveRun, type RoomDocument, updateRun } from '../document/document.js';
import { isPollAcceptingAnswers, type Poll, pollPhases } from '../document/poll.js';
import { assertNoGroupWork } from './activity-checks.js';
import type { Reducers } from './changes.js';

export const pollReducers = {
  /** Replaces any previous poll, and pauses the run that the new one is about. */
  openPoll(document, { content }, { signer: by }) {
    assertNoGroupWork(document);
    const serial = nextCounterValue(document.version);
    const poll: Poll = { ...content, serial, by, phase: 'open', outcome: null };
    if (content.run === null) return { poll };
    const run = findActiveRun(document, content.run);
    if (run === null)
      throw new QuorateError('not-running', 'The run that the poll is about has been stopped.');
    const runs = updateRun(document.runs, run.id, { paused: true });
    return { poll: { ...poll, keepsRunPaused: run.paused }, runs };
  },
  /** A poll never moves back. Its run resumes when it stops accepting answers, unless `keepsRunPaused` is set. */
  advancePoll(document, { serial, phase, outcome }) {
    const poll = requirePoll(document, serial);
    if (pollPhases.indexOf(phase) <= pollPhases.indexOf(poll.phase))
      throw new QuorateError('no-poll', 'The poll has already reached that phase.');
    const isOver = !isPollAcceptingAnswers({ ...poll, phase });
    const resumesRun = isOver && isPollAcceptingAnswers(poll) && poll.keepsRunPaused !== true;
    return {
      poll: { ...poll, phase, outcome },
      runs: document.runs.map((run) => (resumesRun && run.id === poll.run ? resumeRun(run) : run)),
    };
  },
  recount(document, { serial, first, last }) {
    const poll = requirePoll(document, serial);
    return { poll: { ...poll, outcome: poll.outcome && { ...poll.outcome, first, last } } };
  },
  /** A run that was paused for the poll stays paused. */
  withdraw(document, { serial }) {
    requirePoll(document, serial);
    return { poll: null };
  },
} satisfies Partial<Reducers>;

function requirePoll({ poll }: RoomDocument, serial: number): Poll {
  if (poll?.serial === serial) return poll;
  throw new QuorateError('no-poll', 'That poll has ended.');
}
