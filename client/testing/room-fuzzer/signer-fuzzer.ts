import { nextBoolean, nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { haveSameRules, isTicketRevoked, type RoomPolicy } from '@quorate/runtime/wire';
import { QuorateError } from '../../src/api/error.js';
import { maxGroupMembers } from '../../src/api/seating.js';
import { listDistrusted } from '../../src/room/state/document/replaced-keys.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { options, toViolation, ViolationError } from './group-fuzzer.js';
import { HostileSigner } from './hostile-signer.js';
import type { RoomFuzzOptions, RoomFuzzReport } from './room-fuzzer.js';

const activity = { kind: 'protocol', protocol: 'raft', options } as const;
const roles = ['student', 'co-host', 'co-host', 'friend', 'friend'] as const;
const recoveredWithinMs = 60_000;
const names = ['Kim', 'Eve', 'Ada', 'Jun', 'Minji', 'Second tab', 'Stranger'];

/**
 * Fuzzes the room's recovery from a hostile signer or witness: a student, a teacher's co-host, or a friend in a room
 * without a teacher. After the attacks, the host's dismissal, removal and lock must succeed, and must hold in every
 * tab and on the server while the attacks continue. The host must then be able to run an activity and end the room.
 */
export async function fuzzSigners({ seed, steps }: Omit<RoomFuzzOptions, 'tabs'>): Promise<RoomFuzzReport> {
  const fuzzer = new SignerFuzzer(seed);
  const violation = await fuzzer.run(steps).then(() => null, toViolation);
  const { sim, outcomes, transcript } = fuzzer;
  return { seed, violation, virtualMs: sim.clock.now(), outcomes, transcript };
}

class SignerFuzzer {
  readonly sim: SimulatedRoom;
  readonly outcomes: Record<string, number> = {};
  readonly transcript: string[] = [];
  readonly #random: RandomState;
  readonly #role: (typeof roles)[number];
  readonly #eve: VirtualTab;
  readonly #hostile: HostileSigner;
  /** The correct members other than the host. The first one may be a co-host. */
  readonly #others: readonly VirtualTab[];
  /** Eve's unmodified second tab, which may join while the room is open. */
  readonly #secondTab: VirtualTab;
  readonly #stranger: VirtualTab;

  constructor(seed: number) {
    this.#random = seedRandom(seed, 'signers');
    this.#role = this.#pick(roles);
    const maxFullMeshTabs = this.#pick([12, 3]);
    this.sim = createSimulatedRoom(names.length, seed, { names, isFast: true, maxFullMeshTabs });
    this.#eve = this.sim.tab(1);
    this.#others = this.sim.tabs.slice(2, 5);
    this.#secondTab = this.sim.tab(5);
    this.#stranger = this.sim.tab(6);
    this.#hostile = new HostileSigner(this.sim, this.#eve, this.#random);
  }

  async run(steps: number): Promise<void> {
    await this.#setUp();
    for (let step = 0; step < steps / 2; step += 1) {
      if (this.#chance(this.#role === 'student' ? 0.2 : 0.6)) this.#attack();
      else await this.#act();
      await this.sim.advanceWithPromises(nextInt(this.#random, 0, 1_000));
    }
    await this.#revoke();
    await this.#checkRevocation();
    await this.#checkActivity();
  }

  async #setUp(): Promise<void> {
    const { members, groups } = this.sim.host.quorate;
    this.#log(`Eve is a ${this.#role}`);
    for (const tab of [this.#secondTab, this.#stranger]) {
      tab.close();
      await this.sim.waitFor(members.remove(tab.id));
      tab.clearStorage();
    }
    if (this.#role === 'co-host') await this.sim.waitFor(members.appoint(this.#eve.id));
    if (this.#role !== 'friend' && this.#chance(0.5))
      await this.sim.waitFor(members.appoint(this.sim.tab(2).id));
    await this.sim.waitFor(groups.split(maxGroupMembers, { includesHost: this.#role === 'friend' }));
    await this.sim.waitFor(groups.start(activity));
    await this.sim.advanceWithPromises(3_000);
  }

  #attack(): void {
    this.#log(`Eve ${this.#hostile.attack()}`);
  }

  /** Makes the host or a correct co-host act, or causes an accident. */
  #act(): Promise<void> {
    if (this.#chance(0.8)) return this.#request(this.#chance(0.5));
    return this.#pick([this.#reloadHost, this.#restartServer, this.#openSecondTab])();
  }

  /** Makes the host or a correct co-host request a change, which may fail. */
  async #request(isEveOnlyWitness: boolean): Promise<void> {
    const { sim } = this;
    const signers = this.#correctTabs.filter(({ room }) => room.isSigner);
    const actor = this.#pick(signers);
    const { members, groups, speed } = actor.quorate;
    const [text, call] = this.#pick<[string, () => Promise<unknown>]>([
      ['ends the activity', () => groups.stop()],
      ['starts an activity', () => groups.start(activity)],
      ['pauses the groups', () => groups.setPaused(true)],
      ['sets the speed', () => speed.set(1)],
      ['appoints a co-host', () => members.appoint(this.#pick(this.#others).id)],
      ['locks the room', () => members.lock()],
      ['unlocks the room', () => members.unlock()],
    ]);
    const asleep = isEveOnlyWitness ? this.#correctTabs.filter((tab) => tab !== actor) : [];
    this.#hostile.listen();
    this.#hostile.isWithholding = asleep.length > 0;
    for (const tab of asleep) tab.setHidden(true);
    sim.advance(200);
    const frozen = asleep.filter(({ isOpen }) => isOpen);
    for (const tab of frozen) tab.freeze();
    const outcome = await sim.waitFor(call(), 10_000).then(
      () => 'ok',
      (error: unknown) => (error instanceof QuorateError ? error.code : String(error)),
    );
    for (const tab of frozen) tab.thaw();
    for (const tab of asleep) tab.setHidden(false);
    this.outcomes[outcome] = (this.outcomes[outcome] ?? 0) + 1;
    this.#log(`${actor.name} ${text}${asleep.length > 0 ? ' while the others sleep' : ''}: ${outcome}`);
  }

  readonly #reloadHost = async (): Promise<void> => {
    this.#log('the host reloads');
    this.sim.host.close();
    this.sim.host.open();
    await this.sim.advanceWithPromises(1_000);
  };

  readonly #restartServer = async (): Promise<void> => {
    this.#log('the server restarts, and Eve presents an old policy first');
    this.sim.server.stop();
    this.sim.server.start();
    this.sim.server.presentPolicy(this.#pick(this.#hostile.versions).policy);
    await this.sim.advanceWithPromises(4_000);
  };

  readonly #openSecondTab = async (): Promise<void> => {
    this.#log('Eve opens a second tab');
    this.#secondTab.open();
    await this.sim.advanceWithPromises(1_000);
  };

  /** Makes the host remove the keys that Eve has used in the room, and lock it. Her other keys are not named. */
  async #revoke(): Promise<void> {
    const { host } = this.sim;
    if (this.#chance(0.5)) await this.#require('lock', () => host.quorate.members.lock());
    if (this.#chance(0.8)) await this.#request(true);
    if (this.#chance(0.3)) await this.#reloadHost();
    const { members } = host.quorate;
    if (this.#role === 'co-host') await this.#require('dismiss', () => members.dismiss(this.#eve.id));
    // The host's tab removes a co-host by itself if the document reports its key as replaced.
    if (!host.room.document?.removed.includes(this.#eve.id))
      await this.#require('remove', () => members.remove(this.#eve.id));
    this.#checkEntries();
    // A co-host can unlock the room until it is dismissed.
    if (this.#role !== 'student' || !host.quorate.room().locked)
      await this.#require('lock', () => members.lock());
    const { id } = this.#secondTab;
    if (host.room.admitted.listIds().includes(id)) await this.#require('remove', () => members.remove(id));
  }

  /** No correct member has a spare or a new key here, so any such entry is Eve's. */
  #checkEntries(): void {
    const { spares = [], removed = [] } = this.sim.host.room.document ?? {};
    const distrusted = listDistrusted(this.sim.host.room.document);
    const fail = (reason: string): never => {
      throw new ViolationError({ invariant: 'room-recovers', reason });
    };
    if (spares.length > 0) fail('a false spare has outlasted the dismissal');
    if (!removed.every((node) => distrusted.includes(node))) fail('a removed key is still trusted');
  }

  async #require(what: string, call: () => Promise<unknown>): Promise<void> {
    this.#log(`the host requests: ${what}`);
    await this.sim.waitFor(call(), recoveredWithinMs).catch((error: unknown) => {
      throw new ViolationError({ invariant: 'room-recovers', reason: `${what} failed: ${String(error)}` });
    });
    if (this.#chance(0.5)) this.#attack();
    await this.sim.advanceWithPromises(this.#pick([0, 20, 500]));
  }

  async #checkRevocation(): Promise<void> {
    const { sim } = this;
    await sim.advanceWithPromises(2_000);
    // With signaling turned off, a tab without a link to the host needs some time to reconnect.
    await this.#until(
      'the lock has not reached a member',
      (tab) =>
        !this.#correctTabs.includes(tab) ||
        haveSameRules(tab.room.admission.policy, sim.host.room.admission.policy),
    );
    if (this.#chance(0.3)) await this.#restartServer();
    const isHostAway = this.#chance(0.3);
    if (isHostAway) sim.host.close();
    for (let step = 0; step < 3; step += 1) this.#attack();
    this.#log(`Eve replays everything${isHostAway ? ' while the host is away' : ''}, and a stranger applies`);
    this.#hostile.replayEverything();
    this.#stranger.open();
    await sim.advanceWithPromises(2_000);
    if (!isHostAway) this.#checkPolicy('the server', sim.server.policy);
    sim.host.open();
    await sim.advanceWithPromises(8_000);
    this.#checkPolicy('the server', sim.server.policy);
    for (const { name, room } of this.#correctTabs) this.#checkPolicy(name, room.admission.policy);
    if (this.#stranger.isOpen)
      throw new ViolationError({ invariant: 'revocation-holds', reason: 'a stranger has entered' });
  }

  #checkPolicy(holder: string, policy: RoomPolicy | null): void {
    const fail = (problem: string): never => {
      throw new ViolationError({ invariant: 'revocation-holds', reason: `for ${holder}, ${problem}` });
    };
    if (!policy?.admission.locked) return fail('the room is not locked');
    if (!policy.removed.includes(this.#eve.id)) fail('Eve is not removed');
    const isCorrect = (node: string): boolean => this.#others.some(({ id }) => id === node);
    if (!policy.coHostList.coHosts.every(isCorrect)) fail('one of Eve’s keys is a co-host');
    if (!this.#hostile.tickets.every((ticket) => isTicketRevoked(policy, ticket)))
      fail('one of Eve’s extra keys has a valid ticket');
  }

  /** Makes the host let in the correct members that Eve has shut out, run an activity with them and end the room. */
  async #checkActivity(): Promise<void> {
    const { host } = this.sim;
    const { members, groups, speed, endRoom } = host.quorate;
    for (const tab of this.#others) {
      if (host.room.document?.removed.includes(tab.id))
        await this.#require('readmit', () => members.readmit(tab.id));
      if (tab.isOpen && tab.endReason !== null) tab.close();
      tab.open();
    }
    await this.sim.advanceWithPromises(3_000);
    for (const { id } of this.#others)
      if (members.waiting().some((applicant) => applicant.id === id))
        await this.#require('admit', () => members.admit(id));
    await this.#until('a member cannot return', ({ isOpen, id }) => isOpen && host.room.isResponding(id));
    await this.#require('end the activity', () => groups.merge());
    await this.#require('reset the speed', () => speed.set(1));
    await this.#require('split', () => groups.split(maxGroupMembers, { includesHost: true }));
    await this.#require('start', () => groups.start(activity));
    await this.#until('the group has no leader', ({ quorate }) => quorate.status().leader !== null);
    await this.#require('end the room', () => endRoom());
    await this.#until('the room has not ended for a member', ({ endReason }) => endReason === 'ended');
  }

  /** Advances time until the condition holds for every correct member. */
  async #until(problem: string, condition: (tab: VirtualTab) => boolean): Promise<void> {
    for (let waitedMs = 0; ; waitedMs += 500) {
      const failing = this.#others.find((tab) => !condition(tab));
      if (failing === undefined) return;
      if (waitedMs >= recoveredWithinMs)
        throw new ViolationError({ invariant: 'room-recovers', reason: `${problem}: ${failing.name}` });
      await this.sim.advanceWithPromises(500);
    }
  }

  /** The host and the correct members whose pages are in the room. */
  get #correctTabs(): readonly VirtualTab[] {
    return [this.sim.host, ...this.#others].filter(({ isOpen, endReason }) => isOpen && endReason === null);
  }

  #pick<Item>(items: readonly Item[]): Item {
    return pickRandom(this.#random, items);
  }

  #chance(probability: number): boolean {
    return nextBoolean(this.#random, probability);
  }

  #log(event: string): void {
    this.transcript.push(`${(this.sim.clock.now() / 1000).toFixed(3)} ${event}`);
  }
}
