import {
  assert,
  clipText,
  type DiskContents,
  type DiskOp,
  type Effect,
  emptyLogObservation,
  KeyedTokenBuckets,
  type LeadershipStatus,
  mayAdoptPeerCounter,
  type NodeId,
  type Observation,
  type ProcessEvent,
  type ProcessInit,
  type RateLimits,
  type RequestId,
  type WriteId,
} from '@quorate/protocols/core';
import { decodePayloadForDisplay, encodeValue } from '@quorate/protocols/encoding';
import {
  type Assignment,
  type AssignmentLanguage,
  assignmentsText,
  checkFormats,
  compareStates,
  type HarnessText,
  type NodeRules,
  type Step,
  type Violation,
} from '../assignments/index.js';
import {
  listNodeIds,
  type NodeAction,
  type NodeInput,
  ProgramError,
  type Sandbox,
  type Tagged,
} from '../sdk/index.js';
import { DurableLog } from './durable-log.js';
import {
  describeProblem,
  languages,
  omitExtraFields,
  parseTagged,
  requireAssignment,
  summariseField,
  summariseOutput,
  truncateTraceField,
} from './values.js';

/** A program's message. It travels as JSON text, because MessagePack cannot carry every JSON value unchanged. */
export type CustomMessage = { readonly json: string };
type CustomEffect = Effect<CustomMessage>;
type Note = Extract<CustomEffect, { type: 'note' }>;

/** Maximum length of a request's JSON, including any extra fields. */
const maxRequestLength = 1_000;
/**
 * Maximum number of unanswered requests. A program might never reply, so the oldest request times out when
 * there are more.
 */
const maxWaitingRequests = 32;
/** Maximum number of replies and trace notes that may wait for a disk write to complete. */
const maxHeldEffects = 20_000;
/** The longest delay that a browser's timer supports. */
const maxDelayMs = 0x7fff_ffff;
/** The message fields from which a program adopts a term or ballot. */
const epochFields = ['term', 'ballot', 'promised'];
const maxShownFields = 24;
const maxShownNameLength = 64;
const maxShownOutputs = 3;

/** One incarnation of a node that runs a user's program. It turns events into handler calls, and actions into effects. */
export class ProgramNode {
  status: LeadershipStatus = { role: '', epoch: 0, leader: null };
  private readonly ids: readonly string[];
  private readonly id: string;
  private readonly assignment: Assignment;
  private readonly durable: DurableLog;
  /**
   * How many times this node has started. Request ids include it, so that they are unique across restarts.
   */
  private readonly incarnation: number;
  private readonly budget = new KeyedTokenBuckets(workLimits);
  private readonly rules = new Map<AssignmentLanguage, NodeRules | undefined>();
  private readonly requests = new Map<string, RequestId>();
  private readonly floodingPeers = new Set<string>();
  private held: { readonly after: WriteId; readonly effect: CustomEffect }[] = [];
  private lastWrite: WriteId = 0;
  private lastDurable: WriteId = 0;
  private readonly receivedEpochs = { highest: 0, rejectedJumps: 0 };
  private hasReceivedFromOtherCode = false;
  private nowMs = 0;
  private outputs: readonly string[] = [];
  private outputCount = 0;
  /** Cached copy of the program's displayed state. Running a handler resets it to null. */
  private fields: Observation['detail'] | null = null;
  private error: ProgramError | null = null;

  constructor(
    private readonly init: ProcessInit<unknown>,
    assignment: string,
    private readonly getSandbox: () => Sandbox | null,
    private readonly runsSameCode: (node: NodeId) => boolean,
    disk: DiskContents,
  ) {
    this.ids = listNodeIds(init.voters.length);
    this.id = this.toProgramId(init.self);
    this.assignment = requireAssignment(assignment);
    this.durable = new DurableLog(disk.log);
    this.incarnation = Number(disk.values['incarnation'] ?? 0) + 1;
    for (const language of languages) {
      const { createRules, canResumeRules = false } = requireAssignment(assignment, language);
      if (this.incarnation === 1 || canResumeRules)
        this.rules.set(language, createRules?.(this.id, this.ids, true, init.run));
    }
  }

  step(event: ProcessEvent<CustomMessage>): CustomEffect[] {
    this.nowMs = event.now;
    const effects = this.guard(() => this.handleEvent(event));
    if (this.error === null) return [...(effects ?? []), ...this.evictRequests()];
    const { kind, message, line, logs } = this.error;
    return [
      ...noteLogs(logs),
      ...this.stop((text) => text.programErrors[kind](this.id, message), line ?? undefined),
    ];
  }

  observe(): Observation {
    this.fields ??= this.guard(() => this.readFields());
    const detail = { ...this.fields, outputs: this.outputs.join('\n'), outputCount: this.outputCount };
    return { ...emptyLogObservation, ...this.status, detail };
  }

  /** Stops the node. A correct program can also fail, for example if a faulty peer fills its disk. */
  private stop(
    describe: (text: HarnessText) => Omit<Violation, 'nodes'>,
    line: number | undefined,
  ): CustomEffect[] {
    return crash(
      describeProblem((language) => {
        const text = assignmentsText[language].harness;
        const { title, explanation } = describe(text);
        const caveat = this.hasReceivedFromOtherCode ? ` ${text.possiblePeerFault}` : '';
        return { title, explanation: explanation + caveat, line };
      }),
    );
  }

  /** Runs code that enters the sandbox. After an error it returns null, and the node stops in this step or the next. */
  private guard<Result>(enter: () => Result): Result | null {
    try {
      return this.error === null ? enter() : null;
    } catch (error) {
      if (!(error instanceof ProgramError)) throw error;
      this.error = error;
      return null;
    }
  }

  private readFields(): Observation['detail'] {
    const sandbox = this.getSandbox();
    if (sandbox === null) return {};
    const before = { ...sandbox.usage };
    const fields = compareStates(null, sandbox.inspect()).slice(0, maxShownFields);
    this.budget.charge(this.id, this.nowMs, measureWork(0, before, sandbox.usage));
    return Object.fromEntries(
      fields.map(({ name, after }) => [clipText(name, maxShownNameLength), summariseField(after)]),
    );
  }

  private handleEvent(event: ProcessEvent<CustomMessage>): CustomEffect[] {
    switch (event.type) {
      case 'start':
        return this.callHandler(this.id, { kind: 'start' });
      case 'timeout':
        return this.callHandler(this.id, { kind: 'timer', name: event.timer });
      case 'deliver':
        return this.deliver(event.from, event.message);
      case 'propose':
      case 'read':
        return this.request(event.request, event.operation);
      case 'persisted':
        this.lastDurable = event.write;
        return this.release();
      default:
        return [];
    }
  }

  private deliver(sender: NodeId, { json }: CustomMessage): CustomEffect[] {
    const from = this.toProgramId(sender);
    if (from !== this.id && this.budget.available(from, this.nowMs) < 0) {
      if (this.floodingPeers.has(from)) return [];
      this.floodingPeers.add(from);
      return [note('peer-flooding', { from: sender })];
    }
    let message: Tagged = JSON.parse(json);
    if (!this.runsSameCode(sender)) {
      this.hasReceivedFromOtherCode = true;
      // The program could store or relay another program's extra fields until it exceeds a limit.
      message = omitExtraFields(this.assignment.formats.messages, message);
    }
    return this.admitEpoch(message) ? this.callHandler(from, { kind: 'message', from, message }) : [];
  }

  /** Returns false if a message's term or ballot is so far ahead that adopting it could exhaust the counter. */
  private admitEpoch(message: Record<string, unknown>): boolean {
    const received = Math.max(
      0,
      ...epochFields.map((name) => message[name]).filter((value) => typeof value === 'number'),
    );
    const { highest } = this.receivedEpochs;
    if (!mayAdoptPeerCounter(this.receivedEpochs, received, highest)) return false;
    this.receivedEpochs.highest = Math.max(highest, received);
    return true;
  }

  private request(request: RequestId, operation: Uint8Array): CustomEffect[] {
    const json = JSON.stringify(decodePayloadForDisplay(operation, 0));
    if (json.length > maxRequestLength) return [{ type: 'refuse', request, error: 'too-large' }];
    const body = parseTagged(this.assignment.formats.requests, json);
    if (body === null || this.assignment.acceptsRequest?.(body, this.ids) === false)
      return [{ type: 'refuse', request, error: 'bad-command' }];
    if (this.budget.available('client', this.nowMs) < 0) return [{ type: 'refuse', request, error: 'busy' }];
    const id = `${this.id}.${this.incarnation}.${request}`;
    this.requests.set(id, request);
    this.hold(note('request', { id, value: json }));
    return this.callHandler('client', { kind: 'request', request: { ...body, id } });
  }

  private evictRequests(): CustomEffect[] {
    const effects: CustomEffect[] = [];
    for (const [id, request] of this.requests) {
      if (this.requests.size <= maxWaitingRequests) break;
      this.requests.delete(id);
      effects.push({ type: 'refuse', request, error: 'timeout' });
    }
    return effects;
  }

  /** Calls the program's handler for an input, and charges the work to the budget of the input's `source`. */
  private callHandler(source: string, input: NodeInput): CustomEffect[] {
    const { id, nowMs, init } = this;
    const sandbox = this.getSandbox();
    if (sandbox === null)
      return crash(describeProblem((language) => assignmentsText[language].harness.noProgram(id)));
    const before = { ...sandbox.usage };
    const peers = this.ids.filter((other) => other !== id);
    const { actions, durable } =
      input.kind === 'start'
        ? sandbox.start(
            {
              id,
              peers,
              durable: this.durable.read(),
              seed: init.seed,
              recordsLines: true,
              secret: init.run,
            },
            nowMs,
          )
        : sandbox.handle(input, nowMs);
    const { role = '', epoch = 0 } = sandbox.display();
    this.status = { role, epoch, leader: role === 'leader' ? init.self : null };
    this.fields = null;
    this.budget.charge(source, nowMs, measureWork(actions.length, before, sandbox.usage));
    if (this.budget.available(id, nowMs) < 0)
      return this.stop((text) => text.nodeFlood(id), actions[0]?.line);
    const step = { node: id, timeMs: nowMs, input, actions: this.omitIneffectiveReplies(actions) };
    const wrongFormat = describeProblem((language) =>
      checkFormats(this.assignment.formats, step, assignmentsText[language].harness),
    );
    if (wrongFormat !== null)
      return [...noteLogs(actions), note('rule-violated', wrongFormat), ...crash(wrongFormat)];
    const ops: DiskOp[] = durable === null ? [] : this.durable.write(durable);
    if (input.kind === 'start') ops.push({ kind: 'set', key: 'incarnation', value: this.incarnation });
    const effects = this.checkRules(step);
    if (ops.length > 0) effects.push({ type: 'persist', write: ++this.lastWrite, ops });
    return [...effects, ...step.actions.flatMap((action) => this.perform(action)), ...this.release()];
  }

  /** Removes the replies that would reach no client: all but the first reply to each waiting request. */
  private omitIneffectiveReplies(actions: readonly NodeAction[]): NodeAction[] {
    const waiting = new Set(this.requests.keys());
    return actions.filter((action) => action.kind !== 'reply' || waiting.delete(action.requestId));
  }

  /**
   * Checks a step against the assignment's rules, and reports only the first violation since the node
   * started. The node keeps running, so that students see the consequences.
   */
  private checkRules(step: Step): CustomEffect[] {
    // Newly created rules would mistake a restart for the first start, and assume that the disk is empty.
    if (step.input.kind === 'start' && this.incarnation > 1) return [];
    const problem = describeProblem((language) => this.rules.get(language)?.afterStep(step));
    if (problem === null) return [];
    this.rules.clear();
    return [note('rule-violated', problem)];
  }

  private perform(action: NodeAction): CustomEffect[] {
    switch (action.kind) {
      case 'send': {
        const message = { json: JSON.stringify(action.message) };
        return [{ type: 'send', to: this.toNodeId(action.to), message, after: this.lastWrite }];
      }
      case 'setTimer':
        return [{ type: 'setTimer', timer: action.name, afterMs: Math.min(action.delayMs, maxDelayMs) }];
      case 'clearTimer':
        return [{ type: 'cancelTimer', timer: action.name }];
      case 'log':
        return noteLogs([action]);
      case 'output': {
        this.outputCount += 1;
        this.outputs = [...this.outputs, summariseOutput(action.output)].slice(-maxShownOutputs);
        // Without its extra fields, every output fits in a trace event, where it is checked.
        const output = omitExtraFields(this.assignment.formats.outputs, action.output);
        this.hold(note('output', { value: JSON.stringify(output) }));
        return [];
      }
      case 'reply': {
        const [id, json] = [action.requestId, JSON.stringify(action.result ?? null)];
        const request = this.requests.get(id);
        this.requests.delete(id);
        if (request !== undefined) this.hold({ type: 'reply', request, result: encodeValue(json) });
        this.hold(note('reply', { id, value: truncateTraceField(json) }));
        return [];
      }
    }
  }

  /** Delays an effect until all writes so far are durable. The runtime does the same for messages. */
  private hold(effect: CustomEffect): void {
    if (this.held.push({ after: this.lastWrite, effect }) > maxHeldEffects)
      throw new ProgramError('limit', `At most ${maxHeldEffects} outputs and replies may wait for the disk.`);
  }

  private release(): CustomEffect[] {
    const due = this.held.filter(({ after }) => after <= this.lastDurable);
    this.held = this.held.slice(due.length);
    return due.map(({ effect }) => effect);
  }

  private toProgramId(node: string): string {
    return this.ids[this.init.voters.indexOf(node)] ?? node;
  }

  private toNodeId(id: string): string {
    return this.init.voters[this.ids.indexOf(id)] ?? id;
  }
}

function note(code: string, data: Note['data']): Note {
  return { type: 'note', code, data };
}

function noteLogs(actions: readonly NodeAction[]): Note[] {
  return actions.flatMap((action) => (action.kind === 'log' ? [note('log', { value: action.text })] : []));
}

function crash(problem: Note['data'] | null): CustomEffect[] {
  assert(problem !== null, 'a node stops only with a reason');
  const line = problem['line'] === null ? '' : ` (line ${problem['line']})`;
  return [note('program-failed', problem), { type: 'crash', reason: `${problem['explanation.en']}${line}` }];
}

/**
 * The work allowed for each source of a program's inputs, in cluster time. A unit of work is one handler call, one
 * action, or about a millisecond of computation.
 */
const workLimits: RateLimits = { burst: 3_000, perSecond: 1_000 };
const fuelPerUnit = 100_000;
const charactersPerUnit = 10_000;

type Usage = { readonly fuel: number; readonly characters: number };

/** Returns the units of work in one call, given its number of actions and the sandbox's usage before and after it. */
function measureWork(actions: number, before: Usage, after: Usage): number {
  const computation =
    (after.fuel - before.fuel) / fuelPerUnit + (after.characters - before.characters) / charactersPerUnit;
  return 1 + actions + computation;
}
