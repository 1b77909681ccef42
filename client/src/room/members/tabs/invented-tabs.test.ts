import { expect, test } from 'vitest';
import { createSigner, createTabRecord, signBroadcast } from '../../../../testing/room/fixtures.js';
import { ForgingRelay, imitateRecord } from '../../../../testing/simulated-room/forging-relay.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';

const namesAt = ({ quorate }: VirtualTab): string[] => quorate.room().tabs.map(({ name }) => name);

function openRoom() {
  const sim = createSimulatedRoom(3, 1, { isFast: true, names: ['host', 'ada', 'eve'] });
  sim.advance(1_000);
  return { sim, host: sim.host, eve: sim.tab(2), relay: new ForgingRelay(sim.tab(2)) };
}

test.each(['borrowed', 'altered'])(
  'tabs that are invented with %s tickets are neither listed nor present',
  (kind) => {
    const { sim, host, eve, relay } = openRoom();
    host.room.setServer('offline');
    const { ticket: own, policy } = eve.room.admission;
    const invented = Array.from({ length: 20 }, createSigner);
    relay.send({ type: 'tab', tab: imitateRecord(eve, { links: invented.map(({ node }) => node) }) });
    for (const { node, publicKey } of invented) {
      const ticket = kind === 'borrowed' ? own : { ...own, nodeId: node };
      const tab = createTabRecord(node, { publicKey, ticket, links: [eve.id] });
      const signed = signBroadcast(policy.code, publicKey, { type: 'tab', tab }, { origin: node });
      relay.gossip(signed);
      relay.sync(signed);
    }
    sim.advance(100);
    expect(namesAt(host)).toEqual(['host', 'ada', 'eve']);
    expect(host.room.reachability.tabCount).toBe(3);
  },
);

test('a tab cannot take a name by claiming an earlier admission', () => {
  const { sim, host, eve, relay } = openRoom();
  const tab = imitateRecord(eve, { ticket: { ...eve.room.admission.ticket, name: 'ada', admittedMs: 0 } });
  relay.send({ type: 'tab', tab });
  relay.gossip(relay.sign(eve.id, { type: 'tab', tab }));
  sim.advance(100);
  expect(namesAt(host)).toEqual(['host', 'ada', 'eve']);
});

test('a late joiner lists closed tabs, even if the only open tab has reloaded since', () => {
  const { sim, host } = openRoom();
  for (const tab of sim.tabs.toReversed()) tab.close();
  host.open();
  sim.advance(1_000);
  const projector = sim.openWatcher();
  sim.advance(1_000);
  expect(namesAt(projector)).toEqual(['host', 'ada', 'eve', projector.name]);
});

test('a late joiner still lists a closed tab after the host removes another tab', async () => {
  const { sim, host, eve } = openRoom();
  sim.tab(1).close();
  sim.advance(15_000);
  const projector = sim.openWatcher();
  sim.advance(5_000);
  await sim.waitFor(host.quorate.members.remove(eve.id));
  sim.advance(15_000);
  expect(namesAt(projector)).toEqual(['host', 'ada', projector.name]);
});
