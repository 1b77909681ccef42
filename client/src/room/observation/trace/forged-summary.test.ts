import { emptyLogObservation } from '@quorate/protocols/core';
import { expect, test } from 'vitest';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

const invented = [...'abcdefghij'].map((letter) => letter.repeat(26));

test.each([
  ['pbft', [invented.slice(0, 4)]],
  ['raft', [[], ['constructor'], invented, invented.slice(0, 3), [invented[0], invented[0]]]],
] as const)('a forged summary cannot give a %s run impossible voters', async (protocol, forgedLists) => {
  const sim = createSimulatedRoom(4, 1);
  const { quorate, room } = sim.host;
  const node = sim.tab(3).id;
  await sim.waitFor(quorate.start({ protocol }));
  const { run, voters: initial } = quorate.status();
  for (const voters of forgedLists) {
    const observation = {
      ...emptyLogObservation,
      role: 'leader',
      leader: node,
      epoch: 2 ** 50,
      voters,
      detail: {},
    };
    const at = { incarnation: 1, seq: 1, count: 1, clock: 1, atMs: 1, wallMs: 1 };
    const event = { type: 'state', observation, timers: {}, node, run, instance: 'server', ...at };
    room.trace.receiveSummary(node, { type: 'summary', events: [event], faultCounts: {} });
    expect(quorate.status().nodes[node]?.observation.voters).toEqual(voters);
    expect(quorate.status().voters).toEqual(initial);
  }
});
