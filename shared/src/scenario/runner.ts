import { type NodeId, serverInstanceName, unreachable } from '../core/index.js';
import {
  type ConditionEvaluationContext,
  type ConditionResult,
  describeRequestAnswer,
  evaluateCondition,
} from './conditions.js';
import {
  type ScenarioDriver,
  ScenarioDriverError,
  type ScenarioLink,
  type ScenarioRequestAnswer,
} from './driver.js';
import { formatMessage, toTranscriptEventLine } from './event-line.js';
import { formatBroadcastOrPropose, formatScenarioCondition, formatStoreCommand } from './format.js';
import { NodeResolver } from './node-resolver.js';
import {
  type BasicScenarioStep,
  type NodeSelector,
  type ScenarioCondition,
  type ScenarioStep,
  stripQuietlyModifier,
} from './steps.js';
import { StepTranscript } from './transcript.js';

/**
 * Maximum time for which a `settle` step waits for pending messages and writes to finish. Far longer than any
 * message is in transit.
 */
const maxSettleMs = 60_000;

/**
 * The result of a scenario: the transcript of each step that ran, and the failure that ended it early, if
 * any.
 */
export type ScenarioResult = {
  readonly transcripts: readonly (readonly string[])[];
  readonly failure: { readonly step: number; readonly why: string } | null;
};

/**
 * Runs steps until the end or the first failure: an unmet expectation, a violated invariant, or a step that
 * cannot be performed.
 */
export async function runScenario(
  steps: readonly ScenarioStep[],
  driver: ScenarioDriver,
): Promise<ScenarioResult> {
  const runner = new ScenarioRunner(driver);
  const transcripts: (readonly string[])[] = [];
  for (const [at, step] of steps.entries()) {
    const { lines, why } = await runner.runStep(step, at);
    transcripts.push(lines);
    if (why !== null) return { transcripts, failure: { step: at, why } };
  }
  return { transcripts, failure: runner.checkUnusedKinds() };
}

type PendingLine = { readonly atMs: number; readonly node: NodeId; readonly text: string };

/** A step's transcript, and the reason why it failed or null. */
export type ScenarioStepResult = { readonly lines: readonly string[]; readonly why: string | null };

/** Runs a scenario one step at a time, so that a lesson can wait between steps. */
export class ScenarioRunner {
  readonly #driver: ScenarioDriver;
  readonly #answers = new Map<string, ScenarioRequestAnswer | null>();
  readonly #cuts = new Map<string, ScenarioLink>();
  /** Maps each message kind mentioned in the scenario to the number of the first step that mentions it. */
  readonly #kindsNamed = new Map<string, number>();
  #resolver: NodeResolver | null = null;
  #kindsShown: ReadonlySet<string> = new Set();
  #lostToCuts = 0;
  /**
   * Answers to client requests that are waiting to be added to the scenario's output. They are held back so
   * that they appear after the events that caused them.
   */
  #pendingAnswers: PendingLine[] = [];
  #transcript = new StepTranscript();

  constructor(driver: ScenarioDriver) {
    this.#driver = driver;
  }

  /** Runs a step, whose zero-based number is `at`. Nothing more happens after an invariant is violated. */
  async runStep(given: ScenarioStep, at: number): Promise<ScenarioStepResult> {
    const step = stripQuietlyModifier(given);
    this.#transcript = new StepTranscript();
    let why: string | null = null;
    try {
      this.#noteKinds(step, at);
      why = await this.#executeStep(step);
      // Events that the step triggers at this same instant belong to its transcript.
      if (this.#resolver !== null) await this.#driver.run(this.#driver.nowMs, () => false);
    } catch (error) {
      if (!(error instanceof ScenarioDriverError)) throw error;
      why = error.message;
    }
    this.#recordEvents();
    this.#recordAnswers(Number.POSITIVE_INFINITY);
    const { violation } = this.#driver;
    if (violation !== null)
      why = `${violation.invariant} violated at ${violation.node}: ${violation.description} Details: ${violation.reason}`;
    return { lines: given.type === 'quietly' ? [] : this.#transcript.lines(), why };
  }

  /**
   * Returns a failure if the scenario mentions a message kind that was never sent. This catches steps, such
   * as dropping those messages, that had no effect.
   */
  checkUnusedKinds(): ScenarioResult['failure'] {
    const kinds = this.#driver.kindsSent();
    for (const [kind, step] of this.#kindsNamed) {
      if (kinds.has(kind)) continue;
      const sent = [...kinds].sort().join(', ');
      return { step, why: `no node sent a message of kind ${kind}: the kinds sent were ${sent}` };
    }
    return null;
  }

  get #conditionContext(): ConditionEvaluationContext {
    return { driver: this.#driver, resolver: this.#requireCluster(), answers: this.#answers };
  }

  #requireCluster(): NodeResolver {
    if (this.#resolver === null)
      throw new ScenarioDriverError('there is no cluster yet: begin with a line such as cluster 3 raft');
    return this.#resolver;
  }

  /** Executes a step. Resolves to the reason if it failed, or null. */
  async #executeStep(step: BasicScenarioStep): Promise<string | null> {
    if (step.type !== 'cluster') this.#requireCluster();
    switch (step.type) {
      case 'cluster': {
        if (this.#resolver !== null)
          throw new ScenarioDriverError('there is a cluster already: one for each scenario');
        this.#resolver = new NodeResolver(await this.#driver.open(step), this.#driver);
        return null;
      }
      case 'call': {
        const resolver = this.#requireCluster();
        resolver.name(step.name, resolver.resolveOne(step.node));
        return null;
      }
      case 'run':
        return this.#run(step.forMs, step.while);
      case 'runUntil':
        return this.#runUntil(step.condition, step.withinMs);
      case 'settle':
        return (await this.#driver.settle(this.#driver.nowMs + maxSettleMs)) ||
          this.#driver.violation !== null
          ? null
          : `messages or writes were still pending after ${maxSettleMs}ms: hold some, or run for a fixed time instead`;
      case 'expect': {
        const { holds, found } = evaluateCondition(step.condition, this.#conditionContext);
        return holds ? null : `expected ${formatScenarioCondition(step.condition)}, but ${found}`;
      }
      case 'request': {
        const { command, at, name } = step;
        const node = this.#requireCluster().resolveOne(at);
        this.#submit(node, name, formatStoreCommand(command), (done) =>
          this.#driver.request(node, command, done),
        );
        return null;
      }
      case 'broadcast':
      case 'propose': {
        const { type, value, at, name } = step;
        const node = this.#requireCluster().resolveOne(at);
        this.#submit(node, name, formatBroadcastOrPropose(type, value), (done) =>
          this.#driver.submitValue(node, type, value, done),
        );
        return null;
      }
      case 'show':
        this.#kindsShown = new Set(step.kinds);
        return null;
      default:
        await this.#act(step);
        return null;
    }
  }

  async #act(step: ActionStep): Promise<void> {
    const resolver = this.#requireCluster();
    switch (step.type) {
      case 'crash':
        return this.#each(step.nodes, (node) =>
          this.#driver.act({ type: 'crash', node, survivingWrites: step.survivingWrites }),
        );
      case 'restart':
      case 'failWrite':
        return this.#each(step.nodes, (node) => this.#driver.act({ type: step.type, node }));
      case 'slowClock':
        return this.#each(step.nodes, (node) =>
          this.#driver.act({ type: 'slowClock', node, percent: step.percent }),
        );
      case 'slowDisk':
        return this.#each(step.nodes, (node) =>
          this.#driver.act({ type: 'slowDisk', node, writeMs: step.writeMs }),
        );
      case 'fire':
        return this.#each(step.nodes, (node) => this.#driver.act({ type: 'fire', node, timer: step.timer }));
      case 'hold':
      case 'release':
        await this.#driver.act({ type: step.type, filter: resolver.filter(step.messages) });
        return;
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

  async #handle({
    type,
    first,
    messages,
  }: Extract<BasicScenarioStep, { type: 'deliver' | 'copy' | 'drop' }>): Promise<void> {
    const filter = this.#requireCluster().filter(messages);
    const done = { deliver: 'delivered', copy: 'copied', drop: 'dropped' }[type];
    for (const { from, to, info } of await this.#driver.act({ type, first, filter })) {
      this.#transcript.add(this.#driver.nowMs, from, `${formatMessage(info)}, ${done}`, to);
    }
  }

  /** Applies an action to each node in numeric order, one after another. */
  async #each(nodes: NodeSelector, act: (node: NodeId) => Promise<unknown>): Promise<void> {
    for (const node of this.#requireCluster().resolve(nodes)) await act(node);
  }

  async #run(forMs: number, condition: ScenarioCondition | null): Promise<string | null> {
    const untilMs = this.#driver.nowMs + forMs;
    if (condition === null) {
      await this.#advance(untilMs, () => false);
      return null;
    }
    const watch = (): ConditionResult => evaluateCondition(condition, this.#conditionContext);
    const ended = await this.#advance(untilMs, () => !watch().holds);
    const { holds, found } = watch();
    if (!ended && holds) return null;
    return `expected ${formatScenarioCondition(condition)} throughout, but at ${Math.round(this.#driver.nowMs)}ms ${found}`;
  }

  async #runUntil(condition: ScenarioCondition, withinMs: number): Promise<string | null> {
    const untilMs = this.#driver.nowMs + withinMs;
    const came = await this.#advance(
      untilMs,
      () => evaluateCondition(condition, this.#conditionContext).holds,
    );
    const { holds, found } = evaluateCondition(condition, this.#conditionContext);
    return came || holds
      ? null
      : `waited ${withinMs}ms for ${formatScenarioCondition(condition)}, but ${found}`;
  }

  /** Advances time and records events as they occur, so that a long run does not buffer them all. */
  #advance(untilMs: number, done: () => boolean): Promise<boolean> {
    return this.#driver.run(untilMs, () => {
      this.#recordEvents();
      return done();
    });
  }

  #submit(
    node: NodeId,
    name: string | null,
    written: string,
    ask: (done: (answer: ScenarioRequestAnswer) => void) => void,
  ): void {
    if (name !== null && this.#answers.has(name)) {
      throw new ScenarioDriverError(`a request is called ${name} already: choose another name`);
    }
    if (name !== null) this.#answers.set(name, null);
    ask((answer) => {
      if (name !== null) this.#answers.set(name, answer);
      const text = `${name ?? written} is answered: ${describeRequestAnswer(answer)}`;
      this.#pendingAnswers.push({ atMs: this.#driver.nowMs, node, text });
    });
  }

  async #cut(links: readonly ScenarioLink[]): Promise<void> {
    for (const link of links) this.#cuts.set(`${link.from} ${link.to}`, link);
    await this.#driver.act({ type: 'setCuts', cuts: [...this.#cuts.values()] });
  }

  /** Partitions the cluster. Nodes that are not listed form one more side. */
  async #partition(given: readonly (readonly NodeId[])[]): Promise<void> {
    const resolver = this.#requireCluster();
    const rest = resolver.ids.filter((id) => !given.some((side) => side.includes(id)));
    const sides = rest.length === 0 ? given : [...given, rest];
    const twice = resolver.ids.find((id) => sides.filter((side) => side.includes(id)).length > 1);
    if (twice !== undefined) throw new ScenarioDriverError(`${twice} is on two sides: name it once`);
    resolver.setPartition(sides);
    const links = sides.flatMap((side) =>
      pairs(
        side,
        resolver.ids.filter((id) => !side.includes(id)),
        false,
      ),
    );
    await this.#cut(links);
  }

  async #heal(): Promise<void> {
    const resolver = this.#requireCluster();
    this.#cuts.clear();
    await this.#driver.act({ type: 'setCuts', cuts: [] });
    resolver.setPartition([]);
    this.#recordEvents();
    const count = `${this.#lostToCuts} ${this.#lostToCuts === 1 ? 'message' : 'messages'}`;
    if (this.#lostToCuts > 0) this.#transcript.add(this.#driver.nowMs, 'cuts', `dropped ${count}`);
    this.#lostToCuts = 0;
  }

  #noteKinds(step: BasicScenarioStep, at: number): void {
    const kinds = step.type === 'show' ? step.kinds : 'messages' in step ? step.messages.kinds : [];
    for (const kind of kinds) if (!this.#kindsNamed.has(kind)) this.#kindsNamed.set(kind, at);
  }

  /** Adds the trace events emitted since the last call to the transcript. */
  #recordEvents(): void {
    for (const { atMs, event } of this.#driver.takeEvents()) {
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
  BasicScenarioStep,
  {
    type:
      | 'cluster'
      | 'call'
      | 'run'
      | 'runUntil'
      | 'settle'
      | 'expect'
      | 'request'
      | 'broadcast'
      | 'propose'
      | 'show';
  }
>;

function pairs(from: readonly NodeId[], to: readonly NodeId[], bothWays: boolean): readonly ScenarioLink[] {
  return from.flatMap((a) =>
    to.flatMap((b) => {
      if (a === b) return [];
      return bothWays
        ? [
            { from: a, to: b },
            { from: b, to: a },
          ]
        : [{ from: a, to: b }];
    }),
  );
}
