import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { nextBoolean, nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { ActionHistory } from './action-history.js';
import { relayForgeries, sendUnauthorisedMessage } from './attacks.js';
import { findLostRename, findVerifiablePuts } from './durability-checks.js';
import { findUnconvergedState, RoomInvariantChecker, type RoomViolation } from './invariants.js';
import { RoomNemesis } from './nemesis.js';
import {
  createCrashOwnNodeAction,
  createDismissCoHostAction,
  createPermitAction,
  createRemoveAction,
  createRenameAction,
  createRestartAction,
  createStartRunAction,
  endRoomAction,
  sampleUserAction,
  stopSignalingAction,
  type UserAction,
} from './user-actions.js';

/** Maximum time for the room to converge after the last fault is repaired. */
const settledWithinMs = 150_000;
const readWithinMs = 60_000;
/** Maximum time for a new room document to reach every tab of a full mesh without faults. */
const broadcastWithinMs = 500;
/**
 * In a room with more tabs than this, the fuzzer opens all tabs at the start instead of letting some join
 * later.
 */
const maxSmallRoomTabs = 6;

export type RoomFuzzReport = {
  readonly seed: number;
  readonly violation: RoomViolation | null;
  readonly virtualMs: number;
  /** Number of user actions per outcome. */
  readonly outcomes: Readonly<Record<string, number>>;
  /** The simulation's log, with one timestamped line per event. */
  readonly transcript: readonly string[];
};

export type RoomFuzzOptions = { readonly seed: number; readonly tabs: number; readonly steps: number };

/**
 * Fuzzes one simulated room from a seed. It runs random user actions and faults while checking invariants,
 * then repairs all faults and checks that the room converges.
 */
export function fuzzRoom(seed: RoomFuzzOptions): Promise<RoomFuzzReport> {
  return new RoomFuzzer(seed).run();
}

/** Runs the room fuzzer and returns a fingerprint of the whole execution, for checking determinism. */
export async function computeFuzzFingerprint(seed: RoomFuzzOptions): Promise<string> {
  const room = new RoomFuzzer(seed);
  const { violation } = await room.run();
  return `${room.fingerprint()} ${violation === null ? 'whole' : violation.invariant}`;
}

export class RoomFuzzer {
  readonly #seed: RoomFuzzOptions;
  /** Whether the room is small enough to form a full mesh. */
  readonly #isFullMesh: boolean;
  readonly #random: RandomState;
  readonly sim: SimulatedRoom;
  readonly actionHistory = new ActionHistory();
  readonly #checker: RoomInvariantChecker;
  readonly #nemesis: RoomNemesis;
  readonly #log: string[] = [];
  readonly #digests: string[] = [];

  constructor(given: RoomFuzzOptions) {
    const { seed, tabs } = given;
    this.#seed = given;
    this.#random = seedRandom(seed, 'room');
    const maxFullMeshTabs = pickRandom(this.#random, [12, 12, 2, 3]);
    this.sim = new SimulatedRoom(tabs, seed, {
      maxFullMeshTabs,
      onExpired: (tab) => this.actionHistory.onPageClosed(tab),
      onVersion: (tab, version) => {
        this.#checker.onVersionAdopted(tab, version);
        this.#digests.push(`${this.#nowMs} ${tab.name} ${version.digest}`);
      },
    });
    this.#isFullMesh = tabs < maxFullMeshTabs;
    for (const tab of this.sim.tabs) {
      // Most browser windows are hidden behind others.
      tab.setHidden(nextBoolean(this.#random, 0.7));
      tab.tracedNodes = tab === this.sim.host ? 'run' : 'own';
      tab.ignoresRemoval = nextBoolean(this.#random, 0.5);
    }
    this.#checker = new RoomInvariantChecker(this.sim, this.actionHistory);
    this.#nemesis = new RoomNemesis(this.sim, this.#random, (tab) => this.actionHistory.onPageClosed(tab));
  }

  async run(): Promise<RoomFuzzReport> {
    let violation: RoomViolation | null;
    try {
      violation = await this.#play();
    } catch (error) {
      violation = {
        invariant: 'node-assertion',
        reason: error instanceof Error ? (error.stack ?? error.message) : String(error),
      };
    }
    const outcomes: Record<string, number> = {};
    for (const { outcome } of this.actionHistory.all) {
      const name = outcome ?? 'waiting';
      outcomes[name] = (outcomes[name] ?? 0) + 1;
    }
    return {
      seed: this.#seed.seed,
      violation,
      virtualMs: this.sim.clock.now(),
      outcomes,
      transcript: this.#log,
    };
  }

  async #play(): Promise<RoomViolation | null> {
    this.sim.host.open();
    await this.sim.advanceWithPromises(100);
    if (this.sim.tabs.length > maxSmallRoomTabs || nextBoolean(this.#random, 0.7)) await this.#openAllTabs();
    for (let step = 0; step < this.#seed.steps; step += 1) {
      this.#step(step);
      // Sometimes several actions happen at the same instant.
      if (nextBoolean(this.#random, 0.3)) continue;
      // Sometimes wait long enough for pending commands to reach their deadline.
      const isWaiting = this.actionHistory.waiting.some(
        ({ isPrompt, atMs }) => isPrompt && atMs < this.#nowMs,
      );
      const isLong = nextBoolean(this.#random, isWaiting ? 0.5 : 0.05);
      await this.sim.advanceWithPromises(
        isLong ? nextInt(this.#random, 5_000, 20_000) : nextInt(this.#random, 0, 800),
      );
      const violation = this.#checker.check();
      if (violation !== null) return violation;
    }
    return (await this.#settle()) ?? (await this.#runDirectedTest()) ?? this.#runDirectedStudentTest();
  }

  /** Opens all tabs within a few seconds, as at the start of a class. */
  async #openAllTabs(): Promise<void> {
    for (const tab of this.sim.tabs) {
      if (!tab.isOpen) tab.open();
      await this.sim.advanceWithPromises(nextInt(this.#random, 0, 200));
    }
    this.#logEvent('all tabs are open');
  }

  #step(serial: number): void {
    const { openTabs, tabs } = this.sim;
    const awake = openTabs.filter(({ isFrozen }) => !isFrozen);
    if (awake.length === 0 || nextBoolean(this.#random, 0.4)) return this.#logEvent(this.#nemesis.inject());
    const removedTab = awake.find(({ endReason }) => endReason === 'removed');
    const tab =
      removedTab !== undefined && nextBoolean(this.#random, 0.2)
        ? removedTab
        : pickRandom(this.#random, awake);
    if (nextBoolean(this.#random, tab === removedTab ? 0.5 : 0.03)) return this.#forgeTabRecord(tab);
    if (nextBoolean(this.#random, 0.05)) {
      const attack = sendUnauthorisedMessage(tab, tabs, this.#random);
      if (attack !== 'forge') this.actionHistory.recordRawCommand(attack, tab, tabs, this.#nowMs);
      return this.#logEvent(`${tab.name} bypasses the API: ${attack}`);
    }
    if (nextBoolean(this.#random, 0.08)) return this.#changeConcurrently(awake, serial);
    const { host } = this.sim;
    // Users tend to restart nodes that do not respond.
    const silent = openTabs.find(({ isFrozen }) => isFrozen);
    if (silent !== undefined && awake.includes(host) && nextBoolean(this.#random, 0.1))
      return this.#perform(host, createRestartAction(silent.id, 'control'));
    if (awake.includes(host) && nextBoolean(this.#random, 0.3) && host.room.document && !host.room.run)
      return this.#perform(host, createStartRunAction({ random: this.#random }));
    // The host performs most actions.
    const actor = nextBoolean(this.#random, 0.5) && awake.includes(host) ? host : tab;
    this.#perform(actor, sampleUserAction({ tab: actor, tabs, random: this.#random, serial }));
  }

  #forgeTabRecord(tab: VirtualTab, victim = pickRandom(this.#random, this.sim.tabs)): void {
    relayForgeries(tab, victim, this.#random);
    this.#logEvent(`${tab.name} relays forged and replayed broadcasts`);
  }

  /**
   * Makes the host and all co-hosts change the room document concurrently. Appoints a co-host instead if
   * there is none.
   */
  #changeConcurrently(awake: readonly VirtualTab[], serial: number): void {
    const { tabs, host } = this.sim;
    const signers = awake.filter(({ room }) => room.document !== null && (room.isHost || room.info().coHost));
    const [candidate] = awake.filter((tab) => !signers.includes(tab));
    if (signers.length < 2 && candidate !== undefined && signers.includes(host))
      return this.#appoint(candidate);
    const [, coHost] = signers;
    const isStopped = coHost !== undefined && signers.includes(host) && nextBoolean(this.#random, 0.5);
    // The host concurrently dismisses the co-host or, late in the simulation, ends the room.
    const isLate = serial > 0.8 * this.#seed.steps;
    if (isStopped) this.#perform(host, isLate ? endRoomAction : createDismissCoHostAction(coHost.id));
    for (const tab of signers) {
      if (isStopped && tab === host) continue;
      const times = nextInt(this.#random, 1, 3);
      for (let time = 1; time <= times; time += 1)
        this.#perform(
          tab,
          createRenameAction({ tab, tabs, random: this.#random, serial }, `${tab.name}, ${time}`),
        );
    }
  }

  #appoint({ id }: VirtualTab): void {
    this.#perform(this.sim.host, {
      text: 'appoint',
      needs: 'host',
      call: ({ members }) => members.appoint(id),
    });
  }

  /** Appoints the tabs as co-hosts, and makes each sign a different document with the same version number. */
  async #signConflictingVersions(coHosts: readonly VirtualTab[]): Promise<void> {
    for (const tab of coHosts) this.#appoint(tab);
    await this.sim.advanceWithPromises(1_000);
    for (const tab of coHosts) {
      const actor = { tab, tabs: this.sim.tabs, random: this.#random, serial: this.#seed.steps };
      this.#perform(tab, createRenameAction(actor, tab.name));
    }
  }

  #perform(tab: VirtualTab, press: UserAction): void {
    this.actionHistory.perform(tab, press, this.sim.tabs, () => this.#nowMs);
    this.#logEvent(`${tab.name} performs: ${press.text}`);
  }

  /**
   * Repairs all faults, and checks that the room converges and has lost no acknowledged write.
   *
   * If the blocked links leave the tabs connected indirectly, the room must also converge before they are
   * unblocked.
   */
  async #settle(): Promise<RoomViolation | null> {
    this.#nemesis.end();
    if (this.#nemesis.hasCuts && this.#nemesis.isConnected) {
      this.#logEvent('all faults except cuts are repaired');
      const violation = await this.#waitForConvergence();
      if (violation !== null) return violation;
    }
    this.#nemesis.healCuts();
    this.#logEvent('all faults are repaired');
    const violation = await this.#waitForConvergence();
    // Nobody can be admitted once the host has lost its key, so the room may be empty.
    const isEmpty = this.sim.openTabs.every(({ endReason }) => endReason === 'removed');
    if (violation !== null || isEmpty || nextBoolean(this.#random, 0.5))
      return violation ?? this.#checkDurability();
    if (this.#isFullMesh && nextBoolean(this.#random, 0.5)) {
      this.#nemesis.loseServer();
      this.#logEvent('the server stops permanently');
    } else this.#forgeTabRecord(pickRandom(this.#random, this.sim.openTabs));
    return (await this.#waitForConvergence()) ?? this.#checkDurability();
  }

  /**
   * Subjects the converged room to one short sequence of events that random steps rarely produce, or whose effect
   * a later step would hide. The room must then converge again.
   */
  async #runDirectedTest(): Promise<RoomViolation | null> {
    const { host, openTabs } = this.sim;
    const others = openTabs.filter((tab) => tab !== host && tab.endReason === null);
    if (!host.isOpen || !host.room.isHost || host.endReason !== null || others.length === 0) return null;
    const other = pickRandom(this.#random, others);
    // A partial mesh may lack any particular link, and may need the server to replace a lost neighbour.
    const fullMeshTests = this.#isFullMesh ? (['lose signals', 'kill without a server'] as const) : [];
    const test = pickRandom(this.#random, [
      ...fullMeshTests,
      'lose links without signaling',
      'forge while closed',
      'co-hosts conflict',
    ] as const);
    this.#nemesis.end();
    this.#logEvent(`all faults are repaired for the directed test "${test}"`);
    const violation = this.#isFullMesh ? await this.#checkBroadcast(others) : null;
    if (violation !== null) return violation;
    switch (test) {
      case 'lose signals':
        this.#nemesis.loseSignals();
        this.#nemesis.breakAllLinks();
        await this.sim.advanceWithPromises(3_000);
        this.#nemesis.end();
        break;
      case 'kill without a server':
        this.#nemesis.stopServer();
        this.#nemesis.kill(other);
        break;
      case 'lose links without signaling':
        this.#perform(host, stopSignalingAction);
        await this.sim.advanceWithPromises(1_000);
        this.#nemesis.breakAllLinks();
        break;
      case 'co-hosts conflict':
        await this.#signConflictingVersions(others.slice(0, 2));
        break;
      case 'forge while closed':
        this.actionHistory.onPageClosed(other);
        other.close();
        await this.sim.advanceWithPromises(1_000);
        this.#forgeTabRecord(host, other);
        await this.sim.advanceWithPromises(1_000);
        other.open();
    }
    return this.#waitForConvergence();
  }

  /** Like `#runDirectedTest`, for the sequences that need a student. */
  async #runDirectedStudentTest(): Promise<RoomViolation | null> {
    const { host, openTabs } = this.sim;
    const student = openTabs.findLast(({ endReason, room }) => endReason === null && !room.isSigner);
    if (!host.isOpen || !host.room.isHost || host.endReason !== null || student === undefined) return null;
    const test = pickRandom(this.#random, [
      'crash without permission',
      'reload with an earlier clock',
      'remove',
    ] as const);
    this.#nemesis.end();
    this.#logEvent(`all faults are repaired for the directed test "${test}"`);
    switch (test) {
      case 'crash without permission':
        this.#perform(host, createPermitAction('nothing'));
        await this.sim.advanceWithPromises(1_000);
        this.#perform(student, createCrashOwnNodeAction({ tab: student }));
        break;
      case 'reload with an earlier clock':
        student.setClockOffset(7 * 24 * 3_600_000);
        student.setHidden(true);
        await this.sim.advanceWithPromises(1_000);
        this.actionHistory.onPageClosed(student);
        student.close();
        student.loseStoredRoster();
        student.setClockOffset(0);
        student.setHidden(false);
        student.open();
        // Over a direct link, the first record is accepted whatever its stamp.
        this.#nemesis.cut(student, host);
        if (!this.#nemesis.isConnected) this.#nemesis.healCuts();
        break;
      case 'remove':
        this.#perform(host, createRemoveAction(student.id));
        // The server lists a removed tab only for a moment.
        for (let ms = 0; ms < 20; ms += 1) {
          await this.sim.advanceWithPromises(1);
          const violation = this.#checker.check();
          if (violation !== null) return violation;
        }
    }
    return this.#waitForConvergence();
  }

  /** Checks that a change by the host reaches the other tabs sooner than anti-entropy would deliver it. */
  async #checkBroadcast(others: readonly VirtualTab[]): Promise<RoomViolation | null> {
    const { host, tabs } = this.sim;
    // Until a superseded page stops, its signals can close the links of the page that replaced it.
    while (this.sim.openTabs.some(({ isTakeoverPending }) => isTakeoverPending)) {
      const violation = await this.#waitForConvergence();
      if (violation !== null) return violation;
    }
    const actor = { tab: host, tabs, random: this.#random, serial: this.#seed.steps };
    this.#perform(host, createRenameAction(actor, 'broadcast'));
    await this.sim.advanceWithPromises(broadcastWithinMs);
    const late = others.find(({ version }) => version?.digest !== host.version?.digest);
    if (late === undefined) return this.#checker.check();
    return { invariant: 'one-document', reason: `the host's change did not reach ${late.name} in time` };
  }

  async #waitForConvergence(): Promise<RoomViolation | null> {
    const untilMs = this.#nowMs + settledWithinMs;
    // Give the latest event time to take effect.
    await this.sim.advanceWithPromises(1_000);
    for (;;) {
      const isFullMesh = this.#isFullMesh && !this.#nemesis.hasCuts;
      const left = findUnconvergedState(this.sim, this.actionHistory, isFullMesh);
      const violation = this.#checker.check();
      if (violation !== null) return violation;
      const isResumed = this.#resume();
      const isOver = this.#nowMs >= untilMs;
      if (left === null && (isResumed || isOver)) return null;
      if (isOver) return left;
      await this.sim.advanceWithPromises(1_000);
    }
  }

  /** Checks that acknowledged renames and puts have not been lost. */
  async #checkDurability(): Promise<RoomViolation | null> {
    const { tabs } = this.sim;
    const open = this.sim.openTabs.filter(({ endReason }) => endReason === null);
    const document = open[0]?.version?.document;
    if (document === undefined || document.ended) return null;
    const lost = findLostRename(this.actionHistory, open, document);
    if (lost !== null) return lost;
    for (const { puts, run } of findVerifiablePuts(this.actionHistory, open, document)) {
      const reader = open.find(({ room }) => room.run?.id === run && room.nodeHandle?.alive === true);
      if (puts === undefined || reader === undefined) continue;
      const { path, value } = puts;
      const read = this.actionHistory.perform(
        reader,
        { text: `get ${path}`, needs: 'none', call: (quorate) => quorate.submit({ op: 'get', path }) },
        tabs,
        () => this.#nowMs,
      );
      this.#logEvent(`${reader.name} performs: ${read.text}`);
      for (let left = readWithinMs; left > 0 && read.outcome === null; left -= 1_000)
        await this.sim.advanceWithPromises(1_000);
      const found =
        read.answer instanceof Object && 'value' in read.answer ? read.answer.value : read.outcome;
      if (found !== value)
        return {
          invariant: 'nothing-lost',
          reason: `${path} was set to ${value}, but reading it returned ${String(found)}`,
        };
    }
    return null;
  }

  /**
   * Restores normal operation: turns signaling on, clears the faults, and resumes every run at normal speed.
   * Returns true if there was nothing left to restore.
   */
  #resume(): boolean {
    const open = this.sim.openTabs.filter(({ endReason }) => endReason === null);
    const driver: VirtualTab | undefined = open.find(({ room }) => room.canControl);
    const document = driver?.version?.document;
    if (driver === undefined || document === undefined || document.ended) return true;
    let isResumed = true;
    const press = (text: string, call: UserAction['call']): void => {
      isResumed = false;
      if (this.actionHistory.waiting.some((waiting) => waiting.text === text)) return;
      this.#perform(driver, { text, needs: 'control', call });
    };
    if (!document.signalingEnabled) press('resume signaling', (quorate) => quorate.resumeSignaling());
    for (const { id, running, paused, faults, speed } of document.runs) {
      // Restarting a node requires a direct link to it.
      const hasCrashed =
        !this.#nemesis.hasCuts &&
        open.some(({ room }) => room.nodeHandle?.alive === false && room.run?.id === id);
      if (running && (paused || faults.length > 0 || hasCrashed))
        press('clear faults and restart', (quorate) => quorate.clearFaults(id));
      if (running && speed < 1) press('real time', (quorate) => quorate.speed.set(1, id));
    }
    return isResumed;
  }

  get #nowMs(): number {
    return this.sim.clock.now();
  }

  #logEvent(what: string): void {
    const documents = this.sim.tabs.map(({ version }) => version?.document.version ?? 0).join(' ');
    this.#log.push(`${(this.#nowMs / 1000).toFixed(3)} ${what} [${documents}]`);
  }

  /**
   * Returns a hash of the log, of every document version at every tab, and of the trace events in the open
   * tabs.
   */
  fingerprint(): string {
    const traces = this.sim.openTabs.map(({ room }) => JSON.stringify(room.trace.buffer.events()));
    const text = [...this.#log, ...this.#digests, ...traces].join('\n');
    return bytesToHex(sha256(new TextEncoder().encode(text)));
  }
}
