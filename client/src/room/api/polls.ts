import { QuorateError } from '../../api/error.js';
import type { PollsApi } from '../../api/polls.js';
import type { Room } from '../room.js';
import { checkChoice, type Poll } from '../state/index.js';
import { changeRoomDocument, changeWithArguments, promisify } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

/** Implements `window.quorate.polls`, the scripting API for putting multiple-choice questions to the class. */
export function createPollsApi(preconditions: RoomApiPreconditions): PollsApi {
  return {
    async open(given, { pausesRun = true } = {}) {
      const room = preconditions.requireRoom();
      const run = pausesRun ? (room.runInView?.id ?? null) : null;
      await changeWithArguments(room, 'openPoll', { content: { ...given, run } });
    },

    async answer(choice) {
      const room = preconditions.requireRoom();
      if (room.nodeHandle === null)
        throw new QuorateError('watching', 'This page is only an observer. Join the room to answer.');
      await promisify((done) => room.answers.answer(choice, done));
    },

    async discuss() {
      const room = preconditions.requireRoom();
      const poll = requireOwnPoll(room);
      await promisify((done) => room.answers.recordFirstRound(done));
      await advancePoll(room, poll, 'discuss');
    },

    async close() {
      const room = preconditions.requireRoom();
      await advancePoll(room, requireOwnPoll(room), 'closed');
    },

    async reveal(correctChoice, replies = []) {
      const room = preconditions.requireRoom();
      const poll = requireOwnPoll(room);
      const refusal = correctChoice === null ? null : checkChoice(poll, correctChoice);
      if (refusal !== null) throw refusal;
      const isEmpty = Array.isArray(replies) && replies.length === 0;
      const outcome = { correctChoice, ...room.answers.counts(), ...(!isEmpty && { replies }) };
      await advancePoll(room, poll, 'revealed', outcome);
    },

    async withdraw() {
      const room = preconditions.requireRoom();
      await changeRoomDocument(room, { kind: 'withdraw', serial: requirePoll(room).serial });
    },
  };
}

function advancePoll(room: Room, { serial }: Poll, phase: Poll['phase'], outcome: object | null = null) {
  return changeWithArguments(room, 'advancePoll', { serial, phase, outcome });
}

function requirePoll({ document }: Room): Poll {
  if (document?.poll) return document.poll;
  throw new QuorateError('no-poll', 'No poll is open.');
}

/** Returns the current poll if this tab has its answers. */
function requireOwnPoll(room: Room): Poll {
  const poll = requirePoll(room);
  if (room.answers.hasAllAnswers) return poll;
  throw new QuorateError('not-allowed', 'Another tab opened this poll. You can withdraw it.');
}
