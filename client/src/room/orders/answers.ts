import type { NodeId } from '@quorate/shared/core';
import { QuorateError } from '../../api/error.js';
import type { QuestionInfo } from '../../api/types.js';
import type { Change } from '../document/changes.js';
import { type Answer, type Question, takesAnswers } from '../document/question.js';
import { type TabRecord, tabsMax } from '../tabs/roster.js';
import { type Done, logFailure } from '../tools/done.js';
import { type KeptAnswers, noAnswers } from './kept-answers.js';

export type AnswersContext = {
  readonly self: NodeId;
  readonly kept: KeptAnswers;
  readonly save: (answers: KeptAnswers, done: Done) => void;
  readonly question: () => Question | null;
  /** Returns true if a tab is known and is not just an observer. */
  readonly isPerson: (node: NodeId) => boolean;
  readonly isRemoved: (node: NodeId) => boolean;
  readonly change: (change: Change, done: Done) => void;
  /** Sends an answer directly to the tab that opened the poll, and to no other. */
  readonly send: (to: NodeId, answer: Answer, done: Done) => void;
  /** Called to publish that this tab has answered, without revealing its choice. */
  readonly onAnswered: (serial: number) => void;
  readonly onChange: () => void;
};

/** Manages the answers to the current poll: this tab's own and, if this tab opened the poll, everyone's. */
export class Answers {
  readonly #context: AnswersContext;
  #kept: KeptAnswers;
  /** Settles the latest call of `answer`. */
  #onSettled: Done | null = null;
  /** One answer is in flight at a time, so that an older choice cannot overwrite a newer one. */
  #isSending = false;

  constructor(context: AnswersContext) {
    this.#context = context;
    this.#kept = context.kept;
  }

  /** This tab's acknowledged choice, or null if it has not answered. */
  get own(): number | null {
    return this.#known()?.of.find(({ node }) => node === this.#context.self)?.choice ?? null;
  }

  /** The serial number of the last poll that this tab answered, or 0 if there is none. */
  get lastAnswered(): number {
    const { question, of } = this.#kept;
    return of.some(({ node }) => node === this.#context.self) ? question : 0;
  }

  /**
   * Returns the number of answers for each choice, now and before the discussion. Returns null unless this
   * tab opened the poll.
   */
  counts(): { readonly first: number[] | null; readonly last: number[] } | null {
    const question = this.#context.question();
    if (question?.by !== this.#context.self) return null;
    const { of, beforeDiscussion } = this.#known() ?? noAnswers;
    const count = (answers: KeptAnswers['of']): number[] => {
      const valid = answers.filter(({ node }) => !this.#context.isRemoved(node));
      return question.choices.map((_, i) => valid.filter(({ choice }) => choice === i).length);
    };
    return { first: beforeDiscussion && count(beforeDiscussion), last: count(of) };
  }

  /** Corrects a revealed result after a tab was removed or readmitted, if this tab opened the poll. */
  correctResult(): void {
    const question = this.#context.question();
    const counts = this.#known() && this.counts();
    if (!question?.outcome || counts === null) return;
    const { first, last } = question.outcome;
    if (first?.join() === counts.first?.join() && last.join() === counts.last.join()) return;
    const recount = { kind: 'recount', question: question.serial, ...counts } as const;
    this.#context.change(recount, logFailure('The poll result could not be corrected'));
  }

  /**
   * Answers the poll. The answer is stored and retried until the poll's owner acknowledges it, even across a
   * reload. `done` receives null once it is acknowledged or replaced by a newer choice, and `no-question` if
   * the poll closes first.
   */
  answer(choice: number, done: Done): void {
    const question = this.#context.question();
    const refusal = refusalOf(question, question?.serial ?? 0, choice);
    if (refusal !== null) return done(refusal);
    this.#settle(null);
    this.#onSettled = done;
    this.#save({ ...(this.#known() ?? this.#none()), pending: choice }, reportSaveError);
    this.sendPending();
  }

  /**
   * Sends the unacknowledged answer, if any. Call it periodically, and when a link comes up or the poll
   * changes.
   */
  sendPending(): void {
    const { self, send } = this.#context;
    const { question: serial, pending: choice } = this.#kept;
    if (choice === null) return;
    const question = this.#context.question();
    const isOpen = question?.serial === serial && takesAnswers(question);
    // An acknowledgement that was sent just before the poll closed may still arrive.
    if (this.#isSending) return;
    if (!isOpen) return this.#finish(closedError());
    if (question.by === self) return this.#acknowledged({ serial, choice });
    this.#isSending = true;
    send(question.by, { serial, choice }, (error) => {
      this.#isSending = false;
      if (error === null) this.#acknowledged({ serial, choice });
      else if (error.code === 'no-question' && this.#kept.question === serial) this.#finish(closedError());
      // Any other failure is temporary: the next call retries.
    });
  }

  #acknowledged({ serial, choice }: Answer): void {
    if (this.#known()?.question === serial) {
      this.#put(this.#context.self, choice);
      this.#context.onAnswered(serial);
    }
    if (this.#kept.question === serial && this.#kept.pending === choice) this.#finish(null);
    else this.sendPending();
  }

  #finish(error: QuorateError | null): void {
    this.#save({ ...this.#kept, pending: null }, reportSaveError);
    this.#settle(error);
  }

  #settle(error: QuorateError | null): void {
    const done = this.#onSettled;
    this.#onSettled = null;
    done?.(error);
  }

  /** Handles another tab's answer to the poll that this tab opened. */
  take(from: NodeId, answer: Answer, done: Done): void {
    const question = this.#context.question();
    const refusal = refusalOf(question, answer.serial, answer.choice);
    if (refusal !== null) return done(refusal);
    if (question?.by !== this.#context.self)
      return done(new QuorateError('no-question', 'Another tab opened this poll.'));
    if (!this.#context.isPerson(from))
      return done(new QuorateError('watching', 'An observer cannot answer.'));
    this.#put(from, answer.choice);
    done(null);
  }

  /** Saves the current answers as the first round. Later changes count as made after the discussion. */
  keepFirst(done: Done): void {
    const kept = this.#known() ?? this.#none();
    this.#save({ ...kept, beforeDiscussion: kept.of }, done);
  }

  /** Returns this tab's view of the poll, counting participants among the given tabs. */
  info(people: () => readonly TabRecord[]): QuestionInfo | null {
    const question = this.#context.question();
    if (question === null) return null;
    const { outcome, ...rest } = question;
    const asked = people().filter(({ id, watching }) => !watching && id !== question.by);
    // The poll's owner has the answers themselves; other tabs have only the unsigned records.
    const received = new Set(this.#known()?.of.map(({ node }) => node));
    const hasAnswered = ({ id, answered }: TabRecord): boolean =>
      question.by === this.#context.self ? received.has(id) : answered === question.serial;
    return {
      ...rest,
      own: this.own,
      pending: this.#known()?.pending ?? null,
      asked: asked.length,
      answered: asked.filter(hasAnswered).length,
      counts: outcome ?? this.counts(),
      right: outcome?.right ?? null,
    };
  }

  /**
   * Records an answer without waiting for the disk. Otherwise one tab that answers continuously would block
   * all others.
   */
  #put(node: NodeId, choice: number): void {
    const kept = this.#known() ?? this.#none();
    const before = kept.of.find((answer) => answer.node === node);
    if (before?.choice === choice || (before === undefined && kept.of.length >= tabsMax)) return;
    const of = [...kept.of.filter((answer) => answer.node !== node), { node, choice }];
    this.#save({ ...kept, of }, reportSaveError);
  }

  #save(kept: KeptAnswers, done: Done): void {
    this.#kept = kept;
    this.#context.save(kept, done);
    this.#context.onChange();
  }

  /** Returns the stored answers if they belong to the current poll, and null otherwise. */
  #known(): KeptAnswers | null {
    const question = this.#context.question();
    return question !== null && this.#kept.question === question.serial ? this.#kept : null;
  }

  #none(): KeptAnswers {
    return { ...noAnswers, question: this.#context.question()?.serial ?? 0 };
  }
}

const reportSaveError = logFailure('An answer could not be saved to disk');

function closedError(): QuorateError {
  return new QuorateError('no-question', 'The poll closed before your answer was confirmed.');
}

function refusalOf(question: Question | null, serial: number, choice: number): QuorateError | null {
  if (question === null || question.serial !== serial)
    return new QuorateError('no-question', 'That poll has ended.');
  if (!takesAnswers(question)) return new QuorateError('no-question', 'The poll no longer accepts answers.');
  return question.choices[choice] === undefined
    ? new QuorateError('bad-options', `Choose one of the ${question.choices.length} answers.`)
    : null;
}
