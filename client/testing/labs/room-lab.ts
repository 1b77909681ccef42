import { assert } from '@quorate/protocols/core';
import { LabDriver } from '../../src/activities/lab/driver.js';
import type { Lab } from '../../src/activities/lab/lab.js';
import { createGroupStore } from '../../src/classroom/lab/group-store.js';
import { LiveCluster } from '../../src/cluster/live-cluster.js';
import { findLab } from '../../src/course/curriculum.js';
import { RoomSignals } from '../../src/room/index.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import type { LabPlayers } from './players.js';
import { getSolution } from './solutions.js';
import { VirtualPlayers } from './virtual-players.js';

/** Virtual time within which a whole lab must end. */
export const labTimeoutMs = 900_000;

/** The members of one group in a simulated room. Await its methods inside `sim.waitFor`. */
export class RoomPlayers extends VirtualPlayers {
  readonly #sim: SimulatedRoom;
  readonly #labId: string;
  readonly #drivers = new Map<string, LabDriver>();

  constructor(sim: SimulatedRoom, labId: string) {
    super(sim.clock);
    this.#sim = sim;
    this.#labId = labId;
  }

  driverOf(player = [...this.#drivers.keys()][0]): LabDriver {
    const driver = this.#drivers.get(this.#findHolder(player) ?? player ?? '');
    assert(driver !== undefined, 'the tab is closed');
    return driver;
  }

  /** Returns the holder if the node is a spare or shares its tab with one. Its player uses the Crash button. */
  #findHolder(node = ''): string | undefined {
    return this.#sim.tabs.find((tab) =>
      [...tab.spares.values()].some(({ id, isOpen }) => isOpen && [id, tab.id].includes(node)),
    )?.id;
  }

  tabOf(player: string): VirtualTab {
    const tab = this.#sim.tabs.find(({ id }) => id === player);
    assert(tab !== undefined, `there is no tab ${player}`);
    return tab;
  }

  async close(...players: readonly string[]): Promise<void> {
    for (const player of players) {
      const holder = this.#findHolder(player);
      if (holder !== undefined) {
        await this.tabOf(holder).quorate.crash(player);
        continue;
      }
      this.tabOf(player).close();
      this.#drivers.delete(player);
    }
  }

  /** Locks the players' phones for a while. */
  async lockFor(ms: number, ...players: readonly string[]): Promise<void> {
    const tabs = players.map((player) => this.tabOf(player));
    for (const tab of tabs) {
      tab.setHidden(true);
      tab.freeze();
    }
    await this.sleep(ms);
    for (const tab of tabs) {
      tab.thaw();
      tab.setHidden(false);
    }
  }

  /** Opens those of the tabs that are closed, and starts a driver in each as the lab's page does. */
  async reopen(...players: readonly string[]): Promise<void> {
    const lab = findLab(this.#labId);
    assert(lab !== undefined, `there is no lab ${this.#labId}`);
    for (const player of players) {
      const holder = this.#findHolder(player);
      if (holder !== undefined && !this.tabOf(holder).room.isUp(player))
        await this.tabOf(holder).quorate.restart(player);
      if (this.#drivers.has(holder ?? player)) continue;
      const tab = this.tabOf(player);
      if (!tab.isOpen) tab.open();
      await this.until(() => tab.room.groupSync.actingMember !== null);
      this.#drivers.set(player, driveLab(tab, lab));
    }
  }

  /** Reopens every member's tab, and waits until all of them see each other and the same progress. */
  async gather(members = this.driverOf().store.read().members): Promise<void> {
    await this.reopen(...members);
    const isReady = (driver: LabDriver): boolean =>
      driver.listPresent().length === members.length && driver.progress.revision === this.progress.revision;
    await this.until(() => members.every((member) => isReady(this.driverOf(member))));
  }

  /** Solves the current round, and opens the next. Throws if the round is lost. */
  async solveRound(script = getSolution(this.#labId, this.progress.round)): Promise<void> {
    const { round, isSolved, verdict } = await this.playRound(script);
    assert(isSolved, `round ${round} ended with ${verdict}`);
    await this.gather();
    await this.proceed();
    await this.until(() => this.progress.phase !== 'result');
  }

  /** Solves the remaining rounds, and returns the verdicts. */
  async finish(): Promise<readonly (string | null)[]> {
    while (this.progress.phase !== 'finished') await this.solveRound();
    return this.progress.verdicts;
  }
}

/** Starts a driver in a tab, as the lab's page does. */
export function driveLab(tab: VirtualTab, lab: Lab): LabDriver {
  const room = new RoomSignals(tab.quorate);
  room.setTraceScope('run');
  room.follow(tab.room);
  const driver = new LabDriver(lab, createGroupStore(room), new LiveCluster(room), tab.room.page.scheduler);
  driver.run();
  return driver;
}

/** Assigns a lab to a room that has been split into groups, and returns each group's players. */
export async function startRoomLab(sim: SimulatedRoom, id: string): Promise<readonly RoomPlayers[]> {
  const { groups } = sim.host.quorate;
  await sim.waitFor(groups.start({ kind: 'lab', id }));
  const gathering = groups.list().map(async ({ members }) => {
    const players = new RoomPlayers(sim, id);
    await players.gather(members);
    return players;
  });
  return sim.waitFor(Promise.all(gathering), labTimeoutMs);
}

/** Makes every group play a lab at the same time, and returns each group's verdicts. */
export async function playRoomLab(sim: SimulatedRoom, id: string) {
  const groups = await startRoomLab(sim, id);
  return sim.waitFor(Promise.all(groups.map((group) => group.finish())), labTimeoutMs);
}

/** Solves the current round, opens the next, and returns the taps that this takes on all of the group's phones. */
export async function countTaps(group: RoomPlayers, lab: string): Promise<number> {
  const size = group.driverOf().listPresent().length;
  const earlierDecisions = group.decisions.length;
  // Every member predicts and leaves the result, and one starts the round.
  let taps = 2 * size + 1;
  const tap = (count: number, action: Promise<void>) => {
    taps += count;
    return action;
  };
  const counting: LabPlayers = {
    untilGoal: (name) => group.untilGoal(name),
    untilDelivered: (player) => group.untilDelivered(player),
    decideByHand: (options) => group.decideByHand(options),
    press: (player, move) => tap(1, group.press(player, move)),
    submit: (player, value) => tap(1, group.submit(player, value)),
    cut: (player) => tap(1, group.cut(player)),
    reconnect: (player) => tap(1, group.reconnect(player)),
    proceed: (...buttons) => tap(size * buttons.length, group.proceed()),
    // Every closed tab is reopened before the next round, even if the solution leaves it closed.
    close: (...players) => tap(2 * players.length, group.close(...players)),
    reopen: (...players) => group.reopen(...players),
  };
  await group.solveRound(() => getSolution(lab, group.progress.round)(counting));
  return group.decisions
    .slice(earlierDecisions)
    .reduce((sum, { chosen }) => sum + (chosen === '' ? 1 : 2), taps);
}
