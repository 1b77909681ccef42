import { encodeValue } from '@quorate/protocols/encoding';
import { afterEach, expect, test, vi } from 'vitest';
import { ForgingRelay, imitateRecord } from '../../../../testing/simulated-room/forging-relay.js';
import { createSimulatedRoom, SimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { ControlPlane } from '../control-plane/control-plane.js';
import { type ControlMessage, encodeControlMessage } from '../control-plane/messages.js';
import { TunnelRouter } from './tunnel-router.js';

type RoutedPacket = Extract<ControlMessage, { type: 'tunnel' }>;

afterEach(() => vi.restoreAllMocks());

const areLinked = (one: VirtualTab, other: VirtualTab): boolean => one.mesh.links().has(other.id);
const submit = (sim: SimulatedRoom, tab: VirtualTab) => sim.waitFor(tab.quorate.broadcast(tab.name));

/** Starts a run in a room that is not a full mesh. The host is a voter, and `client` has no link to it. */
async function startRoom(protocol = 'raft', voterCount = 1) {
  const sim = createSimulatedRoom(10, 1, { maxFullMeshTabs: 3, isFast: true });
  const { host } = sim;
  sim.advance(20_000);
  await sim.waitFor(host.quorate.speed.set(1 / 4));
  await sim.waitFor(
    host.quorate.start({ protocol, voters: sim.tabs.slice(0, voterCount).map(({ id }) => id) }),
  );
  sim.advanceUntil(() => sim.tabs.every(({ quorate }) => quorate.status().leader !== null));
  const client =
    sim.tabs.slice(voterCount).find((tab) => !areLinked(tab, host)) ?? expect.fail('all are linked');
  const requests = sim.tabs.map(({ mesh }) => {
    const linked = new Set(mesh.links().keys());
    return { linked, calls: vi.spyOn(mesh, 'want').mock.calls };
  });
  /** Counts the requests for new links since the run started, other than the overlay's own. */
  const countNewLinks = (): number =>
    requests.flatMap(({ linked, calls }) =>
      calls.filter(([peer, owner]) => !linked.has(peer) && !owner.startsWith('room')),
    ).length;
  return { sim, host, client, countNewLinks };
}

/** Replaces each tunnel packet that arrives from a forwarder with the packets that `change` returns. */
function interfere(change: (message: RoutedPacket, forwarder: string) => readonly RoutedPacket[]): void {
  const { receive } = TunnelRouter.prototype;
  vi.spyOn(TunnelRouter.prototype, 'receive').mockImplementation(function (
    this: TunnelRouter,
    from,
    message,
  ) {
    for (const each of from === message.route[0] ? [message] : change(message, from))
      receive.call(this, from, each);
  });
}

test.each(['raft', 'pbft'])('the whole class submits to %s at once without a new link', async (protocol) => {
  const { sim, countNewLinks } = await startRoom(protocol, 4);
  const results = await sim.waitFor(
    Promise.all(sim.tabs.map(({ quorate, name }) => quorate.broadcast(name))),
  );
  expect(results).toHaveLength(sim.tabs.length);
  expect(countNewLinks()).toBe(0);
});

test('a client’s first request succeeds although the leader has just fallen asleep', async () => {
  const { sim, host } = await startRoom('raft', 3);
  const leader = sim.tabs.find(({ id }) => id === host.quorate.status().leader) ?? expect.fail();
  leader.freeze();
  const requests = sim.tabs.slice(3).map(({ quorate, name }) => quorate.broadcast(name));
  expect(await sim.waitFor(Promise.all(requests), 30_000)).toHaveLength(7);
});

test('every tab learns the answer count of a poll without new links or broadcasts from students', async () => {
  const { sim, host, client, countNewLinks } = await startRoom();
  const students = sim.tabs.slice(1);
  const broadcasts = vi.spyOn(ControlPlane.prototype, 'broadcast').mock.calls;
  await sim.waitFor(host.quorate.polls.open({ topic: 'lesson', about: ['step'], choices: ['a', 'b'] }));
  sim.advanceUntil(() => students.every(({ quorate }) => quorate.room().poll !== null));
  await sim.waitFor(Promise.all(students.map(({ quorate }) => quorate.polls.answer(1))));
  sim.advanceUntil(() => client.quorate.room().poll?.answered === students.length);
  expect(host.quorate.room().poll?.counts?.last).toEqual([0, students.length]);
  expect(countNewLinks()).toBe(0);
  expect(broadcasts.filter(([sent]) => sent.type === 'tab' && sent.tab.id !== host.id)).toEqual([]);
});

test('an idle room opens no link, and only the voters of the current run broadcast', async () => {
  const { sim, host } = await startRoom('raft', 4);
  await sim.waitFor(host.quorate.stop());
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [host.id] }));
  sim.advance(30_000);
  const { length } = sim.network.connections;
  const { mock } = vi.spyOn(ControlPlane.prototype, 'broadcast');
  sim.advance(60_000);
  expect(new Set(mock.contexts).size).toBe(1);
  expect(sim.network.connections).toHaveLength(length);
});

test('a tunnel moves to another route when its forwarder drops packets', async () => {
  const { sim, client, countNewLinks } = await startRoom();
  await submit(sim, client);
  let attacker: string | undefined;
  interfere((message, forwarder) => {
    attacker ??= forwarder;
    return forwarder === attacker ? [] : [message];
  });
  await submit(sim, client);
  expect(attacker).toBeDefined();
  expect(countNewLinks()).toBe(0);
});

test('a client falls back to a direct link when every forwarding tab corrupts its encrypted packets', async () => {
  const { sim, host, client } = await startRoom();
  await submit(sim, client);
  const forwarded: string[] = [];
  interfere(({ packet, ...message }) => {
    forwarded.push(new TextDecoder().decode(packet));
    return [{ ...message, packet: packet.map((byte, i) => (i === packet.length - 20 ? byte + 1 : byte)) }];
  });
  const { commitIndex } = host.quorate.status();
  await sim.waitFor(client.quorate.broadcast('bulgogi'));
  expect(areLinked(client, host)).toBe(true);
  sim.advanceUntil(() => host.quorate.status().commitIndex > commitIndex);
  expect(forwarded).not.toEqual([]);
  expect(forwarded.join()).not.toContain('bulgogi');
});

test('a poll answer arrives although no tab forwards packets', async () => {
  const { sim, host, client } = await startRoom();
  interfere(() => []);
  await sim.waitFor(host.quorate.polls.open({ topic: 'lesson', about: ['step'], choices: ['a', 'b'] }));
  sim.advanceUntil(() => client.quorate.room().poll !== null);
  await sim.waitFor(client.quorate.polls.answer(1));
  expect(host.quorate.room().poll?.counts?.last).toEqual([0, 1]);
});

test('a client treats a voter as down after a real crash, but not after a forged crash report', async () => {
  const { sim, host, client } = await startRoom();
  await submit(sim, client);
  const setPeerUp = vi.spyOn(
    client.room.nodeHandle?.settings ?? expect.fail('there is no node'),
    'setPeerUp',
  );
  const relay = new ForgingRelay(sim.tabs.find((tab) => areLinked(tab, client)) ?? expect.fail());
  relay.sync(relay.sign(host.id, { type: 'tab', tab: imitateRecord(host, { nodeState: 'crashed' }) }));
  sim.advance(500);
  expect(setPeerUp).not.toHaveBeenCalledWith(host.id, false);
  await sim.waitFor(host.quorate.crash());
  sim.advanceUntil(() => setPeerUp.mock.calls.some(([peer, isUp]) => peer === host.id && !isUp));
});

test('a client does not request a link to a voter that sleeps or reloads', async () => {
  const { sim, host, client } = await startRoom();
  await submit(sim, client);
  const want = vi.spyOn(client.mesh, 'want');
  host.freeze();
  sim.clock.after(25_000, () => host.thaw());
  await submit(sim, client);
  host.close();
  host.open();
  await submit(sim, client);
  expect(want).not.toHaveBeenCalledWith(host.id, 'tunnel');
});

test('a request sent through a tunnel waits while the network is partitioned or the run is paused', async () => {
  const { sim, host, client } = await startRoom();
  await submit(sim, client);
  await sim.waitFor(host.quorate.faults.add({ kind: 'cut', from: client.id, to: host.id }));
  sim.advanceUntil(() => client.room.run?.faults.length === 1);
  const result = client.quorate.broadcast('pizza');
  await expect(sim.waitFor(result, 3_000)).rejects.toThrow('did not settle');
  await sim.waitFor(host.quorate.pause());
  await sim.waitFor(host.quorate.faults.clear());
  await expect(sim.waitFor(result, 3_000)).rejects.toThrow('did not settle');
  await sim.waitFor(host.quorate.resume());
  await sim.waitFor(result);
});

test('a client soon replaces its tunnel to a crashed voter whose page has reloaded', async () => {
  const { sim, host, client } = await startRoom();
  await submit(sim, client);
  await sim.waitFor(host.quorate.crash());
  sim.advance(1_000);
  host.close();
  host.open();
  await sim.waitFor(client.quorate.broadcast('pizza'), 20_000);
});

test.each(['tunnel', 'link'])(
  'an idle client notices within 2 s that a voter has reloaded and has a new %s',
  async (way) => {
    const { sim, host, client } = await startRoom();
    await submit(sim, client);
    const { mock } = vi.spyOn(client.room.nodeHandle?.settings ?? expect.fail(), 'setPeerUp');
    host.close();
    host.open();
    if (way === 'link') host.mesh.want(client.id, 'test');
    else sim.network.isCut = (...ends) => ends.includes(host.id) && ends.includes(client.id);
    sim.advance(2_000);
    expect(mock.calls.flatMap(([peer, isUp]) => (peer === host.id ? isUp : []))).toEqual([false, true]);
  },
);

test('clients keep reaching the voters when the room shrinks below the size that needs tunnels', async () => {
  const sim = createSimulatedRoom(13, 1, { isFast: true });
  sim.advance(20_000);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'raft', voters: [sim.host.id] }));
  sim.advanceUntil(() => sim.tabs.every(({ quorate }) => quorate.status().leader !== null));
  await sim.waitFor(Promise.all(sim.tabs.map(({ quorate }) => quorate.broadcast('pizza'))));
  for (const tab of sim.tabs.slice(10)) tab.close();
  sim.advance(2_000);
  const requests = sim.tabs.slice(0, 10).map(({ quorate }) => quorate.broadcast('tea'));
  expect(await sim.waitFor(Promise.all(requests), 3_000)).toHaveLength(10);
});

test.each(['forged', 'replayed'])('%s packets neither close a tunnel nor change its route', async (kind) => {
  const { sim, host, client } = await startRoom();
  const seen: RoutedPacket[] = [];
  interfere((message) => {
    seen.push(message);
    return [message];
  });
  await submit(sim, client);
  sim.advance(500);
  const recorded = seen.splice(0).filter(({ route }) => route[0] === client.id);
  const forwarders = recorded.at(-1)?.route ?? expect.fail();
  const eve = sim.tabs.find((tab) => areLinked(tab, host) && !forwarders.includes(tab.id)) ?? expect.fail();
  const forged = ['probe', 'request-offer'].map((kind) =>
    Uint8Array.of(0, ...encodeValue([1, { kind, session: 'forged', initiatorSession: null }])),
  );
  const setPeerUp = vi.spyOn(host.room.nodeHandle?.settings ?? expect.fail(), 'setPeerUp');
  const route = [client.id, eve.id, host.id];
  const sent = vi.spyOn(ControlPlane.prototype, 'send').mock.calls;
  const result = client.quorate.broadcast('pizza');
  for (let ms = 0; ms < 500; ms += 5) {
    for (const packet of kind === 'forged' ? forged : recorded.map(({ packet }) => packet))
      eve.mesh.send(host.id, 'control', encodeControlMessage({ type: 'tunnel', route, packet }));
    sim.advance(5);
  }
  await sim.waitFor(result, 1_000);
  expect(setPeerUp).not.toHaveBeenCalledWith(client.id, false);
  expect(sent.filter(([to, { type }]) => to === eve.id && type === 'tunnel')).toEqual([]);
});

test('a client does not hold on to a link that the overlay no longer needs', async () => {
  const sim = new SimulatedRoom(13, 1, { isFast: true });
  for (const tab of sim.tabs) {
    tab.open();
    sim.advance(500);
  }
  await sim.waitFor(
    sim.host.quorate.start({ protocol: 'raft', voters: sim.tabs.slice(0, 5).map(({ id }) => id) }),
  );
  const clients = sim.tabs.slice(5);
  const submitAll = () =>
    sim.waitFor(Promise.all(clients.map(({ quorate, name }) => quorate.broadcast(name))));
  await submitAll();
  sim.advance(60_000);
  expect(Math.max(...clients.map(({ mesh }) => mesh.links().size))).toBeLessThanOrEqual(6);
  expect(await submitAll()).toHaveLength(clients.length);
});
