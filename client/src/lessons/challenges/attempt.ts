import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import { createSimulatedStage } from '../stage/simulated-stage.js';
import type { Stage } from '../stage/stage.js';
import type { Challenge, ChallengeNodes, ChallengeVerdict } from './challenge.js';

/**
 * Real time for which each of the student's moves is animated, regardless of how much simulated time it
 * covers.
 */
const movePlaybackMs = 4_000;
/** Maximum time for a simulated node's trace events to reach the host tab, where the attempt is evaluated. */
const traceDelayMs = 1_000;

/**
 * One attempt at a challenge. Virtual time advances only during moves, so the same moves always give the same
 * result, and an attempt can be stored as a list of move indexes.
 */
export class ChallengeAttempt {
  readonly challenge: Challenge;
  readonly sim: SimulatedRoom;
  readonly actors: ChallengeNodes;
  readonly #stage: Stage;
  readonly #moves: number[] = [];
  #verdict: ChallengeVerdict = { state: 'open', reason: null };

  private constructor(challenge: Challenge, sim: SimulatedRoom, stage: Stage, actors: ChallengeNodes) {
    this.challenge = challenge;
    this.sim = sim;
    this.#stage = stage;
    this.actors = actors;
  }

  static async begin({
    challenge,
    sim,
  }: Pick<ChallengeAttempt, 'challenge' | 'sim'>): Promise<ChallengeAttempt> {
    const stage = createSimulatedStage(sim);
    const actors = await challenge.setUp(stage);
    await pauseAndSync(stage);
    return new ChallengeAttempt(challenge, sim, stage, actors);
  }

  /** The indexes of the moves made so far. */
  get moves(): readonly number[] {
    return this.#moves;
  }

  get verdict(): ChallengeVerdict {
    return this.#verdict;
  }

  /**
   * Makes the move with index `at`. Resolves to the virtual time at which the move ends: advance the
   * simulation to it and then call `finishMove`. Throws a `RangeError` if the move does not exist.
   */
  async makeMove(at: number): Promise<number> {
    const move = this.challenge.moves[at];
    if (move === undefined)
      throw new RangeError(`there is no move ${at}: the challenge has ${this.challenge.moves.length} moves`);
    this.#moves.push(at);
    await move.play?.(this.#stage, this.actors);
    if (move.durationMs === 0) return this.sim.clock.now();
    await this.#stage.setSpeed(move.durationMs / movePlaybackMs);
    await this.#stage.resume();
    return this.sim.clock.now() + movePlaybackMs;
  }

  /** Pauses the cluster after a move and evaluates the result. */
  async finishMove(): Promise<ChallengeVerdict> {
    await pauseAndSync(this.#stage);
    this.#verdict = this.challenge.evaluate(this.#stage, this.actors);
    return this.#verdict;
  }

  /** Makes the given moves in order, without real-time playback, and returns the final verdict. */
  async replay(moves: readonly number[]): Promise<ChallengeVerdict> {
    for (const move of moves) {
      this.sim.clock.advanceTo(await this.makeMove(move));
      await this.finishMove();
    }
    return this.#verdict;
  }
}

async function pauseAndSync(stage: Stage): Promise<void> {
  if (!stage.status.paused) await stage.pause();
  // A move can have effects while the run is paused, such as a restart or a fired timer.
  await stage.sleep(traceDelayMs);
}
