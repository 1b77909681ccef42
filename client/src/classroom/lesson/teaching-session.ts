/*
 * A session joins two things with different lifetimes. The `TaughtLesson` is what the class has seen. It is published
 * in the room document, and survives a reload. The `ClassScript` is one execution of the lesson's script. It exists only
 * in this page, and cannot go back.
 *
 * Every request leads to `#reachStep`. If the script fails there, or was lost in a reload, the session replays: a new
 * script runs to the step, on the room's tabs or at last in a simulation, and the lesson is reconciled with its facts.
 */
import { effect, signal, untracked } from '@preact/signals';
import type { NodeId } from '@quorate/protocols/core';
import type { CourseEntry, Scene } from '../../activities/lesson/lesson.js';
import { getStepText } from '../../activities/lesson/step-text.js';
import { realTimeClock, StageCancelledError, type StageClock } from '../../activities/stage/stage.js';
import { listAwaitedAfter, watchIntervalMs } from '../../activities/stage/watch-script.js';
import { QuorateError } from '../../api/error.js';
import type { LessonReplay } from '../../api/lessons.js';
import type { LessonProgress, LessonWording, QuorateApi } from '../../api/types.js';
import type { Cluster } from '../../cluster/cluster.js';
import type { RoomSignals } from '../../room/index.js';
import { exampleLanguage } from '../../ui/text/example-values.js';
import { withdrawPoll } from '../lobby/room-activity.js';
import {
  type ClassLesson,
  countMissingTabs,
  findAbsentNodes,
  getNextButtonEffect,
  hasQuestion,
  isLastStep,
  isPollOpen,
  resolveClassLesson,
} from './class-lesson.js';
import { ClassScript } from './class-script.js';
import { ClassStage } from './class-stage.js';
import { TaughtLesson } from './taught-lesson.js';

/** Least time between two presses of Next, in ms. Without it, a double click would skip a step or a poll. */
export const minPressIntervalMs = 500;
/** Time for the pages to see that a simulated lesson starts again, and to replace their simulations, in ms. */
const simulationResetMs = 1_000;
/** How long a replay waits for a voter's tab to come back, in real ms: if another can replace it, and if none can. */
const returnMs = { replaceable: 3_000, needed: 10_000 };
/** Time for a reloaded page to learn whether a co-host has taken over its lesson, in real ms. */
const rejoinMs = 1_500;
/** Number of times that a step is replayed on the room's tabs before it is simulated. */
const maxReplays = 2;

export type TeachingOptions = Partial<LessonReplay> & {
  readonly wording?: LessonWording | undefined;
};

/**
 * One pass through a lesson in a room. It performs one of the teacher's requests at a time, and ignores others
 * meanwhile. It ends with the page, and a new session can `resume` the lesson.
 */
export class TeachingSession {
  readonly state = signal<'busy' | 'ready' | 'ended'>('ready');
  /** The serial number of the poll that the next press of Next closes even if nobody has answered. */
  readonly skippablePoll = signal<number | null>(null);
  readonly #room: RoomSignals;
  readonly #api: QuorateApi;
  readonly #entry: CourseEntry;
  readonly #clock: StageClock;
  readonly #cluster: Cluster;
  readonly #lesson = new TaughtLesson();
  /** Null until this page has a script. After a reload, the room's run belongs to an earlier page's script. */
  readonly #script = signal<ClassScript | null>(null);
  /** Null until the room has this session's lesson. From then on, the session ends if another tab replaces it. */
  #stopWatching: (() => void) | null = null;

  constructor(room: RoomSignals, cluster: Cluster, entry: CourseEntry, clock = realTimeClock) {
    this.#room = room;
    this.#api = room.api;
    this.#entry = entry;
    this.#clock = clock;
    this.#cluster = cluster;
  }

  /** The number of the step that the lesson has reached or is running to, from 1. */
  get step(): number {
    return this.#lesson.step;
  }

  /** The voters whose crash or silence may have changed the lesson's outcome. */
  get disturbedNodes(): readonly NodeId[] {
    return this.#script.value?.stage.disturbedNodes.value ?? [];
  }

  /* Requests */

  /** Replaces whatever the room is doing with the lesson. Runs to the step if there are enough tabs. */
  start({ step = 1, isSimulated = false, without, wording }: TeachingOptions = {}): Promise<void> {
    const [lesson, shown] = [this.#lesson, resolveClassLesson(this.#api.room())];
    const isContinued = shown?.entry === this.#entry && (step > 1 || without !== undefined);
    lesson.begin(step, wording, isContinued ? shown : null);
    if (isContinued) lesson.formerVoters = shown.formerVoters ?? this.#api.status().voters;
    lesson.exclude(without ?? []);
    // Only a teacher who leaves nobody out is asked whether to wait for more tabs, and may need the excluded ones.
    const mayWait = without === undefined && !isSimulated;
    if (mayWait && this.#lacksTabs()) lesson.excluded = [];
    lesson.isSimulated = isSimulated || (!mayWait && this.#lacksTabs());
    return this.#perform(async () => {
      if (this.#api.room().groupWork?.assignment) await this.#api.groups.stop();
      // A class that repeats a step keeps its answers, unless another tab has collected them.
      if (step === 1 || this.#api.room().poll?.by !== this.#api.nodeId()) await withdrawPoll(this.#api);
      if (lesson.isSimulated && shown?.isSimulated !== true) await this.#moveToSimulation();
      await this.#publish();
      this.#stopWatching = this.#watchRoom();
      const script = await this.#replaceScript();
      if (!mayWait || !this.#lacksTabs()) return this.#reachStep(lesson.step);
      if (!isContinued) await script.stage.stop();
      lesson.wait();
      await this.#publish();
    });
  }

  /**
   * Continues the class's lesson that this tab published before a reload. It catches up at once, before a task
   * makes a student close their tab. If a voter is already absent, a waiting step gives it until Next to return.
   */
  resume(published: ClassLesson): Promise<void> {
    const lesson = this.#lesson;
    lesson.restore(published);
    this.#stopWatching = this.#watchRoom();
    return this.#perform(async () => {
      const isWaiting = published.status === 'waiting';
      const hasRun = published.scene !== undefined && !lesson.isSimulated && !lesson.isReplayDue;
      if (isWaiting && (!hasRun || isLastStep(published))) return;
      await this.#clock.advance(rejoinMs);
      if (!isWaiting) return this.#reachStep(lesson.step);
      if (await this.#waitForTabs(lesson.formerVoters, () => returnMs.replaceable))
        await this.#reachStep(lesson.step, lesson.step);
    });
  }

  /**
   * Handles the Next button: opens the poll, closes it, or runs to the next step. Does nothing if the
   * previous call is still in progress or was very recent.
   */
  next(): Promise<void> {
    return this.#perform(async () => {
      const interval = this.#clock.advance(minPressIntervalMs);
      await Promise.all([this.#makeNextMove(), interval]);
    });
  }

  /** Handles a first press of Next at a poll that nobody has answered. The poll stays open until another press. */
  offerToSkipPoll(serial: number): Promise<void> {
    return this.#perform(async () => {
      this.skippablePoll.value = serial;
      await this.#clock.advance(minPressIntervalMs);
    });
  }

  /** Replaces the current step's poll, with its answers, by a new one. */
  askAgain(): Promise<void> {
    return this.#perform(() => this.#openPoll());
  }

  /** Fast-forwards to the next step, and withdraws the current step's poll if it is still open. */
  skip(): Promise<void> {
    return this.#perform(async () => {
      const lesson = resolveClassLesson(this.#api.room());
      if (lesson === null || isLastStep(lesson)) return;
      if (isPollOpen(lesson)) await withdrawPoll(this.#api);
      await this.#reachStep(this.#lesson.step + 1, this.#lesson.step + 1);
    });
  }

  /** Cancels the script. The session changes nothing in the room afterwards. */
  end(): void {
    this.state.value = 'ended';
    this.#script.peek()?.stage.cancel();
    this.#stopWatching?.();
  }

  /** Runs one request. An error that a replay cannot overcome ends the session. */
  async #perform(request: () => Promise<void>): Promise<void> {
    if (this.state.peek() !== 'ready') return;
    this.state.value = 'busy';
    try {
      await request();
      if (!this.#hasEnded) this.state.value = 'ready';
    } catch (error) {
      // Ending the session makes the script's current action fail.
      if (this.#hasEnded) return;
      const publishing = this.#isPublisher ? this.#publish({ status: 'interrupted' }) : null;
      this.end();
      await publishing;
      if (!isInterruption(error)) throw error;
      if (publishing !== null) console.warn('The lesson was interrupted:', error);
    }
  }

  async #makeNextMove(): Promise<void> {
    const published = resolveClassLesson(this.#api.room());
    if (published === null || isLastStep(published)) return;
    if (this.#lesson.isReplayDue) return this.#reachStep(this.#lesson.step);
    const move = getNextButtonEffect(published);
    if (move === 'openPoll') await this.#openPoll();
    if (isPollOpen(published)) await this.#api.polls.close();
    if (move === 'run') await this.#reachStep(Math.max(this.#lesson.step, published.scenes.length + 1));
  }

  /* Reaching a step */

  /**
   * Brings the lesson to `step`, if necessary in a new run, or to an earlier question that has to be asked again.
   * Steps up to `fastUntil` are fast-forwarded.
   */
  async #reachStep(step: number, fastUntil = step - 1): Promise<void> {
    const lesson = this.#lesson;
    lesson.runTo(step);
    const { stage, runner } = await this.#runWithReplays(fastUntil);
    if (!lesson.isSimulated) {
      if (lesson.isReplayDue) await this.#reconcile(runner.scenes);
      lesson.formerVoters = this.#api.status().voters;
    }
    lesson.arrive(runner.scenes, lesson.isSimulated ? [] : stage.crashed);
    // The pages display the room's run until their simulations have caught up.
    if (lesson.isSimulated && this.#api.status().run !== null) await this.#api.stop();
    await this.#updatePoll(runner.scenes);
    await this.#publish();
  }

  /** Resolves to the script that has reached the lesson's step. A failure in a simulation is final. */
  async #runWithReplays(fastUntil: number): Promise<ClassScript> {
    const lesson = this.#lesson;
    let script = this.#script.peek() ?? (await this.#prepareReplay(undefined, 0));
    for (let replays = 0; ; replays++) {
      await this.#publish();
      try {
        await script.runTo({
          step: lesson.step,
          fastUntil: Math.min(fastUntil, lesson.step),
          shouldStop: (scenes) => !lesson.isSimulated && lesson.mustAskAgain(scenes, this.#polledStep),
          onOverdue: (awaited) => {
            lesson.delay(awaited);
            return this.#publish();
          },
        });
        return script;
      } catch (error) {
        this.#throwIfEnded();
        if (lesson.isSimulated) throw error;
        // A Byzantine voter can break any assumption of a script, so other errors lead to a replay too.
        if (!isInterruption(error)) console.warn('The lesson’s step failed:', error);
        const author = script.stage.auditCommands();
        if (author !== null) lesson.exclude([author]);
        script = await this.#prepareReplay(
          author === null ? listAwaitedAfter(error, script.stage) : [author],
          replays,
        );
      }
    }
  }

  /** Resolves to a new script for a failed step: on the same tabs, without the awaited ones, or in a simulation. */
  async #prepareReplay(awaited: readonly NodeId[] | undefined, replays: number): Promise<ClassScript> {
    const lesson = this.#lesson;
    this.#script.peek()?.stage.cancel();
    lesson.fail(awaited);
    if (lesson.formerVoters.length === 0) lesson.formerVoters = this.#api.status().voters;
    await this.#publish();
    // A command can fail before the list of tabs shows why.
    await this.#clock.advance(2 * watchIntervalMs);
    if (!lesson.isSimulated) {
      await this.#waitForTabs(
        awaited ?? lesson.formerVoters,
        () => returnMs[this.#lacksTabs() ? 'needed' : 'replaceable'],
      );
      if (replays >= maxReplays || this.#lacksTabs()) await this.#moveToSimulation();
    }
    return this.#replaceScript();
  }

  /** Waits for the nodes' tabs to respond, and returns whether they did so in time. */
  async #waitForTabs(nodes: readonly NodeId[], getTimeoutMs: () => number): Promise<boolean> {
    for (let ms = 0; findAbsentNodes(this.#cluster, nodes).length > 0; ms += watchIntervalMs) {
      if (ms >= getTimeoutMs()) return false;
      await this.#clock.advance(watchIntervalMs);
    }
    return true;
  }

  /** Names each simulated voter after the student who had its role. The pages read the names only once. */
  async #moveToSimulation(): Promise<void> {
    const lesson = this.#lesson;
    lesson.isSimulated = true;
    if (lesson.scenes.length === 0) return;
    const { transferRoles } = await import('./simulation.js');
    // A student whom the teacher has removed no longer has a name.
    const voters = lesson.formerVoters.filter((node) =>
      this.#cluster.nodes.value.some(({ id }) => id === node),
    );
    const simulated = await transferRoles(this.#entry, { voters, scenes: lesson.scenes });
    lesson.formerVoters = simulated.voters;
    await this.#reconcile(simulated.scenes);
  }

  /** Replaces the displayed steps that a new run contradicts, and withdraws a poll about one of them. */
  async #reconcile(replayed: readonly Scene[]): Promise<void> {
    this.#throwIfEnded();
    const nodes = new Set(this.#cluster.nodes.value.map(({ id }) => id));
    if (this.#lesson.reconcile(replayed, this.#polledStep, nodes)) await withdrawPoll(this.#api);
  }

  /** Replaces the script with one that has not started, and that will give the former voters their roles. */
  async #replaceScript(): Promise<ClassScript> {
    const lesson = this.#lesson;
    const simulation = lesson.isSimulated
      ? (await import('./simulation.js')).createSimulatedStage(this.#entry)
      : null;
    if (simulation !== null && lesson.isReplayDue) await this.#clock.advance(simulationResetMs);
    this.#throwIfEnded();
    const venue = simulation ?? { stage: new ClassStage(this.#cluster, this.#clock), playback: null };
    venue.stage.excluded = lesson.excluded;
    venue.stage.formerVoters = lesson.formerVoters;
    if (simulation === null) venue.stage.formerScenes = lesson.scenes;
    const script = new ClassScript(this.#entry.lesson, venue, this.#clock);
    this.#script.value = script;
    return script;
  }

  #lacksTabs(): boolean {
    return countMissingTabs(this.#cluster, this.#entry.lesson, this.#lesson.excluded) > 0;
  }

  /* Polls */

  get #polledStep(): string | undefined {
    return this.#api.room().poll?.about[0];
  }

  /** Reveals the previous step's poll. If there is none, opens one for the current step's question. */
  async #updatePoll(scenes: readonly Scene[]): Promise<void> {
    const [previous, scene] = [scenes.at(-2), scenes.at(-1)];
    // If two questions follow each other, the class sees the first result before the teacher opens the next poll.
    if (previous !== undefined && this.#polledStep === previous.step) await this.#revealPoll(previous);
    else if (hasQuestion(this.#entry.lesson, scene) && this.#polledStep !== scene?.step)
      await this.#openPoll();
  }

  async #openPoll(): Promise<void> {
    const scene = this.#lesson.scenes.at(-1);
    if (scene === undefined) return;
    const choices = this.#listChoices(scene);
    this.#throwIfEnded();
    // Only the script may resume the run, and it may reveal the answer in another run.
    await this.#api.polls.open({ topic: 'lesson', about: [scene.step], choices }, { pausesRun: false });
  }

  async #revealPoll(asked: Scene): Promise<void> {
    const answer = String(this.#entry.lesson.steps[asked.step]?.answer);
    this.#throwIfEnded();
    if (this.#api.room().poll?.phase === 'revealed') return;
    await this.#api.polls.reveal(this.#listChoices(asked).indexOf(answer));
  }

  #listChoices(scene: Scene): readonly string[] {
    return Object.keys(getStepText(this.#entry.lesson, scene, () => undefined).choices ?? {});
  }

  /* The room. Every write first checks that the lesson is still this session's. */

  async #publish(override?: Pick<LessonProgress, 'status'>): Promise<void> {
    this.#throwIfEnded();
    const progress = { ...this.#lesson.toProgress(), ...override };
    await this.#api.setLesson({ ...progress, id: this.#entry.id, language: exampleLanguage.peek() });
  }

  /** Supervises the students' nodes, and ends the session if another tab replaces or leaves the lesson. */
  #watchRoom(): () => void {
    const { info, status } = this.#room;
    const supervise = (): void => {
      if (!this.#isPublisher) return this.end();
      const script = this.#script.peek();
      if (script === null || script.runner.isFinished || this.#lesson.isSimulated) return;
      script.stage.supervise().catch((error: unknown) => {
        if (!this.#hasEnded && !(error instanceof StageCancelledError))
          console.warn('A reopened tab’s node could not be crashed again:', error);
      });
    };
    const stopEffect = effect(() => {
      void [info.value, status.value];
      untracked(supervise);
    });
    // Only the table shows a quick reload in a paused run, because the node returns in the same state.
    const stopReading = this.#cluster.onNodesChange?.(supervise);
    return () => {
      stopEffect();
      stopReading?.();
    };
  }

  get #isPublisher(): boolean {
    return this.#api.room().lesson?.by === this.#api.nodeId();
  }

  get #hasEnded(): boolean {
    return this.state.peek() === 'ended';
  }

  #throwIfEnded(): void {
    const isReplaced = this.#stopWatching !== null && !this.#isPublisher;
    if (this.#hasEnded || isReplaced) throw new StageCancelledError();
  }
}

/** Removes the lesson from every screen, together with its poll and its run. */
export async function leaveLesson(api: QuorateApi): Promise<void> {
  await withdrawPoll(api);
  if (api.status().run !== null) await api.stop();
  await api.setLesson(null);
}

/** Returns whether an error is of a kind caused by a closed tab, a sleeping phone or a stopped run. */
function isInterruption(error: unknown): boolean {
  if (error instanceof StageCancelledError) return true;
  return error instanceof QuorateError && ['timeout', 'unreachable', 'crashed'].includes(error.code);
}
