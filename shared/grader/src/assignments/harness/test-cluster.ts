import { nextUint32, type RandomState, seedRandom } from '@quorate/protocols/core';
import { Scheduler } from '@quorate/runtime/util';
import {
  listNodeIds,
  type NodeAction,
  type NodeInput,
  type NodeState,
  ProgramError,
  type Sandbox,
  type Tagged,
} from '../../sdk/index.js';
import { type Chain, extendChain, RunBudget } from './budget.js';
import type { CauseFinder } from './cause.js';
import { checkFormats, type Formats, type MessageOf, type RequestOf, type StepOf } from './formats.js';
import { TestNetwork } from './network.js';
import { type RecordingOptions, RunRecorder } from './recorder.js';
import type { HarnessText } from './text.js';
import type {
  Causes,
  Checker,
  Envelope,
  LateViolation,
  NodeRules,
  RunSpec,
  Score,
  Stall,
  Step,
  StepEvent,
  Violation,
} from './types.js';

/**
 * What an assignment requires of an implementation. A check may discard history only if `isLive`. In a test, that
 * would let a program evade it, so the `RunBudget` bounds the history instead.
 */
export type Specification<F extends Formats> = {
  readonly formats: F;
  createChecker(nodes: readonly string[], isLive: boolean): Checker<StepOf<F>>;
  /** A live cluster passes the `secret` of its `Signatures`. */
  createRules?(
    node: string,
    nodes: readonly string[],
    isLive: boolean,
    secret?: string,
  ): NodeRules<StepOf<F>>;
};

export type TestClusterOptions<F extends Formats> = {
  readonly specification: Specification<F>;
  readonly spec: RunSpec;
  /** The sandboxes that run the user's program. There must be at least one per node. */
  readonly sandboxes: readonly Sandbox[];
  /** A separate sandbox for checking the invariants that the user's program defines, or null to skip them. */
  readonly invariantSandbox: Sandbox | null;
  /** Null if the run's events are only counted. */
  readonly recording: RecordingOptions | null;
  readonly finder: CauseFinder | null;
  readonly text: HarnessText;
};

/** Ends a run at its first violation. */
export class RunFailed extends Error {
  override readonly name = 'RunFailed';

  constructor(
    readonly violation: Violation,
    /** Null if the current step is itself the violation. */
    readonly causes: Causes | null,
    readonly stall: Stall | null = null,
  ) {
    super(`${violation.title}: ${violation.explanation}`);
  }
}

/** Ends a run that has not reached the situation that its test is about. The message is the reason. */
export class SituationMissed extends Error {
  override readonly name = 'SituationMissed';
}

type TimerFilter = (node: string, name: string) => boolean;

type TestNode = {
  readonly id: string;
  readonly sandbox: Sandbox;
  readonly random: RandomState;
  readonly timers: Map<string, { readonly dueMs: number; readonly cancel: () => void }>;
  readonly requests: Map<string, Tagged>;
  isRunning: boolean;
  /** How far the node's clock is ahead of the cluster's. */
  clockOffsetMs: number;
  durable: string | null;
  state: NodeState | null;
  lastStep: Step | null;
};

/**
 * One run of a user's program in virtual time. A test drives it, and every step is checked against the
 * assignment. A handler and its write to disk are one atomic step. Methods throw `RunFailed` at a violation.
 */
export class TestCluster<F extends Formats = Formats> {
  readonly nodes: readonly string[];
  readonly network: TestNetwork<MessageOf<F>>;
  readonly recorder: RunRecorder;
  readonly checker: Checker<StepOf<F>>;
  /**
   * The test's random number generator. Take all samples before time advances, so that they stay the same
   * when a failing run is repeated with fewer faults.
   */
  readonly random: RandomState;
  /** Measurements that the test reports. */
  readonly scores: Score[] = [];
  /**
   * The message handler of each node that the test controls instead of running the user's program on it. Add
   * entries before calling `start`.
   */
  readonly scripted = new Map<string, (envelope: Envelope<MessageOf<F>>) => void>();
  readonly budget: RunBudget;
  private readonly scheduler = new Scheduler();
  private readonly byId = new Map<string, TestNode>();
  private readonly rules = new Map<string, NodeRules<StepOf<F>>[]>();
  private readonly listeners: ((step: StepOf<F>) => void)[] = [];
  private readonly sendListeners: ((step: StepOf<F>) => void)[] = [];
  private isHeld: TimerFilter = () => false;
  private isAdvancing = false;
  private requestCount = 0;
  private optionalCount = 0;

  constructor(private readonly options: TestClusterOptions<F>) {
    const { specification, spec, sandboxes, invariantSandbox, recording, finder } = options;
    this.nodes = listNodeIds(spec.nodeCount);
    this.budget = new RunBudget(
      [...sandboxes, invariantSandbox],
      spec.nodeCount,
      recording?.gradedCosts ?? [],
    );
    this.random = seedRandom(spec.seed, spec.test);
    this.recorder = new RunRecorder(spec, recording, finder, this.scheduler);
    this.network = new TestNetwork(this.scheduler, this.recorder);
    this.checker = specification.createChecker(this.nodes, false);
    for (const [i, id] of this.nodes.entries()) {
      const sandbox = sandboxes[i];
      if (sandbox === undefined) throw new RangeError(`there is no sandbox for ${id}`);
      const blank = { isRunning: false, clockOffsetMs: 0, durable: null, state: null, lastStep: null };
      const random = seedRandom(spec.seed, `${spec.test}/${id}`);
      this.byId.set(id, { id, sandbox, random, timers: new Map(), requests: new Map(), ...blank });
      this.rules.set(id, specification.createRules ? [specification.createRules(id, this.nodes, false)] : []);
    }
  }

  get nowMs(): number {
    return this.scheduler.nowMs;
  }

  get messageTypes(): readonly string[] {
    return this.options.specification.formats.messages.map(({ entries }) => entries.type.literal);
  }

  /** Whether this run replaces one that missed the test's situation. See `assume`. */
  get isRetry(): boolean {
    return this.options.spec.isRetry ?? false;
  }

  /** The nodes that are running the user's program. */
  get running(): readonly string[] {
    return this.nodes.filter((id) => this.node(id).isRunning);
  }

  /** Starts or restarts those of the given nodes that are down, by default all. */
  start(ids: readonly string[] = this.nodes): void {
    for (const id of ids) {
      const node = this.node(id);
      if (node.isRunning || this.scripted.has(id)) continue;
      node.isRunning = true;
      this.step(node, { kind: 'start' });
    }
  }

  /** Crashes a node, if it is running. The messages that it has sent stay in flight. */
  crash(id: string): void {
    const node = this.node(id);
    if (!node.isRunning) return;
    node.isRunning = false;
    for (const { cancel } of node.timers.values()) cancel();
    node.timers.clear();
    node.requests.clear();
    this.recorder.addFault({ kind: 'crash', node: id });
  }

  /** Sends a client's request to a node, and returns its id. A node that is down never receives it. */
  request(id: string, body: RequestOf<F>): string {
    const node = this.node(id);
    const request = { ...body, id: `r${++this.requestCount}` };
    if (node.isRunning) node.requests.set(request.id, request);
    this.step(node, { kind: 'request', request });
    return request.id;
  }

  /** Sends a message from a scripted node. */
  sendAs(from: string, to: string, message: MessageOf<F>): void {
    this.recorder.add({ kind: 'scripted', timeMs: this.nowMs, from, to, message });
    this.send({ from, to, message }, undefined, null);
  }

  hasPendingTimer(id: string): boolean {
    return this.node(id).timers.size > 0;
  }

  /** Fires a timer now, if it is pending. */
  fireTimer(id: string, name: string): void {
    const node = this.node(id);
    const timer = node.timers.get(name);
    if (timer === undefined) return;
    if (timer.dueMs > this.nowMs) this.recorder.addFault({ kind: 'earlyTimeout', node: id, name });
    timer.cancel();
    node.timers.delete(name);
    this.step(node, { kind: 'timer', name });
  }

  /**
   * Lets up to `maxMs` pass for one node, and fires its timers, even held ones, until `isDone` returns true.
   * Returns whether it did. Unlike `fireTimer`, this also expires a polled deadline or a count of ticks.
   *
   * The node's clock jumps forward, and no time passes for the other nodes. A retry waits for the real timeout
   * instead, unless the caller is a scheduled action.
   */
  timeOut(id: string, maxMs: number, isDone: () => boolean): boolean {
    if (this.isRetry && !this.isAdvancing) {
      const { isHeld } = this;
      this.holdTimers((node, name) => node !== id && isHeld(node, name));
      const hasTimedOut = this.runUntil(maxMs, isDone);
      this.holdTimers(isHeld);
      return hasTimedOut;
    }
    const node = this.node(id);
    for (let elapsedMs = 0, isFirst = true; !isDone(); isFirst = false) {
      const timers = [...node.timers].sort(([, a], [, b]) => a.dueMs - b.dueMs);
      if (timers[0] === undefined) return false;
      const [name, { dueMs }] = timers[0];
      const jumpMs = Math.max(0, dueMs - this.nowMs);
      elapsedMs += jumpMs;
      if (elapsedMs > maxMs) return false;
      if (isFirst) this.recorder.addFault({ kind: 'earlyTimeout', node: id, name });
      node.clockOffsetMs += jumpMs;
      this.budget.skippedMs += jumpMs;
      for (const [other, timer] of timers)
        this.setTimer(node, other, Math.max(0, timer.dueMs - this.nowMs - jumpMs));
      this.fireTimer(id, name);
    }
    return true;
  }

  /**
   * Stops the timers that have these names, or that match a filter, from firing by themselves. Each call replaces
   * the previous one, and overdue timers that are no longer held fire now.
   */
  holdTimers(held: readonly string[] | TimerFilter): void {
    this.isHeld = typeof held === 'function' ? held : (_node, name) => held.includes(name);
    for (const { id, timers } of this.byId.values())
      for (const name of [...timers.keys()])
        if (!this.isHeld(id, name) && (timers.get(name)?.dueMs ?? Infinity) <= this.nowMs)
          this.fireTimer(id, name);
  }

  /** Checks a node's steps against further rules in this run. */
  addRules(id: string, rules: NodeRules<StepOf<F>>): void {
    this.rules.get(id)?.push(rules);
  }

  /** Calls a listener after each step, once the step's messages have been sent. */
  onStep(listener: (step: StepOf<F>) => void): void {
    this.listeners.push(listener);
  }

  /** Calls a listener after each step, before the step's messages are sent. It may change only the network. */
  beforeSend(listener: (step: StepOf<F>) => void): void {
    this.sendListeners.push(listener);
  }

  schedule(afterMs: number, action: () => void): void {
    this.scheduler.schedule(afterMs, action);
  }

  /** Schedules a fault or request that shrinking may remove. A correct program must also pass without it. */
  scheduleOptional(afterMs: number, action: () => void): void {
    const choice = String(++this.optionalCount);
    this.schedule(afterMs, () => {
      if (this.recorder.allows(choice)) action();
    });
  }

  runFor(durationMs: number): void {
    this.runUntil(durationMs, () => false);
  }

  /** Runs until `isDone` returns true, for at most `maxMs`. Returns whether it did. */
  runUntil(maxMs: number, isDone: () => boolean): boolean {
    const deadlineMs = this.nowMs + maxMs;
    while (!isDone()) {
      this.isAdvancing = true;
      const hasRun = this.scheduler.runNext(deadlineMs);
      this.isAdvancing = false;
      if (hasRun) continue;
      this.scheduler.advanceTo(deadlineMs);
      return false;
    }
    return true;
  }

  /** Checks liveness: runs until nothing is pending, and fails if that takes more than `maxMs`. */
  expectProgress(maxMs: number, findPending = () => this.checker.findPending(this.running)): void {
    this.runUntil(maxMs, () => findPending() === null);
    const pending = findPending();
    if (pending === null) return;
    const { causes, ...violation } = pending;
    throw new RunFailed(violation, causes, this.describeStall());
  }

  /** Ends the run at a violation that an earlier step caused, unless it is null. */
  check(found: LateViolation | null | undefined): void {
    if (!found) return;
    const { causes, ...violation } = found;
    throw new RunFailed(violation, causes);
  }

  /** Ends the run at a violation by the current step, unless it is null. It is for a step's listeners. */
  checkStep(violation: Violation | null): void {
    if (violation !== null) throw new RunFailed(violation, null);
  }

  /**
   * States the situation that a scripted test needs. If the condition is false, the run ends and is retried with
   * another seed. For anything that every correct program does, use `expectProgress` instead.
   */
  assume(condition: boolean, reason: string): void {
    if (!condition) throw new SituationMissed(reason);
  }

  private checkError(violation: Violation | null): void {
    this.checkStep(violation && { ...violation, kind: 'error' });
  }

  private node(id: string): TestNode {
    const node = this.byId.get(id);
    if (node === undefined) throw new RangeError(`there is no node ${id}`);
    return node;
  }

  private step(
    node: TestNode,
    input: NodeInput,
    sent: StepEvent['sent'] = null,
    trigger: Chain | null = null,
  ): void {
    if (!node.isRunning) return;
    const { specification, text } = this.options;
    const step: { -readonly [Key in keyof StepEvent]: StepEvent[Key] } = {
      kind: 'step',
      node: node.id,
      timeMs: this.nowMs,
      input,
      sent,
      before: node.state,
      actions: [],
      after: null,
    };
    const chain = extendChain(trigger, step);
    try {
      // The node's previous step may precede the recording.
      if (node.lastStep !== null) step.before ??= this.inspect(node);
      const { actions, durable, cost } = this.callHandler(node, input);
      node.durable = durable ?? node.durable;
      // Only the first reply to a waiting request reaches a client.
      step.actions = actions.filter(
        (action) => action.kind !== 'reply' || node.requests.delete(action.requestId),
      );
      step.after = this.inspect(node);
      this.checkOwnInvariants(node.id);
      this.budget.charge(chain, cost);
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      if (step.after === null) step.actions = error.logs;
      this.checkError({
        ...text.programErrors[error.kind](node.id, error.message),
        nodes: [node.id],
        line: error.line ?? undefined,
      });
    } finally {
      this.recorder.add(step);
    }
    node.lastStep = step;
    const excess = this.budget.findExcess(this.nowMs);
    if (excess !== null) {
      const nodes = [excess.causes?.[0].node ?? node.id];
      throw new RunFailed({ ...text[excess.name](this.nowMs), kind: 'error', nodes }, excess.causes);
    }
    this.checkError(checkFormats(specification.formats, step, text));
    const validated = step as Step as StepOf<F>;
    for (const rules of this.rules.get(node.id) ?? []) this.checkStep(rules.afterStep(validated));
    this.checkStep(this.checker.afterStep(validated));
    for (const listener of this.sendListeners) listener(validated);
    for (const action of validated.actions) this.perform(node, action, chain);
    for (const listener of this.listeners) listener(validated);
  }

  private callHandler({ id, sandbox, durable, random, clockOffsetMs }: TestNode, input: NodeInput) {
    const { fuel, characters } = sandbox.usage;
    const clockMs = this.nowMs + clockOffsetMs;
    const recordsLines = this.recorder.isRecording;
    if (this.options.recording !== null && input.kind !== 'start') sandbox.setRecordsLines(recordsLines);
    const start = () => {
      const peers = this.nodes.filter((other) => other !== id);
      return sandbox.start({ id, peers, durable, seed: nextUint32(random), recordsLines }, clockMs);
    };
    const result = input.kind === 'start' ? start() : sandbox.handle(input, clockMs);
    const cost = {
      actions: result.actions.filter(({ kind }) => kind !== 'log').length,
      fuel: sandbox.usage.fuel - fuel,
      characters: sandbox.usage.characters - characters,
    };
    return { ...result, cost };
  }

  private inspect(node: TestNode): NodeState | null {
    const isNeeded = this.recorder.isRecording || this.options.invariantSandbox !== null;
    node.state = isNeeded ? node.sandbox.inspect() : null;
    return node.state;
  }

  private checkOwnInvariants(node: string): void {
    const { invariantSandbox, text } = this.options;
    if (invariantSandbox === null) return;
    const states = [...this.byId.values()].flatMap(({ id, isRunning, state }) =>
      isRunning && state !== null ? [{ id, ...state }] : [],
    );
    const name = invariantSandbox.findViolatedInvariant(states);
    if (name !== null) this.checkStep({ ...text.ownInvariant(name, node), nodes: [node] });
  }

  private perform(node: TestNode, action: NodeAction<MessageOf<F>>, chain: Chain): void {
    if (action.kind === 'send')
      this.send({ from: node.id, to: action.to, message: action.message }, action.line, chain);
    if (action.kind === 'setTimer') this.setTimer(node, action.name, action.delayMs);
    if (action.kind !== 'clearTimer') return;
    node.timers.get(action.name)?.cancel();
    node.timers.delete(action.name);
  }

  private setTimer({ id, timers }: TestNode, name: string, delayMs: number): void {
    timers.get(name)?.cancel();
    const cancel = this.scheduler.schedule(delayMs, () => {
      if (!this.isHeld(id, name)) this.fireTimer(id, name);
    });
    timers.set(name, { dueMs: this.nowMs + delayMs, cancel });
  }

  private send(envelope: Envelope<MessageOf<F>>, line: number | undefined, trigger: Chain | null): void {
    const { from, to, message } = envelope;
    const sent = { timeMs: this.nowMs, line };
    this.network.send(envelope, () => {
      this.scripted.get(to)?.(envelope);
      this.step(this.node(to), { kind: 'message', from, message }, sent, trigger);
    });
  }

  private describeStall(): Stall {
    const nodes = [...this.byId.values()].filter(({ id }) => !this.scripted.has(id));
    return {
      unanswered: nodes.flatMap(({ id, requests }) =>
        [...requests.values()].map((request) => ({ node: id, request })),
      ),
      nodes: nodes.map(({ id, isRunning, lastStep, timers }) => ({
        id,
        isRunning,
        lastStep,
        timers: [...timers].map(([name, { dueMs }]) => ({ name, dueMs })),
      })),
    };
  }
}
