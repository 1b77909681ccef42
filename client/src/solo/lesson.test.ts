import { describe, expect, test } from 'vitest';
import { agreed, delivered, haveAll, leaderOf, nth, without } from './testing/lesson.js';
import { virtualClass } from './virtual-class.js';

/* What a class does in a lesson, with whole tabs in virtual time: what no real page is needed for. */

describe('a lesson', () => {
  test('ZAB: when the leader is closed whoever knows most leads the next epoch; reopened, it gets what it has missed', async () => {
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

  test('ZAB: a tab without a vote answers its own reads, also while it is cut off, and is up to date after a sync', async () => {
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

  test('four agree under PBFT, and go on when the primary is closed and another is loaded anew', async () => {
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

  test('faults are added and removed one by one', async () => {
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

  test('an isolated leader is replaced, and calm heals it', async () => {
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
    // CheckQuorum: it finds that it leads nobody.
    lesson.until(() => leader.quorate.status().role !== 'leader');
    // The cut is the lab's: the room goes on over the same link.
    expect(next.room.info().tabs.find(({ id }) => id === leader.id)).toMatchObject({
      link: 'direct',
      presence: 'here',
    });
    await lesson.answer(host.quorate.calm());
    leaderOf(lesson, tabs);
    agreed(lesson, tabs);
    expect(await lesson.answer(leader.quorate.submit({ op: 'get', path: '/c' }))).toMatchObject({ value: 3 });
  });

  test('a leader that has crashed, was closed or removed is named by nobody', async () => {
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
      // Without a majority nobody takes its place.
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

  test('leadership goes to the tab that the host names', async () => {
    const lesson = virtualClass(3, 4);
    const { tabs, host } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    const heir = nth(without(tabs, leaderOf(lesson, tabs)), 0);
    await lesson.answer(host.quorate.transferLeadership(heir.id));
    lesson.until(() => leaderOf(lesson, tabs) === heir);
  });

  test('a host that is in no group changes its voters before anybody leads it, and salvages it', async () => {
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
    // It goes on from the disk of another run, of which nothing is to be told here.
    host.room.trace.look('run');
    lesson.until(() => (host.quorate.safety()?.reporters ?? 0) > 0);
    expect(host.quorate.safety()?.missing).toBe(0);
  });

  test('who is not the host changes neither voters nor leader, and the host is told what it has written wrong', async () => {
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

  test('host and co-host change the room at the same time, and nothing is lost', async () => {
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

  test('reliable broadcast: what two sides have said apart, all have once the cut has healed', async () => {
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

  test('a restarted node broadcasts as a new incarnation, gets what it missed, and delivers nothing again', async () => {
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
    // Once when it delivered it, and once more as what its log still held.
    lesson.until(() => delivered(back).join() === 'after,before,before,meanwhile');
  });

  test('ten tabs: all that is said reaches everybody, over few links, without the server, over a lost link and closed tabs', async () => {
    const lesson = virtualClass(10, 9, { fullMeshMax: 4 });
    const { tabs, host, server, relay, network } = lesson;
    const voting = tabs.slice(0, 3);
    const voters = voting.map(({ id }) => id);
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters }));
    // A voter leads, and everybody sees it, linked to the leader or not.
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
    // A node without a vote hears it from the trace of those that have one.
    const hears = ({ quorate }: (typeof tabs)[number]): boolean => {
      const heard = quorate.trace().flatMap((event) => (event.type === 'delivery' ? event.preview : []));
      return words.every((word) => heard.some((preview) => preview.includes(word)));
    };
    lesson.until(() => left.every(hears));
    // The host's order reaches a node to which it may have no link.
    const far = lesson.tab(5);
    await lesson.answer(host.quorate.crash(far.id));
    lesson.until(() =>
      left.every(({ room }) => room.info().tabs.find(({ id }) => id === far.id)?.lab === 'crashed'),
    );
  });
});
