import { clipText, nextInt } from '@quorate/protocols/core';
import * as v from 'valibot';
import { programLimits, type Tagged, taggedSchema } from '../../sdk/index.js';
import { last } from '../harness/cause.js';
import { type Format, type Formats, findFormatError } from '../harness/formats.js';
import { runWithFaults } from '../harness/nemesis.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { LateViolation, Step } from '../harness/types.js';
import { assignmentsText } from '../languages.js';
import { type Callback, callbackSchema, integer, list, text } from './definition.js';
import { describeIssue, removeControlCharacters } from './error.js';
import { type AssignmentSandbox, type HostFunction, UsageError } from './sandbox.js';

/** The members of the `cluster` that an assignment file's tests receive. docs/course-assignments.md describes them. */
export const methodNames = [
  'nodes',
  'running',
  'nowMs',
  'random',
  'start',
  'crash',
  'request',
  'fireTimer',
  'holdTimers',
  'partition',
  'heal',
  'route',
  'release',
  'clearFaults',
  'script',
  'sendAs',
  'runFor',
  'runUntil',
  'runWithFaults',
  'expectProgress',
  'schedule',
  'scheduleOptional',
  'onStep',
  'check',
  'assume',
] as const;

const maxRunMs = 60_000;
const duration = v.pipe(v.number(), v.minValue(0), v.maxValue(maxRunMs), v.transform(Math.round));
const timerName = text(programLimits.nameLength);

/** A text that may quote a student's values is clipped, because rejecting it would blame the assignment. */
const clipped = (maxLength: number) =>
  v.pipe(
    v.string(),
    v.transform((value) => removeControlCharacters(clipText(value, maxLength))),
  );

export function createViolationSchema(nodes: readonly string[]) {
  return v.nullable(
    v.object(
      {
        kind: v.exactOptional(v.picklist(['safety', 'liveness'])),
        title: clipped(100),
        explanation: clipped(2_000),
        nodes: v.optional(
          v.pipe(
            v.array(v.picklist(nodes)),
            v.transform((ids) => [...new Set(ids)]),
          ),
          [],
        ),
        line: v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(1))),
        cause: v.optional(v.object({ node: v.picklist(nodes), timeMs: v.number() })),
      },
      'Expected { title, explanation } or null.',
    ),
  );
}

type CourseViolation = v.InferOutput<ReturnType<typeof createViolationSchema>>;

/** Converts a violation that an earlier step caused. Without a `cause`, it selects the last step of the first node. */
export function toLateViolation(found: CourseViolation): LateViolation | null {
  if (found === null) return null;
  const { cause, ...violation } = found;
  if (cause !== undefined)
    return { ...violation, causes: [last('reported', cause.node, { toMs: cause.timeMs })] };
  const [node = null] = violation.nodes;
  return { ...violation, causes: [last(node === null ? 'unknown' : 'lastStep', node, {})] };
}

/** Leaves out the node's state, which only recorded runs have, so that a verdict cannot depend on it. */
export function toVisibleStep({ node, timeMs, input, actions }: Step): Step {
  return { node, timeMs, input, actions };
}

/** Returns a function that validates its arguments before it passes them to `perform`. */
function method<const Items extends v.TupleItems>(
  items: Items,
  perform: (...args: v.InferOutput<v.TupleSchema<Items, undefined>>) => unknown,
) {
  return (args: readonly unknown[]): unknown => {
    if (args.length > items.length) throw new UsageError('Too many arguments.');
    const values = items.map((item, i) => {
      const parsed = v.safeParse(item, args[i], { abortEarly: true });
      if (!parsed.success) throw new UsageError(`Argument ${i + 1}: ${describeIssue(parsed.issues[0])}`);
      return parsed.output;
    });
    return perform(...(values as Parameters<typeof perform>));
  };
}

function requireFormat(formats: readonly Format[], value: Tagged): Tagged {
  const error = findFormatError(formats, value, assignmentsText.en.harness);
  if (error !== null) throw new UsageError(error);
  return value;
}

/** Exposes one run's cluster to an assignment file. These methods are all that the file can reach. */
export class ClusterApi {
  hasStarted = false;
  private isAdvancing = false;
  /** The number of `onStep` listeners that are running. */
  private listenerDepth = 0;
  private readonly node;
  private readonly nodeList;
  private readonly violation;
  private readonly methods: Record<(typeof methodNames)[number], (args: readonly unknown[]) => unknown>;

  constructor(
    private readonly cluster: TestCluster,
    private readonly formats: Formats,
    private readonly sandbox: AssignmentSandbox,
  ) {
    this.node = v.picklist(cluster.nodes);
    this.nodeList = list(this.node, 0, cluster.nodes.length);
    this.violation = createViolationSchema(cluster.nodes);
    this.methods = {
      ...this.createNodeMethods(),
      ...this.createNetworkMethods(),
      ...this.createRunMethods(),
    };
    cluster.onStep(() => {
      this.hasStarted = true;
    });
  }

  readonly handle: HostFunction = (name, args) => {
    const known = methodNames.find((each) => each === name);
    if (known === undefined) throw new UsageError('There is no such method.');
    return this.methods[known](args);
  };

  private createNodeMethods() {
    const { cluster, node } = this;
    const bound = integer(-1e9, 1e9);
    return {
      nodes: () => cluster.nodes,
      running: () => cluster.running,
      nowMs: () => cluster.nowMs,
      random: method([bound, bound], (min, max) => {
        if (min > max) throw new UsageError('The smaller number comes first.');
        return nextInt(cluster.random, min, max);
      }),
      start: method([v.optional(this.nodeList)], (ids) => cluster.start(ids)),
      crash: method([node], (id) => cluster.crash(id)),
      request: method([node, taggedSchema], (id, body) => {
        this.requireStart();
        return cluster.request(id, requireFormat(this.formats.requests, body));
      }),
      fireTimer: method([node, timerName], (id, name) => cluster.fireTimer(id, name)),
      holdTimers: method([list(timerName, 0, 30)], (names) => cluster.holdTimers(names)),
    };
  }

  private createNetworkMethods() {
    const { cluster, node, sandbox } = this;
    const { network } = cluster;
    const fate = v.picklist(['deliver', 'drop', 'hold']);
    return {
      partition: method([this.nodeList], (side) => network.partition(side)),
      heal: method([], () => network.heal()),
      route: method([callbackSchema], (decide) => {
        network.route = (envelope) => sandbox.call('value', decide, fate, envelope);
      }),
      release: method([v.optional(callbackSchema)], (matches) =>
        network.release(matches && this.toPredicate(matches)),
      ),
      clearFaults: method([], () => network.clearFaults()),
      script: method([node, callbackSchema], (id, onMessage) => {
        if (cluster.running.includes(id))
          throw new UsageError(`${id} is already running the student's code.`);
        cluster.scripted.set(id, this.toAction(onMessage));
      }),
      sendAs: method([node, node, taggedSchema], (from, to, message) => {
        if (!cluster.scripted.has(from)) throw new UsageError(`Call cluster.script for ${from} first.`);
        cluster.sendAs(from, to, requireFormat(this.formats.messages, message));
      }),
    };
  }

  private createRunMethods() {
    const { cluster, sandbox, violation } = this;
    const faultKinds = list(v.picklist(['messages', 'partitions', 'crashes']), 0, 3);
    return {
      runFor: method([duration], (ms) => this.advance(ms, () => cluster.runFor(ms))),
      runUntil: method([duration, callbackSchema], (ms, isDone) =>
        this.advance(ms, () => cluster.runUntil(ms, this.toPredicate(isDone))),
      ),
      runWithFaults: method([faultKinds, integer(100, maxRunMs)], (kinds, ms) => {
        const possible = kinds.filter((kind) => kind !== 'partitions' || cluster.nodes.length > 1);
        this.advance(ms, () => runWithFaults(cluster, possible, ms));
      }),
      expectProgress: method([duration, v.optional(callbackSchema)], (ms, findPending) => {
        this.requireStart();
        this.advance(ms, () =>
          cluster.expectProgress(
            ms,
            findPending && (() => toLateViolation(sandbox.call('value', findPending, violation))),
          ),
        );
      }),
      schedule: method([duration, callbackSchema], (ms, action) =>
        cluster.schedule(ms, this.toAction(action)),
      ),
      scheduleOptional: method([duration, callbackSchema], (ms, action) =>
        cluster.scheduleOptional(ms, () => this.toAction(action)()),
      ),
      onStep: method([callbackSchema], (listener) =>
        cluster.onStep((step) => {
          this.listenerDepth += 1;
          this.toAction(listener)(toVisibleStep(step));
          this.listenerDepth -= 1;
        }),
      ),
      check: method([violation], (found) =>
        this.listenerDepth > 0 && found?.cause === undefined
          ? cluster.checkStep(found)
          : cluster.check(toLateViolation(found)),
      ),
      assume: method([v.unknown(), clipped(500)], (condition, reason) =>
        cluster.assume(Boolean(condition), reason),
      ),
    };
  }

  private requireStart(): void {
    if (!this.hasStarted) throw new UsageError('No node has started. Call cluster.start() first.');
  }

  private advance(durationMs: number, run: () => unknown): unknown {
    if (this.isAdvancing) throw new UsageError('A callback cannot advance time. Use cluster.schedule.');
    if (this.cluster.nowMs + durationMs > maxRunMs)
      throw new UsageError(`A run may last at most ${maxRunMs} ms.`);
    this.isAdvancing = true;
    const result = run();
    this.isAdvancing = false;
    return result;
  }

  private toAction(callback: Callback) {
    return (...args: unknown[]) => void this.sandbox.call('action', callback, v.null(), ...args);
  }

  private toPredicate(callback: Callback) {
    return (...args: unknown[]) => this.sandbox.call('predicate', callback, v.boolean(), ...args);
  }
}
