import type { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { Stage } from '../stage/stage.js';
import { type ExampleValues, exampleValues } from '../text.js';
import type { Challenge, ChallengeNodes, ChallengeVerdict } from './challenge.js';

/**
 * Real time for which each of the student's moves is animated, regardless of how much simulated time it
 * covers.
 */
const movePlaybackMs = 4_000;
/**
 * Time between two animation frames. A replay without animation advances by the same amount, so that its
 * timestamps are rounded identically.
 */
const frameMs = 20;
/**
 * Time allowed for a move, such as restarting a node or firing a timer, to take effect while the run is
 * paused.
 */
const settleMs = 1_000;

/**
 * One attempt at a challenge. Virtual time advances only during moves, so the same moves always give the same
 * result, and an attempt can be stored as a list of move indexes.
 */
export class ChallengeAttempt {
  readonly challenge: Challenge;
  readonly cluster: SimulatedCluster;
  readonly actors: ChallengeNodes;
  readonly #stage: Stage;
  /** The example commands. They stay the same if the language changes during the attempt. */
  readonly #values: ExampleValues;
  readonly #moves: number[] = [];
  #verdict: ChallengeVerdict = { state: 'open', reason: null };

  private constructor(
    challenge: Challenge,
    cluster: SimulatedCluster,
    stage: Stage,
    actors: ChallengeNodes,
    values: ExampleValues,
  ) {
    this.challenge = challenge;
    this.cluster = cluster;
    this.#stage = stage;
    this.actors = actors;
    this.#values = values;
  }

  static async begin({
    challenge,
    cluster,
  }: Pick<ChallengeAttempt, 'challenge' | 'cluster'>): Promise<ChallengeAttempt> {
    const stage = new Stage(cluster, cluster);
    const values = exampleValues.peek();
    const actors = await challenge.setUp(stage, values);
    await pauseAndSettle(stage);
    return new ChallengeAttempt(challenge, cluster, stage, actors, values);
  }

  /** The indexes of the moves made so far. */
  get moves(): readonly number[] {
    return this.#moves;
  }

  get verdict(): ChallengeVerdict {
    return this.#verdict;
  }

  /**
   * Makes the move with index `at`, and evaluates the result. To animate the move, pass a function that waits
   * until `elapsedMs` of real time has passed since it began. Throws a `RangeError` if the move does not exist.
   */
  async makeMove(at: number, waitForFrame?: (elapsedMs: number) => Promise<void>): Promise<ChallengeVerdict> {
    const move = this.challenge.moves[at];
    if (move === undefined)
      throw new RangeError(`there is no move ${at}: the challenge has ${this.challenge.moves.length} moves`);
    const stage = this.#stage;
    this.#moves.push(at);
    await move.play?.(stage, this.actors, this.#values);
    if (move.durationMs > 0) {
      await stage.setSpeed(move.durationMs / movePlaybackMs);
      await stage.resume();
      for (let elapsedMs = frameMs; elapsedMs <= movePlaybackMs; elapsedMs += frameMs) {
        await waitForFrame?.(elapsedMs);
        this.cluster.advance(frameMs);
      }
    }
    await pauseAndSettle(stage);
    this.#verdict = this.challenge.evaluate(stage, this.actors, this.#values);
    return this.#verdict;
  }

  /** Makes the given moves in order, without animation, and returns the final verdict. */
  async replay(moves: readonly number[]): Promise<ChallengeVerdict> {
    for (const move of moves) await this.makeMove(move);
    return this.#verdict;
  }
}

async function pauseAndSettle(stage: Stage): Promise<void> {
  if (!stage.status.paused) await stage.pause();
  await stage.sleep(settleMs);
}
