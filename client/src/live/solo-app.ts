import { type Signal, signal } from '@preact/signals';
import type { TraceEvent } from '@quorate/shared/trace';
import { QuorateError } from '../api/error.js';
import { checkName, Quorate } from '../room/index.js';
import { classCode, type VirtualClass, virtualClass } from '../solo/virtual-class.js';
import type { VirtualTab } from '../solo/virtual-tab.js';
import type { App, KeptName, Problem, SoloLab } from '../views/index.js';
import { checkCode } from './checks.js';
import { inRealTime } from './in-real-time.js';
import { browserPage } from './page.js';
import { RoomSignals } from './room-signals.js';

const names = [
  'Ada',
  'Jun',
  '민지 Minji',
  'Tomás',
  'Lea',
  'Oto',
  'Sofía',
  '하준 Hajun',
  'Nele',
  'Iris',
  'Kofi',
  '서연 Seoyeon',
];
const hostSeat = 0;
const seed = 1;

/**
 * Creates a simulated room in which the tab at `tabIndex` has the given name. If `tabIndex` is null, all tabs
 * get example names.
 */
export function classWith(name: string, seat: number | null, tabs: number, isFast = false): VirtualClass {
  const called = names.filter((other) => other !== name);
  if (seat !== null) called.splice(seat, 0, name);
  return virtualClass(tabs, seed, { names: called, isFast });
}

/**
 * An application that runs a whole simulated room in this page and displays one of its tabs. It uses the
 * production room and node code, with virtual time that follows real time.
 */
export class SoloApp extends RoomSignals implements App {
  readonly page: Signal<'front' | 'joining' | 'room' | 'error'> = signal('front');
  readonly problem: Signal<Problem | null> = signal(null);
  readonly progress: Signal<string | null> = signal(null);
  readonly notice = signal(null);
  readonly addresses = signal(['http://192.168.1.20:3000']);
  readonly invitedTo = null;
  readonly lab: SoloLab | null = null;
  readonly reopened = signal(null);
  readonly #tabs: number;
  readonly #studentSeat: number;
  #lesson: VirtualClass | null = null;
  #tab: VirtualTab | null = null;
  #untold: ((behindMs: number) => void)[] | null = null;

  /**
   * `tabs` is the size of the room, including this tab. `studentIndex` is this tab's position if it joins as
   * a student.
   */
  constructor(tabs: number, studentSeat = 2, quorate = new Quorate()) {
    super(quorate);
    this.#tabs = tabs;
    this.#studentSeat = studentSeat;
  }

  get watching(): boolean {
    return this.#tab?.isWatching ?? false;
  }

  /** The simulated room. Throws if this tab has not entered it yet. */
  get lesson(): VirtualClass {
    if (this.#lesson === null) throw new QuorateError('not-in-room', 'This tab is not in a room.');
    return this.#lesson;
  }

  /**
   * Subscribes to trace events, with timestamps shifted to the page's clock, because the simulation lags
   * behind on a slow machine.
   */
  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const tell = (events: readonly TraceEvent[], behindMs: number): void =>
      listener(events.map((event) => ({ ...event, wallMs: event.wallMs + behindMs })));
    return super.onTrace((events) => {
      if (this.#untold === null) tell(events, this.behindMs());
      else this.#untold.push((behindMs) => tell(events, behindMs));
    });
  }

  /**
   * Runs a fast-forward and emits its trace events only at the end, with one time offset. Otherwise their
   * spacing would depend on this machine's speed.
   */
  protected async inAHurry(hurry: () => Promise<unknown>): Promise<void> {
    const untold: ((behindMs: number) => void)[] = [];
    this.#untold = untold;
    try {
      await hurry();
    } finally {
      this.#untold = null;
    }
    const behindMs = this.behindMs();
    for (const tell of untold) tell(behindMs);
  }

  async kept(): Promise<readonly KeptName[]> {
    return names.slice(0, 2).map((name, i) => ({ room: classCode, name, lastUsedMs: 2 - i, held: i === 1 }));
  }

  async host(name: string): Promise<void> {
    this.#enter(hostSeat, checkName(name));
  }

  async join(code: string, name: string): Promise<void> {
    this.#find(code);
    this.#enter(Math.min(this.#studentSeat, this.#tabs - 1), checkName(name));
  }

  async watch(code: string): Promise<void> {
    this.#find(code);
    this.#enter(null);
  }

  /**
   * Simulates a late joiner: closes this tab, runs `play`, and reopens the tab as a new node with empty
   * storage.
   */
  async comeAfter(play: (lesson: VirtualClass) => Promise<void>): Promise<void> {
    const { lesson } = this;
    const tab = this.#tab;
    if (tab === null) return;
    tab.close();
    this.room.value = null;
    await play(lesson);
    tab.clearStorage();
    tab.open();
    this.quorate.attach(tab.room);
    this.follow(tab.room);
  }

  continueRoom(): void {
    // A simulated room is never reopened, so there is nothing to confirm.
  }

  async openNew(): Promise<void> {
    await this.leave();
  }

  async leave(): Promise<void> {
    window.location.assign('?page=front');
  }

  #find(typed: string): void {
    const code = checkCode(typed);
    if (code === classCode) return;
    const error = new QuorateError('unknown-room', `There is no room with the code ${code}.`);
    this.problem.value = { code: error.code, message: error.message };
    this.page.value = 'error';
    throw error;
  }

  /** Creates the simulated room and enters it as the tab at `tabIndex`, or as a watcher if that is null. */
  #enter(seat: number | null, name = ''): void {
    const lesson = classWith(name, seat, this.#tabs);
    this.sit(lesson, seat === null ? lesson.watch() : lesson.tab(seat));
    this.#passTime(lesson);
  }

  /** Attaches this page's API to a simulated tab and displays that tab. */
  protected sit(lesson: VirtualClass, tab: VirtualTab): void {
    this.quorate.attach(tab.room);
    this.see(lesson, tab);
  }

  /** Makes the UI display a simulated tab. */
  protected see(lesson: VirtualClass, tab: VirtualTab): void {
    this.#lesson = lesson;
    this.#tab = tab;
    this.follow(tab.room);
    this.page.value = 'room';
  }

  #passTime(lesson: VirtualClass): void {
    const stop = inRealTime(browserPage.scheduler, (ms) => {
      lesson.advance(ms);
      if (this.hasEnded()) stop();
    });
  }

  /** Returns whether the room has ended or removed this tab, and if so switches to the error page. */
  protected hasEnded(): boolean {
    const over = this.#tab?.over ?? null;
    if (over === null) return false;
    const atMs = over === 'ended' ? browserPage.scheduler.dateMs() : null;
    this.problem.value = { code: over, message: '', atMs };
    this.page.value = 'error';
    return true;
  }

  protected behindMs(): number {
    return this.#tab === null ? 0 : browserPage.wallMs() - this.#tab.room.page.wallMs();
  }
}
