import { describe, expect, test } from 'vitest';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import {
  getDeliveredMessages,
  getTabByIndex,
  tabsExcept,
  waitForAgreement,
  waitForDeliveries,
  waitForLeader,
} from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';

/*
 * End-to-end tests of typical classroom activities that do not need a real browser. They run whole tabs in
 * virtual time.
 */

describe('cluster operations in a room', () => {
  test('ZAB elects a new leader when the leader’s tab closes, and the reopened tab catches up', async () => {
    const sim = createSimulatedRoom(3, 2);
    const { tabs, host } = sim;
    await sim.waitFor(host.quorate.start({ protocol: 'zab' }));
    const leader = waitForLeader(sim, tabs);
    for (const [i, { quorate }] of tabs.entries())
      await sim.waitFor(quorate.submit({ op: 'put', path: `/class/${i}`, value: i }));
    const { epoch } = leader.quorate.status();
    leader.close();
    const others = tabsExcept(tabs, leader);
    const next = waitForLeader(sim, others);
    expect(next.quorate.status().epoch).toBeGreaterThan(epoch);
    await sim.waitFor(next.quorate.submit({ op: 'put', path: '/class/0', value: 'new' }));
    leader.open();
    sim.advanceUntil(() => leader.room.nodeHandle?.alive === true && leader.quorate.status().running);
    waitForAgreement(sim, tabs);
    expect(await sim.waitFor(leader.quorate.submit({ op: 'get', path: '/class/0' }))).toMatchObject({
      value: 'new',
    });
  });

  test('PBFT with four replicas keeps committing after the primary closes and a backup reloads', async () => {
    const sim = createSimulatedRoom(4, 10);
    const { tabs, host } = sim;
    await sim.waitFor(
      host.quorate.start({ protocol: 'pbft', options: { checkpointInterval: 4, window: 16 } }),
    );
    for (let i = 0; i < 8; i += 1)
      await sim.waitFor(sim.tab(i % 4).quorate.submit({ op: 'put', path: '/a', value: i }));
    const primary = waitForLeader(sim, tabs);
    const others = tabsExcept(tabs, primary);
    primary.close();
    const [first, second] = [getTabByIndex(others, 0), getTabByIndex(others, 1)];
    await sim.waitFor(first.quorate.submit({ op: 'put', path: '/a', value: 'after' }));
    second.close();
    second.open();
    sim.advanceUntil(() => second.room.nodeHandle?.alive === true && second.quorate.status().running);
    expect(await sim.waitFor(second.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({
      value: 'after',
    });
    expect(waitForLeader(sim, others)).not.toBe(primary);
    waitForAgreement(sim, others);
  });

  test('adds and removes faults individually, and rejects removing a fault twice', async () => {
    const sim = createSimulatedRoom(3, 11);
    const { tabs, host } = sim;
    const { faults } = host.quorate;
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    const leader = waitForLeader(sim, tabs);
    const cut = await sim.waitFor(faults.add({ kind: 'cut', from: leader.id, to: '*' }));
    const delay = await sim.waitFor(faults.add({ kind: 'delay', from: '*', to: '*', ms: 5 }));
    expect(delay).not.toBe(cut);
    waitForLeader(sim, tabsExcept(tabs, leader));
    await sim.waitFor(faults.remove(cut));
    waitForLeader(sim, tabs);
    await expect(sim.waitFor(faults.remove(cut))).rejects.toMatchObject({ code: 'bad-fault' });
  });

  test('Raft replaces a partitioned leader, which catches up after the faults are cleared', async () => {
    const sim = createSimulatedRoom(3, 3);
    const { tabs, host } = sim;
    await sim.waitFor(
      host.quorate.start({ protocol: 'raft', options: { preVote: true, checkQuorum: true } }),
    );
    const leader = waitForLeader(sim, tabs);
    const { epoch } = leader.quorate.status();
    await sim.waitFor(
      host.quorate.faults.set([
        { kind: 'cut', from: leader.id, to: '*' },
        { kind: 'cut', from: '*', to: leader.id },
      ]),
    );
    const next = waitForLeader(sim, tabsExcept(tabs, leader));
    expect(next.quorate.status().epoch).toBeGreaterThan(epoch);
    await sim.waitFor(next.quorate.submit({ op: 'put', path: '/c', value: 3 }));
    // CheckQuorum makes the old leader step down.
    sim.advanceUntil(() => leader.quorate.status().role !== 'leader');
    // The partition affects only the data plane. The control plane still uses the same link.
    expect(next.room.info().tabs.find(({ id }) => id === leader.id)).toMatchObject({
      link: 'direct',
      presence: 'here',
    });
    await sim.waitFor(host.quorate.clearFaults());
    waitForLeader(sim, tabs);
    waitForAgreement(sim, tabs);
    expect(await sim.waitFor(leader.quorate.submit({ op: 'get', path: '/c' }))).toMatchObject({ value: 3 });
  });

  test('no tab reports a leader after the leader has crashed, closed or been removed', async () => {
    const sim = createSimulatedRoom(4, 12);
    const { host, tabs } = sim;
    const voting = tabs.slice(1);
    const voters = voting.map(({ id }) => id);
    const named = (): readonly (string | null)[] =>
      sim.openTabs.map(({ quorate }) => quorate.status().leader).filter((leader) => leader !== null);
    for (const end of ['crash', 'close', 'remove'] as const) {
      await sim.waitFor(host.quorate.start({ protocol: 'raft', voters }));
      const leader = waitForLeader(sim, voting);
      sim.advanceUntil(() => host.quorate.status().leader === leader.id);
      const other = getTabByIndex(tabsExcept(voting, leader), 0);
      // Crash another voter so that no new leader can be elected.
      await sim.waitFor(host.quorate.crash(other.id));
      if (end === 'crash') await sim.waitFor(host.quorate.crash(leader.id));
      else if (end === 'close') leader.close();
      else await sim.waitFor(host.quorate.members.remove(leader.id));
      sim.advanceUntil(() => named().length === 0);
      await sim.waitFor(host.quorate.stop());
      if (end === 'close') leader.open();
      sim.advanceUntil(() => host.room.info().tabs.every(({ presence }) => presence === 'here'));
    }
  });

  test('transfers leadership to the node that the host chooses', async () => {
    const sim = createSimulatedRoom(3, 4);
    const { tabs, host } = sim;
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    const successor = getTabByIndex(tabsExcept(tabs, waitForLeader(sim, tabs)), 0);
    await sim.waitFor(host.quorate.transferLeadership(successor.id));
    sim.advanceUntil(() => waitForLeader(sim, tabs) === successor);
  });

  test("the host can transfer a group's leadership without being a member, but cannot take a member's vote", async () => {
    const sim = createSimulatedRoom(6, 21);
    const { host, tabs } = sim;
    const members = tabsExcept(tabs, host).toReversed();
    const ids = members.map(({ id }) => id);
    await startGroups(sim, [members]);
    host.quorate.groups.show(1);
    sim.advanceUntil(() => host.quorate.status().run !== null);
    await expect(sim.waitFor(host.quorate.reconfigure(ids.slice(0, 4)))).rejects.toMatchObject({
      code: 'unsupported',
    });
    sim.advanceUntil(() => host.quorate.status().leader !== null);
    const successor = ids.find((id) => id !== host.quorate.status().leader) ?? '';
    await sim.waitFor(host.quorate.transferLeadership(successor));
    // The host learns of the new leader from the voters' next summaries.
    sim.advanceUntil(() => host.quorate.status().leader === successor);
  });

  test('rejects unauthorised or invalid requests to reconfigure or to transfer leadership', async () => {
    const sim = createSimulatedRoom(3, 5);
    const { host } = sim;
    const guest = sim.tab(1);
    await sim.waitFor(host.quorate.start({ protocol: 'raft' }));
    const errorCodeOf = (call: Promise<unknown>): Promise<unknown> =>
      sim.waitFor(
        call.then(
          () => 'ok',
          (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
        ),
      );
    expect(await errorCodeOf(guest.quorate.transferLeadership(guest.id))).toBe('not-host');
    expect(await errorCodeOf(guest.quorate.reconfigure([guest.id]))).toBe('not-host');
    expect(await errorCodeOf(host.quorate.reconfigure(['nobody']))).toBe('unknown-node');
    expect(await errorCodeOf(host.quorate.transferLeadership('nobody'))).toBe('bad-voters');
    await sim.waitFor(host.quorate.stop());
    expect(await errorCodeOf(host.quorate.reconfigure([guest.id]))).toBe('not-running');
  });

  test('applies all concurrent changes by the host and a co-host', async () => {
    const sim = createSimulatedRoom(3, 6);
    const [ada, jun, mia] = [sim.host, sim.tab(1), sim.tab(2)];
    await sim.waitFor(ada.quorate.members.appoint(jun.id));
    sim.advanceUntil(() => jun.room.info().coHost);
    await sim.waitFor(
      Promise.all([
        ada.quorate.members.rename(mia.id, 'Mia A'),
        jun.quorate.members.rename(jun.id, 'Jun B'),
        ada.quorate.setStudentPermissions('nothing'),
        jun.quorate.members.rename(ada.id, 'Ada C'),
      ]),
    );
    const names = ['Ada C', 'Jun B', 'Mia A'].join();
    sim.advanceUntil(() =>
      sim.tabs.every(
        ({ room }) =>
          room
            .info()
            .tabs.map(({ name }) => name)
            .sort()
            .join() === names,
      ),
    );
    for (const { room } of sim.tabs)
      expect(room.info()).toMatchObject({ studentPermissions: 'nothing', rejectedUpdates: [] });
  });

  test('reliable broadcast delivers the messages of both partitions to all nodes after the network heals', async () => {
    const sim = createSimulatedRoom(5, 7);
    const { tabs, host } = sim;
    const voters = tabs.slice(0, 3).map(({ id }) => id);
    await sim.waitFor(host.quorate.start({ protocol: 'reliable', voters }));
    sim.advanceUntil(() => tabs.every(({ quorate }) => quorate.status().running));
    await sim.waitFor(sim.tab(4).quorate.broadcast('together'));
    waitForDeliveries(sim, tabs, ['together']);
    const [left, right] = [tabs.slice(0, 2), tabs.slice(2)];
    const cuts = left.flatMap(({ id: one }) =>
      right.flatMap(({ id: other }) => [
        { kind: 'cut', from: one, to: other } as const,
        { kind: 'cut', from: other, to: one } as const,
      ]),
    );
    await sim.waitFor(host.quorate.faults.set(cuts));
    await sim.waitFor(Promise.all(tabs.map(({ quorate }, i) => quorate.broadcast(`word ${i}`))));
    waitForDeliveries(sim, left, ['together', 'word 0', 'word 1']);
    waitForDeliveries(sim, right, ['together', 'word 2', 'word 3', 'word 4']);
    await sim.waitFor(host.quorate.faults.clear());
    waitForDeliveries(sim, tabs, ['together', 'word 0', 'word 1', 'word 2', 'word 3', 'word 4']);
  });

  test('a node that restarts during a broadcast run delivers the messages that it missed, without duplicates', async () => {
    const sim = createSimulatedRoom(3, 8);
    const { host, tabs } = sim;
    const back = sim.tab(2);
    await sim.waitFor(host.quorate.start({ protocol: 'reliable' }));
    await sim.waitFor(back.quorate.broadcast('before'));
    waitForDeliveries(sim, tabs, ['before']);
    await sim.waitFor(back.quorate.crash());
    await sim.waitFor(host.quorate.broadcast('meanwhile'));
    waitForDeliveries(sim, tabsExcept(tabs, back), ['before', 'meanwhile']);
    await sim.waitFor(back.quorate.restart());
    expect(await sim.waitFor(back.quorate.broadcast('after'))).toMatchObject({ originIncarnation: 2 });
    waitForDeliveries(sim, tabsExcept(tabs, back), ['after', 'before', 'meanwhile']);
    // "before" appears twice in the trace: once when it was delivered and once when the log was restored.
    sim.advanceUntil(() => getDeliveredMessages(back).join() === 'after,before,before,meanwhile');
  });

  test('ten partly connected tabs deliver all broadcasts despite losing the signaling server, a link and three tabs', async () => {
    const sim = createSimulatedRoom(10, 9, { maxFullMeshTabs: 4 });
    const { tabs, host, server, relay, network } = sim;
    const voting = tabs.slice(0, 3);
    const voters = voting.map(({ id }) => id);
    await sim.waitFor(host.quorate.start({ protocol: 'raft', voters }));
    // Every tab learns the leader, even without a direct link to it.
    sim.advanceUntil(() => tabs.every(({ quorate }) => voters.includes(quorate.status().leader ?? '')));
    const linksOf = ({ mesh }: (typeof tabs)[number]): number =>
      [...mesh.links().values()].filter(({ state }) => state === 'direct').length;
    sim.advanceUntil(() => tabs.slice(3).every((tab) => linksOf(tab) >= 4 && linksOf(tab) <= 6));

    server.stop();
    relay.isDown = true;
    const [one, other] = [sim.tab(1), sim.tab(2)];
    for (const connection of network.live)
      if (connection.owner === one.id && connection.remote?.owner === other.id)
        connection.fail('connection-error');
    sim.advanceUntil(() => one.mesh.links().get(other.id)?.state !== 'direct');
    sim.advanceUntil(() => one.mesh.links().get(other.id)?.state === 'direct');

    const follower = voting.findLast(({ id }) => id !== host.quorate.status().leader);
    const closed = tabs.filter((tab) => tab === follower || tab === tabs[8] || tab === tabs[9]);
    for (const tab of closed) tab.close();
    const left = sim.openTabs;
    const isHere = ({ presence }: { readonly presence: string }): boolean => presence === 'here';
    sim.advanceUntil(() => left.every(({ room }) => room.info().tabs.filter(isHere).length === left.length));
    await sim.waitFor(Promise.all(left.map(({ quorate }, i) => quorate.broadcast(`word ${i}`))));
    const words = left.map((_, i) => `word ${i}`);
    // A non-voter sees the deliveries in the voters' traces.
    const hasReceivedAll = ({ quorate }: (typeof tabs)[number]): boolean => {
      const previews = quorate.trace().flatMap((event) => (event.type === 'delivery' ? event.preview : []));
      return words.every((word) => previews.some((preview) => preview.includes(word)));
    };
    sim.advanceUntil(() => left.every(hasReceivedAll));
    // A remote command reaches a node even if the host has no link to it yet.
    const far = sim.tab(5);
    await sim.waitFor(host.quorate.crash(far.id));
    sim.advanceUntil(() =>
      left.every(({ room }) => room.info().tabs.find(({ id }) => id === far.id)?.nodeState === 'crashed'),
    );
  });
});
