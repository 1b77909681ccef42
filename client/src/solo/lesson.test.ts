import { describe, expect, test } from 'vitest';
import { agreed, delivered, haveAll, leaderOf, nth, without } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';

/*
 * End-to-end tests of typical classroom activities that do not need a real browser. They run whole tabs in
 * virtual time.
 */

describe('classroom scenarios', () => {
  test('ZAB elects a new leader when the leader’s tab closes, and the reopened tab catches up', async () => {
    const lesson = virtualClass(3, 2);
    const { tabs, host } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'zab' }));
    const leader = leaderOf(lesson, tabs);
    for (const [i, { quorate }] of tabs.entries())
      await lesson.answer(quorate.submit({ op: 'put', path: `/class/${i}`, value: i }));
    const { reign } = leader.quorate.status();
    leader.close();
    const others = without(tabs, leader);
    const next = leaderOf(lesson, others);
    expect(next.quorate.status().reign).toBeGreaterThan(reign);
    await lesson.answer(next.quorate.submit({ op: 'put', path: '/class/0', value: 'new' }));
    leader.open();
    lesson.until(() => leader.room.lab?.alive === true && leader.quorate.status().running);
    agreed(lesson, tabs);
    expect(await lesson.answer(leader.quorate.submit({ op: 'get', path: '/class/0' }))).toMatchObject({
      value: 'new',
    });
  });

  test('ZAB serves local reads at a partitioned non-voter, which is up to date again after a sync', async () => {
    const lesson = virtualClass(5, 4);
    const { tabs, host } = lesson;
    const voters = tabs.slice(0, 3).map(({ id }) => id);
    await lesson.answer(host.quorate.start({ protocol: 'zab', voters, options: { localReads: true } }));
    const { id, quorate } = lesson.tab(4);
    const put = (value: number) => host.quorate.submit({ op: 'put', path: '/a', value });
    const get = () => lesson.answer(quorate.submit({ op: 'get', path: '/a' }));
    await lesson.answer(put(1));
    expect(await get()).toMatchObject({ value: 1 });
    lesson.advance(1_000);
    await lesson.answer(
      host.quorate.faults.set([
        { kind: 'cut', from: id, to: '*' },
        { kind: 'cut', from: '*', to: id },
      ]),
    );
    await lesson.answer(put(2));
    expect(await get()).toMatchObject({ value: 1 });
    await lesson.answer(host.quorate.calm());
    await lesson.answer(quorate.submit({ op: 'sync', path: '/' }));
    expect(await get()).toMatchObject({ value: 2 });
  });

  test('PBFT with four replicas keeps committing after the primary closes and a backup reloads', async () => {
    const lesson = virtualClass(4, 10);
    const { tabs, host } = lesson;
    await lesson.answer(
      host.quorate.start({ protocol: 'pbft', options: { checkpointInterval: 4, window: 16 } }),
    );
    for (let i = 0; i < 8; i += 1)
      await lesson.answer(lesson.tab(i % 4).quorate.submit({ op: 'put', path: '/a', value: i }));
    const primary = leaderOf(lesson, tabs);
    const others = without(tabs, primary);
    primary.close();
    const [first, second] = [nth(others, 0), nth(others, 1)];
    await lesson.answer(first.quorate.submit({ op: 'put', path: '/a', value: 'after' }));
    second.close();
    second.open();
    lesson.until(() => second.room.lab?.alive === true && second.quorate.status().running);
    expect(await lesson.answer(second.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({
      value: 'after',
    });
    expect(leaderOf(lesson, others)).not.toBe(primary);
    agreed(lesson, others);
  });

  test('adds and removes faults individually, and rejects removing a fault twice', async () => {
    const lesson = virtualClass(3, 11);
    const { tabs, host } = lesson;
    const { faults } = host.quorate;
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    const leader = leaderOf(lesson, tabs);
    const cut = await lesson.answer(faults.add({ kind: 'cut', from: leader.id, to: '*' }));
    const delay = await lesson.answer(faults.add({ kind: 'delay', from: '*', to: '*', ms: 5 }));
    expect(delay).not.toBe(cut);
    leaderOf(lesson, without(tabs, leader));
    await lesson.answer(faults.remove(cut));
    leaderOf(lesson, tabs);
    await expect(lesson.answer(faults.remove(cut))).rejects.toMatchObject({ code: 'bad-fault' });
  });

  test('Raft replaces a partitioned leader, which catches up after the faults are cleared', async () => {
    const lesson = virtualClass(3, 3);
    const { tabs, host } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    const leader = leaderOf(lesson, tabs);
    const { reign } = leader.quorate.status();
    await lesson.answer(
      host.quorate.faults.set([
        { kind: 'cut', from: leader.id, to: '*' },
        { kind: 'cut', from: '*', to: leader.id },
      ]),
    );
    const next = leaderOf(lesson, without(tabs, leader));
    expect(next.quorate.status().reign).toBeGreaterThan(reign);
    await lesson.answer(next.quorate.submit({ op: 'put', path: '/c', value: 3 }));
    // CheckQuorum makes the old leader step down.
    lesson.until(() => leader.quorate.status().role !== 'leader');
    // The partition affects only the data plane. The control plane still uses the same link.
    expect(next.room.info().tabs.find(({ id }) => id === leader.id)).toMatchObject({
      link: 'direct',
      presence: 'here',
    });
    await lesson.answer(host.quorate.calm());
    leaderOf(lesson, tabs);
    agreed(lesson, tabs);
    expect(await lesson.answer(leader.quorate.submit({ op: 'get', path: '/c' }))).toMatchObject({ value: 3 });
  });

  test('no tab reports a leader after the leader has crashed, closed or been removed', async () => {
    const lesson = virtualClass(4, 12);
    const { host, tabs } = lesson;
    const voting = tabs.slice(1);
    const voters = voting.map(({ id }) => id);
    const named = (): readonly (string | null)[] =>
      lesson.open.map(({ quorate }) => quorate.status().leader).filter((leader) => leader !== null);
    for (const end of ['crash', 'close', 'remove'] as const) {
      await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
      const leader = leaderOf(lesson, voting);
      lesson.until(() => host.quorate.status().leader === leader.id);
      const other = nth(without(voting, leader), 0);
      // Crash another voter so that no new leader can be elected.
      await lesson.answer(host.quorate.crash(other.id));
      if (end === 'crash') await lesson.answer(host.quorate.crash(leader.id));
      else if (end === 'close') leader.close();
      else await lesson.answer(host.quorate.members.remove(leader.id));
      lesson.until(() => named().length === 0);
      await lesson.answer(host.quorate.stop());
      if (end === 'close') leader.open();
      lesson.until(() => host.room.info().tabs.every(({ presence }) => presence === 'here'));
    }
  });

  test('transfers leadership to the node that the host chooses', async () => {
    const lesson = virtualClass(3, 4);
    const { tabs, host } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    const heir = nth(without(tabs, leaderOf(lesson, tabs)), 0);
    await lesson.answer(host.quorate.transferLeadership(heir.id));
    lesson.until(() => leaderOf(lesson, tabs) === heir);
  });

  test('a host outside a group can reconfigure it before its first election and run an unsafe recovery on it', async () => {
    const lesson = virtualClass(6, 21);
    const { host, tabs } = lesson;
    const members = without(tabs, host).toReversed();
    const ids = members.map(({ id }) => id);
    const [run] = await lesson.answer(host.quorate.groups.split([ids]));
    await lesson.answer(host.quorate.reconfigure(ids.slice(0, 4), run));
    for (const tab of members.slice(2, 4)) tab.close();
    lesson.until(() => host.room.info().tabs.filter(({ presence }) => presence === 'here').length === 4);
    // The host learns of the new configuration from the voters' next summaries.
    lesson.until(() => host.quorate.status().voters.length === 4);
    await lesson.answer(host.quorate.salvage(run));
    const left = ids.slice(0, 2).toSorted().join();
    lesson.until(() => nth(members, 0).quorate.status().voters.toSorted().join() === left);
    // The recovered run starts from the previous run's disk, whose entries must not count as missing events.
    host.room.trace.look('run');
    lesson.until(() => (host.quorate.safety()?.reporters ?? 0) > 0);
    expect(host.quorate.safety()?.missing).toBe(0);
  });

  test('rejects reconfiguration and leadership transfer from a student, and invalid arguments from the host', async () => {
    const lesson = virtualClass(3, 5);
    const { host } = lesson;
    const guest = lesson.tab(1);
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    const codeOf = (call: Promise<unknown>): Promise<unknown> =>
      lesson.answer(
        call.then(
          () => 'ok',
          (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
        ),
      );
    expect(await codeOf(guest.quorate.transferLeadership(guest.id))).toBe('not-host');
    expect(await codeOf(guest.quorate.reconfigure([guest.id]))).toBe('not-host');
    expect(await codeOf(host.quorate.reconfigure(['nobody']))).toBe('unknown-node');
    expect(await codeOf(host.quorate.transferLeadership('nobody'))).toBe('bad-voters');
    await lesson.answer(host.quorate.stop());
    expect(await codeOf(host.quorate.reconfigure([guest.id]))).toBe('not-running');
  });

  test('applies all concurrent changes by the host and a co-host', async () => {
    const lesson = virtualClass(3, 6);
    const [ada, jun, mia] = [lesson.host, lesson.tab(1), lesson.tab(2)];
    await lesson.answer(ada.quorate.members.appoint(jun.id));
    lesson.until(() => jun.room.info().coHost);
    await lesson.answer(
      Promise.all([
        ada.quorate.members.rename(mia.id, 'Mia A'),
        jun.quorate.members.rename(jun.id, 'Jun B'),
        ada.quorate.permit('nothing'),
        jun.quorate.members.rename(ada.id, 'Ada C'),
      ]),
    );
    const names = ['Ada C', 'Jun B', 'Mia A'].join();
    lesson.until(() =>
      lesson.tabs.every(
        ({ room }) =>
          room
            .info()
            .tabs.map(({ name }) => name)
            .sort()
            .join() === names,
      ),
    );
    for (const { room } of lesson.tabs)
      expect(room.info()).toMatchObject({ students: 'nothing', refused: [] });
  });

  test('reliable broadcast delivers the messages of both partitions to all nodes after the network heals', async () => {
    const lesson = virtualClass(5, 7);
    const { tabs, host } = lesson;
    const voters = tabs.slice(0, 3).map(({ id }) => id);
    await lesson.answer(host.quorate.start({ protocol: 'reliable', voters }));
    lesson.until(() => tabs.every(({ quorate }) => quorate.status().running));
    await lesson.answer(lesson.tab(4).quorate.broadcast('together'));
    haveAll(lesson, tabs, ['together']);
    const [left, right] = [tabs.slice(0, 2), tabs.slice(2)];
    const cuts = left.flatMap(({ id: one }) =>
      right.flatMap(({ id: other }) => [
        { kind: 'cut', from: one, to: other } as const,
        { kind: 'cut', from: other, to: one } as const,
      ]),
    );
    await lesson.answer(host.quorate.faults.set(cuts));
    await lesson.answer(Promise.all(tabs.map(({ quorate }, i) => quorate.broadcast(`word ${i}`))));
    haveAll(lesson, left, ['together', 'word 0', 'word 1']);
    haveAll(lesson, right, ['together', 'word 2', 'word 3', 'word 4']);
    await lesson.answer(host.quorate.faults.clear());
    haveAll(lesson, tabs, ['together', 'word 0', 'word 1', 'word 2', 'word 3', 'word 4']);
  });

  test('a restarted node broadcasts with a new incarnation, receives missed messages and delivers no duplicates', async () => {
    const lesson = virtualClass(3, 8);
    const { host, tabs } = lesson;
    const back = lesson.tab(2);
    await lesson.answer(host.quorate.start({ protocol: 'reliable' }));
    await lesson.answer(back.quorate.broadcast('before'));
    haveAll(lesson, tabs, ['before']);
    await lesson.answer(back.quorate.crash());
    await lesson.answer(host.quorate.broadcast('meanwhile'));
    haveAll(lesson, without(tabs, back), ['before', 'meanwhile']);
    await lesson.answer(back.quorate.restart());
    expect(await lesson.answer(back.quorate.broadcast('after'))).toMatchObject({ incarnation: 2 });
    haveAll(lesson, without(tabs, back), ['after', 'before', 'meanwhile']);
    // "before" appears twice in the trace: once when it was delivered and once when the log was restored.
    lesson.until(() => delivered(back).join() === 'after,before,before,meanwhile');
  });

  test('a partial mesh of ten tabs delivers all broadcasts despite losing the server, a link and three tabs', async () => {
    const lesson = virtualClass(10, 9, { fullMeshMax: 4 });
    const { tabs, host, server, relay, network } = lesson;
    const voting = tabs.slice(0, 3);
    const voters = voting.map(({ id }) => id);
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
    // Every tab learns the leader, even without a direct link to it.
    lesson.until(() => tabs.every(({ quorate }) => voters.includes(quorate.status().leader ?? '')));
    const linksOf = ({ mesh }: (typeof tabs)[number]): number =>
      [...mesh.links().values()].filter(({ state }) => state === 'direct').length;
    lesson.until(() => tabs.slice(3).every((tab) => linksOf(tab) >= 4 && linksOf(tab) <= 6));

    server.stop();
    relay.gone = true;
    const [one, other] = [lesson.tab(1), lesson.tab(2)];
    for (const connection of network.live)
      if (connection.owner === one.id && connection.far?.owner === other.id)
        connection.fail('connection-error');
    lesson.until(() => one.mesh.links().get(other.id)?.state !== 'direct');
    lesson.until(() => one.mesh.links().get(other.id)?.state === 'direct');

    const follower = voting.findLast(({ id }) => id !== host.quorate.status().leader);
    const closed = tabs.filter((tab) => tab === follower || tab === tabs[8] || tab === tabs[9]);
    for (const tab of closed) tab.close();
    const left = lesson.open;
    const isHere = ({ presence }: { readonly presence: string }): boolean => presence === 'here';
    lesson.until(() => left.every(({ room }) => room.info().tabs.filter(isHere).length === left.length));
    await lesson.answer(Promise.all(left.map(({ quorate }, i) => quorate.broadcast(`word ${i}`))));
    const words = left.map((_, i) => `word ${i}`);
    // A non-voter sees the deliveries in the voters' traces.
    const hears = ({ quorate }: (typeof tabs)[number]): boolean => {
      const heard = quorate.trace().flatMap((event) => (event.type === 'delivery' ? event.preview : []));
      return words.every((word) => heard.some((preview) => preview.includes(word)));
    };
    lesson.until(() => left.every(hears));
    // A remote command reaches a node even if the host has no link to it yet.
    const far = lesson.tab(5);
    await lesson.answer(host.quorate.crash(far.id));
    lesson.until(() =>
      left.every(({ room }) => room.info().tabs.find(({ id }) => id === far.id)?.lab === 'crashed'),
    );
  });
});
