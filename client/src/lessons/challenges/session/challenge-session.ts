import { signal } from '@preact/signals';
import type { SimulatedCluster } from '../../../cluster/simulated/simulated-cluster.js';
import { navigateTo } from '../../../features/playground/playground-url.js';
import { addVersionParam } from '../../../features/playground/url-version.js';
import { markCompleted } from '../../progress.js';
import { type ChallengeRoute, formatChallengeQuery } from '../../routes.js';
import {
  ChallengeAttempt,
  challenges,
  createChallengeSetup,
  formatStudentAnswer,
  maxMovesPerAttempt,
} from '../index.js';
import { challengesText } from '../text.js';
import type { ChallengeControls, ChallengeState } from './context.js';
import { ChallengeGrader } from './grader.js';
import { loadPlayerName, savePlayerName } from './player.js';

/**
 * A user's attempt at a challenge in a simulated cluster. The moves made so far are stored in the
 * URL.
 */
export class ChallengeSession {
  readonly cluster: SimulatedCluster;
  readonly controls: ChallengeControls;
  readonly #setup: ReturnType<typeof createChallengeSetup>;
  readonly #challengeState = signal<ChallengeState | null>(null);
  readonly #grader = new ChallengeGrader();
  #attempt: ChallengeAttempt | null = null;
  #address: ChallengeRoute;
  #isSkipping = false;

  constructor(address: ChallengeRoute) {
    const name = address.name === '' ? loadPlayerName() : address.name;
    this.#address = { ...address, name };
    this.#setup = createChallengeSetup(challenges[address.challenge], name);
    this.cluster = this.#setup.cluster;
    this.controls = {
      name,
      playAs: (typed) => {
        const other = savePlayerName(typed);
        return this.#navigate({ challenge: address.challenge, name: other, moves: [], attempts: 1 });
      },
      state: this.#challengeState,
      playMove: (move) => this.#makeMove(move),
      skipAhead: () => {
        this.#isSkipping = true;
      },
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
    this.#attempt = await ChallengeAttempt.begin(this.#setup);
    await this.#attempt.replay(address.moves);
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
    if (attempt.moves.length >= maxMovesPerAttempt) throw new Error(challengesText.peek().tooLong);
    this.#isSkipping = false;
    this.#publishState(true);
    try {
      const startMs = performance.now();
      await attempt.makeMove(move, (elapsedMs) =>
        this.#isSkipping
          ? Promise.resolve()
          : new Promise((resolve) => setTimeout(resolve, startMs + elapsedMs - performance.now())),
      );
    } finally {
      // Record the move even after a failure, so that Undo removes this move and not the one before it.
      this.#address = { ...this.#address, moves: attempt.moves };
      this.#publishState(false);
    }
    // A solution that is only replayed from the URL may be somebody else's, so it does not count.
    if (attempt.verdict.state === 'solved') markCompleted(`challenge:${this.#address.challenge}`);
    history.replaceState(null, '', addVersionParam(formatChallengeQuery(this.#address)));
  }

  #publishState(isPlaying: boolean): void {
    const { challenge: name, attempts } = this.#address;
    const attempt = this.#attempt;
    if (attempt === null) return;
    this.#challengeState.value = {
      name,
      shows: attempt.challenge.shows ?? null,
      actors: attempt.actors,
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
