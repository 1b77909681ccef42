import { type NodeId, serverInstanceName, unreachable } from '@quorate/protocols/core';
import { listProtocolNames } from '@quorate/protocols/manifest';
import {
  type DirectedLink,
  ImpossibleStepError,
  type ScriptedAnswer,
  ScriptedCluster,
} from '../src/index.js';
import { findSimulatedProtocol } from '../src/simulated.js';
import type { SimulatedProtocol } from '../src/verification.js';
import {
  type ConditionEvaluationContext,
  type ConditionResult,
  describeRequestAnswer,
  evaluateCondition,
} from './conditions.js';
import { formatBroadcastOrPropose, formatScriptCondition, formatStoreCommand } from './format.js';
import { NodeResolver } from './node-resolver.js';
import {
  type BasicScriptStep,
  type NodeSelector,
  type ScriptCondition,
  type ScriptStep,
  stripQuietlyModifier,
} from './steps.js';
import { formatMessage, StepTranscript, toTranscriptEventLine } from './transcript.js';

/**
 * Maximum time for which a `settle` step waits for pending messages and writes to finish. Far longer than any
 * message is in transit.
 */
const maxSettleMs = 60_000;

/**
 * The result of a script: the transcript of each step that ran, and the failure that ended it early, if
 * any.
 */
export type ScriptResult = {
  readonly transcripts: readonly (readonly string[])[];
  readonly failure: { readonly step: number; readonly why: string } | null;
};

/**
 * Runs steps until the end or the first failure: an unmet expectation, a violated invariant, or a step that
 * cannot be performed.
 */
export function runScript(steps: readonly ScriptStep[], runner = new ScriptRunner()): ScriptResult {
  const transcripts: (readonly string[])[] = [];
  for (const [at, step] of steps.entries()) {
    const { lines, why } = runner.runStep(step, at);
    transcripts.push(lines);
    if (why !== null) return { transcripts, failure: { step: at, why } };
  }
  return { transcripts, failure: runner.checkUnusedKinds() };
}

type PendingLine = { readonly atMs: number; readonly node: NodeId; readonly text: string };

/** A step's transcript, and the reason why it failed or null. */
type ScriptStepResult = { readonly lines: readonly string[]; readonly why: string | null };

type ScriptRunnerOptions = {
  /** Looks up the protocol that the `cluster` step names. Tests use it to inject bugs. */
  readonly findProtocol?: (name: string) => SimulatedProtocol | null;
};

/** Runs a script one step at a time. */
export class ScriptRunner {
  readonly #options: ScriptRunnerOptions;
  readonly #answers = new Map<string, ScriptedAnswer | null>();
  readonly #cuts = new Map<string, DirectedLink>();
  /** Maps each message kind mentioned in the script to the number of the first step that mentions it. */
  readonly #kindsNamed = new Map<string, number>();
  #started: ConditionEvaluationContext | null = null;
  #kindsShown: ReadonlySet<string> = new Set();
  #lostToCuts = 0;
  /**
   * Answers to client requests that are waiting to be added to the script's output. They are held back so
   * that they appear after the events that caused them.
   */
  #pendingAnswers: PendingLine[] = [];
  #transcript = new StepTranscript();

  constructor(options: ScriptRunnerOptions = {}) {
    this.#options = options;
  }

  /** The script's cluster, or null before its `cluster` step. */
  get cluster(): ScriptedCluster | null {
    return this.#started?.cluster ?? null;
  }

  /** Runs a step, whose zero-based number is `at`. Nothing more happens after an invariant is violated. */
  runStep(given: ScriptStep, at: number): ScriptStepResult {
    const step = stripQuietlyModifier(given);
    this.#transcript = new StepTranscript();
    let why: string | null = null;
    try {
      this.#noteKinds(step, at);
      why = this.#executeStep(step);
      // Events that the step triggers at this same instant belong to its transcript.
      this.#cluster.run(this.#cluster.nowMs);
    } catch (error) {
      if (!(error instanceof ImpossibleStepError)) throw error;
      why = error.message;
    }
    this.#recordEvents();
    this.#recordAnswers(Number.POSITIVE_INFINITY);
    const violation = this.cluster?.violation ?? null;
    if (violation !== null)
      why = `${violation.invariant} violated at ${violation.node}: ${violation.description} Details: ${violation.reason}`;
    return { lines: given.type === 'quietly' ? [] : this.#transcript.lines(), why };
  }

  /**
   * Returns a failure if the script mentions a message kind that was never sent. This catches steps, such
   * as dropping those messages, that had no effect.
   */
  checkUnusedKinds(): ScriptResult['failure'] {
    const kinds = this.cluster?.network.kinds ?? new Set<string>();
    for (const [kind, step] of this.#kindsNamed) {
      if (kinds.has(kind)) continue;
      const sent = [...kinds].sort().join(', ');
      return { step, why: `no node sent a message of kind ${kind}: the kinds sent were ${sent}` };
    }
    return null;
  }

  get #context(): ConditionEvaluationContext {
    if (this.#started === null)
      throw new ImpossibleStepError('there is no cluster yet: begin with a line such as cluster 3 raft');
    return this.#started;
  }

  get #cluster(): ScriptedCluster {
    return this.#context.cluster;
  }

  get #resolver(): NodeResolver {
    return this.#context.resolver;
  }

  #start(step: Extract<BasicScriptStep, { type: 'cluster' }>): void {
    if (this.#started !== null)
      throw new ImpossibleStepError('there is a cluster already: one for each script');
    const protocol = (this.#options.findProtocol ?? findSimulatedProtocol)(step.protocol);
    if (protocol === null)
      throw new ImpossibleStepError(
        `there is no protocol ${step.protocol}: write ${listProtocolNames().join(' or ')}`,
      );
    const cluster = new ScriptedCluster(protocol, step);
    this.#started = { cluster, resolver: new NodeResolver(cluster), answers: this.#answers };
  }

  /** Executes a step. Returns the reason if it failed, or null. */
  #executeStep(step: BasicScriptStep): string | null {
    switch (step.type) {
      case 'run':
        return this.#run(step.forMs, step.while);
      case 'runUntil':
        return this.#runUntil(step.condition, step.withinMs);
      case 'settle':
        return this.#cluster.settle(this.#cluster.nowMs + maxSettleMs) || this.#cluster.violation !== null
          ? null
          : `messages or writes were still pending after ${maxSettleMs}ms: hold some, or run for a fixed time instead`;
      case 'expect': {
        const { holds, found } = evaluateCondition(step.condition, this.#context);
        return holds ? null : `expected ${formatScriptCondition(step.condition)}, but ${found}`;
      }
      case 'cluster':
        this.#start(step);
        return null;
      case 'show':
        this.#kindsShown = new Set(step.kinds);
        return null;
      default:
        this.#act(step);
        return null;
    }
  }

  #act(step: ActionStep): void {
    const { cluster, resolver } = this.#context;
    switch (step.type) {
      case 'call':
        return resolver.name(step.name, resolver.resolveOne(step.node));
      case 'request':
        return this.#submit(step, formatStoreCommand(step.command), (node, done) =>
          cluster.request(node, step.command, done),
        );
      case 'broadcast':
      case 'propose':
        return this.#submit(step, formatBroadcastOrPropose(step.type, step.value), (node, done) =>
          cluster.submitValue(node, step.type, step.value, done),
        );
      case 'crash':
        return this.#each(step.nodes, (node) => cluster.crash(node, step.survivingWrites));
      case 'restart':
        return this.#each(step.nodes, (node) => cluster.restart(node));
      case 'failWrite':
        return this.#each(step.nodes, (node) => cluster.failNextWrite(node));
      case 'slowClock':
        return this.#each(step.nodes, (node) => cluster.setClockRate(node, step.percent / 100));
      case 'slowDisk':
        return this.#each(step.nodes, (node) => cluster.setWriteDuration(node, step.writeMs));
      case 'fire':
        return this.#each(step.nodes, (node) => cluster.fireTimer(node, step.timer));
      case 'hold':
      case 'release':
        return cluster.network[step.type](resolver.filter(step.messages));
      case 'deliver':
      case 'copy':
      case 'drop':
        return this.#handle(step);
      case 'cut':
        return this.#cut(pairs(resolver.resolve(step.from), resolver.resolve(step.to), step.bothWays));
      case 'isolate':
        return this.#partition(resolver.resolve(step.nodes).map((node) => [node]));
      case 'partition':
        return this.#partition(step.sides.map((side) => resolver.resolve(side)));
      case 'heal':
        return this.#heal();
      default:
        return unreachable(step);
    }
  }

  #handle({ type, first, messages }: Extract<BasicScriptStep, { type: 'deliver' | 'copy' | 'drop' }>): void {
    const { cluster, resolver } = this.#context;
    const done = { deliver: 'delivered', copy: 'copied', drop: 'dropped' }[type];
    for (const { from, to, info } of cluster.network.handle(type, resolver.filter(messages), first))
      this.#transcript.add(cluster.nowMs, from, `${formatMessage(info)}, ${done}`, to);
  }

  /** Applies an action to each node in numeric order. */
  #each(nodes: NodeSelector, act: (node: NodeId) => void): void {
    for (const node of this.#resolver.resolve(nodes)) act(node);
  }

  #run(forMs: number, condition: ScriptCondition | null): string | null {
    const untilMs = this.#cluster.nowMs + forMs;
    if (condition === null) {
      this.#advance(untilMs, () => false);
      return null;
    }
    const watch = (): ConditionResult => evaluateCondition(condition, this.#context);
    const ended = this.#advance(untilMs, () => !watch().holds);
    const { holds, found } = watch();
    if (!ended && holds) return null;
    return `expected ${formatScriptCondition(condition)} throughout, but at ${Math.round(this.#cluster.nowMs)}ms ${found}`;
  }

  #runUntil(condition: ScriptCondition, withinMs: number): string | null {
    const untilMs = this.#cluster.nowMs + withinMs;
    const came = this.#advance(untilMs, () => evaluateCondition(condition, this.#context).holds);
    const { holds, found } = evaluateCondition(condition, this.#context);
    return came || holds
      ? null
      : `waited ${withinMs}ms for ${formatScriptCondition(condition)}, but ${found}`;
  }

  /** Advances time and records events as they occur, so that a long run does not buffer them all. */
  #advance(untilMs: number, done: () => boolean): boolean {
    return this.#cluster.run(untilMs, () => {
      this.#recordEvents();
      return done();
    });
  }

  #submit(
    { at, name }: { readonly at: NodeSelector; readonly name: string | null },
    written: string,
    ask: (node: NodeId, done: (answer: ScriptedAnswer) => void) => void,
  ): void {
    const node = this.#resolver.resolveOne(at);
    if (name !== null && this.#answers.has(name)) {
      throw new ImpossibleStepError(`a request is called ${name} already: choose another name`);
    }
    if (name !== null) this.#answers.set(name, null);
    ask(node, (answer) => {
      if (name !== null) this.#answers.set(name, answer);
      const text = `${name ?? written} is answered: ${describeRequestAnswer(answer)}`;
      this.#pendingAnswers.push({ atMs: this.#cluster.nowMs, node, text });
    });
  }

  #cut(links: readonly DirectedLink[]): void {
    for (const link of links) this.#cuts.set(`${link.from} ${link.to}`, link);
    this.#cluster.setCuts([...this.#cuts.values()]);
  }

  /** Partitions the cluster. Nodes that are not listed form one more side. */
  #partition(given: readonly (readonly NodeId[])[]): void {
    const resolver = this.#resolver;
    const rest = resolver.ids.filter((id) => !given.some((side) => side.includes(id)));
    const sides = rest.length === 0 ? given : [...given, rest];
    const twice = resolver.ids.find((id) => sides.filter((side) => side.includes(id)).length > 1);
    if (twice !== undefined) throw new ImpossibleStepError(`${twice} is on two sides: name it once`);
    resolver.setPartition(sides);
    const outside = (side: readonly NodeId[]) => resolver.ids.filter((id) => !side.includes(id));
    this.#cut(sides.flatMap((side) => pairs(side, outside(side))));
  }

  #heal(): void {
    this.#cuts.clear();
    this.#cluster.setCuts([]);
    this.#resolver.setPartition([]);
    this.#recordEvents();
    const count = `${this.#lostToCuts} ${this.#lostToCuts === 1 ? 'message' : 'messages'}`;
    if (this.#lostToCuts > 0) this.#transcript.add(this.#cluster.nowMs, 'cuts', `dropped ${count}`);
    this.#lostToCuts = 0;
  }

  #noteKinds(step: BasicScriptStep, at: number): void {
    const kinds = step.type === 'show' ? step.kinds : 'messages' in step ? step.messages.kinds : [];
    for (const kind of kinds) if (!this.#kindsNamed.has(kind)) this.#kindsNamed.set(kind, at);
  }

  /** Adds the trace events emitted since the last call to the transcript. */
  #recordEvents(): void {
    if (this.cluster === null) return;
    const events = this.cluster.takeEvents();
    for (const event of events) {
      // Use the simulator's time, because a node's cluster time restarts with each incarnation.
      const atMs = event.wallMs;
      this.#recordAnswers(atMs);
      if (event.type === 'lost' && event.reason === 'cut') this.#lostToCuts += 1;
      const isServer =
        event.instance === serverInstanceName || event.type === 'crashed' || event.type === 'sent';
      const line = isServer ? toTranscriptEventLine(event, this.#kindsShown) : null;
      if (line !== null) this.#transcript.add(atMs, event.node, line.text, line.to);
    }
  }

  /** Adds the answers that arrived before `beforeMs` to the transcript. */
  #recordAnswers(beforeMs: number): void {
    for (;;) {
      const [next] = this.#pendingAnswers;
      if (next === undefined || next.atMs >= beforeMs) return;
      this.#pendingAnswers.shift();
      this.#transcript.add(next.atMs, next.node, next.text);
    }
  }
}

/** The steps that change the cluster and have no result to check. */
type ActionStep = Exclude<
  BasicScriptStep,
  { type: 'cluster' | 'run' | 'runUntil' | 'settle' | 'expect' | 'show' }
>;

function pairs(from: readonly NodeId[], to: readonly NodeId[], bothWays = false): readonly DirectedLink[] {
  const links = from.flatMap((a) => to.filter((b) => b !== a).map((b) => ({ from: a, to: b })));
  return bothWays ? links.flatMap((link) => [link, { from: link.to, to: link.from }]) : links;
}
