import { expect, test } from 'vitest';
import { listGroupTabs, startGroups } from '../../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { threeLogs } from '../../../../testing/simulated-room/situations.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { openTable } from '../../../../testing/table-fuzzer/open-table.js';
import { promisify } from '../../api/async-commands.js';

const emptyDisk = { emptyDisk: true };

function getLogLength({ quorate }: VirtualTab, node: string): number | undefined {
  return quorate.status().nodes[node]?.observation.lastIndex;
}

test('a lost disk stays lost and announced through a reload, and until the next run', async () => {
  const { room, ada, bo, cy, put } = await openTable(2, 'raft', true);
  await room.waitFor(ada.quorate.start({ situation: threeLogs }));
  room.advanceUntil(() => bo.quorate.room().situation !== undefined && (getLogLength(ada, bo.id) ?? 0) > 0);
  const spare = ada.quorate.status().voters.find((id) => id !== ada.id && id !== bo.id) ?? '';
  const lost = [bo.id, spare].sort();
  for (const node of lost) await room.waitFor(ada.quorate.restart(node, emptyDisk));
  room.advanceUntil(() => lost.every((node) => getLogLength(ada, node) === 0));

  bo.close();
  bo.open();
  await room.advanceWithPromises(10_000);
  expect(getLogLength(bo, bo.id)).toBe(0);
  expect(bo.quorate.safety()?.lostDisks).toEqual(lost);

  // A second reload must not erase what the node has stored since.
  await room.waitFor(ada.quorate.resume());
  await put(bo, 'tea');
  await room.waitFor(ada.quorate.pause());
  await room.advanceWithPromises(2_000);
  const length = getLogLength(bo, bo.id);
  expect(length).toBeGreaterThan(0);
  bo.close();
  bo.open();
  await room.advanceWithPromises(10_000);
  expect(getLogLength(bo, bo.id)).toBe(length);

  bo.close();
  cy.open();
  await room.advanceWithPromises(5_000);
  cy.quorate.safety();
  await room.advanceWithPromises(2_000);
  expect(cy.quorate.safety()?.lostDisks).toEqual(lost);

  await room.waitFor(ada.quorate.groups.restart());
  room.advanceUntil(() => ada.quorate.safety()?.lostDisks.length === 0);
});

test('no table can erase another table’s disk, and the teacher learns of a table’s own', async () => {
  const sim = createSimulatedRoom(7, 1, { isFast: true });
  await startGroups(sim, 3);
  const [[one, mate] = [], [other] = []] = listGroupTabs(sim);
  if (one === undefined || mate === undefined || other === undefined) return expect.fail('too few tabs');
  await expect(sim.waitFor(other.quorate.restart(one.id, emptyDisk))).rejects.toThrow();
  // A modified page skips its own check.
  const command = { type: 'node', action: 'restartWithEmptyDisk' } as const;
  await expect(
    sim.waitFor(promisify((done) => other.room.commands.send(one.id, command, done))),
  ).rejects.toMatchObject({ code: 'not-host' });
  expect(one.room.presence.roster.get(one.id)?.diskLosses).toBeUndefined();

  await sim.waitFor(mate.quorate.restart(one.id, emptyDisk));
  const count = () => sim.host.quorate.groups.list().map(({ report }) => report?.run?.lostDisks?.count);
  sim.advanceUntil(() => count().includes(1));
  expect(count()).toEqual([1, undefined]);
});

test('a student needs the same permission as for a restart', async () => {
  const sim = createSimulatedRoom(3, 1, { isFast: true });
  const [host, student] = [sim.host, sim.tab(1)];
  await sim.waitFor(host.quorate.start({ protocol: 'reliable' }));
  sim.advanceUntil(() => student.quorate.status().running);
  await expect(sim.waitFor(student.quorate.restart(host.id, emptyDisk))).rejects.toMatchObject({
    code: 'not-host',
  });
  await sim.waitFor(student.quorate.restart(undefined, emptyDisk));
  sim.advanceUntil(() => host.quorate.safety()?.lostDisks.includes(student.id) === true);
});
