import { signal } from '@preact/signals';
import { majority, type NodeId } from '@quorate/protocols/core';
import { Throttle } from '@quorate/runtime/util';
import { isKnownToBeDown, isTabResponding } from '../../api/availability.js';
import type { GroupAnswer } from '../../api/groups.js';
import { identifyProgress, type LabProgress } from '../../api/labs.js';
import type { Cluster } from '../../cluster/cluster.js';
import type { Scheduler } from '../../net/index.js';
import { without } from '../stage/nodes.js';
import { Stage, StageCancelledError, type StageClock } from '../stage/stage.js';
import { listAvailableTabs } from '../stage/start.js';
import { deadlinesMs, throwIfStalled, watchScript } from '../stage/watch-script.js';
import type { Goal, GoalResult, Lab, LabMove, RoundContext } from './lab.js';
import {
  abandonAttempt,
  completeGoal,
  createReadyAnswer,
  findGoal,
  findOutcome,
  getMistakesKey,
  getPredictionKey,
  getRound,
  isAwaitingPlayers,
  listReady,
  openRound,
  startAttempt,
} from './progress.js';
import { isIsolated, labSpeed, listDown } from './round-parts.js';
import { RunHistory } from './run-history.js';

export type LabState = {
  readonly progress: LabProgress;
  readonly members: readonly NodeId[];
  readonly answers: readonly GroupAnswer[];
  /** This page's position among the members' visible pages, from 0. Null if it is not one of them. */
  readonly rank: number | null;
  readonly isPausedByTeacher: boolean;
  /** The round to which the teacher last moved every group. */
  readonly move: { readonly serial: number; readonly round: number } | null;
};

/** Holds the state of a lab: in the group document, or in the browser of a learner who plays alone. */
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

/** Resolves to the progress to record, or to null if that is unchanged. */
type Task = (stage: Stage) => Promise<LabProgress | null>;

type Transition = (progress: LabProgress) => LabProgress;

export const tickMs = 250;
/** Number of consecutive changes to which a page reacts at once. It limits the work that a modified tab can cause. */
const reactionBurst = 8;
/** How long a page leaves a task to each page of a lower rank. */
const standbyMs = 3_000;
/** How long a set-up waits for an absent player, who may only be reloading. */
const returnMs = 12_000;
const retryMs = 2_000;
/** How long a page repeats a restart or a skip that has lost a conflict. A later repeat would surprise the group. */
const interruptionMs = 10_000;
/** The `question` of the members' answers during an attempt. Their choice is `ATTEMPT_ID/CHOICE`. */
const attemptQuestion = 'attempt';

/**
 * Runs a lab on one page. The progress is in the store, so any page can record a goal for which it has the evidence.
 * The actions take the progress that the user saw, and do nothing if it has changed since. A restart or a skip
 * applies to the whole attempt.
 */
export class LabDriver {
  readonly lab: Lab;
  readonly store: LabStore;
  readonly cluster: Cluster;
  /** The error of this page's latest task, which it retries. Null if there is none. */
  readonly error = signal<unknown>(null);
  readonly #scheduler: LabScheduler;
  readonly #clock: StageClock = {
    advance: (ms) => new Promise((resolve) => void this.#scheduler.after(ms, resolve)),
    waitFor: (call) => call,
  };
  #observer: Pick<RoundContext, 'stage' | 'history'> | null = null;
  /** The stage of the task in progress. */
  #task: Stage | null = null;
  /** This page's latest restart or skip. */
  #interruption: { seen: LabProgress; readonly apply: Transition; readonly untilMs: number } | null = null;
  /** See `identifyProgress`. */
  #step = '';
  /** How long this revision, a player's absence and a due task have lasted while this page was running. */
  #waitedMs = { revision: 0, absence: 0, task: 0 };
  #retryAtMs = 0;
  #tickedAtMs = Number.POSITIVE_INFINITY;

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
      this.#tick(tickMs);
    };
    cancelTimer = this.#scheduler.after(0, tick);
    // The check is deferred, because the store is still applying the change.
    const react = () => this.#scheduler.after(0, () => isStopped || this.#tick(0));
    const reacting = new Throttle(
      react,
      () => tickMs,
      this.#scheduler,
      () => reactionBurst,
    );
    let seen = '';
    const unsubscribe = this.store.subscribe(() => {
      const state = [identifyProgress(this.progress), this.readiness.awaited.length].join();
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
    return this.#getContext(this.progress);
  }

  /** The current goal, if the players can work on it now. */
  get goal(): Goal | undefined {
    const { progress, isPausedByTeacher } = this.store.read();
    const isPlayable = !isPausedByTeacher && progress.run === this.cluster.readStatus().run;
    return isPlayable ? findGoal(this.lab, progress) : undefined;
  }

  /** The members who have finished with the current goal or result, and the players that they are waiting for. */
  get readiness(): { readonly ready: readonly NodeId[]; readonly awaited: readonly NodeId[] } {
    const { progress, answers } = this.store.read();
    const ready = listReady(progress, answers);
    const expected = this.#listExpected(progress);
    const deciders = this.isStaging ? [] : findGoal(this.lab, progress)?.byHand?.listDeciders(this.context);
    const deciding = expected.filter((node) => deciders?.includes(node));
    // If only spares decide, the members read what happens.
    return { ready, awaited: without(deciding.length > 0 ? deciding : expected, ...ready) };
  }

  /** Whether the nodes have yet to reach the current step of a round by hand. */
  get isStaging(): boolean {
    return findGoal(this.lab, this.progress)?.byHand?.staging?.isDue(this.context) === true;
  }

  /** Returns the members whose tabs are open and responding. */
  listPresent(): readonly NodeId[] {
    const tabs = listAvailableTabs(this.cluster);
    return this.store.read().members.filter((node) => tabs.some(({ id }) => id === node));
  }

  /** Returns the absent members for whom nobody waits: they have pressed Leave, or the group has gone on without them. */
  listDeparted({ absent = [] } = this.progress): readonly NodeId[] {
    const left = this.cluster.nodes.peek().flatMap(({ id, presence }) => (presence === 'left' ? id : []));
    return without([...absent, ...left], ...this.listPresent());
  }

  /** Returns the silent nodes on whose crash the goal depends. Only the group can confirm whether they have crashed. */
  listUnconfirmed(): readonly NodeId[] {
    const awaited = without(
      this.goal?.awaitsCrashOf?.(this.context) ?? [],
      ...this.progress.confirmedCrashes,
    );
    const tabs = this.cluster.nodes.peek();
    return awaited.filter(
      (node) => !tabs.some((tab) => tab.id === node && (isTabResponding(tab) || isKnownToBeDown(tab))),
    );
  }

  /** Returns the players who have come back without their disks. Their nodes are down for the rest of the run. */
  listReplaced(): readonly NodeId[] {
    return this.progress.players.filter((node) => this.#findReplacement(node) !== undefined);
  }

  /** Returns a crashed node that the group should restart, if the round needs a quorum and has lost it. */
  findNodeToRestart(): NodeId | undefined {
    const { needsQuorum } = getRound(this.lab, this.progress);
    if (needsQuorum === undefined || this.goal === undefined) return undefined;
    const { stage, facts } = this.context;
    const [{ voters }, down] = [stage.status, listDown(stage)];
    const connected = without(voters, ...down).filter((node) => !isIsolated(stage, node));
    if (connected.length >= majority(voters.length)) return undefined;
    return without(down, ...this.listReplaced(), ...this.listDeparted()).find(
      (node) => needsQuorum === true || node !== facts[needsQuorum.without],
    );
  }

  listMoves(): readonly LabMove[] {
    return this.goal?.moves?.(this.context) ?? [];
  }

  /* Actions */

  predict(node: NodeId, choice: string, seen = this.progress): Promise<void> {
    return this.store.answer({ node, question: getPredictionKey(seen.round), choice });
  }

  answer(node: NodeId, choice: string, seen = this.progress): Promise<void> {
    return this.store.answer({ node, question: attemptQuestion, choice: `${seen.attemptId}/${choice}` });
  }

  /** Adds a rule to those that a member has broken in this round. The latest comes last. */
  recordMistake(node: NodeId, rule: number, seen = this.progress): Promise<void> {
    const question = getMistakesKey(seen.round);
    const earlier = this.store
      .read()
      .answers.find((each) => each.node === node && each.question === question);
    const others = earlier?.choice.split(',').filter((each) => each !== String(rule)) ?? [];
    return this.store.answer({ node, question, choice: [...others, rule].join() });
  }

  /** Starts a run without a goal, once the lab is finished. */
  startFreeRun(seen = this.progress): Promise<void> {
    return this.#record(seen, { ...seen, players: this.listPresent(), run: null });
  }

  /** Starts the round with the members that are present. */
  start(seen = this.progress): Promise<void> {
    return this.#record(seen, startAttempt(this.lab, this.#noteAbsent(seen), this.listPresent()));
  }

  /** Starts the round again. If a player is absent, the group first decides whether to wait. */
  restart(seen = this.progress): Promise<void> {
    return this.#interrupt(seen, (progress) => this.#getRestarted(progress));
  }

  confirmCrash(node: NodeId, seen = this.progress): Promise<void> {
    return this.#record(seen, { ...seen, confirmedCrashes: [...without(seen.confirmedCrashes, node), node] });
  }

  /** Records that a member has finished with a goal or a result. The group proceeds once every player has. */
  markReady(node: NodeId, seen = this.progress): Promise<void> {
    return this.store.answer(createReadyAnswer(seen, node));
  }

  /** Leaves a goal or a result without waiting for the other players. */
  async proceed(seen = this.progress): Promise<void> {
    if (seen.revision !== this.progress.revision) return;
    const noted = this.#noteAbsent(seen);
    await this.#record(seen, this.isStaging ? noted : await this.#getSuccessor(this.#createStage(), noted));
  }

  async complete(result: GoalResult = {}, seen = this.progress): Promise<void> {
    if (seen.revision !== this.progress.revision) return;
    await this.#record(seen, await this.#advance(this.#createStage(), seen, result));
  }

  /** Opens a round. The number after the last round finishes the lab. */
  open(round: number, seen = this.progress): Promise<void> {
    return this.#interrupt(seen, (progress) => openRound(this.lab, progress, round));
  }

  async #interrupt(seen: LabProgress, apply: Transition): Promise<void> {
    this.#interruption = { seen, apply, untilMs: this.#scheduler.now() + interruptionMs };
    try {
      await this.#record(seen, apply(seen));
    } catch (error) {
      // The user sees that it has failed, so it must not take effect later.
      this.#interruption = null;
      throw error;
    }
  }

  /** Repeats a restart or a skip if a concurrent step of the same attempt has taken its revision. */
  #repeatInterruption(progress: LabProgress): void {
    if (this.#interruption === null || this.#scheduler.now() > this.#interruption.untilMs) return;
    const { seen, apply } = this.#interruption;
    const isSameAttempt =
      progress.round === seen.round &&
      progress.attemptId === seen.attemptId &&
      ['setUp', 'play'].includes(progress.phase);
    if (!isSameAttempt || progress.revision <= seen.revision) return;
    const { intervention } = seen;
    this.#interruption.seen = { ...progress, ...(intervention && { intervention }) };
    this.#record(progress, apply(this.#interruption.seen)).catch((error: unknown) => this.#fail(error));
  }

  /* Tasks */

  #tick(elapsedMs: number): void {
    const nowMs = this.#scheduler.now();
    // A page that has slept first receives old revisions, and must not prepare the cluster for their goals.
    if (nowMs - this.#tickedAtMs > standbyMs) this.#retryAtMs = nowMs + retryMs;
    this.#tickedAtMs = nowMs;
    const state = this.store.read();
    const { progress, rank, isPausedByTeacher } = state;
    if (identifyProgress(progress) !== this.#step || rank === null) {
      this.#step = identifyProgress(progress);
      this.#waitedMs = { revision: 0, absence: 0, task: 0 };
      this.error.value = null;
      this.#cancelTask();
    }
    if (rank === null) return;
    this.#repeatInterruption(progress);
    const waitedMs = this.#waitedMs;
    waitedMs.revision = isPausedByTeacher ? 0 : waitedMs.revision + elapsedMs;
    waitedMs.absence = this.#listAbsent(progress).length > 0 ? waitedMs.absence + elapsedMs : 0;
    try {
      const override = this.#findOverride(state);
      // Two pages must not start a run each.
      const mayStartRun = progress.phase === 'setUp' || progress.phase === 'finished' || this.isStaging;
      const mayWork = !isPausedByTeacher && (rank === 0 || !mayStartRun);
      if (override !== null || !mayWork) this.#cancelTask();
      if (this.#task !== null || this.#scheduler.now() < this.#retryAtMs) return;
      const task = override === null ? mayWork && this.#findTask(progress) : async () => override;
      waitedMs.task = task === false ? 0 : waitedMs.task + elapsedMs;
      if (task !== false && waitedMs.task >= rank * standbyMs) void this.#perform(task);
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
        setback: { cause: 'moved' },
      };
    // Only a modified tab records a round that does not exist.
    if (progress.round > this.lab.rounds.length) return openRound(this.lab, progress, 1);
    if (progress.phase !== 'setUp' || this.cluster.hasSharedClock) return null;
    if (this.#waitedMs.absence >= returnMs) return abandonAttempt(this.lab, progress, 'absent');
    return this.#waitedMs.revision >= deadlinesMs.limit
      ? abandonAttempt(this.lab, progress, 'timeout')
      : null;
  }

  #findTask(progress: LabProgress): Task | false {
    const { phase, reached } = progress;
    if (phase === 'finished' && progress.players.length > 0)
      return progress.run === null && ((stage) => this.#setUpFreeRun(stage, progress));
    if (phase === 'predict' || phase === 'finished')
      return this.cluster.readStatus().run !== null && ((stage) => stage.stop().then(() => null));
    if (phase === 'setUp') return (stage) => this.#setUp(stage, progress);
    if (reached !== undefined)
      return this.goal !== undefined && ((stage) => this.#advance(stage, progress, reached));
    if (this.isStaging)
      return (
        without(this.#listExpected(progress), ...this.listPresent()).length === 0 &&
        ((stage) => this.#stageStep(stage, progress))
      );
    const result = this.goal?.check?.(this.context) ?? false;
    if (result !== false) return async () => this.#reach(progress, result);
    const { ready, awaited } = this.readiness;
    const isEveryoneReady = isAwaitingPlayers(this.lab, progress) && ready.length > 0 && awaited.length === 0;
    return isEveryoneReady && ((stage) => this.#getSuccessor(stage, progress));
  }

  /** Stages a step by hand, with spares in place of the players that the group has gone on without. */
  async #stageStep(stage: Stage, progress: LabProgress): Promise<LabProgress> {
    const expected = this.#listExpected(progress);
    const players = expected.length > 0 ? expected : this.listPresent();
    const next = { ...progress, players, spares: await this.#provideSpares(stage, { ...progress, players }) };
    const facts = await findGoal(this.lab, next)?.byHand?.staging?.run({ ...this.#getContext(next), stage });
    return { ...next, facts: { ...next.facts, ...facts }, run: stage.status.run };
  }

  /** Ends the set-up or a goal, and prepares the cluster for what follows. */
  async #advance(stage: Stage, progress: LabProgress, result: GoalResult): Promise<LabProgress> {
    const next = completeGoal(this.lab, progress, result);
    await this.#findPreparation(next)?.({ ...this.#getContext(next), stage });
    return next;
  }

  /** Fixes a goal's result before the cluster is changed. Otherwise another page could check the goal after that change. */
  #reach(progress: LabProgress, result: GoalResult): LabProgress {
    const next = completeGoal(this.lab, progress, result);
    const reached = next.verdict === null ? {} : { verdict: next.verdict };
    return this.#findPreparation(next) === undefined ? next : { ...progress, facts: next.facts, reached };
  }

  #findPreparation(next: LabProgress): Goal['enter'] {
    return next.goal === null ? getRound(this.lab, next).finish : findGoal(this.lab, next)?.enter;
  }

  async #getSuccessor(stage: Stage, progress: LabProgress): Promise<LabProgress> {
    if (progress.phase !== 'result') return this.#advance(stage, progress, {});
    return findOutcome(this.lab, progress)?.isSolved === true
      ? openRound(this.lab, progress, progress.round + 1)
      : this.#getRestarted(progress);
  }

  #getRestarted(progress: LabProgress): LabProgress {
    return without(this.#listExpected(progress), ...this.listPresent()).length > 0
      ? openRound(this.lab, progress, progress.round)
      : startAttempt(this.lab, this.#noteAbsent(progress), this.listPresent());
  }

  async #setUp(stage: Stage, progress: LabProgress): Promise<LabProgress> {
    await stage.stop();
    const { players } = progress;
    const round = getRound(this.lab, progress);
    const spares = round.setUp === undefined ? [] : await this.#provideSpares(stage, progress);
    const facts = (await round.setUp?.(stage, [...players, ...spares], progress.facts)) ?? {};
    const incarnations = [...players, ...spares].map((node) => stage.findIncarnation(node) ?? 0);
    return this.#advance(stage, { ...progress, spares, incarnations, run: stage.status.run }, { facts });
  }

  async #setUpFreeRun(stage: Stage, progress: LabProgress): Promise<LabProgress> {
    await stage.stop();
    const players = this.listPresent();
    const spares = await this.#provideSpares(stage, { ...progress, players });
    await stage.setSpeed(labSpeed);
    await stage.start({ protocol: this.lab.protocol, voters: [...players, ...spares] });
    return { ...progress, players, spares, run: stage.status.run };
  }

  async #provideSpares(stage: Stage, progress: LabProgress): Promise<readonly NodeId[]> {
    const { players } = progress;
    const missing = Math.max(
      0,
      (getRound(this.lab, progress).minPlayers ?? this.lab.minPlayers) - players.length,
    );
    const isAvailable = (node: NodeId) => listAvailableTabs(this.cluster).some(({ id }) => id === node);
    if (progress.spares.length === missing && progress.spares.every(isAvailable)) return progress.spares;
    const spares = await this.store.provideSpares(missing, players.at(-1) ?? '');
    await stage.untilEach(spares, isAvailable);
    return spares;
  }

  async #perform(task: Task): Promise<void> {
    const [stage, seen] = [this.#createStage(), this.progress];
    this.#task = stage;
    try {
      const work = task(stage);
      const next = await (this.cluster.hasSharedClock
        ? work
        : watchScript(stage, this.#clock, work, (wait) =>
            // A replay of many steps may take long on a slow network, so only a lack of progress ends it.
            throwIfStalled(this.isStaging ? { ...wait, elapsedMs: 0 } : wait),
          ));
      if (next !== null && this.#task === stage) await this.#record(seen, next);
      this.error.value = null;
    } catch (error) {
      // A task that was cancelled or replaced is expected to fail, because its run may be gone.
      if (this.#task === stage && !(error instanceof StageCancelledError)) this.#fail(error);
    } finally {
      if (this.#task === stage) this.#task = null;
    }
  }

  #fail(error: unknown): void {
    this.error.value = error;
    this.#retryAtMs = this.#scheduler.now() + retryMs;
  }

  #cancelTask(): void {
    this.#task?.cancel();
    this.#task = null;
  }

  /** Records the successor of a progress, unless another member has recorded one first. */
  async #record(seen: LabProgress, next: LabProgress): Promise<void> {
    if (identifyProgress(seen) !== identifyProgress(this.progress)) return;
    await this.store.record({ ...next, revision: next.revision + 1 });
  }

  #getContext({
    attemptId,
    players,
    spares,
    facts,
    incarnations,
    confirmedCrashes,
  }: LabProgress): RoundContext {
    if (this.#observer?.history.run !== this.cluster.readStatus().run)
      this.#observer = { stage: this.#createStage(), history: new RunHistory(this.cluster) };
    const { stage, history } = this.#observer;
    history.update();
    const prefix = `${attemptId}/`;
    const given = this.store
      .read()
      .answers.filter(({ question, choice }) => question === attemptQuestion && choice.startsWith(prefix));
    const nodes = [...players, ...spares];
    return {
      stage,
      history,
      players: nodes,
      facts,
      answers: Object.fromEntries(given.map(({ node, choice }) => [node, choice.slice(prefix.length)])),
      hasCrashed: (node, incarnation = incarnations?.[nodes.indexOf(node)] || undefined) =>
        confirmedCrashes.includes(node) || history.hasCrashed(node, incarnation),
    };
  }

  #listAbsent({ players }: LabProgress): readonly NodeId[] {
    return without(players, ...this.listPresent());
  }

  /** Returns the players under their current keys, except those who have departed. */
  #listExpected(progress: LabProgress): readonly NodeId[] {
    const current = progress.players.map((node) => this.#findReplacement(node) ?? node);
    return without(current, ...this.listDeparted(progress));
  }

  #noteAbsent(progress: LabProgress): LabProgress {
    return { ...progress, absent: without(this.store.read().members, ...this.listPresent()) };
  }

  #findReplacement(node: NodeId): NodeId | undefined {
    return this.cluster.nodes.peek().find(({ id }) => id === node)?.replacedBy;
  }

  #createStage(): Stage {
    return new Stage(this.cluster, this.#clock);
  }
}
