import { bytesToHex } from '@noble/hashes/utils.js';
import { nextChance, nextInt, pick, type RandomState, seedRandom } from '@quorate/shared/core';
import { digestOf } from '../../room/document/signed.js';
import { VirtualClass } from '../virtual-class.js';
import type { VirtualTab } from '../virtual-tab.js';
import {
  dismiss,
  drawPress,
  endRoom,
  type Press,
  rename,
  restart,
  splitOthers,
  start,
  transfer,
} from './buttons.js';
import { Disturbances } from './disturbances.js';
import { findLostName, readable } from './kept.js';
import { doMischief, slander } from './mischief.js';
import { Presses } from './presses.js';
import { type Broken, Rules, unsettled } from './rules.js';

/** Time advances in slices of this length, and pending promises run between slices. */
const sliceMs = 20;
const turnsASlice = 8;
/** Maximum time for the room to converge after the last fault is repaired. */
const settledWithinMs = 150_000;
const readWithinMs = 60_000;
/** In rooms with more tabs than this, all tabs always join at the start. */
const smallMax = 6;

export type RoomReport = {
  readonly seed: number;
  readonly broken: Broken | null;
  readonly virtualMs: number;
  /** Number of user actions per outcome. */
  readonly outcomes: Readonly<Record<string, number>>;
  /** The simulation's log, with one timestamped line per event. */
  readonly story: readonly string[];
};

export type RoomSeed = { readonly seed: number; readonly tabs: number; readonly steps: number };

/**
 * Fuzzes one simulated room from a seed. It runs random user actions and faults while checking invariants,
 * then repairs all faults and checks that the room converges.
 */
export function runRoom(seed: RoomSeed): Promise<RoomReport> {
  return new RoomRun(seed).run();
}

/** Runs the room fuzzer and returns a fingerprint of the whole execution, for checking determinism. */
export async function fingerprintOf(seed: RoomSeed): Promise<string> {
  const room = new RoomRun(seed);
  const { broken } = await room.run();
  return `${room.fingerprint()} ${broken === null ? 'whole' : broken.rule}`;
}

export class RoomRun {
  readonly #seed: RoomSeed;
  /** Whether the room is small enough to form a full mesh. */
  readonly #isSmall: boolean;
  readonly #random: RandomState;
  readonly lesson: VirtualClass;
  readonly presses = new Presses();
  readonly #rules: Rules;
  readonly #disturbances: Disturbances;
  readonly #story: string[] = [];
  readonly #digests: string[] = [];

  constructor(given: RoomSeed) {
    const { seed, tabs } = given;
    this.#seed = given;
    this.#random = seedRandom(seed, 'room');
    const fullMeshMax = pick(this.#random, [12, 12, 2, 3]);
    this.lesson = new VirtualClass(tabs, seed, {
      fullMeshMax,
      onVersion: (tab, version) => {
        this.#rules.inForce(tab, version);
        this.#digests.push(`${this.#nowMs} ${tab.name} ${version.digest}`);
      },
    });
    this.#isSmall = tabs < fullMeshMax;
    for (const tab of this.lesson.tabs) {
      // Most browser windows are hidden behind others.
      tab.show(nextChance(this.#random, 0.7));
      tab.shown = tab === this.lesson.host ? 'run' : 'own';
      tab.isDefiant = nextChance(this.#random, 0.5);
    }
    this.#rules = new Rules(this.lesson, this.presses);
    this.#disturbances = new Disturbances(this.lesson, this.#random, (tab) => this.presses.closed(tab));
  }

  async run(): Promise<RoomReport> {
    let broken: Broken | null;
    try {
      broken = await this.#play();
    } catch (error) {
      broken = {
        rule: 'own-code',
        why: error instanceof Error ? (error.stack ?? error.message) : String(error),
      };
    }
    const outcomes: Record<string, number> = {};
    for (const { outcome } of this.presses.all) {
      const name = outcome ?? 'waiting';
      outcomes[name] = (outcomes[name] ?? 0) + 1;
    }
    return {
      seed: this.#seed.seed,
      broken,
      virtualMs: this.lesson.clock.now(),
      outcomes,
      story: this.#story,
    };
  }

  async #play(): Promise<Broken | null> {
    this.lesson.host.open();
    await this.#pass(100);
    if (this.lesson.tabs.length > smallMax || nextChance(this.#random, 0.7)) await this.#ring();
    for (let step = 0; step < this.#seed.steps; step += 1) {
      this.#step(step);
      // Sometimes several actions happen at the same instant.
      if (nextChance(this.#random, 0.3)) continue;
      // Sometimes wait long enough for pending commands to reach their deadline.
      const isWaiting = this.presses.waiting.some(({ isPrompt, atMs }) => isPrompt && atMs < this.#nowMs);
      const isLong = nextChance(this.#random, isWaiting ? 0.5 : 0.05);
      await this.#pass(isLong ? nextInt(this.#random, 5_000, 20_000) : nextInt(this.#random, 0, 800));
      const broken = this.#rules.check();
      if (broken !== null) return broken;
    }
    return this.#settle();
  }

  /** Opens all tabs within a few seconds, as at the start of a class. */
  async #ring(): Promise<void> {
    for (const tab of this.lesson.tabs) {
      if (!tab.isOpen) tab.open();
      await this.#pass(nextInt(this.#random, 0, 200));
    }
    this.#tell('all tabs are open');
  }

  #step(serial: number): void {
    const { open, tabs } = this.lesson;
    const awake = open.filter(({ isFrozen }) => !isFrozen);
    if (awake.length === 0 || nextChance(this.#random, 0.4)) return this.#tell(this.#disturbances.happen());
    const outlaw = awake.find(({ over }) => over === 'removed');
    const tab = outlaw !== undefined && nextChance(this.#random, 0.2) ? outlaw : pick(this.#random, awake);
    if (nextChance(this.#random, tab === outlaw ? 0.5 : 0.03)) return this.#slander(tab);
    if (nextChance(this.#random, 0.05)) {
      const mischief = doMischief(tab, tabs, this.#random);
      if (mischief !== 'forge') this.presses.orders(mischief, tab, tabs, this.#nowMs);
      return this.#tell(`${tab.name} bypasses the API: ${mischief}`);
    }
    if (nextChance(this.#random, 0.08)) return this.#changeAtOnce(awake, serial);
    const { host } = this.lesson;
    // Users tend to restart nodes that do not respond.
    const silent = open.find(({ isFrozen }) => isFrozen);
    if (silent !== undefined && awake.includes(host) && nextChance(this.#random, 0.1))
      return this.#press(host, restart(silent.id, 'lab'));
    if (awake.includes(host) && nextChance(this.#random, 0.3) && this.#teach(host)) return;
    // The host performs most actions.
    const hand = nextChance(this.#random, 0.5) && awake.includes(host) ? host : tab;
    this.#press(hand, drawPress({ tab: hand, tabs, random: this.#random, serial }));
  }

  #slander(tab: VirtualTab): void {
    slander(tab, this.lesson.tabs, this.#random);
    this.#tell(`${tab.name} forges a record saying that another tab has left`);
  }

  /**
   * Makes the host start a run if there is none, or transfer leadership in a group to which it does not
   * belong. Returns whether the host acted.
   */
  #teach(host: VirtualTab): boolean {
    const { tabs, open } = this.lesson;
    const { run, runInView } = host.room;
    if (host.room.document === null || run !== null) return false;
    if (runInView === null) {
      const isOutside = nextChance(this.#random, 0.2);
      this.#press(host, isOutside ? splitOthers({ tab: host, tabs }) : start({ random: this.#random }));
      return true;
    }
    const { leader } = host.quorate.status();
    this.#press(host, transfer({ tabs, random: this.#random }));
    const leading = open.find(({ id }) => id === leader);
    if (leading === undefined || nextChance(this.#random, 0.5)) return true;
    this.#disturbances.strike(leading);
    this.#tell(`the leader ${leading.name} is killed`);
    return true;
  }

  /**
   * Makes the host and all co-hosts change the room document concurrently. Appoints a co-host instead if
   * there is none.
   */
  #changeAtOnce(awake: readonly VirtualTab[], serial: number): void {
    const { tabs, host } = this.lesson;
    const signers = awake.filter(({ room }) => room.document !== null && (room.isHost || room.info().coHost));
    const [heir] = awake.filter((tab) => !signers.includes(tab));
    if (signers.length < 2 && heir !== undefined && signers.includes(host))
      return this.#press(host, {
        text: 'appoint',
        needs: 'host',
        call: ({ members }) => members.appoint(heir.id),
      });
    const [, coHost] = signers;
    const isStopped = coHost !== undefined && signers.includes(host) && nextChance(this.#random, 0.5);
    // The host concurrently dismisses the co-host or, late in the simulation, ends the room.
    const isLate = serial > 0.8 * this.#seed.steps;
    if (isStopped) this.#press(host, isLate ? endRoom : dismiss(coHost.id));
    for (const tab of signers) {
      if (isStopped && tab === host) continue;
      const times = nextInt(this.#random, 1, 3);
      for (let time = 1; time <= times; time += 1)
        this.#press(tab, rename({ tab, tabs, random: this.#random, serial }, `${tab.name}, ${time}`));
    }
  }

  #press(tab: VirtualTab, press: Press): void {
    this.presses.press(tab, press, this.lesson.tabs, () => this.#nowMs);
    this.#tell(`${tab.name} performs: ${press.text}`);
  }

  /**
   * Repairs all faults and checks convergence and durability. If the network is still connected despite its
   * cuts, convergence is first checked with the cuts in place.
   */
  async #settle(): Promise<Broken | null> {
    this.#disturbances.end();
    if (this.#disturbances.hasCuts && this.#disturbances.isWhole) {
      this.#tell('all faults except cuts are repaired');
      const broken = await this.#comeToRest();
      if (broken !== null) return broken;
    }
    this.#disturbances.join();
    this.#tell('all faults are repaired');
    const broken = await this.#comeToRest();
    if (broken !== null || nextChance(this.#random, 0.5)) return broken ?? this.#checkKept();
    if (this.#isSmall && nextChance(this.#random, 0.5)) {
      this.#disturbances.loseServer();
      this.#tell('the server stops permanently');
    } else this.#slander(pick(this.#random, this.lesson.open));
    return (await this.#comeToRest()) ?? this.#checkKept();
  }

  async #comeToRest(): Promise<Broken | null> {
    const untilMs = this.#nowMs + settledWithinMs;
    // Give the latest event time to take effect.
    await this.#pass(1_000);
    for (;;) {
      const isSmall = this.#isSmall && !this.#disturbances.hasCuts;
      const left = unsettled(this.lesson, this.presses, isSmall);
      const broken = this.#rules.check();
      if (broken !== null) return broken;
      const isResumed = this.#resume();
      const isOver = this.#nowMs >= untilMs;
      if (left === null && (isResumed || isOver)) return null;
      if (isOver) return left;
      await this.#pass(1_000);
    }
  }

  /** Checks that acknowledged renames and puts have not been lost. */
  async #checkKept(): Promise<Broken | null> {
    const { tabs } = this.lesson;
    const open = this.lesson.open.filter(({ over }) => over === null);
    const document = open[0]?.version?.document;
    if (document === undefined || document.ended) return null;
    const lost = findLostName(this.presses, open, document);
    if (lost !== null) return lost;
    for (const { puts, run } of readable(this.presses, open, document)) {
      const reader = open.find(({ room }) => room.run?.id === run && room.lab?.alive === true);
      if (puts === undefined || reader === undefined) continue;
      const { path, value } = puts;
      const read = this.presses.press(
        reader,
        { text: `get ${path}`, needs: 'anybody', call: (quorate) => quorate.submit({ op: 'get', path }) },
        tabs,
        () => this.#nowMs,
      );
      this.#tell(`${reader.name} performs: ${read.text}`);
      for (let left = readWithinMs; left > 0 && read.outcome === null; left -= 1_000) await this.#pass(1_000);
      const found =
        read.answer instanceof Object && 'value' in read.answer ? read.answer.value : read.outcome;
      if (found !== value)
        return { rule: 'nothing-lost', why: `${path} was set to ${value}, but reading it returned ${String(found)}` };
    }
    return null;
  }

  /**
   * Makes an authorised tab resume signaling and every run, at normal speed and without faults. Returns true
   * if nothing was left to resume.
   */
  #resume(): boolean {
    const open = this.lesson.open.filter(({ over }) => over === null);
    const driver: VirtualTab | undefined = open.find(({ room }) => room.mayDrive);
    const document = driver?.version?.document;
    if (driver === undefined || document === undefined || document.ended) return true;
    let isResumed = true;
    const press = (text: string, call: Press['call']): void => {
      isResumed = false;
      if (this.presses.waiting.some((waiting) => waiting.text === text)) return;
      this.#press(driver, { text, needs: 'lab', call });
    };
    if (!document.introductions) press('resume signaling', (quorate) => quorate.resumeIntroductions());
    for (const { id, running, paused, faults, pace } of document.runs) {
      // Restarting a node requires a direct link to it.
      const hasCrashed =
        !this.#disturbances.hasCuts &&
        open.some(({ room }) => room.lab?.alive === false && room.run?.id === id);
      if (running && (paused || faults.length > 0 || hasCrashed))
        press('clear faults and restart', (quorate) => quorate.calm(id));
      if (running && pace < 1) press('real time', (quorate) => quorate.pace.set(1, id));
    }
    return isResumed;
  }

  get #nowMs(): number {
    return this.lesson.clock.now();
  }

  #tell(what: string): void {
    const documents = this.lesson.tabs.map(({ version }) => version?.document.version ?? 0).join(' ');
    this.#story.push(`${(this.#nowMs / 1000).toFixed(3)} ${what} [${documents}]`);
  }

  /**
   * Returns a hash of the log, of every document version at every tab, and of the trace events in the open
   * tabs.
   */
  fingerprint(): string {
    const traces = this.lesson.open.map(({ room }) => JSON.stringify(room.trace.telemetry.events()));
    const text = [...this.#story, ...this.#digests, ...traces].join('\n');
    return bytesToHex(digestOf(new TextEncoder().encode(text)));
  }

  async #pass(ms: number): Promise<void> {
    for (let left = ms; left > 0; left -= sliceMs) {
      this.lesson.advance(Math.min(left, sliceMs));
      for (let turn = 0; turn < turnsASlice; turn += 1) await undefined;
    }
  }
}
