import { maxVoters, type NodeId } from '@quorate/protocols/core';
import type { Scene } from '../../activities/lesson/lesson.js';
import type { CrashedNode } from '../../api/lessons.js';
import type { LessonProgress, LessonWording } from '../../api/types.js';
import { type ClassLesson, getTargetStep, listChangedFacts } from './class-lesson.js';

/** What a lesson is doing about its `step`. `awaited` names the nodes that have delayed it, if any have. */
type Phase =
  /** The lesson is at the step, or has yet to get enough tabs for its first run. */
  | { readonly kind: 'waiting' }
  /** The script is on its way to the step, in the run that the class has seen so far. */
  | { readonly kind: 'running'; readonly awaited?: readonly NodeId[] | undefined }
  /** A new run is on its way to the step, while the class still sees the old run's steps. */
  | { readonly kind: 'replaying'; readonly awaited?: readonly NodeId[] | undefined }
  /** A replay is due, but there are too few tabs. */
  | { readonly kind: 'waitingToReplay' };

/**
 * A lesson as the class sees it, which outlasts every run of its script. It does no I/O: a `TeachingSession`
 * changes it, and publishes `toProgress()`. See `LessonProgress` for the fields.
 */
export class TaughtLesson {
  /** The number of the step that the lesson has reached or is running to, from 1. */
  step = 1;
  /** The steps as the class has seen them. A replay replaces only those that its run contradicts. */
  scenes: readonly Scene[] = [];
  isSimulated = false;
  excluded: readonly NodeId[] = [];
  formerVoters: readonly NodeId[] = [];
  #phase: Phase = { kind: 'waiting' };
  #changed: LessonProgress['changed'];
  #wording: LessonWording | undefined;
  /** The nodes that a failed step has waited for. */
  readonly #awaitedBefore = new Set<NodeId>();

  /** True if the step has to be reached in another run than the one that produced `scenes`. */
  get isReplayDue(): boolean {
    return this.#phase.kind === 'replaying' || this.#phase.kind === 'waitingToReplay';
  }

  /** Begins at a step. `shown` is the lesson on the screens, if this one continues it. */
  begin(step: number, wording: LessonWording | undefined, shown: ClassLesson | null): void {
    this.step = step;
    this.#wording = wording;
    this.#phase = { kind: shown !== null || step > 1 ? 'replaying' : 'running' };
    this.scenes = shown?.scenes.slice(0, step) ?? [];
    this.excluded = shown?.excluded ?? [];
  }

  /** Adopts what an earlier page has published. */
  restore(lesson: ClassLesson): void {
    this.begin(getTargetStep(lesson), lesson.wording, lesson);
    this.#phase = { kind: lesson.replayTo === undefined ? 'running' : 'replaying' };
    if (lesson.status === 'waiting') this.wait();
    this.scenes = lesson.scenes;
    this.#changed = lesson.changed;
    this.isSimulated = lesson.isSimulated === true;
    this.formerVoters = lesson.formerVoters ?? [];
  }

  /* Transitions */

  /** Sets off for a step. */
  runTo(step: number): void {
    if (step > this.step) this.#changed = undefined;
    this.step = step;
    this.#phase = { kind: this.isReplayDue ? 'replaying' : 'running' };
  }

  /** Stops before the step has been reached. */
  wait(): void {
    this.#phase = { kind: this.isReplayDue ? 'waitingToReplay' : 'waiting' };
  }

  /** Names the nodes for which the step is overdue. */
  delay(awaited: readonly NodeId[]): void {
    this.#phase = { kind: this.isReplayDue ? 'replaying' : 'running', awaited };
  }

  /** Gives up the current run. A node keeps its role after one failure, which may have been a reload or a lost message. */
  fail(awaited: readonly NodeId[] | undefined): void {
    this.exclude(awaited?.filter((node) => this.#awaitedBefore.has(node)) ?? []);
    for (const node of awaited ?? []) this.#awaitedBefore.add(node);
    this.#phase = { kind: 'replaying', awaited };
  }

  /** Ends at the step. Of the run's `scenes`, it takes those that the class has not left behind. */
  arrive(scenes: readonly Scene[], crashed: readonly CrashedNode[]): void {
    const kept = this.scenes.slice(0, this.step - 1);
    this.scenes = [...kept, ...scenes.slice(kept.length)].map((scene, i) =>
      i === this.step - 1 && crashed.length > 0 ? { ...scene, crashed: crashed.slice(0, maxVoters) } : scene,
    );
    this.#phase = { kind: 'waiting' };
  }

  exclude(nodes: readonly NodeId[]): void {
    this.excluded = [...new Set([...this.excluded, ...nodes])].slice(-maxVoters);
  }

  /* Comparing a new run with what the class has seen. `polledStep` is the step that the room's poll is about. */

  /** Returns whether a new run has changed a question whose answer the class has not seen yet. */
  mustAskAgain(replayed: readonly Scene[], polledStep: string | undefined): boolean {
    const outdated = this.#findOutdatedQuestion(replayed, polledStep);
    return outdated !== undefined && outdated === this.scenes.at(-1);
  }

  /** Replaces the steps that a new run contradicts. Returns whether the room's poll is about one of them. */
  reconcile(
    replayed: readonly Scene[],
    polledStep: string | undefined,
    nodes: ReadonlySet<unknown>,
  ): boolean {
    const outdated = this.#findOutdatedQuestion(replayed, polledStep);
    if (this.mustAskAgain(replayed, polledStep)) {
      this.#changed = 'question';
      this.step = this.scenes.length;
    }
    this.scenes = this.scenes.map((shown, i) => {
      const scene = replayed[i] ?? shown;
      const hasNewRoles = listChangedFacts(shown, scene).some((value) => nodes.has(value));
      if (hasNewRoles) this.#changed ??= 'roles';
      // A step that differs only in a measurement still matches the pages' snapshots.
      return hasNewRoles || shown === outdated ? scene : shown;
    });
    return outdated !== undefined;
  }

  #findOutdatedQuestion(replayed: readonly Scene[], polledStep: string | undefined): Scene | undefined {
    return this.scenes.find(
      (shown, i) => shown.step === polledStep && listChangedFacts(shown, replayed[i] ?? shown).length > 0,
    );
  }

  toProgress(): Omit<LessonProgress, 'id' | 'language'> {
    const phase = this.#phase;
    const isUnderWay = phase.kind === 'running' || phase.kind === 'replaying';
    return {
      status: isUnderWay ? 'running' : 'waiting',
      scenes: this.scenes,
      isSimulated: this.isSimulated,
      excluded: this.excluded,
      ...(this.formerVoters.length > 0 && { formerVoters: this.formerVoters }),
      ...(this.#changed && { changed: this.#changed }),
      ...(this.isReplayDue && { replayTo: this.step }),
      ...(isUnderWay && phase.awaited && { awaited: phase.awaited.slice(0, maxVoters) }),
      ...(this.#wording && { wording: this.#wording }),
    };
  }
}
