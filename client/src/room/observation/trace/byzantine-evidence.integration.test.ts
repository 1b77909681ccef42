import { byzantineStrategies } from '@quorate/runtime/faults';
import { describe, expect, test } from 'vitest';
import { waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';

/** Returns the Byzantine strategies that are active on this tab's own node. */
function activeStrategies({ id, room }: VirtualTab): readonly string[] {
  return room
    .info()
    .byzantineNodes.flatMap(({ node, strategy, ended }) => (node === id && !ended ? [strategy] : []));
}

test('a late joiner receives evidence of equivocation without subscribing to the run’s trace', async () => {
  const sim = createSimulatedRoom(6, 31);
  const { host, tabs } = sim;
  const [always, late] = [sim.tab(4), sim.tab(5)];
  late.close();
  await sim.waitFor(host.quorate.start({ protocol: 'pbft', voters: tabs.slice(0, 4).map(({ id }) => id) }));
  const { id: byzantineNode } = waitForLeader(sim, tabs.slice(0, 4));
  await sim.waitFor(host.quorate.byzantine.add(byzantineNode, 'equivocating'));
  const proved = ({ quorate }: VirtualTab) =>
    quorate.evidence().map(({ sender, slot }) => `${sender} ${slot}`);
  for (let value = 0; value < 3; value += 1)
    await sim.waitFor(always.quorate.submit({ op: 'put', path: '/a', value }));
  sim.advanceUntil(() => proved(always).length > 0);
  // The evidence must survive the departure of the node that found it.
  for (const { foundBy } of always.quorate.evidence().filter((entry) => entry.kind === 'signed'))
    tabs.find(({ id, isOpen }) => id === foundBy && isOpen)?.close();
  sim.advance(5_000);
  late.open();
  sim.advance(5_000);
  expect(proved(late).toSorted()).toEqual(proved(always).toSorted());
});

describe('removing a Byzantine behaviour', () => {
  test('a behaviour removed by a co-host stays removed after the host who added it reloads', async () => {
    const sim = createSimulatedRoom(5, 31);
    const { host } = sim;
    const [jun, one, other] = [sim.tab(1), sim.tab(2), sim.tab(3)];
    await sim.waitFor(host.quorate.start({ protocol: 'pbft' }));
    await sim.waitFor(host.quorate.members.appoint(jun.id));
    sim.advanceUntil(() => jun.room.info().coHost);
    await sim.waitFor(host.quorate.byzantine.add(one.id, 'colluding'));
    await sim.waitFor(host.quorate.byzantine.add(other.id, 'colluding'));
    await sim.waitFor(jun.quorate.byzantine.remove(one.id));
    expect(activeStrategies(one)).toEqual([]);
    host.close();
    host.open();
    sim.advanceUntil(() => host.mesh.links().get(one.id)?.state === 'direct');
    sim.advance(5_000);
    expect([activeStrategies(one), activeStrategies(other)]).toEqual([[], ['colluding']]);
    // The host also learns of the removal.
    expect(host.room.info().byzantineNodes.map(({ node }) => node)).toEqual([other.id]);
  });

  test('a removed behaviour that had been made public does not return when another one is added', async () => {
    const sim = createSimulatedRoom(4, 3);
    const { quorate } = sim.host;
    await sim.waitFor(quorate.start({ protocol: 'pbft' }));
    await sim.waitFor(quorate.pause());
    for (const strategy of byzantineStrategies) {
      const setStrategy = async (byzantineNode: string): Promise<void> => {
        await quorate.byzantine.remove(byzantineNode);
        await quorate.byzantine.add(byzantineNode, strategy);
        await quorate.reveal(byzantineNode);
      };
      await sim.waitFor(Promise.all(quorate.status().voters.map(setStrategy)));
      for (const tab of sim.tabs) expect(activeStrategies(tab)).toEqual([strategy]);
    }
  });
});
