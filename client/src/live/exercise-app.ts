import { signal } from '@preact/signals';
import type { Unread } from '../course/answer-lines.js';
import {
  type Answer,
  Attempt,
  beginningOf,
  exerciseNames,
  exercises,
  movesMax,
  readAnswers,
  writeAnswer,
} from '../exercises/index.js';
import { runStrings } from '../strings/index.js';
import type { ExerciseLab, Exercising, HandedIn } from '../views/index.js';
import { alonePages, type ExerciseAddress, exerciseSearch, load, tabsInClass } from './alone-address.js';
import { inRealTime } from './in-real-time.js';
import { signed } from './made-by.js';
import { browserPage } from './page.js';
import { playerName, rememberPlayer } from './player.js';
import { SoloApp } from './solo-app.js';

/** A class of one's own with something to bring about. Its address holds the moment. */
export class ExerciseApp extends SoloApp {
  readonly #exercise = signal<Exercising | null>(null);
  readonly #unread = signal<readonly Unread[]>([]);
  readonly #answers = signal<readonly HandedIn[] | null>(null);
  /** What those moves come to that somebody has handed in, by their address. */
  readonly #played = new Map<string, boolean>();
  #read: readonly Answer[] = [];
  #attempt: Attempt | null = null;
  #address: ExerciseAddress;
  override readonly lab: ExerciseLab;

  constructor(address: ExerciseAddress) {
    super(tabsInClass);
    const name = address.name === '' ? playerName() : address.name;
    this.#address = { ...address, name };
    this.lab = {
      ...alonePages,
      open: (exercise) => load(`?${new URLSearchParams({ exercise, name })}`),
      name,
      playAs: (typed) => {
        const other = rememberPlayer(typed);
        return this.#go({ exercise: address.exercise, name: other, moves: [], tries: 1 });
      },
      exercise: this.#exercise,
      press: (move) => this.#press(move),
      undo: async () => {
        const { moves, tries } = this.#address;
        if (moves.length === 0 || this.#exercise.value?.isPlaying !== false) return;
        const hasFailed = this.#attempt?.verdict.is === 'lost';
        await this.#go({ ...this.#address, moves: moves.slice(0, -1), tries: hasFailed ? tries + 1 : tries });
      },
      again: () => this.#go({ ...this.#address, moves: [], tries: this.#address.tries + 1 }),
      handIn: (why) => writeAnswer({ ...this.#address, why }),
      answers: this.#answers,
      unread: this.#unread,
      readAnswers: (pasted) => {
        const { answers, unread } = readAnswers(pasted);
        this.#unread.value = unread;
        this.#read = answers;
        this.#tellAnswers();
        this.#playAnswers(answers).catch((cause: unknown) => this.#fail(cause));
      },
    };
  }

  /** Goes where the address says. */
  async enter(): Promise<void> {
    const address = this.#address;
    const beginning = beginningOf(exercises[address.exercise], address.name);
    this.sit(beginning.lesson, beginning.lesson.host);
    await this.inAHurry(async () => {
      this.#attempt = await Attempt.begin(beginning);
      await this.#attempt.replay(address.moves);
    });
    if (address.isReading) this.#answers.value = [];
    // The browser may have known the name.
    else history.replaceState(null, '', signed(exerciseSearch(address)));
    this.#show(false);
  }

  #tellAnswers(): void {
    this.#answers.value = this.#read.map((answer) => {
      const { name, why, exercise } = answer;
      const address = exerciseSearch({ ...answer, tries: 1 });
      return { name, why, exercise, address, isSolved: this.#played.get(address) ?? null };
    });
  }

  /** Believes nobody: plays what each has done. */
  async #playAnswers(answers: readonly Answer[]): Promise<void> {
    for (const answer of answers) {
      const address = exerciseSearch({ ...answer, tries: 1 });
      if (this.#played.has(address)) continue;
      // Others were pasted meanwhile.
      if (this.#read !== answers) return;
      const attempt = await Attempt.begin(beginningOf(exercises[answer.exercise], answer.name));
      this.#played.set(address, (await attempt.replay(answer.moves)).is === 'solved');
      this.#tellAnswers();
      // The page has its turn.
      await new Promise((resolve) => setTimeout(resolve));
    }
  }

  async #press(move: number): Promise<void> {
    const attempt = this.#attempt;
    if (attempt === null || this.#exercise.value?.isPlaying !== false || !(move in attempt.exercise.moves))
      return;
    if (attempt.moves.length >= movesMax) throw new Error(runStrings.peek().exercises.tooLong);
    this.#show(true);
    await this.#passTo(await attempt.press(move));
    await attempt.settle();
    this.#address = { ...this.#address, moves: attempt.moves };
    history.replaceState(null, '', signed(exerciseSearch(this.#address)));
    this.#show(false);
  }

  /** Lets the class's time pass as real time does, until its clock shows this, and not a moment longer. */
  #passTo(untilMs: number): Promise<void> {
    const { clock } = this.lesson;
    return new Promise((resolve) => {
      if (clock.now() >= untilMs) return resolve();
      const stop = inRealTime(browserPage.scheduler, (ms) => {
        if (clock.now() >= untilMs) return;
        clock.advanceTo(Math.min(clock.now() + ms, untilMs));
        if (clock.now() < untilMs) return;
        stop();
        resolve();
      });
    });
  }

  #show(isPlaying: boolean): void {
    const { exercise: name, tries } = this.#address;
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#exercise.value = {
      name,
      all: exerciseNames,
      shows: attempt.exercise.shows ?? null,
      cast: attempt.cast.map(({ id }) => id),
      moves: attempt.exercise.moves.map((move) => move.name),
      done: [...attempt.moves],
      isPlaying,
      verdict: attempt.verdict,
      tries,
    };
  }

  /** The class begins anew, and comes to the moment that the address holds. */
  #go(address: ExerciseAddress): Promise<void> {
    return load(exerciseSearch(address));
  }

  #fail(cause: unknown): void {
    console.error(cause);
    this.problem.value = {
      code: 'internal',
      message: cause instanceof Error ? cause.message : String(cause),
    };
    this.page.value = 'error';
  }
}
