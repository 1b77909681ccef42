import { signal } from '@preact/signals';
import {
  ChallengeAttempt,
  challengeNames,
  challenges,
  createChallengeSetup,
  formatStudentAnswer,
  maxMovesPerAttempt,
} from '../../lessons/challenges/index.js';
import { runStrings } from '../../strings/index.js';
import type { ChallengeControls, ChallengeState } from '../index.js';
import { ChallengeGrader } from './grader.js';
import { runInRealTime } from './in-real-time.js';
import { browserPageEnvironment } from './page.js';
import { loadPlayerName, savePlayerName } from './player.js';
import {
  type ChallengeRoute,
  defaultTabCount,
  formatChallengeQuery,
  navigateTo,
  playgroundNavigation,
} from './playground-url.js';
import { SimulatedApp } from './simulated-app.js';
import { addVersionParam } from './url-version.js';

/**
 * The application for attempting a challenge in a simulated room. The moves made so far are stored in the
 * URL.
 */
export class ChallengeApp extends SimulatedApp {
  readonly #challengeState = signal<ChallengeState | null>(null);
  readonly #grader = new ChallengeGrader();
  #attempt: ChallengeAttempt | null = null;
  #address: ChallengeRoute;
  override readonly playground: ChallengeControls;

  constructor(address: ChallengeRoute) {
    super(defaultTabCount);
    const name = address.name === '' ? loadPlayerName() : address.name;
    this.#address = { ...address, name };
    this.playground = {
      ...playgroundNavigation,
      open: (challenge) => navigateTo(`?${new URLSearchParams({ challenge, name })}`),
      name,
      playAs: (typed) => {
        const other = savePlayerName(typed);
        return this.#navigate({ challenge: address.challenge, name: other, moves: [], attempts: 1 });
      },
      challenge: this.#challengeState,
      playMove: (move) => this.#makeMove(move),
      undo: async () => {
        const { moves, attempts } = this.#address;
        if (moves.length === 0 || this.#challengeState.value?.isPlaying !== false) return;
        const hasFailed = this.#attempt?.verdict.state === 'lost';
        await this.#navigate({
          ...this.#address,
          moves: moves.slice(0, -1),
          attempts: hasFailed ? attempts + 1 : attempts,
        });
      },
      restart: () => this.#navigate({ ...this.#address, moves: [], attempts: this.#address.attempts + 1 }),
      encodeSubmission: (why) => formatStudentAnswer({ ...this.#address, why }),
      answers: address.isGrading ? this.#grader.table : null,
      readAnswers: (pasted) => this.#grader.grade(pasted),
    };
  }

  /** Sets up the challenge and replays the moves in the URL. */
  async enter(): Promise<void> {
    const address = this.#address;
    const setup = createChallengeSetup(challenges[address.challenge], address.name);
    this.attachTab(setup.sim, setup.sim.host);
    await this.fastForward(async () => {
      this.#attempt = await ChallengeAttempt.begin(setup);
      await this.#attempt.replay(address.moves);
    });
    // The name may have come from local storage, so write it to the URL.
    if (!address.isGrading) history.replaceState(null, '', addVersionParam(formatChallengeQuery(address)));
    this.#publishState(false);
  }

  async #makeMove(move: number): Promise<void> {
    const attempt = this.#attempt;
    if (
      attempt === null ||
      this.#challengeState.value?.isPlaying !== false ||
      !(move in attempt.challenge.moves)
    )
      return;
    if (attempt.moves.length >= maxMovesPerAttempt) throw new Error(runStrings.peek().challenges.tooLong);
    this.#publishState(true);
    try {
      await this.#playUntil(await attempt.makeMove(move));
      await attempt.finishMove();
    } finally {
      // Record the move even after a failure, so that Undo removes this move and not the one before it.
      this.#address = { ...this.#address, moves: attempt.moves };
      this.#publishState(false);
    }
    history.replaceState(null, '', addVersionParam(formatChallengeQuery(this.#address)));
  }

  /** Advances the simulation in real time until its clock reaches exactly `untilMs`. */
  #playUntil(untilMs: number): Promise<void> {
    const { clock } = this.sim;
    return new Promise((resolve) => {
      if (clock.now() >= untilMs) return resolve();
      const stop = runInRealTime(browserPageEnvironment.scheduler, (ms) => {
        if (clock.now() >= untilMs) return;
        clock.advanceTo(Math.min(clock.now() + ms, untilMs));
        if (clock.now() < untilMs) return;
        stop();
        resolve();
      });
    });
  }

  #publishState(isPlaying: boolean): void {
    const { challenge: name, attempts } = this.#address;
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#challengeState.value = {
      name,
      all: challengeNames,
      shows: attempt.challenge.shows ?? null,
      actors: attempt.actors.map(({ id }) => id),
      moves: attempt.challenge.moves.map((move) => move.name),
      done: [...attempt.moves],
      isPlaying,
      verdict: attempt.verdict,
      attempts,
    };
  }

  /** Reloads the page with a new route, which replays the challenge from the start. */
  #navigate(address: ChallengeRoute): Promise<void> {
    return navigateTo(formatChallengeQuery(address));
  }
}
