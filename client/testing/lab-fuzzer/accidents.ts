import type { NodeId } from '@quorate/protocols/core';
import { byzantineStrategies } from '@quorate/runtime/faults';
import { without } from '../../src/activities/stage/nodes.js';
import { type ClusterControl, requireControl } from '../../src/cluster/cluster.js';
import { createBidirectionalFaults, createClockFault } from '../../src/cluster/state/faults/node-faults.js';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import { submitValue } from '../labs/virtual-players.js';
import { pursueSeat } from '../simulated-room/groups.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';
import { press } from './moves.js';
import { type Network, network, type Page, type Table } from './table.js';

const idleMs = 300_000;
const claimRetryMs = 3_000;

/** Keeps a person away from their phone, or the network disturbed, for a while. */
function keepAway(
  table: Table,
  tab: VirtualTab | Network,
  event: string,
  ms: number,
  onReturn?: () => void,
): void {
  table.note(`${tab.name} ${event} for ${ms} ms`);
  table.away.add(tab);
  table.room.clock.after(ms, () => {
    table.away.delete(tab);
    onReturn?.();
  });
}

function lock(table: Table, tab: VirtualTab, ms = table.pick([3_000, 8_000, 30_000, 60_000])): void {
  const losesLinks = ms > 10_000 && table.chance(0.5);
  // Some phones keep running for long enough to report that the page is hidden.
  tab.setHidden(true);
  if (table.chance(0.5)) table.room.lock(tab, losesLinks);
  else table.room.clock.after(1_000, () => table.room.lock(tab, losesLinks));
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

function leaveWifi(table: Table, tab: VirtualTab): void {
  const ms = table.pick([20_000, 50_000]);
  table.room.disconnect(tab, ms);
  keepAway(table, tab, 'is offline', ms);
}

function partition(table: Table, tab: VirtualTab): void {
  const { room } = table;
  if (table.away.has(network)) return;
  const side = [tab, table.pick(room.students)];
  room.partition(side);
  const event = `separates ${side.map(({ name }) => name)}`;
  keepAway(table, network, event, table.pick([5_000, 40_000]), () => room.partition([]));
}

function restartServer(table: Table): void {
  if (table.away.has(network)) return;
  table.room.setServerUp(false);
  keepAway(table, network, 'has no server', table.pick([1_000, 20_000]), () => table.room.setServerUp(true));
}

function reload(table: Table, tab: VirtualTab): void {
  tab.close();
  keepAway(table, tab, 'reloads', table.pick([100, 1_000, 4_000]), () => tab.open());
}

function kill(table: Table, tab: VirtualTab, ms = table.pick([1_000, 8_000, 40_000])): void {
  tab.kill();
  keepAway(table, tab, 'is killed', ms, () => tab.open());
}

/** Returns whether a result could be on one phone alone. */
function mayHoldOnlyCopy({ away, pages, room }: Table): boolean {
  return away.size > 0 || pages.length < room.students.length;
}

function goHome(table: Table, tab: VirtualTab): void {
  const { students, teacher, disks } = table.room;
  if (students.length <= 2 || mayHoldOnlyCopy(table)) return;
  const remover = table.chance(0.5) ? teacher : undefined;
  table.note(`${tab.name} goes home${remover ? ' and is removed' : ''}`);
  table.disturbedAtMs = table.nowMs;
  tab[table.pick(['close', 'kill'] as const)]();
  students.splice(students.indexOf(tab), 1);
  for (const { id } of [tab, ...tab.spares.values()]) disks.erase(id);
  table.act(() => remover?.quorate.members.remove(tab.id));
}

export function loseStorage(table: Table, tab: VirtualTab): void {
  if (mayHoldOnlyCopy(table)) return;
  // Nobody could admit the only member of a study group, who would have to start a new cluster.
  if (table.room.teacher === undefined && table.pages.length < 2) return;
  const seat = tab.id;
  table.note(`${tab.name} returns without storage`);
  tab[table.pick(['close', 'kill'] as const)]();
  for (const spare of tab.spares.values()) spare.clearStorage();
  tab.clearStorage();
  takeSeat(table, tab, seat);
}

export function arriveLate(table: Table): void {
  const tab = table.room.latecomers.pop();
  if (tab === undefined) return;
  table.note(`${tab.name} arrives`);
  table.room.students.push(tab);
  takeSeat(table, tab, null);
}

/** Opens a newcomer's tab, and claims an absent member's seat or a new one. */
function takeSeat(table: Table, tab: VirtualTab, seat: NodeId | null): void {
  const { teacher, clock } = table.room;
  table.away.add(tab);
  const claim = (): void => {
    if (tab.isOpen && tab.quorate.status().group !== null) return void table.away.delete(tab);
    clock.after(claimRetryMs, claim);
    if (!tab.isOpen) return tab.open();
    const confirmers = [...(teacher?.isOpen ? [teacher] : []), ...table.pages.map((page) => page.tab)];
    if (confirmers.length === 0) return;
    const confirmer = table.pick(confirmers);
    const isFriend = teacher === undefined && seat === null;
    table.act(() => (isFriend ? tab.quorate.groups.claimSeat(null) : pursueSeat(tab, confirmer, seat)));
  };
  clock.after(claimRetryMs, claim);
}

function pauseClass(table: Table): void {
  const { teacher } = table.room;
  if (teacher === undefined || table.away.has(teacher)) return;
  table.act(() => teacher.quorate.groups.setPaused(true));
  keepAway(table, teacher, 'pauses', table.pick([2_000, 20_000]));
}

/** Presses Resume if the teacher's own screen offers it, which it does again if the tab closed during a press. */
export function resumeClass(table: Table): void {
  const { teacher } = table.room;
  if (teacher === undefined || table.away.has(teacher)) return;
  if (teacher.room.document?.groupWork?.assignment?.paused)
    table.act(() => teacher.quorate.groups.setPaused(false));
}

function closeTeacherTab(table: Table): void {
  const { teacher } = table.room;
  if (teacher === undefined || table.away.has(teacher)) return;
  teacher[table.pick(['close', 'kill'] as const)]();
  keepAway(table, teacher, 'closes the tab', table.pick([2_000, 90_000]), () => teacher.open());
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
    goHome,
    pauseClass,
    closeTeacherTab,
    leaveWifi,
    partition,
    restartServer,
  ]);
  if (tabs.length > 0) accident(table, table.pick(tabs));
}

/** Locks every phone for five minutes. They are unlocked at different times, and some have discarded the page. */
export function idle(table: Table): void {
  for (const tab of table.room.students) {
    const ms = idleMs + table.pick([0, 2_000, 6_000, 25_000]);
    if (tab.isOpen && table.chance(0.2)) kill(table, tab, ms);
    else lock(table, tab, ms);
  }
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
    control.faults.replace([], createBidirectionalFaults(kind, node, peer));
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
