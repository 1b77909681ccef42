import { clipText, equalBytes } from '@quorate/protocols/core';
import type { QuickJSContext, QuickJSHandle } from 'quickjs-emscripten-core';
import * as v from 'valibot';
import type { Display } from '../api.js';
import { Signatures } from '../signatures.js';
import { restoreNumbers, stringifyState } from '../state-json.js';
import {
  clippedText,
  type HandlerResult,
  isWithinDepthLimit,
  type LogAction,
  type NodeAction,
  type NodeInput,
  type NodeState,
  nodeActionSchema,
  ProgramError,
  type ProgramErrorKind,
  programLimits,
} from '../step.js';
import { asyncAdvice, explainError } from './advice.js';
import { type EngineInstance, saveInstance } from './engine.js';
import { guestSource, programFileName } from './guest.js';

/**
 * The computation budget (fuel) for one call into the sandbox, enough for a few tenths of a second. A typical
 * handler uses a few thousand units.
 */
const fuelPerCall = 40_000_000;
/** The fuel that is charged for hashing a value outside the sandbox. */
const hashingFuel = { perCall: 1_000, perCharacter: 5 };
const maxStackBytes = 96 * 1024;

export type StartOptions = {
  readonly id: string;
  readonly peers: readonly string[];
  /** The last saved `HandlerResult.durable`, or null at the first start. */
  readonly durable: string | null;
  /** A 32-bit seed for `node.random`. */
  readonly seed: number;
  /** Whether to record logs and each action's source line, which is slow. */
  readonly recordsLines: boolean;
  /** The secret of the cluster's `Signatures`. It never enters the sandbox. */
  readonly secret?: string;
};

const descriptionSchema = v.object({
  name: clippedText(programLimits.nameLength),
  hasInvariants: v.boolean(),
});
const durableSchema = v.pipe(
  v.string(),
  v.maxLength(
    programLimits.durableLength,
    `node.durable may hold at most ${programLimits.durableLength} characters of JSON.`,
  ),
  v.check(
    (json) => json.startsWith('{') && isWithinDepthLimit(JSON.parse(json)),
    `node.durable must be an object with at most ${programLimits.valueDepth} levels.`,
  ),
);
const actionsSchema = v.pipe(v.array(nodeActionSchema), v.maxLength(programLimits.actionsPerHandler));
const displaySchema = v.fallback(
  v.object({
    role: v.fallback(v.optional(v.pipe(v.string(), v.maxLength(programLimits.nameLength))), undefined),
    epoch: v.fallback(v.optional(v.pipe(v.number(), v.safeInteger(), v.minValue(0))), undefined),
  }),
  {},
);
const stateSchema = v.fallback(
  v.custom<unknown>((state) => isWithinDepthLimit(state)),
  '(too deep to display)',
);
const thrownSchema = v.object({ name: v.string(), message: v.string(), stack: v.optional(v.string(), '') });

/**
 * Runs an untrusted program as one node. Only JSON text enters and leaves it, and its only host function
 * computes hashes. Every method is synchronous and deterministic, and uses bounded time and memory.
 *
 * Methods throw a `ProgramError` if the program fails. The node has then crashed, and only `start` may follow.
 */
export class Sandbox {
  /** The protocol's name, and whether it defines invariants of its own. */
  readonly description: v.InferOutput<typeof descriptionSchema>;
  /** The fuel used and the characters of JSON returned so far. Callers use them to limit a series of calls. */
  readonly usage = { fuel: 0, characters: 0 };
  readonly #instance: EngineInstance;
  readonly #dispatch: QuickJSHandle;
  readonly #script: string;
  readonly #freeReserve: () => void;
  readonly #reset: () => void;
  readonly #timers = new Set<string>();
  /** Null if the program defines `toJSON`, whose result can depend on more than the object's data. */
  readonly #changes: ChangeDetector | null;
  #durable: string | null = null;
  #nodes: readonly string[] = [];
  #signatures = new Signatures();

  /** Takes ownership of an instance, and evaluates a script from `compileProgram` in it. */
  constructor(instance: EngineInstance, script: string) {
    const { context, fuel } = instance;
    this.#instance = instance;
    this.#script = script;
    context.runtime.setMaxStackSize(maxStackBytes);
    // An interrupt reports the line of an endless loop, so it gets its chance before the fuel runs out.
    context.runtime.setInterruptHandler(() => fuel.value < fuelPerCall / 2);
    const evaluate = (code: string, file: string) =>
      this.#meter(() => this.#unwrap(context.evalCode(code, file, { type: 'global', strict: true })));
    this.#meter(() => {
      const callSignatures = context.newFunction('callSignatures', (method, json) => {
        const result = this.#callSignatures(context.getString(method), context.getString(json));
        return context.newString(JSON.stringify(result));
      });
      context.setProp(context.global, 'callSignatures', callSignatures);
    });
    const guest = evaluate(guestSource, 'quorate');
    this.#dispatch = context.getProp(guest, 'dispatch');
    const reserve = context.newString('reserve');
    const nothing = context.undefined;
    this.#freeReserve = () => context.setProp(guest, reserve, nothing);
    this.#changes = script.includes('toJSON')
      ? null
      : new ChangeDetector(context, context.getProp(guest, 'watched'));
    evaluate(script, programFileName);
    this.description = this.#call(descriptionSchema, 'describe');
    this.#reset = saveInstance(instance);
  }

  /** Starts a new incarnation and calls `onStart`. Nothing remains of the last one, not even global variables. */
  start({ secret, ...options }: StartOptions, nowMs: number): HandlerResult {
    this.#reset();
    this.#timers.clear();
    this.#changes?.reset();
    this.#durable = options.durable;
    this.#signatures = new Signatures(secret);
    this.#nodes = [options.id, ...options.peers];
    return this.#callHandler({ kind: 'start' }, nowMs, options);
  }

  /** Calls the handler for a message, timer or request. */
  handle(input: Exclude<NodeInput, { kind: 'start' }>, nowMs: number): HandlerResult {
    if (input.kind === 'timer') this.#timers.delete(input.name);
    return this.#callHandler(input, nowMs, null);
  }

  /** Changes `StartOptions.recordsLines` for the following handlers. */
  setRecordsLines(recordsLines: boolean): void {
    this.#call(v.boolean(), 'setRecordsLines', recordsLines);
  }

  display(): Display {
    return this.#call(displaySchema, 'display');
  }

  inspect(): NodeState {
    return {
      durable: this.#call(stateSchema, 'inspect', 'durable'),
      volatile: restoreNumbers(this.#call(stateSchema, 'inspect', 'volatile')),
      display: this.display(),
    };
  }

  /**
   * Returns the name of one of the program's own invariants that these states violate, or null. It resets the
   * sandbox, so use one that is not running a node.
   */
  findViolatedInvariant(nodes: readonly (NodeState & { readonly id: string })[]): string | null {
    this.#reset();
    const json = stringifyState(nodes);
    // Restoring numbers is slow in the sandbox, so it gets plain values if they are exact.
    const states = json === JSON.stringify(nodes) ? nodes : json;
    const violated = this.#call(v.nullable(v.string()), 'checkInvariants', states);
    return violated === null ? null : clipText(violated, programLimits.logLength);
  }

  #callHandler(input: NodeInput, nowMs: number, start: StartOptions | null): HandlerResult {
    return this.#meter(() => {
      const actions = validate(actionsSchema, JSON.parse(this.#send(['handle', input, nowMs, start])));
      // The compiler cannot see async code inside `eval`.
      if (this.#instance.context.runtime.hasPendingJob())
        throw new ProgramError('exception', `TypeError: ${asyncAdvice}`);
      for (const action of actions) this.#checkAction(action);
      return { actions, durable: this.#readChangedDurable() };
    });
  }

  #readChangedDurable(): string | null {
    if (this.#changes?.mayHaveChanged() === false) return null;
    const json = this.#send(['save', this.#changes?.mayContainNonFinite() ?? true]);
    if (json !== this.#durable) {
      this.#durable = validate(durableSchema, json);
      return json;
    }
    // An unchanged state is not part of the handler's result.
    this.usage.characters -= json.length;
    return null;
  }

  /** Runs `node.sign`, `node.verify` or `node.digest`. An error is thrown inside the program. */
  #callSignatures(method: string, json: string): unknown {
    const { fuel } = this.#instance;
    const { valueLength, valueDepth } = programLimits;
    if (fuel.value < fuelPerCall / 2) throw new Error('interrupted');
    fuel.value -= hashingFuel.perCall + hashingFuel.perCharacter * Math.min(json.length, valueLength);
    const value: unknown = json.length > valueLength ? undefined : JSON.parse(json);
    if (value === undefined || !isWithinDepthLimit(value))
      throw new RangeError(
        `node.${method} takes at most ${valueLength} characters of JSON and ${valueDepth} levels.`,
      );
    const [self = ''] = this.#nodes;
    if (method === 'sign') return this.#signatures.sign(self, Object(value));
    return method === 'verify' ? this.#signatures.verify(value) : this.#signatures.digest(value);
  }

  #checkAction(action: NodeAction): void {
    if (action.kind === 'send' && !this.#nodes.includes(action.to))
      throw new ProgramError('exception', `There is no node ${action.to}.`, action.line);
    if (action.kind === 'clearTimer') this.#timers.delete(action.name);
    if (action.kind === 'setTimer' && this.#timers.add(action.name).size > programLimits.pendingTimers)
      throw new ProgramError(
        'limit',
        `At most ${programLimits.pendingTimers} timers may be pending.`,
        action.line,
      );
  }

  #call<Result>(schema: v.GenericSchema<unknown, Result>, ...command: unknown[]): Result {
    return this.#meter(() => validate(schema, JSON.parse(this.#send(command))));
  }

  /** Runs a command of the guest, and returns its result as unvalidated text. */
  #send(command: readonly unknown[]): string {
    const { context } = this.#instance;
    const returned = context
      .newString(JSON.stringify(command))
      .consume((argument) => context.callFunction(this.#dispatch, context.undefined, argument));
    const json = this.#unwrap(returned).consume((handle) => context.getString(handle));
    this.usage.characters += json.length;
    if (json.length > programLimits.resultLength)
      throw new ProgramError(
        'limit',
        `A handler may produce at most ${programLimits.resultLength} characters of JSON.`,
      );
    return json;
  }

  /** Runs code that enters the engine, with fresh fuel, and turns any trap into a `ProgramError`. */
  #meter<Result>(enter: () => Result): Result {
    const { fuel } = this.#instance;
    fuel.value = fuelPerCall;
    try {
      return enter();
    } catch (error) {
      const failure = error instanceof ProgramError ? error : describeTrap(error, fuel.value);
      this.usage.fuel += fuelPerCall - fuel.value;
      fuel.value = fuelPerCall;
      failure.logs = this.#recoverLogs();
      throw failure;
    } finally {
      this.usage.fuel += fuelPerCall - fuel.value;
    }
  }

  #recoverLogs(): LogAction[] {
    try {
      this.#freeReserve();
      const actions = validate(actionsSchema, JSON.parse(this.#send(['readLogs'])));
      return actions.filter((action) => action.kind === 'log').slice(-programLimits.keptLogs);
    } catch {
      // A trap can leave the engine unusable until its next start. The caller reports the original failure.
      return [{ kind: 'log', text: '(The log could not be read.)' }];
    }
  }

  #unwrap(result: ReturnType<QuickJSContext['evalCode']>): QuickJSHandle {
    if (result.error === undefined) return result.value;
    throw toProgramError(this.#instance.context.dump(result.error), this.#script);
  }
}

function validate<Result>(schema: v.GenericSchema<unknown, Result>, value: unknown): Result {
  const parsed = v.safeParse(schema, value, { abortEarly: true });
  if (!parsed.success) throw new ProgramError('limit', parsed.issues[0].message);
  return parsed.output;
}

function describeTrap(error: unknown, remainingFuel: number): ProgramError {
  if (remainingFuel < 0) return new ProgramError('time', 'InternalError: interrupted');
  // The host's stack can overflow before QuickJS's does. Browsers word this error differently.
  if (/call stack|recursion/.test(String(error)))
    return new ProgramError('recursion', 'InternalError: stack overflow');
  return new ProgramError('exception', String(error));
}

const engineErrors = new Map<string, ProgramErrorKind>([
  ['interrupted', 'time'],
  ['out of memory', 'memory'],
  ['string too long', 'memory'],
  ['stack overflow', 'recursion'],
]);

function toProgramError(thrown: unknown, script = ''): ProgramError {
  // QuickJS throws null if it cannot allocate the error, and returns no text if it cannot format it.
  if (thrown === null || thrown === '') return new ProgramError('memory', 'InternalError: out of memory');
  const error = v.safeParse(thrownSchema, thrown);
  if (!error.success) {
    const text = typeof thrown === 'object' ? JSON.stringify(thrown) : String(thrown);
    return new ProgramError(text.endsWith('out of memory') ? 'memory' : 'exception', text);
  }
  const { name, message, stack } = error.output;
  const position = new RegExp(`${programFileName}:(\\d{1,6})(?::(\\d{1,6}))?`).exec(stack);
  const [line, column] = [Number(position?.[1]), Number(position?.[2])];
  // Columns count code points, from 1.
  const codeBefore = [...(script.split('\n')[line - 1] ?? '')].slice(0, column - 1).join('');
  return new ProgramError(
    engineErrors.get(message) ?? 'exception',
    `${name}: ${explainError(message, codeBefore, stack)}`,
    line > 0 ? line : null,
  );
}

/**
 * Detects changes to an object inside the engine. Most handlers leave the durable state as it is, and QuickJS's
 * binary serialisation shows that several times faster than its `JSON.stringify`. The bytes are never decoded.
 */
class ChangeDetector {
  /** The last serialisation, or null if there is none. */
  #bytes: Uint8Array | null = null;

  constructor(
    private readonly context: QuickJSContext,
    private readonly object: QuickJSHandle,
  ) {}

  reset(): void {
    this.#bytes = null;
  }

  /** Returns false if the object's data is the same as at the previous call. */
  mayHaveChanged(): boolean {
    const { context } = this;
    const previous = this.#bytes;
    // An object with a getter, a function or a proxy has no serialisation.
    this.#bytes = context
      .encodeBinaryJSON(this.object)
      .consume((buffer) =>
        context.typeof(buffer) === 'object'
          ? context.getArrayBuffer(buffer).consume(({ value }) => value.slice())
          : null,
      );
    return previous === null || this.#bytes === null || !equalBytes(previous, this.#bytes);
  }

  /** Returns false if no two bytes could end a little-endian NaN or Infinity, whose exponent bits are all set. */
  mayContainNonFinite(): boolean {
    return (
      this.#bytes?.some((byte, i, bytes) => byte >= 0xf0 && ((bytes[i + 1] ?? 0) & 0x7f) === 0x7f) ?? true
    );
  }
}
