import type { Quorate } from '../room/index.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import { type Course, type Deed, hold, startsRun } from './course.js';
import { recorded } from './recorded.js';
import { Told } from './told.js';

/** Virtual time advances in steps of this length, and user actions happen between steps. */
const stepMs = 5;
/** Maximum number of microtask turns that an API call needs to settle once its result is available. */
const turnsMax = 32;
const stillWithinMs = 500;

/**
 * A simulated room that records its host's actions. Replaying the same actions at the same times on an
 * identical room produces exactly the same events, regardless of what the user displays.
 */
export class Play {
  readonly lesson: VirtualClass;
  /** The host's `window.quorate`, wrapped so that actions are recorded. */
  readonly quorate: Quorate;
  readonly #deeds: Deed[] = [];
  #told = new Told();
  #calls: Promise<unknown> = Promise.resolve();
  #unanswered = 0;
  #owedMs = 0;
  #runStart = 0;

  constructor(lesson: VirtualClass) {
    this.lesson = lesson;
    lesson.clock.advanceTo(stepAt(this.nowMs));
    // Traces share the links with protocol messages, so the subscription must not depend on the UI.
    lesson.host.room.trace.look('run');
    this.quorate = recorded(lesson.host.quorate, (action, given, carryOut) => {
      // Callbacks cannot be serialised.
      const plain = given.map((each) => (typeof each === 'function' ? null : each));
      return this.#do({ atMs: this.nowMs, action, given: plain }, carryOut);
    });
  }

  /** The recorded actions, in order. */
  get deeds(): readonly Deed[] {
    return this.#deeds;
  }

  /**
   * Index in `actions` of the first action after the latest successful start of a run, or 0 before any run.
   */
  get runStart(): number {
    return this.#runStart;
  }

  /** The nodes' trace events. It is empty until `recordTrace` is called. */
  get told(): Told {
    return this.#told;
  }

  /**
   * Skips message and state events until `recordTrace` is called. They would use ten times as much memory as
   * the simulation itself.
   */
  skim(): void {
    this.lesson.host.room.trace.skim(true);
  }

  /**
   * Starts recording trace events. If this simulation has skipped events so far, the earlier ones are copied
   * from `source`, which must have the same history.
   */
  listen(witness: Play | null = null): void {
    const { trace, page } = this.lesson.host.room;
    const sinceMs = witness === null ? 0 : page.wallMs();
    if (witness === null) this.#told.take(trace.telemetry.events());
    else this.#told = witness.#told.before(sinceMs);
    trace.skim(false);
    trace.telemetry.on((events) => this.#told.take(events.filter(({ wallMs }) => wallMs >= sinceMs)));
  }

  /** The current virtual time. */
  get nowMs(): number {
    return this.lesson.clock.now();
  }

  /** Advances virtual time by `ms`, in whole steps. The remainder carries over to the next call. */
  async pass(ms: number): Promise<void> {
    this.#owedMs += ms;
    const steps = Math.floor(this.#owedMs / stepMs);
    this.#owedMs -= steps * stepMs;
    await this.#passTo(this.nowMs + steps * stepMs);
  }

  /**
   * Replays `actions` up to the virtual time `untilMs`. The actions recorded so far must be a prefix of
   * `actions`.
   */
  async follow(deeds: readonly Deed[], untilMs: number): Promise<void> {
    for (const deed of deeds.slice(this.#deeds.length)) {
      if (deed.atMs > untilMs) break;
      await this.#passTo(deed.atMs);
      this.#repeat(deed);
    }
    await this.#passTo(untilMs);
  }

  /**
   * Whether this simulation's history is a prefix of the log, so that `replay` can bring it to the log's end.
   */
  isOnTheWayTo({ deeds, nowMs }: Course): boolean {
    const next = deeds[this.#deeds.length];
    return (
      this.nowMs <= nowMs &&
      this.#deeds.every((deed, i) => deed === deeds[i]) &&
      (next === undefined || next.atMs >= this.nowMs)
    );
  }

  /** Pauses all nodes at the current instant, and advances time until every tab has learnt of the pause. */
  async standStill(): Promise<void> {
    const { run, paused } = this.quorate.status();
    if (run !== null && !paused) this.#repeat({ atMs: this.nowMs, action: hold, given: [] });
    await this.#passTo(this.nowMs + stillWithinMs);
  }

  async #passTo(momentMs: number): Promise<void> {
    const { clock } = this.lesson;
    const untilMs = stepAt(momentMs);
    await this.#settle();
    while (clock.now() < untilMs) {
      if (this.#unanswered === 0) clock.advanceTo(untilMs);
      else {
        clock.advance(stepMs);
        await turns();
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

  #repeat(deed: Deed): void {
    const { lesson } = this;
    const answer = this.#do(deed, () => {
      if (deed.action === hold) return holdAll(lesson);
      const [name = '', part] = deed.action.split('.').reverse();
      const api: object = part === undefined ? lesson.host.quorate : Reflect.get(lesson.host.quorate, part);
      const given = deed.action === 'watch' ? [deed.given[0], ignore, ...deed.given.slice(2)] : deed.given;
      try {
        return Reflect.apply(Reflect.get(api, name), api, given);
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
  #do(deed: Deed, carryOut: () => unknown): unknown {
    const count = this.#deeds.push(deed);
    // This is the only synchronous action.
    if (deed.action === 'groups.show') return carryOut();
    const answer = this.#calls.then(carryOut);
    this.#calls = this.#calls.then(turns);
    this.#unanswered += 1;
    const end = (): void => {
      this.#unanswered -= 1;
    };
    answer.then(() => {
      if (startsRun(deed)) this.#runStart = count;
      end();
    }, end);
    return answer;
  }
}

/** Rounds a time up to the next step boundary. */
function stepAt(ms: number): number {
  return Math.ceil(ms / stepMs) * stepMs;
}

/**
 * Pauses every node directly and then through the API, because the updated room document takes time to reach
 * all tabs.
 */
function holdAll({ open, host: { quorate } }: VirtualClass): Promise<unknown> {
  for (const { room } of open) room.lab?.pace(room.run?.pace ?? 1, true);
  const groups = quorate.groups.list().map(({ run }) => quorate.pause(run));
  return groups.length > 0 ? Promise.all(groups) : quorate.pause();
}

async function turns(): Promise<void> {
  for (let turn = 0; turn < turnsMax; turn += 1) await undefined;
}

function ignore(): void {
  // Intentionally empty.
}
