import type { NodeId } from '@quorate/shared/core';
import { byzantineStrategies } from '@quorate/shared/faults';
import { without } from '../../src/activities/stage/nodes.js';
import { type ClusterControl, requireControl } from '../../src/cluster/cluster.js';
import { createBidirectionalFaults, createClockFault } from '../../src/cluster/state/faults/node-faults.js';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import { submitValue } from '../labs/virtual-players.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { press } from './moves.js';
import type { Page, Table } from './table.js';

const idleMs = 300_000;
const claimRetryMs = 3_000;

/** Keeps a student away from their phone for a while. */
function keepAway(table: Table, tab: VirtualTab, event: string, ms: number, onReturn?: () => void): void {
  table.note(`${tab.name} ${event} for ${ms} ms`);
  table.away.add(tab);
  table.room.clock.after(ms, () => {
    table.away.delete(tab);
    onReturn?.();
  });
}

function lock(table: Table, tab: VirtualTab, ms = table.pick([3_000, 8_000, 30_000, 60_000])): void {
  const losesLinks = ms > 10_000 && table.chance(0.5);
  table.room.lock(tab, losesLinks);
  keepAway(table, tab, losesLinks ? 'locks without links' : 'locks', ms, () => table.room.unlock(tab));
}

function stall(table: Table, tab: VirtualTab): void {
  const ms = table.pick([3_000, 5_500, 7_500, 12_000]);
  table.room.stall(tab, ms);
  keepAway(table, tab, 'stalls', ms);
}

function switchApp(table: Table, tab: VirtualTab): void {
  tab.setHidden(true);
  keepAway(table, tab, 'hides the page', table.pick([2_000, 20_000]), () => tab.setHidden(false));
}

function changeNetwork(table: Table, tab: VirtualTab): void {
  table.note(`${tab.name} loses every link`);
  table.room.dropLinks(tab);
  stall(table, tab);
}

function reload(table: Table, tab: VirtualTab): void {
  tab.close();
  keepAway(table, tab, 'reloads', table.pick([100, 1_000, 4_000]), () => tab.open());
}

function kill(table: Table, tab: VirtualTab): void {
  tab.kill();
  keepAway(table, tab, 'is killed', table.pick([1_000, 8_000, 40_000]), () => tab.open());
}

export function loseStorage(table: Table, tab: VirtualTab): void {
  const { host, clock, students } = table.room;
  // Otherwise this phone could hold the only copy of a result.
  if (table.away.size > 0 || table.pages.length < students.length) return;
  const seat = tab.id;
  table.note(`${tab.name} returns without storage`);
  table.away.add(tab);
  tab[table.pick(['close', 'kill'] as const)]();
  for (const spare of tab.spares.values()) spare.clearStorage();
  tab.clearStorage();
  const claim = (): void => {
    if (host.quorate.groups.list().some(({ members }) => members.includes(tab.id)))
      return void table.away.delete(tab);
    clock.after(claimRetryMs, claim);
    if (!tab.isOpen) return tab.open();
    const confirmer = table.pick([host, ...table.pages.map((page) => page.tab)]);
    const asked = confirmer.room.document?.groupWork?.claims?.find(({ node }) => node === tab.id);
    table.act(() =>
      asked ? confirmer.quorate.groups.answerClaim(asked, true) : tab.quorate.groups.claimSeat(seat),
    );
  };
  clock.after(claimRetryMs, claim);
}

function pauseClass(table: Table): void {
  const { host } = table.room;
  if (table.away.has(host)) return;
  const setPaused = (isPaused: boolean) => table.act(() => host.quorate.groups.setPaused(isPaused));
  setPaused(true);
  keepAway(table, host, 'pauses', table.pick([2_000, 20_000]), () => setPaused(false));
}

export function haveAccident(table: Table, victim?: VirtualTab): void {
  const tabs = table.pages.flatMap(({ tab }) => (table.away.has(tab) || tab !== (victim ?? tab) ? [] : tab));
  const accident = table.pick([
    lock,
    lock,
    lock,
    stall,
    stall,
    reload,
    reload,
    kill,
    switchApp,
    changeNetwork,
    loseStorage,
    pauseClass,
  ]);
  if (tabs.length > 0) accident(table, table.pick(tabs));
}

/** Locks every phone for five minutes. They are unlocked at different times. */
export function idle(table: Table): void {
  for (const tab of table.room.students) lock(table, tab, idleMs + table.pick([0, 2_000, 6_000, 25_000]));
}

async function expireTimer(control: ClusterControl, node: NodeId, timer: string): Promise<void> {
  await control.pause();
  await control.step({ node, fire: timer }).finally(() => control.resume());
}

/** Performs a random action of the cluster screen. */
export function makeWrongMove(table: Table, { tab, driver }: Page): void {
  const control = requireControl(driver.cluster);
  const { stage } = driver.context;
  const { voters, speed } = stage.status;
  if (voters.length === 0) return;
  const node = table.pick(voters);
  const other = table.pick(without(voters, node));
  const value = table.pick(['pizza', 'tea', 'bulgogi']);
  const timers = Object.keys(table.oracle.list('state', node).at(-1)?.timers ?? {});
  const strategy = table.pick(byzantineStrategies);
  const moves = driver.listMoves().filter((move) => table.room.findOwner(move.node) === tab);
  const addFaults = (kind: 'cut' | 'drop' | 'delay', peer: string) =>
    Promise.all(createBidirectionalFaults(kind, node, peer).map((fault) => control.faults.add(fault)));
  const common = {
    crash: () => control.crash(node),
    restart: () => control.restart(node),
    [`submit ${value}`]: () => submitValue(driver, node, value),
    [`submit ${value} here instead of`]: () => submitValue(driver, tab.id, value),
    isolate: () => addFaults('cut', '*'),
    heal: () => stage.setFaults([]),
    press: () => moves.length > 0 && press(table, table.pick(moves)),
  };
  const rare = {
    put: () => stage.beginSubmit(node, { op: 'put', path: '/lunch', value }),
    get: () => stage.beginSubmit(node, { op: 'get', path: '/lunch' }),
    [`cut ${other}`]: () => addFaults('cut', other),
    [`partition with ${other}`]: () =>
      stage.setFaults(createLinkCutFaults([node, other], without(voters, node, other))),
    drop: () => addFaults('drop', '*'),
    delay: () => addFaults('delay', '*'),
    skew: () =>
      stage.addFaults([
        createClockFault(table.pick(['crawl', 'slow', 'fast', 'back', 'ahead'] as const), node, speed),
      ]),
    'expire a timer': () => timers.length > 0 && expireTimer(control, node, table.pick(timers)),
    'restart the round': () => driver.restart(),
    pause: () => control.pause(),
    'change the speed': () => control.speed.set(table.pick([1 / 100, 1 / 5])),
    'transfer the leadership': () => control.transferLeadership(node),
    [`become ${strategy}`]: () => control.byzantine.add(tab.id, strategy),
    'remove the voter': () => voters.length > 3 && control.reconfigure(without(voters, node)),
  };
  const [name, action] = table.pick(Object.entries<() => unknown>(table.chance(0.6) ? common : rare));
  table.note(`${tab.name} tries: ${name} at ${node}`);
  table.disturbedAtMs = table.nowMs;
  table.act(action);
}
