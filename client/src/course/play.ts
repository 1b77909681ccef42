import type { Quorate } from '../room/index.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import { type Course, type Deed, hold, startsRun } from './course.js';
import { recorded } from './recorded.js';
import { Told } from './told.js';

/** Time passes in steps of so long, and whatever somebody does falls between two of them. */
const stepMs = 5;
/** Once what a call waits for is there, it is answered within so many turns of the page's promises. */
const turnsMax = 32;
const stillWithinMs = 500;

/**
 * A class, and all that its host does in it. Where another one begins alike and the same is done at the same moments, it comes to the same, to the
 * last event of each node, whatever somebody looks at meanwhile.
 */
export class Play {
  readonly lesson: VirtualClass;
  /** `window.quorate` of the host. */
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
    // What is looked at travels over the same links as all else: so it is always the same.
    lesson.host.room.trace.look('run');
    this.quorate = recorded(lesson.host.quorate, (action, given, carryOut) => {
      // Functions are the page's own.
      const plain = given.map((each) => (typeof each === 'function' ? null : each));
      return this.#do({ atMs: this.nowMs, action, given: plain }, carryOut);
    });
  }

  /** What was done, in order. */
  get deeds(): readonly Deed[] {
    return this.#deeds;
  }

  /** Index in `deeds` of the first action after the latest successful start of a run; 0 before any run. */
  get runStart(): number {
    return this.#runStart;
  }

  /** What its nodes have told, once `listen` was called. */
  get told(): Told {
    return this.#told;
  }

  /** It reads no messages and states until `listen` is called: they would take ten times the memory of the class itself. */
  skim(): void {
    this.lesson.host.room.trace.skim(true);
  }

  /** Keeps what its nodes tell. `witness`: where it has skimmed so far, a class that has come the same way and listened. */
  listen(witness: Play | null = null): void {
    const { trace, page } = this.lesson.host.room;
    const sinceMs = witness === null ? 0 : page.wallMs();
    if (witness === null) this.#told.take(trace.telemetry.events());
    else this.#told = witness.#told.before(sinceMs);
    trace.skim(false);
    trace.telemetry.on((events) => this.#told.take(events.filter(({ wallMs }) => wallMs >= sinceMs)));
  }

  /** By the class's clock. */
  get nowMs(): number {
    return this.lesson.clock.now();
  }

  /** Lets so much time pass, in whole steps: what is left over goes to the next call. */
  async pass(ms: number): Promise<void> {
    this.#owedMs += ms;
    const steps = Math.floor(this.#owedMs / stepMs);
    this.#owedMs -= steps * stepMs;
    await this.#passTo(this.nowMs + steps * stepMs);
  }

  /** Goes on as another has, until a moment of its clock. So far both must have come the same way. */
  async follow(deeds: readonly Deed[], untilMs: number): Promise<void> {
    for (const deed of deeds.slice(this.#deeds.length)) {
      if (deed.atMs > untilMs) break;
      await this.#passTo(deed.atMs);
      this.#repeat(deed);
    }
    await this.#passTo(untilMs);
  }

  /** Whether `follow` can take it to the end of a course. */
  isOnTheWayTo({ deeds, nowMs }: Course): boolean {
    const next = deeds[this.#deeds.length];
    return (
      this.nowMs <= nowMs &&
      this.#deeds.every((deed, i) => deed === deeds[i]) &&
      (next === undefined || next.atMs >= this.nowMs)
    );
  }

  /** Has all labs stand still at this very moment, and everybody hear of it. */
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

  /** No time passes before all that was called has begun; one answer may lead to the next call. */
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
    // Whoever did it first has heard why it failed.
    if (answer instanceof Promise) answer.catch(ignore);
  }

  /** One after the other, each with turns of its own: how fast they follow each other makes no difference. */
  #do(deed: Deed, carryOut: () => unknown): unknown {
    const count = this.#deeds.push(deed);
    // The only one that answers at once.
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

/** The first step that is no earlier. */
function stepAt(ms: number): number {
  return Math.ceil(ms / stepMs) * stepMs;
}

/** The document that says so takes its time to reach all. */
function holdAll({ open, host: { quorate } }: VirtualClass): Promise<unknown> {
  for (const { room } of open) room.lab?.pace(room.run?.pace ?? 1, true);
  const groups = quorate.groups.list().map(({ run }) => quorate.pause(run));
  return groups.length > 0 ? Promise.all(groups) : quorate.pause();
}

async function turns(): Promise<void> {
  for (let turn = 0; turn < turnsMax; turn += 1) await undefined;
}

function ignore(): void {
  // There is nobody to tell.
}
