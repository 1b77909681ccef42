import { signal } from '@preact/signals';
import { type NodeId, Throttle } from '@quorate/shared/core';
import type { GroupAnswer } from '../../api/groups.js';
import type { LabProgress } from '../../api/labs.js';
import { type Cluster, requireControl } from '../../cluster/cluster.js';
import type { Scheduler } from '../../net/index.js';
import { without } from '../stage/nodes.js';
import { Stage, StageCancelledError, type StageClock } from '../stage/stage.js';
import { listAvailableTabs } from '../stage/start.js';
import { deadlinesMs, throwIfStalled, watchScript } from '../stage/watch-script.js';
import type { Lab, LabMove, LabStep, RoundContext, StepResult } from './lab.js';
import {
  abandonAttempt,
  addFacts,
  completeStep,
  createReadyAnswer,
  findOutcome,
  findStep,
  getPredictionKey,
  getReadiness,
  getRound,
  type Intent,
  isAwaitingPlayers,
  openRound,
  startAttempt,
} from './progress.js';
import { classifyWait, listAwaitedPlayers } from './waits.js';

export type LabState = {
  readonly progress: LabProgress;
  readonly members: readonly NodeId[];
  readonly answers: readonly GroupAnswer[];
  /** The member whose page coordinates, or null if that is unknown or the learner is alone. */
  readonly coordinator: NodeId | null;
  /** Whether this page sets up rounds and records the results of steps. */
  readonly isCoordinator: boolean;
  readonly isPausedByTeacher: boolean;
  /** The round to which the teacher last moved every group. */
  readonly move: { readonly serial: number; readonly round: number } | null;
};

/** Holds the state of a lab: in the group document, or in memory for a learner who plays alone. */
export type LabStore = {
  read(): LabState;
  /** Calls `listener` when the progress may have changed. Returns an unsubscribe function. */
  subscribe(listener: () => void): () => void;
  /** Does nothing unless the revision is one more than the recorded one. */
  record(progress: LabProgress): Promise<void>;
  answer(answer: GroupAnswer): Promise<void>;
  /** Resolves to the ids of `count` spare nodes in a member's tab. */
  provideSpares(count: number, holder: NodeId): Promise<readonly NodeId[]>;
};

export type LabScheduler = Pick<Scheduler, 'now' | 'after'>;

/** Work for the coordinator. It resolves to the progress to record, or to null if that is unchanged. */
type Task = (stage: Stage) => Promise<LabProgress | null>;

export const tickMs = 250;
/** Number of consecutive changes to which a page reacts at once. It limits the work that a modified tab can cause. */
const reactionBurst = 8;
/** How long a failure must last before it is recorded. A page that has just opened sees an incomplete cluster. */
const confirmFailureMs = 2_000;
/** How long a set-up waits for an absent player, who may only be reloading. */
const returnMs = 6_000;
/** Time between two updates of the awaited members, so that a button's label does not change under a finger. */
const renameMs = 10_000;
const retryMs = 2_000;

/**
 * Returns the `question` under which a player's answers during an attempt are recorded. Their choice is
 * `ATTEMPT_ID/CHOICE`. A spare cannot answer, so its holder records its moves.
 */
function getAttemptQuestion({ spares }: LabProgress, player: NodeId): string {
  return spares.includes(player) ? `attempt/${spares.indexOf(player)}` : 'attempt';
}

/**
 * Runs a lab on one page. Everything that outlasts a step is in the store, so any page can become the coordinator
 * at any time. The actions take the progress that the user saw, and do nothing if it has changed since.
 */
export class LabDriver {
  readonly lab: Lab;
  readonly store: LabStore;
  readonly cluster: Cluster;
  /** The error of the coordinator's latest task, which it retries. Null if there is none. */
  readonly error = signal<unknown>(null);
  /** The members that an overdue attempt is waiting for, as far as they are known. Null unless it is overdue. */
  readonly awaited = signal<readonly NodeId[] | null>(null);
  readonly #scheduler: LabScheduler;
  readonly #clock: StageClock = {
    advance: (ms) => new Promise((resolve) => void this.#scheduler.after(ms, resolve)),
    waitFor: (call) => call,
  };
  #observer: { readonly run: string | null; readonly stage: Stage } | null = null;
  #task: { readonly revision: number; readonly stage: Stage } | null = null;
  #stopwatch = { step: '', elapsedMs: 0, tickedAtMs: 0 };
  /** The condition that `#hasLasted` was last asked about, and the tick in which it was first true. */
  #condition = { name: '', sinceMs: 0, lastTick: 0 };
  /** The current wait, and how long it has lasted without pauses. */
  #wait = { name: '', ms: 0, isForMove: false };
  #tickCount = 0;
  #retryAtMs = 0;

  constructor(lab: Lab, store: LabStore, cluster: Cluster, scheduler: LabScheduler) {
    this.lab = lab;
    this.store = store;
    this.cluster = cluster;
    this.#scheduler = scheduler;
  }

  /** Starts checking the lab's state after each change, and periodically. Returns a function that stops doing so. */
  run(): () => void {
    let cancelTimer: () => void;
    let isStopped = false;
    const tick = (): void => {
      cancelTimer = this.#scheduler.after(tickMs, tick);
      this.#tick(true);
    };
    cancelTimer = this.#scheduler.after(0, tick);
    // The check is deferred, because the store is still applying the change.
    const react = () => this.#scheduler.after(0, () => isStopped || this.#tick(false));
    const reacting = new Throttle(
      react,
      () => tickMs,
      this.#scheduler,
      () => reactionBurst,
    );
    let seen = '';
    const unsubscribe = this.store.subscribe(() => {
      const state = [this.progress.revision, this.readiness.awaited.length].join();
      if (state !== seen) reacting.request();
      seen = state;
    });
    return () => {
      isStopped = true;
      unsubscribe();
      cancelTimer();
      this.#cancelTask();
    };
  }

  /* Queries */

  get progress(): LabProgress {
    return this.store.read().progress;
  }

  get context(): RoundContext {
    const { progress, answers } = this.store.read();
    const { run } = this.cluster.readStatus();
    if (this.#observer?.run !== run) this.#observer = { run, stage: this.#createStage() };
    const prefix = `${progress.attemptId}/`;
    const given = answers.flatMap(({ node, question, choice }) => {
      const player = [node, ...progress.spares].find(
        (each) => getAttemptQuestion(progress, each) === question,
      );
      return player !== undefined && choice.startsWith(prefix)
        ? [[player, choice.slice(prefix.length)] as const]
        : [];
    });
    return {
      stage: this.#observer.stage,
      players: [...progress.players, ...progress.spares],
      facts: progress.facts,
      answers: Object.fromEntries(given),
      elapsedMs: this.#stopwatch.step === identifyStep(progress) ? this.#stopwatch.elapsedMs : 0,
    };
  }

  /** The current step, if the players can act in it now. */
  get playableStep(): LabStep | undefined {
    const state = this.store.read();
    const { progress } = state;
    const isReady = progress.step?.isReady === true && progress.run === this.cluster.readStatus().run;
    return isReady && !isPaused(state) ? findStep(this.lab, progress) : undefined;
  }

  /** True if the round is waiting for a player's move, and not for a node. */
  get isAwaitingMove(): boolean {
    return this.#wait.isForMove;
  }

  /** The members that an overdue attempt offers to restart without. Empty if any of several could make the move. */
  get membersToOmit(): readonly NodeId[] {
    const awaited = this.awaited.value ?? [];
    return this.isAwaitingMove && awaited.length > 1 ? [] : awaited;
  }

  /** Returns the members whose tabs are open and responding. */
  listPresent(): readonly NodeId[] {
    const tabs = listAvailableTabs(this.cluster);
    return this.store.read().members.filter((node) => tabs.some(({ id }) => id === node));
  }

  /** The members who have finished with the current step or result, and the players that they are waiting for. */
  get readiness(): ReturnType<typeof getReadiness> {
    const { progress, answers } = this.store.read();
    return getReadiness({ ...progress, players: this.#listExpected(progress) }, answers);
  }

  listMoves(player: NodeId): readonly LabMove[] {
    const { context } = this;
    if (!context.players.includes(player) || !context.stage.isUp(player)) return [];
    return this.playableStep?.moves?.(context, player) ?? [];
  }

  /* Actions */

  predict(node: NodeId, choice: string, seen = this.progress): Promise<void> {
    return this.store.answer({ node, question: getPredictionKey(seen.round), choice });
  }

  answer(node: NodeId, choice: string, seen = this.progress): Promise<void> {
    return this.store.answer({
      node,
      question: getAttemptQuestion(seen, node),
      choice: `${seen.attemptId}/${choice}`,
    });
  }

  async play(player: NodeId, move: LabMove, seen = this.progress): Promise<void> {
    await move.play();
    if (move.answer !== undefined) await this.answer(player, move.answer, seen);
  }

  /** Starts the round with the members that are present. */
  start(seen = this.progress): Promise<void> {
    return this.#record(startAttempt(this.lab, this.#noteAbsent(seen), this.listPresent()));
  }

  /** Starts the round again. If a player is absent, the group first decides whether to wait. */
  restart(seen = this.progress): Promise<void> {
    return this.#record(this.#getRestarted(seen));
  }

  /** Starts the round again without these members. Spare nodes replace them if too few remain. */
  restartWithout(nodes: readonly NodeId[], seen = this.progress): Promise<void> {
    const present = this.listPresent();
    // An absent member is left out anyway, and may play again after returning.
    const excluded = present.filter((node) => nodes.includes(node) || seen.excluded?.includes(node));
    return this.#record(startAttempt(this.lab, { ...this.#noteAbsent(seen), excluded }, present));
  }

  /** Records that a member has finished with a step or a result. The group proceeds once every player has. */
  markReady(node: NodeId, intent: Intent = 'continue', seen = this.progress): Promise<void> {
    return this.store.answer(createReadyAnswer(seen, node, intent));
  }

  /** Leaves a step or a result without waiting for the other players. */
  proceed(seen = this.progress): Promise<void> {
    return this.#record(this.#getSuccessor(this.#noteAbsent(seen)));
  }

  complete(result: StepResult = {}, seen = this.progress): Promise<void> {
    return this.#record(completeStep(this.lab, seen, result));
  }

  /** Opens a round. The number after the last round finishes the lab. */
  open(round: number, seen = this.progress): Promise<void> {
    return this.#record(openRound(this.lab, seen, round));
  }

  /** Records a pause. The coordinator then pauses the run. */
  pause(seen = this.progress): Promise<void> {
    const { run, paused } = this.cluster.readStatus();
    return this.#record({ ...seen, pause: { resumesRun: run !== null && !paused } });
  }

  async resume(seen = this.progress): Promise<void> {
    // The progress changes first, or the coordinator would pause the run again.
    const recorded = this.#record({ ...seen, pause: null });
    const resumesRun = seen.pause?.resumesRun === true;
    await Promise.all([recorded, resumesRun && requireControl(this.cluster).resume(seen.run ?? undefined)]);
  }

  /* Coordination */

  #tick(isPeriodic: boolean): void {
    const state = this.store.read();
    const { progress, isCoordinator, isPausedByTeacher } = state;
    this.#tickCount += 1;
    this.#updateStopwatch(state);
    if (!isCoordinator) this.error.value = null;
    const override = isCoordinator ? this.#findOverride(state) : null;
    const mayWork = isCoordinator && !isPausedByTeacher;
    if (!mayWork || override !== null || this.#task?.revision !== progress.revision) this.#cancelTask();
    try {
      if (override === null && isPeriodic) this.#updateWait(state);
      if (this.#task !== null || this.#scheduler.now() < this.#retryAtMs) return;
      const task = override === null ? mayWork && this.#findTask(progress) : async () => override;
      if (task !== false) void this.#perform(task, progress);
    } catch (error) {
      this.#fail(error);
    }
  }

  /** Returns the progress that replaces whatever the group is doing, or null if the group can carry on. */
  #findOverride({ progress, move }: LabState): LabProgress | null {
    if (move !== null && move.serial !== progress.move)
      return {
        ...openRound(this.lab, progress, move.round),
        move: move.serial,
        setback: { cause: 'moved', nodes: [] },
      };
    // Only a modified tab records a round that does not exist.
    if (progress.round > this.lab.rounds.length) return openRound(this.lab, progress, 1);
    if (progress.phase === 'play' && this.#hasLostMajority())
      return abandonAttempt(this.lab, progress, 'disksLost');
    if (progress.phase !== 'setUp') return null;
    const absent = this.#listAbsent(progress);
    if (absent.length > 0 && this.#hasLasted('absent', returnMs))
      return abandonAttempt(this.lab, progress, 'absent', absent);
    const awaited = this.awaited.peek();
    return awaited !== null && this.#stopwatch.elapsedMs >= deadlinesMs.limit
      ? abandonAttempt(this.lab, progress, 'timeout', awaited)
      : null;
  }

  /** Updates `awaited`. Every page does so by itself, because the coordinator may be the cause of the wait. */
  #updateWait(state: LabState): void {
    const { progress, coordinator, isCoordinator } = state;
    if (this.cluster.hasSharedClock || isPaused(state)) return;
    const [{ context }, step] = [this, findStep(this.lab, progress)];
    const wait = classifyWait(progress, step, context);
    const isForMove = wait === 'move';
    const name = [identifyStep(progress), wait && isForMove].join();
    this.#wait = { name, ms: name === this.#wait.name ? this.#wait.ms + tickMs : 0, isForMove };
    const overdueMs = wait === null ? -1 : this.#wait.ms - deadlinesMs.overdue;
    if (wait === null || overdueMs < 0) this.awaited.value = null;
    else if (overdueMs % renameMs === 0)
      this.awaited.value =
        wait !== 'coordinator'
          ? [...new Set(listAwaitedPlayers(wait, step, context).map((node) => this.#getPerson(node)))]
          : coordinator === null || isCoordinator
            ? []
            : [coordinator];
  }

  #findTask(progress: LabProgress): Task | false {
    const { phase, pause } = progress;
    const { run, paused } = this.cluster.readStatus();
    if (this.#isEveryPlayerReady(progress)) return async () => this.#getSuccessor(progress);
    if (phase === 'predict' || phase === 'finished')
      return run !== null && ((stage) => stage.stop().then(() => null));
    if (phase === 'setUp') return (stage) => this.#setUp(stage, progress);
    if (phase === 'result') return false;
    // Two pages that were both coordinators for a moment may each have started a run.
    if (run !== progress.run)
      return (
        this.#hasLasted('otherRun', confirmFailureMs) &&
        (async () => abandonAttempt(this.lab, progress, 'otherRun'))
      );
    if (pause !== null) return pause.resumesRun && !paused && ((stage) => stage.pause().then(() => null));
    return this.#findStepTask(progress);
  }

  #findStepTask(progress: LabProgress): Task | false {
    const step = findStep(this.lab, progress);
    if (step === undefined || progress.step === null) return false;
    const { context } = this;
    const { name, isReady } = progress.step;
    if (!isReady)
      return async (stage) => {
        const facts = (await step.enter?.({ ...context, stage })) ?? {};
        return { ...addFacts(progress, facts), step: { name, isReady: true } };
      };
    if (context.elapsedMs < (step.durationMs ?? 0)) return false;
    const result: StepResult | false = step.check?.(context) ?? (step.durationMs !== undefined && {});
    if (result === false) return false;
    const isLost = getRound(this.lab, progress).verdicts[result.verdict ?? ''] === 'lost';
    const settleMs = Math.max(step.settleMs ?? 0, isLost ? confirmFailureMs : 0);
    const condition = [progress.revision, result.verdict, result.next].join();
    return this.#hasLasted(condition, settleMs) && (async () => completeStep(this.lab, progress, result));
  }

  #isEveryPlayerReady(progress: LabProgress): boolean {
    if (progress.pause !== null || !isAwaitingPlayers(this.lab, progress)) return false;
    const { ready, awaited } = this.readiness;
    return ready.length > 0 && awaited.length === 0;
  }

  /** Returns what follows a step or a result. A round is repeated if it was lost or if any member has asked. */
  #getSuccessor(progress: LabProgress): LabProgress {
    if (progress.phase !== 'result') return completeStep(this.lab, progress, {});
    const { replaying } = getReadiness(progress, this.store.read().answers);
    return findOutcome(this.lab, progress)?.isSolved === true && replaying.length === 0
      ? openRound(this.lab, progress, progress.round + 1)
      : this.#getRestarted(progress);
  }

  #getRestarted(progress: LabProgress): LabProgress {
    const absent = without(this.#listExpected(progress), ...this.listPresent());
    return absent.length > 0
      ? abandonAttempt(this.lab, progress, 'absent', absent)
      : startAttempt(this.lab, this.#noteAbsent(progress), this.listPresent());
  }

  async #setUp(stage: Stage, progress: LabProgress): Promise<LabProgress> {
    await stage.stop();
    const { players } = progress;
    const round = getRound(this.lab, progress);
    const missing = round.setUp === undefined ? 0 : this.lab.minPlayers - players.length;
    const spares = missing > 0 ? await this.store.provideSpares(missing, players.at(-1) ?? '') : [];
    if (missing > 0)
      await stage.until(() =>
        spares.every((node) => listAvailableTabs(this.cluster).some(({ id }) => id === node)),
      );
    const facts = (await round.setUp?.(stage, [...players, ...spares], progress.facts)) ?? {};
    return completeStep(this.lab, { ...progress, spares, run: stage.status.run }, { facts });
  }

  async #perform(work: Task, { revision }: LabProgress): Promise<void> {
    const task = { revision, stage: this.#createStage() };
    this.#task = task;
    try {
      const next = await watchScript(task.stage, this.#clock, work(task.stage), ({ elapsedMs, idleMs }) => {
        // A retry replaces the run, from which the pages first work out the awaited members.
        if (elapsedMs > deadlinesMs.overdue + retryMs && !this.cluster.hasSharedClock)
          throwIfStalled({ elapsedMs, idleMs });
      });
      if (next !== null && this.#task === task) await this.#record(next);
      this.error.value = null;
    } catch (error) {
      // A task that was cancelled or replaced is expected to fail, because its run may be gone.
      if (this.#task === task && !(error instanceof StageCancelledError)) this.#fail(error);
    } finally {
      if (this.#task === task) this.#task = null;
    }
  }

  #fail(error: unknown): void {
    this.error.value = error;
    this.#retryAtMs = this.#scheduler.now() + retryMs;
  }

  #cancelTask(): void {
    this.#task?.stage.cancel();
    this.#task = null;
  }

  /** Records the successor of a progress, unless another member has recorded one first. */
  #record(progress: LabProgress): Promise<void> {
    return this.store.record({ ...progress, revision: progress.revision + 1 });
  }

  /** Returns whether it has been called with this name in every tick of the last `durationMs`. */
  #hasLasted(name: string, durationMs: number): boolean {
    const nowMs = this.#scheduler.now();
    const previous = this.#condition;
    const isUnbroken = previous.name === name && previous.lastTick === this.#tickCount - 1;
    this.#condition = { name, sinceMs: isUnbroken ? previous.sinceMs : nowMs, lastTick: this.#tickCount };
    return nowMs - this.#condition.sinceMs >= durationMs;
  }

  #updateStopwatch(state: LabState): void {
    const [step, nowMs] = [identifyStep(state.progress), this.#scheduler.now()];
    const previous = this.#stopwatch;
    const isRunning = !isPaused(state) && state.progress.step?.isReady !== false;
    const elapsedMs = previous.elapsedMs + (isRunning ? nowMs - previous.tickedAtMs : 0);
    this.#stopwatch = { step, elapsedMs: step === previous.step ? elapsedMs : 0, tickedAtMs: nowMs };
  }

  /** Returns a spare's holder, or else the node itself. */
  #getPerson(node: NodeId): NodeId {
    return this.cluster.nodes.peek().find(({ id }) => id === node)?.holder ?? node;
  }

  #listAbsent({ players }: LabProgress): readonly NodeId[] {
    return without(players, ...this.listPresent());
  }

  /** Returns the players under their current keys, except those that the group has gone on without and are still absent. */
  #listExpected({ players, absent = [] }: LabProgress): readonly NodeId[] {
    const current = players.map((node) => this.#findReplacement(node) ?? node);
    return without(current, ...without(absent, ...this.listPresent()));
  }

  #noteAbsent(progress: LabProgress): LabProgress {
    return { ...progress, absent: without(this.store.read().members, ...this.listPresent()) };
  }

  /** Returns whether so many voters have been replaced that the others can never form a majority again. */
  #hasLostMajority(): boolean {
    const { voters } = this.cluster.readStatus();
    const lost = voters.filter((node) => this.#findReplacement(this.#getPerson(node)) !== undefined);
    return lost.length > 0 && 2 * lost.length >= voters.length;
  }

  #findReplacement(node: NodeId): NodeId | undefined {
    return this.cluster.nodes.peek().find(({ id }) => id === node)?.replacedBy;
  }

  #createStage(): Stage {
    return new Stage(this.cluster, this.#clock);
  }
}

export function isPaused({ progress, isPausedByTeacher }: LabState): boolean {
  return isPausedByTeacher || progress.pause !== null;
}

function identifyStep({ round, attemptId, phase, step }: LabProgress): string {
  return [round, attemptId, phase, step?.name].join();
}
