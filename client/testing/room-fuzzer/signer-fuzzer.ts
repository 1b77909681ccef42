import { nextBoolean, nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { haveSameRules, isTicketRevoked, type RoomPolicy } from '@quorate/runtime/wire';
import { QuorateError } from '../../src/api/error.js';
import { maxGroupMembers } from '../../src/api/seating.js';
import { getCurrentKey, listDistrusted } from '../../src/room/state/document/replaced-keys.js';
import { findSpare } from '../../src/room/state/document/spares.js';
import { returnWithoutStorage } from '../simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { options, toViolation, ViolationError } from './group-fuzzer.js';
import { HostileSigner } from './hostile-signer.js';
import type { RoomFuzzOptions, RoomFuzzReport } from './room-fuzzer.js';

const activity = { kind: 'protocol', protocol: 'raft', options } as const;
const roles = ['student', 'co-host', 'co-host', 'friend', 'friend'] as const;
const recoveredWithinMs = 60_000;
const names = ['Kim', 'Eve', 'Ada', 'Jun', 'Minji', 'Second tab', 'Stranger'];
const pairNames = ['Bo', 'Cy'];

type Request = [description: string, call: () => Promise<unknown>];

/**
 * Fuzzes the room's recovery from a hostile signer or witness: a student, a teacher's co-host, or a friend in a room
 * without a teacher. After the attacks, the host's dismissal, removal and lock must succeed, and must hold in every
 * tab and on the server while the attacks continue. The host must then be able to run an activity and end the room.
 *
 * Some rooms have a pair at a table that nobody attacks or restarts. It must keep its log throughout.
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
  /** The bystanders, if this room has them. They need spares, and one of them returns with a new key. */
  readonly #pair: readonly VirtualTab[];

  constructor(seed: number) {
    this.#random = seedRandom(seed, 'signers');
    this.#role = this.#pick(roles);
    const maxFullMeshTabs = this.#pick([12, 3]);
    const all = this.#chance(0.4) ? [...names, ...pairNames] : names;
    this.sim = createSimulatedRoom(all.length, seed, {
      names: all,
      isFast: true,
      hasSpares: true,
      maxFullMeshTabs,
    });
    this.#pair = this.sim.tabs.slice(names.length);
    this.#eve = this.sim.tab(1);
    this.#others = [...this.sim.tabs.slice(2, 5), ...this.#pair];
    this.#secondTab = this.sim.tab(5);
    this.#stranger = this.sim.tab(6);
    this.#hostile = new HostileSigner(this.sim, this.#eve, this.#random);
    this.#hostile.bystanders = this.#pair;
  }

  async run(steps: number): Promise<void> {
    await this.#setUp();
    const checkPair = await this.#usePair();
    for (let step = 0; step < steps / 2; step += 1) {
      if (this.#chance(this.#role === 'student' ? 0.2 : 0.6)) this.#attack();
      else await this.#act();
      await this.sim.advanceWithPromises(nextInt(this.#random, 0, 1_000));
    }
    await this.#revoke();
    await this.#checkRevocation();
    await checkPair?.();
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
    const includesHost = this.#role === 'friend';
    const tables = [
      this.sim.tabs.slice(0, 5).filter(({ room }) => includesHost || !room.isSigner),
      this.#pair,
    ];
    const how = this.#pair.length > 0 ? tables.map((tabs) => tabs.map(({ id }) => id)) : maxGroupMembers;
    await this.sim.waitFor(groups.split(how, { includesHost }));
    await this.sim.advanceWithPromises(1_000);
    // In the host's absence, a co-host records the spares.
    const starter = this.#pick(this.#correctTabs.filter(({ room }) => room.isSigner));
    if (starter !== this.sim.host) this.sim.host.close();
    await this.sim.waitFor(starter.quorate.groups.start(activity));
    await this.sim.advanceWithPromises(5_000);
    this.sim.host.open();
    await this.sim.advanceWithPromises(3_000);
  }

  /** Gives one of the pair a new key, and commits a write. Returns a function that checks that both still count. */
  async #usePair(): Promise<(() => Promise<void>) | null> {
    if (this.#pair.length === 0) return null;
    const { sim } = this;
    const student = this.#pick(this.#pair);
    const formerKeys = [student, ...student.spares.values()].map(({ id }) => id);
    this.#log(`${student.name} returns with a new key`);
    await returnWithoutStorage(sim, student);
    await sim.advanceWithPromises(20_000);
    await sim.waitFor(student.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
    return async () => {
      const fail = (reason: string): never => {
        throw new ViolationError({ invariant: 'room-recovers', reason });
      };
      if (listDistrusted(sim.host.room.document).some((node) => formerKeys.includes(node)))
        fail('a bystander’s former key is distrusted');
      await this.#require('resume', () => sim.host.quorate.groups.setPaused(false));
      await sim.advanceWithPromises(10_000);
      const read = await sim
        .waitFor(student.quorate.submit({ op: 'get', path: '/lunch' }), recoveredWithinMs)
        .then(JSON.stringify, String);
      if (!read.includes('pizza')) fail(`the bystanders have lost their log: ${read}`);
    };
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
    const restarts: Request[] = [
      ['ends the activity', () => groups.stop()],
      ['starts an activity', () => groups.start(activity)],
    ];
    const [text, call] = this.#pick<Request>([
      ...(this.#pair.length > 0 ? [] : restarts),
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
    await this.#remove(this.#eve.id);
    this.#checkEntries();
    // A co-host can unlock the room until it is dismissed.
    if (this.#role !== 'student' || !host.quorate.room().locked)
      await this.#require('lock', () => members.lock());
    const { id } = this.#secondTab;
    if (host.room.admitted.listIds().includes(id)) await this.#remove(id);
  }

  /** Removes a key. If Eve has recorded it as replaced, the call reports that its successor remains. */
  async #remove(node: string): Promise<void> {
    const { room, quorate } = this.sim.host;
    const isReplaced = getCurrentKey(room.document, node) !== node;
    await this.#require('remove', () =>
      quorate.members.remove(node).catch((error: unknown) => {
        if (!isReplaced || !listDistrusted(room.document).includes(node)) throw error;
      }),
    );
  }

  #checkEntries(): void {
    const { document, admission, admitted } = this.sim.host.room;
    const { spares = [], replaced = [], removed = [] } = document ?? {};
    const { host, coHostList } = admission.policy;
    const fail = (reason: string): never => {
      throw new ViolationError({ invariant: 'room-recovers', reason });
    };
    const isGenuine = (node: string, holder: string): boolean =>
      this.sim.tabs.some(
        (tab) => tab.id === holder && [...tab.spares.values()].some(({ id }) => id === node),
      );
    // The host cannot tell a revoked key that it does not know from a revoked spare. See SECURITY.md.
    const isKnownPerson = (node: string): boolean =>
      this.sim.tabs.some(({ id }) => id === node) &&
      admitted.seen.members.some(({ nodeId }) => nodeId === node);
    const isRevokedSpare = (node: string): boolean => removed.includes(node) && !isKnownPerson(node);
    if (!spares.every(({ node, holder }) => isGenuine(node, holder) || isRevokedSpare(node)))
      fail('a false spare has outlasted the dismissal');
    if (!replaced.every(({ node }) => [...removed, host, ...coHostList.coHosts].includes(node)))
      fail('a key with a valid ticket counts as replaced');
    if (!listDistrusted(document).includes(this.#eve.id)) fail('Eve is still trusted');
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
      const { document } = host.room;
      const isReplaced = getCurrentKey(document, tab.id) !== tab.id;
      // A key that Eve has revoked as replaced or as a spare is not listed as removed. See SECURITY.md.
      if (document?.removed.includes(tab.id) && (isReplaced || findSpare(document, tab.id))) {
        if (tab.isOpen) tab.close();
        tab.clearStorage();
      }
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
