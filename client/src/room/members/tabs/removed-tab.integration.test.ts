import { expect, test } from 'vitest';
import { getLatestMessageCounts } from '../../../../testing/room/message-counts.js';
import {
  createSimulatedRoom,
  type SimulatedRoom,
} from '../../../../testing/simulated-room/simulated-room.js';

/** Starts a run in which the first `count` tabs vote, and one more does not. */
async function start(protocol: string, count: number): Promise<SimulatedRoom> {
  const sim = createSimulatedRoom(count + 1, 1);
  const voters = sim.tabs.slice(0, count).map(({ id }) => id);
  await sim.waitFor(sim.host.quorate.start({ protocol, voters }));
  return sim;
}

test('a message from a removed tab is left out of the message tally until the tab is readmitted', async () => {
  const sim = await start('raft', 3);
  const { quorate } = sim.host;
  const eve = sim.tab(3);
  const tally = () => Object.fromEntries(getLatestMessageCounts(quorate.status().nodes)?.tally ?? []);
  await sim.waitFor(quorate.broadcast('pizza'));
  await sim.waitFor(eve.quorate.broadcast('broccoli'));
  sim.advance(1_000);
  expect(tally()).toEqual({ pizza: 1, broccoli: 1 });
  await sim.waitFor(quorate.members.remove(eve.id));
  sim.advance(1_000);
  expect(tally()).toEqual({ pizza: 1 });
  await sim.waitFor(quorate.members.readmit(eve.id));
  sim.advance(1_000);
  expect(tally()).toEqual({ pizza: 1, broccoli: 1 });
});

test('the state that a voter has reported is discarded when it is removed from the room', async () => {
  const sim = await start('raft', 3);
  const { quorate } = sim.host;
  const { id } = sim.tab(2);
  sim.advanceUntil(() => id in quorate.status().nodes);
  await sim.waitFor(quorate.members.remove(id));
  sim.advance(1_000);
  expect(quorate.status().nodes).not.toHaveProperty(id);
});

test('the poll answers of a removed tab stop counting, before and after the result is revealed', async () => {
  const sim = createSimulatedRoom(4, 1);
  const { quorate } = sim.host;
  const [ada, eve, mal] = [sim.tab(1), sim.tab(2), sim.tab(3)];
  await sim.waitFor(quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'broccoli'] }));
  sim.advance(1_000);
  for (const tab of [ada, eve, mal]) await sim.waitFor(tab.quorate.polls.answer(tab === ada ? 0 : 1));
  await sim.waitFor(quorate.polls.discuss());
  await sim.waitFor(quorate.members.remove(eve.id));
  expect(quorate.room().poll?.counts).toEqual({ first: [1, 1], last: [1, 1] });
  await sim.waitFor(quorate.polls.reveal(0));
  await sim.waitFor(quorate.members.remove(mal.id));
  sim.advance(1_000);
  expect(ada.quorate.room().poll).toMatchObject({
    correctChoice: 0,
    counts: { first: [1, 0], last: [1, 0] },
  });
});
