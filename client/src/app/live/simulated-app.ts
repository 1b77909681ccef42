import { type Signal, signal } from '@preact/signals';
import type { TraceEvent } from '@quorate/shared/trace';
import { QuorateError } from '../../api/error.js';
import {
  createSimulatedRoom,
  type SimulatedRoom,
  simulatedRoomCode,
} from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';
import { checkDisplayName, Quorate } from '../../room/index.js';
import type { App, AppError, PlaygroundControls, StoredIdentity } from '../index.js';
import { runInRealTime } from './in-real-time.js';
import { browserPageEnvironment } from './page.js';
import { ReactiveRoomState } from './room-signals.js';
import { parseRoomCode } from './validation.js';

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
const hostIndex = 0;
const seed = 1;

/**
 * Creates a simulated room in which the tab at `tabIndex` has the given name. If `tabIndex` is null, all tabs
 * get example names.
 */
export function createSimulatedRoomWithNamedTab(
  name: string,
  tabIndex: number | null,
  tabs: number,
  isFast = false,
): SimulatedRoom {
  const tabNames = names.filter((other) => other !== name);
  if (tabIndex !== null) tabNames.splice(tabIndex, 0, name);
  return createSimulatedRoom(tabs, seed, { names: tabNames, isFast });
}

/**
 * An application that runs a whole simulated room in this page and displays one of its tabs. It uses the
 * production room and node code, with virtual time that follows real time.
 */
export class SimulatedApp extends ReactiveRoomState implements App {
  readonly page: Signal<'home' | 'joining' | 'room' | 'error'> = signal('home');
  readonly problem: Signal<AppError | null> = signal(null);
  readonly progress: Signal<string | null> = signal(null);
  readonly notice = signal(null);
  readonly addresses = signal(['http://192.168.1.20:3000']);
  readonly invitedTo = null;
  readonly playground: PlaygroundControls | null = null;
  readonly reopened = signal(null);
  readonly #tabs: number;
  readonly #studentIndex: number;
  #sim: SimulatedRoom | null = null;
  #tab: VirtualTab | null = null;
  #deferred: ((behindMs: number) => void)[] | null = null;

  /**
   * `tabs` is the size of the room, including this tab. `studentIndex` is this tab's position if it joins as
   * a student.
   */
  constructor(tabs: number, studentIndex = 2, quorate = new Quorate()) {
    super(quorate);
    this.#tabs = tabs;
    this.#studentIndex = studentIndex;
  }

  get watching(): boolean {
    return this.#tab?.isWatching ?? false;
  }

  /** The simulated room. Throws if this tab has not entered it yet. */
  get sim(): SimulatedRoom {
    if (this.#sim === null) throw new QuorateError('not-in-room', 'This tab is not in a room.');
    return this.#sim;
  }

  /**
   * Subscribes to trace events, with timestamps shifted to the page's clock, because the simulation lags
   * behind on a slow machine.
   */
  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    const emit = (events: readonly TraceEvent[], behindMs: number): void =>
      listener(events.map((event) => ({ ...event, wallMs: event.wallMs + behindMs })));
    return super.onTrace((events) => {
      if (this.#deferred === null) emit(events, this.behindMs());
      else this.#deferred.push((behindMs) => emit(events, behindMs));
    });
  }

  /**
   * Calls `run`, which advances the simulation faster than real time. Trace events are held back until it
   * ends, so that their timestamps do not depend on this machine's speed.
   */
  protected async fastForward(run: () => Promise<unknown>): Promise<void> {
    const deferred: ((behindMs: number) => void)[] = [];
    this.#deferred = deferred;
    try {
      await run();
    } finally {
      this.#deferred = null;
    }
    const behindMs = this.behindMs();
    for (const emit of deferred) emit(behindMs);
  }

  async storedIdentities(): Promise<readonly StoredIdentity[]> {
    return names
      .slice(0, 2)
      .map((name, i) => ({ room: simulatedRoomCode, name, lastUsedMs: 2 - i, held: i === 1 }));
  }

  async host(name: string): Promise<void> {
    this.#enter(hostIndex, checkDisplayName(name));
  }

  async join(code: string, name: string): Promise<void> {
    this.#find(code);
    this.#enter(Math.min(this.#studentIndex, this.#tabs - 1), checkDisplayName(name));
  }

  async watch(code: string): Promise<void> {
    this.#find(code);
    this.#enter(null);
  }

  /**
   * Simulates a late joiner: closes this tab, runs `play`, and reopens the tab as a new node with empty
   * storage.
   */
  async rejoinAfter(play: (sim: SimulatedRoom) => Promise<void>): Promise<void> {
    const { sim } = this;
    const tab = this.#tab;
    if (tab === null) return;
    tab.close();
    this.room.value = null;
    await play(sim);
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
    window.location.assign('?page=home');
  }

  #find(typed: string): void {
    const code = parseRoomCode(typed);
    if (code === simulatedRoomCode) return;
    const error = new QuorateError('unknown-room', `There is no room with the code ${code}.`);
    this.problem.value = { code: error.code, message: error.message };
    this.page.value = 'error';
    throw error;
  }

  /** Creates the simulated room and enters it as the tab at `tabIndex`, or as a watcher if that is null. */
  #enter(tabIndex: number | null, name = ''): void {
    const sim = createSimulatedRoomWithNamedTab(name, tabIndex, this.#tabs);
    this.attachTab(sim, tabIndex === null ? sim.openWatcher() : sim.tab(tabIndex));
    this.#passTime(sim);
  }

  /** Attaches this page's API to a simulated tab and displays that tab. */
  protected attachTab(sim: SimulatedRoom, tab: VirtualTab): void {
    this.quorate.attach(tab.room);
    this.displayTab(sim, tab);
  }

  /** Makes the UI display a simulated tab. */
  protected displayTab(sim: SimulatedRoom, tab: VirtualTab): void {
    this.#sim = sim;
    this.#tab = tab;
    this.follow(tab.room);
    this.page.value = 'room';
  }

  #passTime(sim: SimulatedRoom): void {
    const stop = runInRealTime(browserPageEnvironment.scheduler, (ms) => {
      sim.advance(ms);
      if (this.hasEnded()) stop();
    });
  }

  /** Returns whether the room has ended or removed this tab, and if so switches to the error page. */
  protected hasEnded(): boolean {
    const over = this.#tab?.endReason ?? null;
    if (over === null) return false;
    const atMs = over === 'ended' ? browserPageEnvironment.scheduler.dateMs() : null;
    this.problem.value = { code: over, message: '', atMs };
    this.page.value = 'error';
    return true;
  }

  protected behindMs(): number {
    return this.#tab === null ? 0 : browserPageEnvironment.wallMs() - this.#tab.room.page.wallMs();
  }
}
