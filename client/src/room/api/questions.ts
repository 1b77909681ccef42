import * as v from 'valibot';
import { QuorateError } from '../../api/error.js';
import type { QuestionInput, QuestionsApi } from '../../api/questions.js';
import { AskedSchema, type Question } from '../document/question.js';
import type { Room } from '../room.js';
import type { RoomAccess } from './room-access.js';
import { changeRoom, whenDone } from './when-done.js';

type Standing = { readonly room: Room; readonly question: Question };

/** Implements `quorate.polls` for a room. */
export class RoomQuestions implements QuestionsApi {
  readonly #access: RoomAccess;

  constructor(access: RoomAccess) {
    this.#access = access;
  }

  async ask(given: QuestionInput): Promise<void> {
    const room = this.#access.joined();
    // Scripts can pass a value of any type.
    const parsed = v.safeParse(AskedSchema, { facts: [], ...given, run: room.runInView?.id ?? null });
    if (!parsed.success) {
      const [issue] = parsed.issues;
      throw new QuorateError('bad-options', `${v.getDotPath(issue) ?? 'The poll'}: ${issue.message}.`);
    }
    await changeRoom(room, { kind: 'ask', question: parsed.output });
  }

  async answer(choice: number): Promise<void> {
    const room = this.#access.joined();
    if (room.lab === null)
      throw new QuorateError('watching', 'This page is only an observer. Join the room to answer.');
    await whenDone((done) => room.answers.answer(choice, done));
  }

  async talk(): Promise<void> {
    const { room, question } = this.#own();
    await whenDone((done) => room.answers.keepFirst(done));
    await changeRoom(room, { kind: 'askOn', question: question.serial, phase: 'talk', outcome: null });
  }

  async close(): Promise<void> {
    const { room, question } = this.#own();
    await changeRoom(room, { kind: 'askOn', question: question.serial, phase: 'closed', outcome: null });
  }

  async tell(right: number | null): Promise<void> {
    const { room, question } = this.#own();
    const { first, last } = room.answers.counts() ?? { first: null, last: [] };
    const outcome = { right, first, last };
    await changeRoom(room, { kind: 'askOn', question: question.serial, phase: 'told', outcome });
  }

  async withdraw(): Promise<void> {
    const { room, question } = this.#standing();
    await changeRoom(room, { kind: 'withdraw', question: question.serial });
  }

  #standing(): Standing {
    const room = this.#access.joined();
    const question = room.document?.question ?? null;
    if (question === null) throw new QuorateError('no-question', 'No poll is open.');
    return { room, question };
  }

  /** Returns the current poll if this tab opened it. Only that tab has the answers. */
  #own(): Standing {
    const standing = this.#standing();
    if (standing.question.by === standing.room.self) return standing;
    throw new QuorateError('not-allowed', 'Another tab opened this poll. You can withdraw it.');
  }
}
