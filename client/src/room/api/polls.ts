import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import { maxReplyLength } from '../../api/limits.js';
import type { PollInput, PollsApi } from '../../api/polls.js';
import type { Room } from '../room.js';
import { checkChoice, type Poll, PollContentSchema, RepliesSchema } from '../state/index.js';
import { changeRoomDocument, promisify } from './async-commands.js';
import type { RoomApiPreconditions } from './preconditions.js';

type CurrentPoll = { readonly room: Room; readonly poll: Poll };

function advancePoll(room: Room, { serial }: Poll, phase: Poll['phase'], outcome: Poll['outcome'] = null) {
  return changeRoomDocument(room, { kind: 'advancePoll', serial, phase, outcome });
}

/**
 * Implements `window.quorate.polls`, the scripting API for putting multiple-choice questions to the class.
 */
export class RoomPollsApi implements PollsApi {
  readonly #preconditions: RoomApiPreconditions;

  constructor(preconditions: RoomApiPreconditions) {
    this.#preconditions = preconditions;
  }

  async open(given: PollInput, { pausesRun = true } = {}): Promise<void> {
    const room = this.#preconditions.requireRoom();
    // Scripts can pass a value of any type.
    const parsed = v.safeParse(PollContentSchema, {
      ...given,
      run: pausesRun ? (room.runInView?.id ?? null) : null,
    });
    if (!parsed.success) {
      const [issue] = parsed.issues;
      throw new QuorateError('bad-options', `${v.getDotPath(issue) ?? 'The poll'}: ${issue.message}.`);
    }
    await changeRoomDocument(room, { kind: 'openPoll', content: parsed.output });
  }

  async answer(choice: number): Promise<void> {
    const room = this.#preconditions.requireRoom();
    if (room.nodeHandle === null)
      throw new QuorateError('watching', 'This page is only an observer. Join the room to answer.');
    await promisify((done) => room.answers.answer(choice, done));
  }

  async discuss(): Promise<void> {
    const { room, poll } = this.#ownPoll();
    await promisify((done) => room.answers.recordFirstRound(done));
    await advancePoll(room, poll, 'discuss');
  }

  async close(): Promise<void> {
    const { room, poll } = this.#ownPoll();
    await advancePoll(room, poll, 'closed');
  }

  async reveal(correctChoice: number | null, replies: readonly string[] = []): Promise<void> {
    const { room, poll } = this.#ownPoll();
    const refusal = correctChoice === null ? null : checkChoice(poll, correctChoice);
    if (refusal !== null) throw refusal;
    if (!v.is(RepliesSchema, replies))
      throw new QuorateError(
        'bad-options',
        `Pass the replies as a list of at most 10 strings of up to ${maxReplyLength} characters.`,
      );
    const { first, last } = room.answers.counts() ?? { first: null, last: [] };
    const outcome = { correctChoice, first, last, ...(replies.length > 0 && { replies }) };
    await advancePoll(room, poll, 'revealed', outcome);
  }

  async withdraw(): Promise<void> {
    const { room, poll } = this.#currentPoll();
    await changeRoomDocument(room, { kind: 'withdraw', serial: poll.serial });
  }

  #currentPoll(): CurrentPoll {
    const room = this.#preconditions.requireRoom();
    const poll = room.document?.poll ?? null;
    if (poll === null) throw new QuorateError('no-poll', 'No poll is open.');
    return { room, poll };
  }

  /** Returns the current poll if this tab has its answers. */
  #ownPoll(): CurrentPoll {
    const current = this.#currentPoll();
    if (current.room.answers.hasAllAnswers) return current;
    throw new QuorateError('not-allowed', 'Another tab opened this poll. You can withdraw it.');
  }
}
