import type { NodeId } from '@quorate/protocols/core';
import type { LabMove } from '../../src/activities/lab/lab.js';
import { labSpeed } from '../../src/activities/lab/round-parts.js';
import { requireControl } from '../../src/cluster/cluster.js';
import { createLinkCutFaults } from '../../src/cluster/state/faults/partition-faults.js';
import { submitValue } from '../labs/virtual-players.js';
import type { Move } from './round-model.js';
import type { Table } from './table.js';

export function press(table: Table, { name, node, play }: LabMove): void {
  table.note(`${node} presses ${name}`);
  table.oracle.add(table.oracle.attempt.run, node, { type: 'pressed', move: name });
  table.act(play);
}

export function playMove(table: Table, move: Move): void {
  if ('waitMs' in move) return;
  table.note(`the group plays ${JSON.stringify(move)}`);
  if ('verdict' in move) return table.act(() => table.pages[0]?.driver.complete(move));
  if ('submit' in move) {
    const page = table.findPage(move.at);
    return page && submitValue(page.driver, move.at, move.submit);
  }
  if (!('press' in move)) return arrange(table, move.down ?? [], move.cut ?? [], move.slowed);
  const offered = table.pages.flatMap(({ tab, driver }) =>
    driver
      .listMoves()
      .filter(
        ({ name, node }) =>
          name === move.press && node === (move.at ?? node) && table.room.findOwner(node) === tab,
      ),
  );
  if (offered.length > 0) press(table, table.pick(offered));
}

/** Reopens the tabs that the group has closed on purpose. */
export function reopenTabs({ room, away }: Table, except: readonly NodeId[] = []): void {
  for (const tab of room.students) if (!away.has(tab) && !except.includes(tab.id)) tab.open();
}

function arrange(table: Table, down: readonly NodeId[], cut: readonly NodeId[], slowed?: NodeId): void {
  const { oracle } = table;
  const cluster = table.pages.find(({ tab }) => !down.includes(tab.id))?.driver.cluster;
  if (cluster !== undefined) {
    const [control, { paused, speed }] = [requireControl(cluster), cluster.readStatus()];
    const kept = cluster.faults
      .peek()
      .flatMap(({ fault }) => (fault.kind === 'clock' && fault.node === slowed ? fault : []));
    if (cut.length + cluster.faults.peek().length > 0)
      table.act(() => control.faults.set([...kept, ...createLinkCutFaults(cut, ['*'])]));
    if (paused) table.act(() => control.resume());
    if (speed !== labSpeed) table.act(() => control.speed.set(labSpeed));
  }
  for (const { tab } of table.pages)
    if (oracle.list('byzantine', tab.id).at(-1)?.isActive)
      table.act(() => tab.quorate.byzantine.remove(tab.id));
  for (const node of oracle.servers) {
    const page = table.findPage(node);
    if (page === undefined || oracle.isDown(node) === down.includes(node)) continue;
    const { tab } = page;
    const mayClose = tab.spares.size === 0 && !table.away.has(tab);
    const way = !down.includes(node)
      ? 'restart'
      : mayClose
        ? table.pick(['crash', 'close', 'kill'] as const)
        : 'crash';
    table.note(`${way} ${node}`);
    if (way === 'close' || way === 'kill') tab[way]();
    else table.act(() => tab.quorate[way](node));
  }
  reopenTabs(table, down);
}
