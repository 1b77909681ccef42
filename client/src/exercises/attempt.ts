import type { VirtualClass } from '../solo/virtual-class.js';
import type { Cast, Exercise, Verdict } from './exercise.js';

/** How long each move is played on screen, regardless of how much cluster time it covers. */
const watchedMs = 4_000;
/** Maximum time for trace events to reach the host. */
const toldWithinMs = 1_000;

/**
 * One attempt at a challenge. Virtual time advances only during moves, so the same moves always give the same
 * result, and an attempt can be stored as a list of move indexes.
 */
export class Attempt {
  readonly exercise: Exercise;
  readonly lesson: VirtualClass;
  readonly cast: Cast;
  readonly #moves: number[] = [];
  #verdict: Verdict = { is: 'open', because: null };

  private constructor(exercise: Exercise, lesson: VirtualClass, cast: Cast) {
    this.exercise = exercise;
    this.lesson = lesson;
    this.cast = cast;
  }

  static async begin({ exercise, lesson }: Pick<Attempt, 'exercise' | 'lesson'>): Promise<Attempt> {
    const { quorate } = lesson.host;
    // The first call subscribes the host to the other tabs' traces.
    quorate.trace();
    const cast = await exercise.begin(lesson);
    await standStill(lesson);
    return new Attempt(exercise, lesson, cast);
  }

  /** The indexes of the moves made so far. */
  get moves(): readonly number[] {
    return this.#moves;
  }

  get verdict(): Verdict {
    return this.#verdict;
  }

  /**
   * Makes a move and resolves to the virtual time that the caller must advance to before calling
   * `finishMove`. Throws a `RangeError` if the move does not exist.
   */
  async press(at: number): Promise<number> {
    const move = this.exercise.moves[at];
    if (move === undefined)
      throw new RangeError(`there is no move ${at}: the challenge has ${this.exercise.moves.length} moves`);
    this.#moves.push(at);
    await move.play(this.lesson, this.cast);
    if (move.passesMs === 0) return this.lesson.clock.now();
    const { quorate } = this.lesson.host;
    await this.lesson.answer(quorate.pace.set(move.passesMs / watchedMs));
    await this.lesson.answer(quorate.resume());
    return this.lesson.clock.now() + watchedMs;
  }

  /** Pauses the cluster after a move and evaluates the result. */
  async settle(): Promise<Verdict> {
    await standStill(this.lesson);
    this.#verdict = this.exercise.judge(this.lesson, this.cast);
    return this.#verdict;
  }

  /** Makes the given moves in order, without real-time playback, and returns the final verdict. */
  async replay(moves: readonly number[]): Promise<Verdict> {
    for (const move of moves) {
      this.lesson.clock.advanceTo(await this.press(move));
      await this.settle();
    }
    return this.#verdict;
  }
}

async function standStill(lesson: VirtualClass): Promise<void> {
  const { quorate } = lesson.host;
  if (!quorate.status().paused) await lesson.answer(quorate.pause());
  // Wait for the nodes' pause events, or the view's clock would keep running.
  lesson.advance(toldWithinMs);
}
