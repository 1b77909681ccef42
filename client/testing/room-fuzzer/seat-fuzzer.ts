import { nextBoolean, nextInt, pickRandom, type RandomState, seedRandom } from '@quorate/protocols/core';
import { listGroupTabs, returnWithoutStorage } from '../simulated-room/groups.js';
import { createSimulatedRoom, type SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { options, toViolation, ViolationError } from './group-fuzzer.js';
import type { RoomFuzzOptions, RoomFuzzReport } from './room-fuzzer.js';

type Table = readonly VirtualTab[];

const stepsPerRound = 10;
const commitWithinMs = 30_000;
/** The no-op makes a group change its membership when a student has a new key. A run with empty logs is replaced. */
const activity = {
  kind: 'protocol',
  protocol: 'raft',
  options: { ...options, leaderNoOp: 'always' },
} as const;

const departures: readonly (readonly [string, (tab: VirtualTab) => void])[] = [
  ['closes', (tab) => tab.close()],
  ['is killed', (tab) => tab.kill()],
  ['is frozen', (tab) => tab.freeze()],
  [
    'is duplicated',
    (tab) => {
      tab.freeze();
      tab.takeOverFrozenPage();
      tab.thaw();
    },
  ],
];

/**
 * Fuzzes the ways in which students leave and return, over several rounds. Each student must keep one seat at the
 * same table, and a node without its disk must not vote in its former self's run.
 */
export async function fuzzSeats({ seed, tabs, steps }: RoomFuzzOptions): Promise<RoomFuzzReport> {
  const sim = createSimulatedRoom(tabs, seed, { isFast: true, hasSpares: true });
  const fuzzer = new SeatFuzzer(sim, seedRandom(seed, 'seats'));
  const violation = await fuzzer.run(Math.ceil(steps / stepsPerRound)).then(() => null, toViolation);
  return { seed, violation, virtualMs: sim.clock.now(), outcomes: {}, transcript: fuzzer.transcript };
}

function check(invariant: string, holds: boolean, reason: string): void {
  if (!holds) throw new ViolationError({ invariant, reason });
}

/** Returns the ids of these students' nodes and spare nodes. */
function listNodes(students: Table): string[] {
  return students.flatMap((tab) => [tab, ...tab.spares.values()]).map(({ id }) => id);
}

function describeTables(tables: readonly Table[]): string {
  return tables.map((table) => table.map(({ name }) => name).join(', ')).join(' | ');
}

class SeatFuzzer {
  readonly transcript: string[] = [];
  readonly #sim: SimulatedRoom;
  readonly #random: RandomState;

  constructor(sim: SimulatedRoom, random: RandomState) {
    this.#sim = sim;
    this.#random = random;
  }

  async run(rounds: number): Promise<void> {
    const sim = this.#sim;
    const seating = pickRandom(this.#random, ['dealt', 'choice'] as const);
    const ids = sim.tabs.slice(1).map(({ id }) => id);
    // The table of two needs spare nodes.
    await sim.waitFor(sim.host.quorate.groups.split([ids.slice(0, 2), ids.slice(2)], { seating }));
    await this.#start();
    const tables = listGroupTabs(sim);
    for (let round = 0; round < rounds; round += 1) {
      for (const tab of tables.flat()) if (nextBoolean(this.#random, 0.6)) await this.#leave(tab);
      await sim.advanceWithPromises(pickRandom(this.#random, [0, 5_000, 40_000]));
      if (round % 3 === 1) await this.#start();
      this.#checkSeats(tables);
      const runs = new Set(sim.openTabs.flatMap(({ room }) => room.run?.id ?? []));
      const keys = listNodes(tables.flat());
      for (const table of tables) for (const tab of table) await this.#return(tab, table);
      await sim.advanceWithPromises(40_000);
      this.#checkSeats(tables);
      for (const table of tables) await this.#checkVotes(table, runs, keys);
    }
  }

  async #start(): Promise<void> {
    this.#log('the teacher presses Start');
    await this.#sim.waitFor(this.#sim.host.quorate.groups.start(activity));
    await this.#sim.advanceWithPromises(8_000);
  }

  async #leave(tab: VirtualTab): Promise<void> {
    const [text, leave] = pickRandom(this.#random, departures);
    this.#log(`${tab.name} ${text}`);
    leave(tab);
    await this.#sim.advanceWithPromises(nextInt(this.#random, 0, 1_000));
  }

  async #return(tab: VirtualTab, table: Table): Promise<void> {
    if (!tab.isOpen && nextBoolean(this.#random, 0.6)) {
      const awake = table.filter(({ isOpen, isFrozen }) => isOpen && !isFrozen);
      const confirmer = pickRandom(this.#random, [this.#sim.host, ...awake]);
      this.#log(`${tab.name} returns without its storage, and ${confirmer.name} confirms`);
      return returnWithoutStorage(this.#sim, tab, confirmer);
    }
    if (tab.isFrozen && nextBoolean(this.#random, 0.5)) {
      this.#log(`${tab.name} scans the invitation again`);
      tab.takeOverFrozenPage();
    }
    tab.open();
    tab.thaw();
    await this.#sim.advanceWithPromises(nextInt(this.#random, 0, 3_000));
  }

  #checkSeats(tables: readonly Table[]): void {
    const seats = this.#sim.host.quorate.groups.list().flatMap(({ members }) => members);
    const students = tables.flat();
    check(
      'one-seat',
      seats.length === students.length && students.every(({ id }) => seats.includes(id)),
      `the ${seats.length} seats are not those of the ${students.length} students`,
    );
    const { spares = [], removed = [] } = this.#sim.host.room.document ?? {};
    check(
      'spares-follow-holder',
      spares.every(({ node, holder }) => seats.includes(holder) || removed.includes(node)),
      'a spare node has outlasted its holder’s key',
    );
    const [before, now] = [describeTables(tables), describeTables(listGroupTabs(this.#sim))];
    check('stable-tables', now === before, `${before} became ${now}`);
  }

  /** `runs` and `keys` are those from before the students returned. */
  async #checkVotes(table: Table, runs: ReadonlySet<string>, keys: readonly string[]): Promise<void> {
    const tab = pickRandom(this.#random, table);
    const { id = '', voters = [] } = tab.room.run ?? {};
    check(
      'no-inherited-vote',
      !runs.has(id) || voters.every((voter) => keys.includes(voter)),
      `a new key votes in ${id}`,
    );
    const withDisks = listNodes(table).filter((node) => voters.includes(node)).length;
    if (2 * withDisks <= voters.length)
      check('no-inherited-vote', !(await this.#commits(tab)), `${id} commits with ${withDisks} disks`);
    await this.#sim.waitFor(tab.quorate.groups.restart());
    check(
      'groups-restart',
      table.every((each) => tab.room.run?.voters.includes(each.id)) && (await this.#commits(tab)),
      `${describeTables([table])} cannot all work in a new run`,
    );
  }

  #commits({ quorate }: VirtualTab): Promise<boolean> {
    return this.#sim.waitFor(quorate.submit({ op: 'put', path: '/lunch', value: 1 }), commitWithinMs).then(
      ({ ok }) => ok,
      (error: unknown) => {
        this.#log(String(error));
        return false;
      },
    );
  }

  #log(event: string): void {
    this.transcript.push(`${(this.#sim.clock.now() / 1000).toFixed(3)} ${event}`);
  }
}
