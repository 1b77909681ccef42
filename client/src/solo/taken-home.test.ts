import { expect, test } from 'vitest';
import { reduce } from '../views/model/reduce.js';
import { emptyView } from '../views/model/state.js';
import { takeHome, writeHome } from './take-home.js';
import { HomeError, idOf, readHome, type TakenHome } from './taken-home.js';
import { classFromHome, type VirtualClass, virtualClass } from './virtual-class.js';

/** What a tab's node has come to, by the tab's name. */
function statesOf(lesson: VirtualClass): readonly unknown[] {
  return lesson.tabs
    .map(({ id, quorate }) => {
      const { role, reign, leader, lastIndex, commitIndex, appliedIndex } = quorate.status();
      return [id, role, reign, leader, lastIndex, commitIndex, appliedIndex];
    })
    .sort();
}

async function takenFrom(lesson: VirtualClass, seat = 1): Promise<TakenHome> {
  await lesson.answer(lesson.host.quorate.pause());
  let taken: TakenHome | null = null;
  lesson.until(() => {
    const nameOf = (node: string): string => `at home ${lesson.tabs.findIndex(({ id }) => id === node)}`;
    taken = takeHome(lesson.tab(seat).room, nameOf)?.home ?? null;
    return taken !== null;
  });
  // As a file that was saved.
  return readHome(writeHome(taken ?? expect.fail()));
}

test.each(['raft', 'zab', 'multi-paxos', 'pbft'])(
  'a run of %s that stands still under load goes on at home, with all that was acknowledged',
  async (protocol) => {
    const lesson = virtualClass(5, 7);
    const { quorate } = lesson.host;
    const voters = lesson.tabs.slice(0, protocol === 'pbft' ? 4 : 5).map(({ id }) => id);
    await lesson.answer(quorate.start({ protocol, voters }));
    const acknowledged: string[] = [];
    for (let i = 0; i < 60; i += 1) {
      const path = `/word-${i}`;
      const asked = lesson.tab(i % 5).quorate.submit({ op: 'put', path, value: i });
      asked.then(
        ({ ok }) => ok && acknowledged.push(path),
        () => undefined,
      );
      lesson.advance(40);
    }
    // Much is under way when all stands still.
    for (const { quorate: each } of lesson.tabs)
      for (let i = 0; i < 20; i += 1)
        each.submit({ op: 'put', path: '/late', value: i }).catch(() => undefined);
    lesson.advance(4);
    const home = classFromHome(await takenFrom(lesson), 2);
    home.advance(1_000);
    expect(statesOf(home)).toEqual(statesOf(lesson));
    expect(home.host.name).toBe('at home 1');
    await home.answer(home.host.quorate.resume());
    expect(acknowledged.length).toBeGreaterThan(5);
    for (const path of acknowledged)
      expect(await home.answer(home.tab(3).quorate.submit({ op: 'get', path }))).toMatchObject({ ok: true });
    const { rules } = home.host.quorate.safety() ?? expect.fail();
    expect(rules.filter(({ verdict }) => verdict === 'broken')).toEqual([]);
  },
);

test('a crashed node is crashed at home, and comes back with its disk; a closed tab stays away', async () => {
  const lesson = virtualClass(5, 1);
  const { quorate } = lesson.host;
  await lesson.answer(quorate.start({ protocol: 'raft', voters: lesson.tabs.map(({ id }) => id) }));
  await lesson.answer(quorate.broadcast('pizza'));
  await lesson.answer(quorate.crash(lesson.tab(3).id));
  lesson.tab(4).close();
  lesson.advance(2_000);
  const home = classFromHome(await takenFrom(lesson, 0), 2);
  const crashed = home.tabs.find(({ id }) => id === lesson.tab(3).id) ?? expect.fail();
  expect(home.tabs.length).toBe(4);
  expect(home.host.quorate.room().tabs).toEqual(
    expect.arrayContaining([
      expect.objectContaining({ id: crashed.id, presence: 'here', lab: 'crashed' }),
      expect.objectContaining({ id: lesson.tab(4).id, name: 'at home 4', presence: 'crashed' }),
    ]),
  );
  await home.answer(home.host.quorate.resume());
  await home.answer(home.host.quorate.restart(crashed.id));
  home.until(() => crashed.quorate.status().commitIndex === home.host.quorate.status().commitIndex);
});

test('a room that is ended without a pause is taken home, also by who asks only when others have gone', async () => {
  const lesson = virtualClass(4, 2);
  const [host, gone, slow] = [lesson.host, lesson.tab(1), lesson.tab(3)];
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.submit({ op: 'put', path: '/lunch', value: 'pizza' }));
  await lesson.answer(host.quorate.endRoom());
  lesson.advance(2_000);
  gone.close();
  lesson.advance(20_000);
  const { run } = slow.room.trace.images.stills.at(-1) ?? expect.fail();
  const taken = () => takeHome(slow.room, (id) => id.slice(0, 8), { run })?.home;
  lesson.until(() => taken()?.nodes.every(({ was }) => was === 'here') === true);
  const home = classFromHome(readHome(writeHome(taken() ?? expect.fail())), 2);
  expect(home.tabs).toHaveLength(4);
  await home.answer(home.host.quorate.resume());
  expect(await home.answer(home.host.quorate.submit({ op: 'get', path: '/lunch' }))).toMatchObject({
    value: 'pizza',
  });
});

test('earlier times that all stood still are there, too, as all was then', async () => {
  const lesson = virtualClass(3, 4);
  const { host } = lesson;
  await lesson.answer(host.quorate.start({ protocol: 'raft' }));
  await lesson.answer(host.quorate.broadcast('first'));
  await takenFrom(lesson, 0);
  const before = statesOf(lesson);
  await lesson.answer(host.quorate.resume());
  await lesson.answer(host.quorate.broadcast('second'));
  await lesson.answer(host.quorate.crash(lesson.tab(2).id));
  await takenFrom(lesson, 0);
  const [first] = host.room.trace.images.stills;
  const home = takeHome(host.room, (node) => node.slice(0, 4), { run: first?.run ?? expect.fail() });
  const there = classFromHome(home?.home ?? expect.fail(), 1);
  there.advance(1_000);
  expect(statesOf(there)).toEqual(before);
  expect(JSON.stringify(there.host.quorate.trace())).toMatch(/first(?!.*second)/s);
});

test('what was saved and is no run, or another version’s, is refused in words', async () => {
  const lesson = virtualClass(3, 1);
  await lesson.answer(lesson.host.quorate.start({ protocol: 'raft' }));
  lesson.advance(2_000);
  const taken = await takenFrom(lesson);
  expect(taken.nodes.map(idOf)).toContain(lesson.host.id);
  const saved = writeHome(taken);
  // One that has told nonsense takes nobody else's class.
  const [first, second, ...others] = taken.nodes;
  const held = new Uint8Array(9);
  const nodes = [first ?? expect.fail(), { ...(second ?? expect.fail()), held }, ...others];
  const spoilt = readHome(writeHome({ ...taken, nodes }));
  expect(spoilt.nodes.map(({ was }) => was)).toEqual(['here', 'closed', 'here']);
  expect(classFromHome(spoilt, 1).tabs.length).toBe(2);
  for (const bad of [new Uint8Array(), saved.slice(0, 900), saved.map((byte) => byte ^ 1)])
    expect(() => readHome(bad)).toThrow(HomeError);
  expect(() => readHome(writeHome({ ...taken, nodes: [] }))).toThrow('damaged');
});

test('messages that were under way are seen at home, and one can be lost; so is who led before', async () => {
  const lesson = virtualClass(3, 1);
  const { quorate } = lesson.host;
  lesson.host.room.trace.look('run');
  await lesson.answer(quorate.start({ protocol: 'raft' }));
  const viewOf = ({ host }: VirtualClass, untilMs = Number.POSITIVE_INFINITY) => {
    const events = host.quorate.trace().filter(({ wallMs }) => wallMs <= untilMs);
    const { run } = host.quorate.status();
    return reduce(emptyView(run), { run, events, nowMs: host.room.page.wallMs(), isOneClock: true });
  };
  const waiting = (of: VirtualClass) =>
    [...viewOf(of).flights.values()].filter(({ end }) => end === 'waiting');
  lesson.until(() => viewOf(lesson).story.moments.some(({ kind }) => kind === 'leads'));
  await lesson.answer(quorate.pace.set(1 / 20));
  lesson.advance(2_000);
  const ledMs = viewOf(lesson).story.moments.find(({ kind }) => kind === 'leads')?.seenMs ?? expect.fail();
  lesson.until(() => waiting(lesson).length > 0);
  const home = classFromHome(await takenFrom(lesson, 0), 2);
  home.host.room.trace.look('run');
  home.advance(1_000);
  const ids = (of: VirtualClass) => new Set(waiting(of).map(({ id }) => id));
  expect(ids(home)).toEqual(ids(lesson));
  const [first = expect.fail()] = waiting(home);
  await home.answer(home.host.quorate.step({ node: first.to, lose: first.id }));
  home.until(() => !ids(home).has(first.id));
  const roles = [...viewOf(home, ledMs).nodes.values()].map(({ observation }) => observation?.role);
  expect(roles.sort()).toEqual(['follower', 'follower', 'leader']);
});
