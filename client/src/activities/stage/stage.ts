import { isLeader, type NodeId, type Observation, serverInstanceName } from '@quorate/protocols/core';
import { findManifest } from '@quorate/protocols/manifest';
import type { Breakpoint, BreakpointEvent, HoldableEvent } from '@quorate/runtime';
import type { FaultInput } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { isNodeUp, isTabResponding } from '../../api/availability.js';
import { QuorateError } from '../../api/error.js';
import type { ClusterStatus, Command, CrashOptions, NodeInfo, Scene, StartOptions } from '../../api/types.js';
import { type Cluster, type ClusterControl, requireControl } from '../../cluster/cluster.js';
import { createLinkCutFaults } from '../../cluster/state/faults/partition-faults.js';
import { getNodeKind } from '../../cluster/state/membership/tabs.js';
import { listClaimants, type NodeKnowledge, type NodeTable } from '../../room/observation/index.js';
import { without } from './nodes.js';
import { findQuietestNode } from './quietest-node.js';

/** The clock that a script uses to wait. `SimulatedCluster` implements it with virtual time. */
export type StageClock = {
  advance(ms: number): Promise<void> | void;
  /** Lets time pass until a call to the cluster has settled, and returns its result. */
  waitFor<Result>(call: Promise<Result>): Promise<Result>;
};

export const realTimeClock: StageClock = {
  advance: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
  waitFor: (call) => call,
};

/** Thrown into a script that was cancelled, or whose run has stopped or is no longer displayed. */
export class StageCancelledError extends Error {
  override readonly name = 'StageCancelledError';
}

/** A breakpoint that withholds messages or timeouts. */
export type Hold = {
  /** Returns whether a node has withheld anything yet. */
  hasMatched(): boolean;
  /** Removes the breakpoint. The withheld messages are sent, and the withheld timers start again. */
  release(): Promise<void>;
  /**
   * Removes the breakpoint the next time that anyone resumes the run, even if the script has ended by then.
   */
  releaseOnResume(): Promise<void>;
};

const pollIntervalMs = 10;
/**
 * Ends an unattended script, such as a test's, after this much real time and this much cluster time in one wait.
 * A script that people wait for has the much shorter deadlines of `watchScript`.
 */
const timeout = { realMs: 60_000, clusterMs: 5_000 };

/**
 * Drives a cluster into a chosen situation. The same script runs on real tabs and in a simulation.
 *
 * A script sees the cluster with a delay. It must therefore use `hold` or `runTo` to stop at a state that
 * would pass by itself, and `until` only to wait for a state that lasts.
 */
export class Stage {
  readonly cluster: Cluster;
  /** The nodes to continue without. They count as down, and `startRun` does not make them voters. */
  excluded: readonly NodeId[] = [];
  /** The voters of a run that is being replayed. `startRun` gives them the same positions, and so the same roles. */
  formerVoters: readonly NodeId[] = [];
  /** The steps that a class has seen of a lesson that is being replayed. */
  formerScenes: readonly Scene[] = [];
  readonly #control: ClusterControl;
  readonly #clock: StageClock;
  /** The ids of the breakpoints that this stage has set and not removed. */
  readonly #breakpoints = new Set<string>();
  /** The nodes whose latest report says that they are paused. */
  readonly #pausedNodes = new Set<NodeId>();
  /** The nodes that this stage has crashed. The cluster shows a crash only after a delay. */
  readonly #crashedNodes = new Set<NodeId>();
  /** Returns the nodes that the current wait is for, if the script has named them. */
  #listPending: (() => readonly NodeId[]) | null = null;
  #waitCount = 0;
  #run: string | undefined;
  #traceCursor = 0;
  #isCancelled = false;

  constructor(cluster: Cluster, clock: StageClock = realTimeClock) {
    this.cluster = cluster;
    this.#control = requireControl(cluster);
    this.#clock = clock;
    this.#run = cluster.readStatus().run ?? undefined;
    this.#readTrace();
  }

  /* Queries */

  get status(): ClusterStatus {
    return this.cluster.readStatus();
  }

  /** The nodes whose tabs are present, whether or not they have crashed, in the order in which they joined. */
  get nodes(): readonly NodeId[] {
    return this.cluster.nodes.value.flatMap(({ id, watching, presence }) =>
      watching || presence !== 'here' ? [] : id,
    );
  }

  /** The nodes that are not voters. */
  get clients(): readonly NodeId[] {
    const { voters } = this.status;
    return this.nodes.filter((node) => !voters.includes(node));
  }

  /** Returns a fact that a replay must reproduce, or undefined if the class has not seen that step. */
  findFormerFact(step: string, name: string): unknown {
    return this.formerScenes.find((scene) => scene.step === step)?.facts[name];
  }

  /** Returns this run's trace events, optionally only those after an earlier `status.traceCursor`. */
  events(since = 0): readonly TraceEvent[] {
    return this.cluster.trace(since).filter(({ run }) => run === this.#run);
  }

  /** What this page knows about the nodes of the run. */
  get nodeTable(): NodeTable {
    this.#readTrace();
    return this.cluster.readNodes(this.#run ?? null);
  }

  getKind(node: NodeId): NodeKnowledge['kind'] {
    return getNodeKind(this.nodeTable, this.cluster.nodes.value, node);
  }

  /** Returns whether the node responds and has not crashed, even if it has not reported yet. */
  isUp(node: NodeId): boolean {
    const isResponding = ['up', 'unknown'].includes(this.getKind(node));
    return isResponding && !this.#crashedNodes.has(node) && !this.excluded.includes(node);
  }

  /** Returns whether the node has lost its memory. A silent node may not have. */
  isKnownToBeDown(node: NodeId): boolean {
    return ['crashed', 'gone'].includes(this.getKind(node));
  }

  /**
   * Returns the latest state of the node's server, or undefined unless it is up. A figure is drawn from the trace, so a
   * summary counts only until the trace has a state.
   */
  observe(node: NodeId): Observation | undefined {
    const known = this.nodeTable.get(node);
    if (known?.kind !== 'up' || !this.isUp(node)) return undefined;
    return known.traced?.incarnation === known.incarnation ? known.traced.observation : known.observation;
  }

  /** Returns whether the node has reported that this timer is not running, for example because it is held. */
  isTimerStopped(node: NodeId, timer: string): boolean {
    const { traced } = this.nodeTable.get(node) ?? {};
    return (
      traced != null && traced.observation === this.observe(node) && !Object.hasOwn(traced.timers, timer)
    );
  }

  /** Returns whether the node considers itself the leader. It may have been deposed without knowing. */
  isLeader(node: NodeId): boolean {
    return isLeader(node, this.observe(node) ?? { leader: null });
  }

  /** Returns whether the node has restarted during this run. */
  hasRestarted(node: NodeId): boolean {
    return (this.findIncarnation(node) ?? 0) > (this.nodeTable.get(node)?.firstIncarnation ?? 0);
  }

  /** Returns the latest incarnation of a node that has run a server during this run. */
  findIncarnation(node: NodeId): number | undefined {
    const known = this.nodeTable.get(node);
    return known?.firstIncarnation ? known.incarnation : undefined;
  }

  /** Returns the nodes that the script is most likely waiting for. That does not imply that they are at fault. */
  listAwaited(expectedDown: readonly NodeId[] = []): readonly NodeId[] {
    const voters = without(this.status.voters, ...this.excluded);
    const up = voters.filter((node) => this.isUp(node));
    const candidates = [
      this.#listPending?.() ?? [],
      without(voters, ...up, ...this.#crashedNodes, ...expectedDown),
      [...this.#crashedNodes].filter((node) => this.hasTab(node, isNodeUp)),
      up.filter((node) => this.observe(node) === undefined),
    ];
    return (
      candidates.find(({ length }) => length > 0) ??
      findQuietestNode(this.events(), up, this.#listSendHolds())
    );
  }

  /** A value that changes whenever the script finishes a wait or a voter makes progress. Heartbeats do not count. */
  get progressKey(): string {
    const states = this.status.voters.map((node) => {
      const { role, epoch, lastIndex, commitIndex, slots } = this.observe(node) ?? {};
      return [role, epoch, lastIndex, commitIndex, slots];
    });
    return JSON.stringify([this.#waitCount, states]);
  }

  /* Waiting */

  /** Waits until `find` returns something other than false or undefined, and returns that. */
  async until<Found>(find: () => Found | false | undefined): Promise<Found> {
    const timeoutMs = Math.max(timeout.realMs, timeout.clusterMs / this.status.speed);
    for (let waitedMs = 0; waitedMs < timeoutMs; waitedMs += pollIntervalMs) {
      const found = find();
      if (found !== false && found !== undefined) {
        this.#waitCount += 1;
        return found;
      }
      await this.sleep(pollIntervalMs);
    }
    throw new QuorateError(
      'timeout',
      'The cluster did not reach the expected state in time. Clear all faults and try again.',
    );
  }

  /** Waits until each of the nodes satisfies the condition. `listAwaited` names those that do not. */
  async untilEach(nodes: readonly NodeId[], condition: (node: NodeId) => boolean): Promise<void> {
    this.#listPending = () => nodes.filter((node) => !condition(node));
    await this.until(() => nodes.every(condition));
    this.#listPending = null;
  }

  /** Waits until one of the nodes is a leader, and returns it. If several are, the highest epoch wins. */
  untilLeader(among: readonly NodeId[] = this.status.voters): Promise<NodeId> {
    return this.until(() =>
      listClaimants(this.nodeTable).find((node) => among.includes(node) && this.isLeader(node)),
    );
  }

  /** Waits for `ms` of real time, which passes even while the run is paused. */
  async sleep(ms: number): Promise<void> {
    await this.#clock.advance(ms);
    this.throwIfCancelled();
  }

  /** Waits until `isDone`, but for at most `ms`. A simulation waits the whole time, which it can skip over. */
  async waitAtMost(ms: number, isDone: () => boolean): Promise<void> {
    if (this.cluster.hasSharedClock) return this.sleep(ms);
    for (let waitedMs = 0; waitedMs < ms && !isDone(); waitedMs += pollIntervalMs)
      await this.sleep(pollIntervalMs);
  }

  /** Runs for `clusterMs` of cluster time, and pauses. The duration is exact only in virtual time. */
  async runFor(clusterMs: number): Promise<void> {
    await this.resume();
    await this.sleep(clusterMs / this.status.speed);
    await this.pause();
  }

  /* Breakpoints */

  /** Sets a breakpoint that withholds the matching messages or timeouts at `nodes` (by default, all). */
  async hold(on: HoldableEvent, nodes?: readonly NodeId[]): Promise<Hold> {
    const since = this.status.traceCursor;
    let id = await this.#addBreakpoint({ action: 'hold', on, nodes });
    const ids = [id];
    return {
      hasMatched: () =>
        this.events(since).some((event) => event.type === 'breakpoint' && ids.includes(event.breakpoint)),
      release: () => this.#removeBreakpoint(id),
      releaseOnResume: async () => {
        const replaced = id;
        id = await this.#addBreakpoint({ action: 'hold', on, nodes, untilResume: true });
        ids.push(id);
        await this.#removeBreakpoint(replaced);
      },
    };
  }

  /** Removes all breakpoints that this stage has set, and releases what they hold. */
  async releaseAll(): Promise<void> {
    for (const id of [...this.#breakpoints]) await this.#removeBreakpoint(id);
  }

  /**
   * Runs until the event occurs at one of the nodes, which pauses in that very step, and returns that node.
   * `cause` is called once the breakpoint is set. Messages that match a `send` are held until the run resumes.
   */
  async runTo(on: BreakpointEvent, nodes: readonly NodeId[], cause?: () => void): Promise<NodeId> {
    const id = await this.#addBreakpoint({ action: 'pause', on, nodes });
    const findHit = (): NodeId | undefined =>
      this.#control.breakpoints.list(this.#run).find((each) => each.id === id)?.hitBy ?? undefined;
    if (findHit() === undefined) await this.resume();
    cause?.();
    const node = await this.until(findHit);
    await this.#untilVotersPaused();
    return node;
  }

  /* Actions */

  /** Starts a run, which this stage controls from then on. */
  async start(options: StartOptions): Promise<void> {
    this.throwIfCancelled();
    this.#run = await this.#clock.waitFor(this.#control.start(options));
    this.#pausedNodes.clear();
    this.#crashedNodes.clear();
    this.#breakpoints.clear();
  }

  /** Stops the run, if there is one. */
  async stop(): Promise<void> {
    for (let { run } = this.status; run !== null; { run } = this.status) {
      if (this.#isCancelled) throw new StageCancelledError();
      await this.#clock.waitFor(this.#control.stop(run));
    }
    this.#run = undefined;
  }

  /** Calls any method of the cluster's control API, such as `byzantine.add`, and waits for its result. */
  async control<Result>(call: (control: ClusterControl, run?: string) => Promise<Result>): Promise<Result> {
    this.throwIfCancelled();
    const result = await this.#clock.waitFor(call(this.#control, this.#run));
    this.throwIfCancelled();
    return result;
  }

  /** Pauses the run, and waits until every running voter has paused and reported its state. */
  async pause(): Promise<void> {
    await this.control((control, run) => control.pause(run));
    await this.#untilVotersPaused();
  }

  async resume(): Promise<void> {
    if (!this.status.paused) return;
    this.#readTrace();
    this.#pausedNodes.clear();
    await this.control((control, run) => control.resume(run));
  }

  setSpeed(speed: number): Promise<void> {
    return this.control((control, run) => control.speed.set(speed, run));
  }

  /**
   * Crashes nodes. A paused node first finishes its writes. A silent tab may be a locked phone, whose node still has
   * its memory, so the script waits until that tab responds or is known to have closed.
   */
  async crash(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes)
      while (!(await this.tryCrash(node, { flush: true })))
        await this.untilEach([node], () => this.isKnownToBeDown(node) || this.hasTab(node, isTabResponding));
  }

  /** Crashes a node if its tab responds. Resolves to whether the node is known to be down. */
  protected async tryCrash(node: NodeId, options?: CrashOptions): Promise<boolean> {
    if (this.excluded.includes(node)) return true;
    if (!this.hasTab(node, isTabResponding)) return this.isKnownToBeDown(node);
    try {
      await this.control((control) => control.crash(node, options));
    } catch (error) {
      if (!(error instanceof QuorateError && error.code === 'unreachable')) throw error;
      await this.untilEach([node], () => !this.isUp(node));
      return this.isKnownToBeDown(node);
    }
    // An unread report of an earlier start would undo this.
    this.#readTrace();
    this.#crashedNodes.add(node);
    return true;
  }

  /** Restarts nodes. If a node's tab is closed, waits until its user reopens it. */
  async restart(...nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) {
      await this.untilResponding(node);
      await this.control((control) => control.restart(node));
    }
  }

  protected untilResponding(node: NodeId): Promise<void> {
    return this.untilEach([node], () => this.hasTab(node, isTabResponding));
  }

  /** Fires a timer at a paused node, even if the timer is held. */
  fireTimer(node: NodeId, timer: string): Promise<void> {
    return this.control((control, run) => control.step({ node, fire: timer }, run));
  }

  /** Replaces the run's network and clock faults. */
  async setFaults(faults: readonly FaultInput[]): Promise<void> {
    await this.control((control, run) => control.faults.set(faults, run));
  }

  /** Injects those of the faults that are not active yet. */
  async addFaults(faults: readonly FaultInput[]): Promise<void> {
    const active = this.cluster.faults.value.map(({ fault }) => fault);
    const isActive = (fault: FaultInput): boolean =>
      active.some((other) =>
        Object.entries(fault).every(([key, value]) => Reflect.get(other, key) === value),
      );
    const missing = faults.filter((fault) => !isActive(fault));
    if (missing.length > 0) await this.control((control, run) => control.faults.replace([], missing, run));
  }

  /** Returns the faults that cut every link between these nodes and all others. */
  isolationFaults(...nodes: readonly NodeId[]): readonly FaultInput[] {
    return createLinkCutFaults(
      nodes,
      this.nodes.filter((node) => !nodes.includes(node)),
    );
  }

  /* Requests */

  /**
   * Makes any node submit a request, and waits until it has the result. A string is proposed if the protocol
   * chooses a single value, and broadcast otherwise.
   */
  submit(node: NodeId, request: Command | string): Promise<void> {
    return this.control(() => this.#send(node, request));
  }

  /** Submits a request without waiting for its result. Ignores the `QuorateError` if the request fails. */
  beginSubmit(node: NodeId, request: Command | string): void {
    this.#send(node, request).catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error;
    });
  }

  /** Makes the script throw a `StageCancelledError` when its current action or wait ends. */
  cancel(): void {
    this.#isCancelled = true;
  }

  throwIfCancelled(): void {
    if (this.#isCancelled || (this.status.run ?? undefined) !== this.#run) throw new StageCancelledError();
  }

  async #send(node: NodeId, request: Command | string): Promise<void> {
    const [control, run] = [this.#control, this.#run];
    if (typeof request === 'string') {
      const isDecision = findManifest(this.status.protocol ?? '')?.kind === 'decision';
      return control[isDecision ? 'propose' : 'broadcast'](node, request, run);
    }
    // Only the node's client records the command in its history.
    await (control.clientOf(node)?.submit(request) ?? control.submit(node, request, run));
  }

  #addBreakpoint(breakpoint: Breakpoint): Promise<string> {
    return this.control(async (control, run) => {
      const id = await control.breakpoints.add({ ...breakpoint, scripted: true }, run);
      this.#breakpoints.add(id);
      return id;
    });
  }

  #removeBreakpoint(id: string): Promise<void> {
    this.#breakpoints.delete(id);
    return this.#clock.waitFor(this.#control.breakpoints.remove(id));
  }

  /** Waits until every running voter has reported the pause, or until a user resumes the run. */
  async #untilVotersPaused(): Promise<void> {
    await this.untilEach(
      this.status.voters,
      (node) => !this.isUp(node) || this.#pausedNodes.has(node) || !this.status.paused,
    );
    // A simulation's disks work only while its clock moves, and finish within this time.
    if (this.cluster.hasSharedClock) await this.sleep(pollIntervalMs);
  }

  protected hasTab(node: NodeId, condition: (tab: NodeInfo) => boolean): boolean {
    return this.cluster.nodes.value.some((tab) => tab.id === node && condition(tab));
  }

  #listSendHolds(): readonly string[] {
    const breakpoints = this.status.run === null ? [] : this.#control.breakpoints.list();
    return breakpoints.flatMap(({ id, breakpoint }) => (breakpoint.on.event === 'send' ? id : []));
  }

  /** Reads the events that confirm this stage's own commands: a pause, and a restart after a crash. */
  #readTrace(): void {
    const events = this.cluster.trace(this.#traceCursor);
    for (const event of events) {
      if (event.run !== this.#run) continue;
      if (event.type === 'speed' || event.type === 'keyframe')
        this.#pausedNodes[event.paused ? 'add' : 'delete'](event.node);
      if (event.type === 'started' && event.instance === serverInstanceName)
        this.#crashedNodes.delete(event.node);
    }
    if (events.length > 0) this.#traceCursor = this.status.traceCursor;
  }
}
