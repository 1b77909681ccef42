import { TraceBuffer } from '@quorate/shared/simulator';
import type { Quorate } from '../../room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import {
  type ActionLog,
  instantPauseActionName,
  isRunStartAction,
  type RecordedAction,
} from './action-log.js';
import { interceptActions } from './intercept-actions.js';

/** Virtual time advances in steps of this length, and user actions happen between steps. */
const stepMs = 5;
/** Maximum number of microtask turns that an API call needs to settle once its result is available. */
const maxMicrotaskTurns = 32;
const pausePropagationMs = 500;

/**
 * A simulated cluster that records the user's actions so that they can be replayed. The same actions at the
 * same times always produce the same events.
 */
export class Simulation {
  readonly sim: SimulatedRoom;
  /** The host's `window.quorate`, wrapped so that actions are recorded. */
  readonly quorate: Quorate;
  readonly #actions: RecordedAction[] = [];
  #trace = new TraceBuffer();
  #calls: Promise<unknown> = Promise.resolve();
  #pendingCalls = 0;
  #remainderMs = 0;
  #runStart = 0;

  constructor(sim: SimulatedRoom) {
    this.sim = sim;
    sim.clock.advanceTo(roundUpToStep(this.nowMs));
    // Traces share the links with protocol messages, so the subscription must not depend on the UI.
    sim.host.room.trace.setScope('run');
    this.quorate = interceptActions(sim.host.quorate, (action, args, execute) => {
      // Callbacks cannot be serialised.
      const plain = args.map((each) => (typeof each === 'function' ? null : each));
      return this.#perform({ atMs: this.nowMs, action, args: plain }, execute);
    });
  }

  /** The recorded actions, in order. */
  get actions(): readonly RecordedAction[] {
    return this.#actions;
  }

  /**
   * Index in `actions` at which the current protocol run begins: just after the action that started it. It is
   * 0 before any run.
   */
  get runStart(): number {
    return this.#runStart;
  }

  /** The nodes' trace events. It is empty until `recordTrace` is called. */
  get trace(): TraceBuffer {
    return this.#trace;
  }

  /**
   * Stops recording trace events about messages and node state until `recordTrace` is called. They would use
   * ten times as much memory as the simulation itself.
   */
  skipDetailedTrace(): void {
    this.sim.host.room.trace.setSkimming(true);
  }

  /**
   * Starts recording trace events. If this simulation has skipped events so far, the earlier ones are copied
   * from `source`, which must have the same history.
   */
  recordTrace(source: Simulation | null = null): void {
    const { trace, page } = this.sim.host.room;
    const sinceMs = source === null ? 0 : page.wallMs();
    if (source === null) this.#trace.append(trace.telemetry.events());
    else this.#trace = source.#trace.before(sinceMs);
    trace.setSkimming(false);
    trace.telemetry.on((events) => this.#trace.append(events.filter(({ wallMs }) => wallMs >= sinceMs)));
  }

  /** The current virtual time. */
  get nowMs(): number {
    return this.sim.clock.now();
  }

  /** Advances virtual time by `ms`, in whole steps. The remainder carries over to the next call. */
  async advance(ms: number): Promise<void> {
    this.#remainderMs += ms;
    const steps = Math.floor(this.#remainderMs / stepMs);
    this.#remainderMs -= steps * stepMs;
    await this.#advanceTo(this.nowMs + steps * stepMs);
  }

  /**
   * Replays `actions` up to the virtual time `untilMs`. The actions recorded so far must be a prefix of
   * `actions`.
   */
  async replay(actions: readonly RecordedAction[], untilMs: number): Promise<void> {
    for (const action of actions.slice(this.#actions.length)) {
      if (action.atMs > untilMs) break;
      await this.#advanceTo(action.atMs);
      this.#replayAction(action);
    }
    await this.#advanceTo(untilMs);
  }

  /**
   * Whether this simulation's history is a prefix of the log, so that `replay` can bring it to the log's end.
   */
  isPrefixOf({ actions, nowMs }: ActionLog): boolean {
    const next = actions[this.#actions.length];
    return (
      this.nowMs <= nowMs &&
      this.#actions.every((action, i) => action === actions[i]) &&
      (next === undefined || next.atMs >= this.nowMs)
    );
  }

  /** Pauses all nodes at the current instant, and advances time until every tab has learnt of the pause. */
  async pauseNow(): Promise<void> {
    const { run, paused } = this.quorate.status();
    if (run !== null && !paused)
      this.#replayAction({ atMs: this.nowMs, action: instantPauseActionName, args: [] });
    await this.#advanceTo(this.nowMs + pausePropagationMs);
  }

  async #advanceTo(targetMs: number): Promise<void> {
    const { clock } = this.sim;
    const untilMs = roundUpToStep(targetMs);
    await this.#settle();
    while (clock.now() < untilMs) {
      if (this.#pendingCalls === 0) clock.advanceTo(untilMs);
      else {
        clock.advance(stepMs);
        await flushMicrotasks();
        await this.#settle();
      }
    }
  }

  /** Waits until all queued calls have started, including calls triggered by the results of earlier ones. */
  async #settle(): Promise<void> {
    for (let last: unknown = null; last !== this.#calls; ) {
      last = this.#calls;
      await last;
    }
  }

  #replayAction(action: RecordedAction): void {
    const { sim } = this;
    const answer = this.#perform(action, () => {
      if (action.action === instantPauseActionName) return pauseAllNodes(sim);
      const [name = '', part] = action.action.split('.').reverse();
      const api: object = part === undefined ? sim.host.quorate : Reflect.get(sim.host.quorate, part);
      const args =
        action.action === 'watch' ? [action.args[0], ignore, ...action.args.slice(2)] : action.args;
      try {
        return Reflect.apply(Reflect.get(api, name), api, args);
      } catch (error) {
        // `groups.show` throws synchronously, which would abort the replay of every later action.
        return Promise.reject(error);
      }
    });
    // The error was already shown when the action was first performed.
    if (answer instanceof Promise) answer.catch(ignore);
  }

  /**
   * Records and runs an action. Actions run in sequence, with microtasks flushed between them, so that the
   * result does not depend on how quickly they were issued.
   */
  #perform(action: RecordedAction, execute: () => unknown): unknown {
    const count = this.#actions.push(action);
    // This is the only synchronous action.
    if (action.action === 'groups.show') return execute();
    const answer = this.#calls.then(execute);
    this.#calls = this.#calls.then(flushMicrotasks);
    this.#pendingCalls += 1;
    const end = (): void => {
      this.#pendingCalls -= 1;
    };
    answer.then(() => {
      if (isRunStartAction(action)) this.#runStart = count;
      end();
    }, end);
    return answer;
  }
}

/** Rounds a time up to the next step boundary. */
function roundUpToStep(ms: number): number {
  return Math.ceil(ms / stepMs) * stepMs;
}

/**
 * Pauses all simulated nodes at the same instant. The normal pause API alone would reach each node at a
 * different time, so the nodes are paused directly first.
 */
function pauseAllNodes({ openTabs, host: { quorate } }: SimulatedRoom): Promise<unknown> {
  for (const { room } of openTabs) room.nodeHandle?.settings.setTimeScale(room.run?.pace ?? 1, true);
  const groups = quorate.groups.list().map(({ run }) => quorate.pause(run));
  return groups.length > 0 ? Promise.all(groups) : quorate.pause();
}

async function flushMicrotasks(): Promise<void> {
  for (let turn = 0; turn < maxMicrotaskTurns; turn += 1) await undefined;
}

function ignore(): void {
  // Intentionally empty.
}
