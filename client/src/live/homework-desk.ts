import { type Signal, signal } from '@preact/signals';
import { nextUint32, seedRandom } from '@quorate/shared/core';
import { recall, remember } from '../choices.js';
import { readLines, type Unread, writeLine } from '../course/answer-lines.js';
import { type Course, isChange, readCourse, writeCourse } from '../course/course.js';
import { GoalWatch, type Standing } from '../course/goal.js';
import { Play } from '../course/play.js';
import type { Homework, TakenHome } from '../solo/taken-home.js';
import type { VirtualClass } from '../solo/virtual-class.js';
import type { Setback } from '../story/index.js';
import type { HandedIn, HomeworkDesk } from '../views/index.js';
import { beginAgain, courseHash } from './alone-address.js';
import { signed } from './made-by.js';
import { rememberPlayer } from './player.js';

/** So much of a class's time passes at once, before the page has its turn. */
const atOnceMs = 1_000;

type Answer = { readonly course: Course; readonly name: string; readonly why: string };

/** Homework that a teacher has set: whether it is done, and what came back of it. */
export class Desk implements HomeworkDesk {
  readonly goal: Homework['goal'];
  readonly note: string;
  readonly name: string;
  readonly standing = signal<Standing>('open');
  readonly setback = signal<Setback | null>(null);
  readonly failures = signal(0);
  readonly unread = signal<readonly Unread[]>([]);
  readonly answers: Signal<readonly HandedIn[] | null> = signal(null);
  readonly #begin: (name: string) => VirtualClass;
  readonly #home: TakenHome;
  /** By this word answers say which homework they are for. */
  readonly #task: string;
  readonly #watches = new WeakMap<Play, GoalWatch>();
  /** Of all branches. What happened before they parted is one. */
  readonly #setbacks = new Set<string>();
  /** Something was done in the class that is shown, and nothing has come of it so far. */
  #isInVain = false;
  /** What has come to the goal first. */
  #solved: Course | null = null;
  #read: readonly Answer[] = [];
  readonly #played = new Map<string, boolean>();

  /** `name`: of whoever does it. `begin`: always the class that was taken home, as it is for whoever has a name. `failures`: before this page was loaded. */
  constructor(
    name: string,
    { goal, note }: Homework,
    home: TakenHome,
    begin: (name: string) => VirtualClass,
    failures = 0,
  ) {
    this.name = name;
    this.goal = goal;
    this.note = note;
    this.#begin = begin;
    this.#home = home;
    this.#task = `home-${markOf([home.run.id, home.dateMs, goal])}`;
    this.#solved = readCourse(recall(this.#keptAs) ?? '');
    if (this.#solved !== null) this.standing.value = 'reached';
    this.failures.value = failures;
  }

  /** Under this key the browser keeps what has solved it: the line may be sent another day. */
  get #keptAs(): string {
    return `quorate.alone.${this.#task}.${markOf(this.name)}`;
  }

  /** To be called now and then with the class that is shown. */
  look(play: Play): void {
    if (this.#solved !== null) return;
    const watch = this.#watchOf(play);
    this.standing.value = watch.look();
    if (this.standing.value === 'reached') {
      this.#solved = { deeds: [...play.deeds], nowMs: play.nowMs };
      if (this.name !== '') remember(this.#keptAs, writeCourse(this.#solved));
    }
    const known = this.#setbacks.size;
    for (const setback of watch.setbacks) this.#setbacks.add(JSON.stringify(setback));
    this.failures.value += this.#setbacks.size - known;
    this.setback.value = watch.setbacks.at(-1) ?? null;
    this.#isInVain = this.#solved === null && watch.setbacks.length === 0 && play.deeds.some(isChange);
  }

  again(): void {
    remember(this.#keptAs, null);
    beginAgain(this.name, this.failures.peek() + (this.#isInVain ? 1 : 0));
  }

  async playAs(typed: string): Promise<void> {
    beginAgain(rememberPlayer(typed), 0);
  }

  handIn(why: string): string {
    return this.#solved === null
      ? ''
      : writeLine({
          task: `${this.#task}-${markOf(this.name)}`,
          done: writeCourse(this.#solved),
          name: this.name,
          why,
        });
  }

  readAnswers(pasted: string): void {
    const { answers, unread } = readLines(pasted, ({ task, done, name, why }) => {
      if (!task.startsWith(`${this.#task}-`)) return 'otherTask';
      if (task !== `${this.#task}-${markOf(name)}`) return 'otherName';
      const course = readCourse(done);
      return course === null ? 'damaged' : { course, name, why };
    });
    this.unread.value = unread;
    this.#read = answers;
    this.#tell();
    this.#playAll(answers).catch((cause: unknown) => console.error(cause));
  }

  #watchOf(play: Play): GoalWatch {
    const watch = this.#watches.get(play) ?? new GoalWatch(this.goal, this.#home, play);
    this.#watches.set(play, watch);
    return watch;
  }

  /** Believes nobody: plays what each has done. */
  async #playAll(answers: readonly Answer[]): Promise<void> {
    for (const answer of answers) {
      const address = addressOf(answer);
      if (this.#played.has(address)) continue;
      // Anybody can write down what can't be done.
      const isSolved = await this.#play(answer).catch(() => false);
      // Others were pasted meanwhile.
      if (this.#read !== answers) return;
      this.#played.set(address, isSolved);
      this.#tell();
    }
  }

  async #play({ name, course }: Answer): Promise<boolean> {
    const play = new Play(this.#begin(name));
    play.listen();
    while (play.nowMs < course.nowMs) {
      await play.follow(course.deeds, Math.min(course.nowMs, play.nowMs + atOnceMs));
      if (this.#watchOf(play).look() === 'reached') return true;
      // The page has its turn.
      await new Promise((resolve) => setTimeout(resolve));
    }
    return false;
  }

  #tell(): void {
    const changes = this.#read.map(({ course }) => JSON.stringify(course.deeds.filter(isChange)));
    this.answers.value = this.#read.map((answer, i) => {
      const { name, why } = answer;
      const address = addressOf(answer);
      const others = this.#read.filter((other, k) => changes[k] === changes[i] && other.name !== name);
      const sameAs = answer.course.deeds.some(isChange)
        ? [...new Set(others.map((other) => other.name))]
        : [];
      return { exercise: null, name, why, address, isSolved: this.#played.get(address) ?? null, sameAs };
    });
  }
}

/** A few letters that are others for anything else. Against mistakes and idle copies: anybody can work them out. */
function markOf(what: unknown): string {
  return nextUint32(seedRandom(1, JSON.stringify(what))).toString(36);
}

/** Where to see it once more, in the class of whoever did it. */
function addressOf({ name, course }: Answer): string {
  return `${signed(`?${new URLSearchParams({ name })}`)}${courseHash(course)}`;
}
