import { assert } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { labTimeoutMs, startRoomLab } from '../../testing/labs/room-lab.js';
import { getSolution } from '../../testing/labs/solutions.js';
import { returnWithoutStorage } from '../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../testing/simulated-room/simulated-room.js';

async function openRound(round: number) {
  const sim = createSimulatedRoom(5, 1, { isFast: true });
  await sim.waitFor(sim.host.quorate.groups.split(4));
  const [group] = await startRoomLab(sim, 'crash-raft');
  assert(group !== undefined, 'the room has no group');
  const wait = <Result>(call: Promise<Result>) => sim.waitFor(call, labTimeoutMs);
  const listStudents = () => sim.tabs.slice(1).map(({ id }) => id);
  const returnWithNewKeys = async (players: readonly string[]): Promise<void> => {
    for (const player of players) await returnWithoutStorage(sim, group.tabOf(player));
    await wait(group.gather(listStudents()));
  };
  await wait(group.driverOf().open(round));
  await wait(group.gather());
  return { sim, group, wait, listStudents, returnWithNewKeys };
}

test('a group moves on when all have pressed Next round, one of them with a new key', async () => {
  const { group, wait, listStudents, returnWithNewKeys } = await openRound(1);
  const { facts } = await wait(group.playRound(getSolution('crash-raft', 1)));
  await returnWithNewKeys([String(facts['oldLeader'])]);
  expect(group.driverOf().readiness.awaited.toSorted()).toEqual(listStudents().sort());
  await wait(group.markReady(listStudents()));
  await wait(group.until(() => group.progress.round === 2));
  expect(group.driverOf().store.read().members).toEqual(listStudents());
});

test('every page names the nodes whose disks are gone, and a new run includes their owners', async () => {
  const { group, wait, returnWithNewKeys } = await openRound(5);
  await wait(group.driverOf().start());
  const { players } = await wait(group.untilGoal('closeAll'));
  await group.close(...players);
  await returnWithNewKeys(players.slice(2));
  expect(group.driverOf().listReplaced()).toEqual(players.slice(2));
  await wait(group.driverOf().restart());
  await wait(getSolution('crash-raft', 5)(group));
  expect(await wait(group.untilResult())).toMatchObject({ isSolved: true, players: { length: 4 } });
});

test('a table whose browsers all forget everything keeps its seats, round and verdicts', async () => {
  const { sim, group, wait, listStudents, returnWithNewKeys } = await openRound(2);
  const { verdicts } = await wait(group.playRound(getSolution('crash-raft', 2)));
  await wait(group.driverOf().open(5));
  for (let time = 0; time < 2; time += 1) {
    await wait(group.sleep(2_000));
    await group.close(...listStudents());
    await returnWithNewKeys(listStudents());
  }
  expect(sim.host.quorate.groups.list()).toMatchObject([{ members: listStudents() }]);
  expect(group.progress).toMatchObject({ round: 5, verdicts });
  expect(await wait(group.playRound(getSolution('crash-raft', 5)))).toMatchObject({ isSolved: true });
});

test('a group that continues without an absent member does not wait for them again', async () => {
  const { group, wait } = await openRound(3);
  const { facts } = await wait(group.playRound(getSolution('crash-raft', 3)));
  await wait(group.markReady(group.driverOf().listPresent()));
  await wait(group.sleep(1_000));
  await wait(group.driverOf().proceed());
  expect(group.progress).toMatchObject({ round: 4, absent: facts['down'] });
  await wait(group.driverOf().restart());
  expect(group.progress.phase).toBe('setUp');
  await wait(group.gather());
  await wait(group.untilGoal('split'));
  await wait(group.driverOf().restart());
  expect(group.progress.players).toHaveLength(4);
  expect(group.progress.absent).toEqual([]);
});

test('a group does not wait for a member who has pressed Leave', async () => {
  const { sim, group, wait } = await openRound(1);
  await wait(group.playRound(getSolution('crash-raft', 1)));
  await wait(group.gather());
  const leaver = sim.tab(4);
  leaver.room.leave();
  await wait(group.sleep(500));
  leaver.close();
  await wait(group.sleep(1_000));
  await wait(group.markReady(group.driverOf().listPresent()));
  await wait(group.sleep(1_000));
  expect(group.progress.round).toBe(2);
});
