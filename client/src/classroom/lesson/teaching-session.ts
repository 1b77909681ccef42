import { effect, type Signal, signal, untracked } from '@preact/signals';
import { maxVoters, type NodeId } from '@quorate/protocols/core';
import type { CourseEntry, Scene } from '../../activities/lesson/lesson.js';
import { LessonRunner } from '../../activities/lesson/lesson-runner.js';
import type { PlaybackClock } from '../../activities/lesson/playback-clock.js';
import { getStepText } from '../../activities/lesson/step-text.js';
import { realTimeClock, StageCancelledError, type StageClock } from '../../activities/stage/stage.js';
import {
  deadlinesMs,
  listAwaitedAfter,
  throwIfStalled,
  watchIntervalMs,
  watchScript,
} from '../../activities/stage/watch-script.js';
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
  getTargetStep,
  hasQuestion,
  isLastStep,
  isPollOpen,
  listChangedFacts,
  resolveClassLesson,
} from './class-lesson.js';
import { ClassStage } from './class-stage.js';

/** Least time between two presses of Next, in ms. Without it, a double click would skip a step or a poll. */
export const minPressIntervalMs = 500;
/** Time for the pages to see that a simulated lesson starts again, and to replace their simulations, in ms. */
const simulationResetMs = 1_000;
/** How long a running step tolerates a voter that has crashed or is silent, in real ms. */
const disturbanceMs = 3_000;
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
 * One pass through a lesson in a room. It runs the script in this tab, publishes each step in the
 * room document, and turns questions into polls. If a step fails, it replays the script in a new run.
 * It ends with the page, and a new session can `resume` the lesson.
 */
export class TeachingSession {
  readonly state = signal<'busy' | 'ready' | 'ended'>('ready');
  readonly #room: RoomSignals;
  readonly #api: QuorateApi;
  readonly #entry: CourseEntry;
  readonly #clock: StageClock;
  readonly #cluster: Cluster;
  readonly #currentStage: Signal<ClassStage>;
  /** The nodes that a failed step has waited for. */
  readonly #awaitedBefore = new Set<NodeId>();
  /** The steps as the room has seen them. A replay replaces only those that its run contradicts. */
  #scenes: readonly Scene[] = [];
  #changed: LessonProgress['changed'];
  #isReplaying = false;
  /** True from `resume` until the first replay. The room's run then belongs to an earlier page's script. */
  #isScriptLost = false;
  #awaited: readonly NodeId[] | undefined;
  #excluded: readonly NodeId[] = [];
  #runner: LessonRunner;
  #formerVoters: readonly NodeId[] = [];
  #step = 1;
  #isSimulated = false;
  #playback: PlaybackClock | null = null;
  #wording: TeachingOptions['wording'];
  #stopWatching: (() => void) | null = null;

  constructor(room: RoomSignals, cluster: Cluster, entry: CourseEntry, clock = realTimeClock) {
    this.#room = room;
    this.#api = room.api;
    this.#entry = entry;
    this.#clock = clock;
    this.#cluster = cluster;
    this.#currentStage = signal(new ClassStage(cluster, clock));
    this.#runner = new LessonRunner(entry.lesson, this.#stage);
  }

  /** The number of the step that the lesson has reached or is running to, from 1. */
  get step(): number {
    return this.#step;
  }

  /** The voters whose crash or silence may have changed the lesson's outcome. */
  get disturbedNodes(): readonly NodeId[] {
    return this.#stage.disturbedNodes.value;
  }

  /** Replaces whatever the room is doing with the lesson. Runs to the step if there are enough tabs. */
  start({ step = 1, isSimulated = false, without, wording }: TeachingOptions = {}): Promise<void> {
    const shown = resolveClassLesson(this.#api.room());
    const isContinued = shown?.entry === this.#entry && (step > 1 || without !== undefined);
    this.#step = step;
    this.#wording = wording;
    this.#isReplaying = isContinued || step > 1;
    this.#scenes = isContinued ? shown.scenes.slice(0, step) : [];
    if (isContinued) this.#formerVoters = shown.formerVoters ?? this.#api.status().voters;
    this.#exclude([...((isContinued && shown.excluded) || []), ...(without ?? [])]);
    // Only a teacher who leaves nobody out is asked whether to wait for more tabs, and may need the excluded ones.
    const mayWait = without === undefined && !isSimulated;
    if (mayWait && this.#lacksTabs()) this.#excluded = [];
    this.#isSimulated = isSimulated || (!mayWait && this.#lacksTabs());
    return this.#perform(async () => {
      if (this.#api.room().groupWork?.assignment) await this.#api.groups.stop();
      if (!this.#canKeepPoll()) await withdrawPoll(this.#api);
      if (this.#isSimulated && shown?.isSimulated !== true) await this.#moveToSimulation();
      await this.#publish('running');
      this.#stopWatching = this.#watchRoom();
      await this.#resetScript();
      if (!mayWait || !this.#lacksTabs()) return this.#reachStep(this.#step);
      if (!isContinued) await this.#stage.stop();
      await this.#publish('waiting');
    });
  }

  /**
   * Continues the class's lesson that this tab published before a reload. It catches up at once, before a task
   * makes a student close their tab. If a voter is already absent, a waiting step gives it until Next to return.
   */
  resume(lesson: ClassLesson): Promise<void> {
    this.#isScriptLost = true;
    this.#step = getTargetStep(lesson);
    this.#scenes = lesson.scenes;
    this.#changed = lesson.changed;
    this.#wording = lesson.wording;
    this.#isReplaying = lesson.replayTo !== undefined;
    this.#isSimulated = lesson.isSimulated === true;
    this.#excluded = lesson.excluded ?? [];
    this.#formerVoters = lesson.formerVoters ?? [];
    this.#stopWatching = this.#watchRoom();
    return this.#perform(async () => {
      const isWaiting = lesson.status === 'waiting';
      const hasRun = lesson.scene !== undefined && !this.#isSimulated && !this.#isReplaying;
      if (isWaiting && (!hasRun || isLastStep(lesson))) return;
      await this.#clock.advance(rejoinMs);
      if (!isWaiting) return this.#reachStep(this.#step);
      if (await this.#waitForTabs(this.#formerVoters, () => returnMs.replaceable))
        await this.#reachStep(this.#step, this.#step);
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
      await this.#reachStep(this.#step + 1, this.#step + 1);
    });
  }

  /** Cancels the script. The session changes nothing in the room afterwards. */
  end(): void {
    this.state.value = 'ended';
    this.#stage.cancel();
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
      const publishing = this.#isPublisher ? this.#publish('interrupted') : null;
      this.end();
      await publishing;
      if (!isInterruption(error)) throw error;
      if (publishing !== null) console.warn('The lesson was interrupted:', error);
    }
  }

  /** Returns whether the current poll, with its answers, can continue in this session. */
  #canKeepPoll(): boolean {
    const { poll } = this.#api.room();
    // A class that repeats a step keeps its answers, unless another tab has collected them.
    return this.#step > 1 && poll?.by === this.#api.nodeId();
  }

  /** Supervises the students' nodes, and ends the session if another tab replaces or leaves the lesson. */
  #watchRoom(): () => void {
    const { info, status } = this.#room;
    const supervise = (): void => {
      if (!this.#isPublisher) return this.end();
      if (this.#runner.isFinished || this.#isSimulated) return;
      this.#stage.supervise().catch((error: unknown) => {
        if (!this.#hasEnded && !(error instanceof StageCancelledError))
          console.warn('A reopened tab’s node could not be crashed again:', error);
      });
    };
    const stopEffect = effect(() => {
      void [info.value, status.value];
      untracked(supervise);
    });
    // Only the trace shows a quick reload in a paused run, because the node returns in the same state.
    const stopTracing = this.#cluster.onTrace((events) => {
      if (events.some(({ type }) => type === 'started')) supervise();
    });
    return () => {
      stopEffect();
      stopTracing();
    };
  }

  async #makeNextMove(): Promise<void> {
    const lesson = resolveClassLesson(this.#api.room());
    if (lesson === null || isLastStep(lesson)) return;
    if (this.#isReplaying) return this.#reachStep(this.#step);
    const move = getNextButtonEffect(lesson);
    if (move === 'openPoll') await this.#openPoll();
    if (isPollOpen(lesson)) await this.#api.polls.close();
    if (move === 'run') await this.#reachStep(Math.max(this.#step, lesson.scenes.length + 1));
  }

  /**
   * Brings the lesson to `step`, if necessary in a new run, or to an earlier question that has to be asked again.
   * Steps up to `fastUntil` are fast-forwarded.
   */
  async #reachStep(step: number, fastUntil = step - 1): Promise<void> {
    if (step > this.#step) this.#changed = undefined;
    this.#step = step;
    if (this.#isScriptLost) await this.#prepareReplay(undefined, 0);
    for (let replays = 0; ; replays++) {
      await this.#publish('running');
      try {
        await this.#runScript(this.#step, Math.min(fastUntil, this.#step));
        break;
      } catch (error) {
        this.#throwIfEnded();
        if (this.#isSimulated) throw error;
        // A Byzantine voter can break any assumption of a script, so other errors lead to a replay too.
        if (!isInterruption(error)) console.warn('The lesson’s step failed:', error);
        const author = this.#stage.auditCommands();
        if (author !== null) this.#exclude([author]);
        await this.#prepareReplay(author === null ? listAwaitedAfter(error, this.#stage) : [author], replays);
      }
    }
    if (!this.#isSimulated) {
      if (this.#isReplaying) await this.#reconcile(this.#runner.scenes);
      this.#formerVoters = this.#api.status().voters;
    }
    const kept = this.#scenes.slice(0, this.#step - 1);
    const crashed = this.#isSimulated ? [] : this.#stage.crashed.slice(0, maxVoters);
    this.#scenes = [...kept, ...this.#runner.scenes.slice(kept.length)].map((scene, i) =>
      i === this.#step - 1 && crashed.length > 0 ? { ...scene, crashed } : scene,
    );
    this.#isReplaying = false;
    this.#awaited = undefined;
    // The pages display the room's run until their simulations have caught up.
    if (this.#isSimulated && this.#api.status().run !== null) await this.#api.stop();
    await this.#updatePoll();
    await this.#publish('waiting');
  }

  async #runScript(step: number, fastUntil: number): Promise<void> {
    const runner = this.#runner;
    const isBefore = (target: number): boolean =>
      runner.scenes.length < target && (this.#isSimulated || !this.#mustAskAgain(runner.scenes));
    if (isBefore(fastUntil))
      await this.#stage.fastForward(async () => {
        while (isBefore(fastUntil)) await this.#runNextStep();
      });
    if (isBefore(step)) {
      const beforeMs = this.#playback?.slowMotionMs ?? 0;
      await this.#runNextStep();
      // Each page is still playing the step in its own simulation.
      if (this.#playback !== null) await this.#clock.advance(this.#playback.slowMotionMs - beforeMs);
    }
    const task = runner.scenes.at(-1)?.task;
    if (task?.action === 'closeTab') this.#stage.expectCrash(task.nodes);
    if (task?.action === 'reopenTab') this.#stage.stopSupervising(task.nodes);
    // The step's text may be untrue.
    if (this.disturbedNodes.length > 0 || this.#stage.auditCommands() !== null)
      throw createDisturbanceError();
  }

  /** Runs the script to its next step. Throws if the run is disturbed or the script misses a deadline. */
  #runNextStep(): Promise<Scene> {
    const [stage, script] = [this.#stage, this.#runner.next()];
    if (this.#isSimulated) return script;
    let undisturbedAtMs = 0;
    return watchScript(stage, this.#clock, script, async (wait) => {
      if (this.disturbedNodes.length === 0) undisturbedAtMs = wait.elapsedMs;
      if (wait.elapsedMs - undisturbedAtMs >= disturbanceMs || stage.auditCommands() !== null)
        throw createDisturbanceError();
      throwIfStalled(wait);
      if (wait.elapsedMs !== deadlinesMs.overdue) return;
      this.#awaited = stage.listAwaited();
      await this.#publish('running');
    });
  }

  /** Decides where a failed step runs again: on the same tabs, without the awaited ones, or in a simulation. */
  async #prepareReplay(awaited: readonly NodeId[] | undefined, replays: number): Promise<void> {
    this.#isScriptLost = false;
    this.#stage.cancel();
    // The first time may have been a reload or a lost message, so the node keeps its role.
    this.#exclude(awaited?.filter((node) => this.#awaitedBefore.has(node)) ?? []);
    for (const node of awaited ?? []) this.#awaitedBefore.add(node);
    if (this.#formerVoters.length === 0) this.#formerVoters = this.#api.status().voters;
    this.#awaited = awaited;
    this.#isReplaying = true;
    await this.#publish('running');
    // A command can fail before the list of tabs shows why.
    await this.#clock.advance(2 * watchIntervalMs);
    const getTimeoutMs = (): number => returnMs[this.#lacksTabs() ? 'needed' : 'replaceable'];
    if (!this.#isSimulated) {
      await this.#waitForTabs(awaited ?? this.#formerVoters, getTimeoutMs);
      if (replays >= maxReplays || this.#lacksTabs()) await this.#moveToSimulation();
    }
    await this.#resetScript();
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
    this.#isSimulated = true;
    if (this.#scenes.length === 0) return;
    const { transferRoles } = await import('./simulation.js');
    // A student whom the teacher has removed no longer has a name.
    const voters = this.#formerVoters.filter((node) =>
      this.#cluster.nodes.value.some(({ id }) => id === node),
    );
    const simulated = await transferRoles(this.#entry, { voters, scenes: this.#scenes });
    this.#formerVoters = simulated.voters;
    await this.#reconcile(simulated.scenes);
  }

  /** Returns the displayed step that the room's poll is about, if its facts differ in a new run. */
  #findOutdatedQuestion(replayed: readonly Scene[]): Scene | undefined {
    const polledStep = this.#api.room().poll?.about[0];
    return this.#scenes.find(
      (shown, i) => shown.step === polledStep && listChangedFacts(shown, replayed[i] ?? shown).length > 0,
    );
  }

  /** Returns whether a new run has changed a question whose answer the class has not seen yet. */
  #mustAskAgain(replayed: readonly Scene[]): boolean {
    const outdated = this.#findOutdatedQuestion(replayed);
    return outdated !== undefined && outdated === this.#scenes.at(-1);
  }

  /** Replaces the displayed steps that a new run contradicts, and withdraws a poll about one of them. */
  async #reconcile(replayed: readonly Scene[]): Promise<void> {
    this.#throwIfEnded();
    const outdated = this.#findOutdatedQuestion(replayed);
    if (this.#mustAskAgain(replayed)) {
      this.#changed = 'question';
      this.#step = this.#scenes.length;
    }
    const nodes = new Set<unknown>(this.#cluster.nodes.value.map(({ id }) => id));
    this.#scenes = this.#scenes.map((shown, i) => {
      const scene = replayed[i] ?? shown;
      const hasNewRoles = listChangedFacts(shown, scene).some((value) => nodes.has(value));
      if (hasNewRoles) this.#changed ??= 'roles';
      // A step that differs only in a measurement still matches the pages' snapshots.
      return hasNewRoles || shown === outdated ? scene : shown;
    });
    if (outdated !== undefined) await withdrawPoll(this.#api);
  }

  /** Replaces the script with one that has not started. */
  async #resetScript(): Promise<void> {
    const simulation = this.#isSimulated
      ? (await import('./simulation.js')).createSimulatedStage(this.#entry)
      : null;
    if (simulation !== null && this.#isReplaying) await this.#clock.advance(simulationResetMs);
    this.#throwIfEnded();
    const stage = simulation?.stage ?? new ClassStage(this.#cluster, this.#clock);
    stage.excluded = this.#excluded;
    stage.formerVoters = this.#formerVoters;
    if (simulation === null) stage.formerScenes = this.#scenes;
    this.#playback = simulation?.playback ?? null;
    this.#runner = new LessonRunner(this.#entry.lesson, stage);
    this.#currentStage.value = stage;
  }

  #exclude(nodes: readonly NodeId[]): void {
    this.#excluded = [...new Set([...this.#excluded, ...nodes])].slice(-maxVoters);
  }

  #lacksTabs(): boolean {
    return countMissingTabs(this.#cluster, this.#entry.lesson, this.#excluded) > 0;
  }

  /** Reveals the previous step's poll. If there is none, opens one for the current step's question. */
  async #updatePoll(): Promise<void> {
    const [previous, scene] = [this.#runner.scenes.at(-2), this.#runner.scenes.at(-1)];
    const polledStep = this.#api.room().poll?.about[0];
    // If two questions follow each other, the class sees the first result before the teacher opens the next poll.
    if (previous !== undefined && polledStep === previous.step) await this.#revealPoll(previous);
    else if (hasQuestion(this.#entry.lesson, scene) && polledStep !== scene?.step) await this.#openPoll();
  }

  async #openPoll(): Promise<void> {
    const scene = this.#scenes.at(-1);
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

  async #publish(status: LessonProgress['status']): Promise<void> {
    this.#throwIfEnded();
    await this.#api.setLesson({
      id: this.#entry.id,
      status,
      scenes: this.#scenes,
      language: exampleLanguage.peek(),
      isSimulated: this.#isSimulated,
      excluded: this.#excluded,
      ...(this.#formerVoters.length > 0 && { formerVoters: this.#formerVoters }),
      ...(this.#changed && { changed: this.#changed }),
      ...(this.#isReplaying && { replayTo: this.#step }),
      ...(this.#awaited && { awaited: this.#awaited.slice(0, maxVoters) }),
      ...(this.#wording && { wording: this.#wording }),
    });
  }

  #listChoices(scene: Scene): readonly string[] {
    return Object.keys(getStepText(this.#entry.lesson, scene, () => undefined).choices ?? {});
  }

  get #stage(): ClassStage {
    return this.#currentStage.value;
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

function createDisturbanceError(): QuorateError {
  return new QuorateError('unreachable', 'A node has crashed, is silent or has submitted a command unasked.');
}

/** Returns whether an error is of a kind caused by a closed tab, a sleeping phone or a stopped run. */
function isInterruption(error: unknown): boolean {
  if (error instanceof StageCancelledError) return true;
  return error instanceof QuorateError && ['timeout', 'unreachable', 'crashed'].includes(error.code);
}
