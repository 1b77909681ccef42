import { signal } from '@preact/signals';
import { Attempt, beginningOf, exerciseNames, exercises, movesMax, writeAnswer } from '../exercises/index.js';
import { runStrings } from '../strings/index.js';
import type { ExerciseLab, Exercising } from '../views/index.js';
import { alonePages, type ExerciseAddress, exerciseSearch, load, tabsInClass } from './alone-address.js';
import { Grader } from './grader.js';
import { inRealTime } from './in-real-time.js';
import { signed } from './made-by.js';
import { browserPage } from './page.js';
import { playerName, rememberPlayer } from './player.js';
import { SoloApp } from './solo-app.js';

/**
 * The application for attempting a challenge in a simulated room. The moves made so far are stored in the
 * URL.
 */
export class ExerciseApp extends SoloApp {
  readonly #exercise = signal<Exercising | null>(null);
  readonly #grader = new Grader();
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
      answers: address.isReading ? this.#grader.table : null,
      readAnswers: (pasted) => this.#grader.grade(pasted),
    };
  }

  /** Sets up the challenge and replays the moves in the URL. */
  async enter(): Promise<void> {
    const address = this.#address;
    const beginning = beginningOf(exercises[address.exercise], address.name);
    this.sit(beginning.lesson, beginning.lesson.host);
    await this.inAHurry(async () => {
      this.#attempt = await Attempt.begin(beginning);
      await this.#attempt.replay(address.moves);
    });
    // The name may have come from local storage, so write it to the URL.
    if (!address.isReading) history.replaceState(null, '', signed(exerciseSearch(address)));
    this.#show(false);
  }

  async #press(move: number): Promise<void> {
    const attempt = this.#attempt;
    if (attempt === null || this.#exercise.value?.isPlaying !== false || !(move in attempt.exercise.moves))
      return;
    if (attempt.moves.length >= movesMax) throw new Error(runStrings.peek().exercises.tooLong);
    this.#show(true);
    try {
      await this.#passTo(await attempt.press(move));
      await attempt.settle();
    } finally {
      // Record the move even after a failure, so that Undo removes this move and not the one before it.
      this.#address = { ...this.#address, moves: attempt.moves };
      this.#show(false);
    }
    history.replaceState(null, '', signed(exerciseSearch(this.#address)));
  }

  /** Advances the simulation in real time until its clock reaches exactly `untilMs`. */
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

  /** Reloads the page with a new route, which replays the challenge from the start. */
  #go(address: ExerciseAddress): Promise<void> {
    return load(exerciseSearch(address));
  }
}
