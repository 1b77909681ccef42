import { readFileSync } from 'node:fs';
import { runnableProtocols } from '@quorate/shared/facts';
import { describe, expect, test } from 'vitest';
import type { CommandResult, QuorateApi } from '../api/types.js';
import { Queue } from '../views/model/queue.js';
import { leaderOf, without } from './testing/lesson.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

type Held = { readonly path: string; readonly token: number; unlock(): Promise<CommandResult> };
/** As docs/api.md has them. */
type Recipes = {
  lock(parent: string, name: string): Promise<Held>;
  barrier(parent: string, count: number): Promise<void>;
  join(group: string, name: string, told: (paths: readonly string[]) => void): Promise<never>;
};

const page = readFileSync(new URL('../../../docs/api.md', import.meta.url), 'utf8');
const [, code = ''] = /^```js\n([\s\S]*?)^```/m.exec(page) ?? [];

/** The recipes as somebody has pasted them into this tab's console. */
function pastedInto({ quorate }: VirtualTab): Recipes {
  const paste = new Function('quorate', `${code}\nreturn { lock, barrier, join };`) as (
    quorate: QuorateApi,
  ) => Recipes;
  return paste(quorate);
}

/** Lets time pass, and scripts go on, until it is so. */
async function until(lesson: VirtualClass, isSo: () => boolean, mostMs = 120_000): Promise<void> {
  for (let waited = 0; !isSo(); waited += 10) {
    if (waited >= mostMs) throw new Error(`it did not come to it within ${mostMs} ms`);
    lesson.advance(10);
    for (let turn = 0; turn < 32; turn += 1) await undefined;
  }
}

/** Waits until there are so many entries right below a path. */
async function untilThere(lesson: VirtualClass, path: string, count: number): Promise<void> {
  for (;;) {
    const found = await lesson.answer(lesson.host.quorate.submit({ op: 'list', path }));
    if ('paths' in found && found.paths.length >= count) return;
    lesson.advance(10);
  }
}

async function classOf(protocol: string, seed: number): Promise<VirtualClass> {
  const lesson = virtualClass(4, seed);
  await lesson.answer(lesson.host.quorate.start({ protocol }));
  return lesson;
}

/** Raft's client and PBFT's are two; the other protocols share the first, and run in the full tests. */
const protocols = process.env['QUORATE_FULL'] === '1' ? runnableProtocols('log') : ['raft', 'pbft'];

describe.each(protocols)('under %s', (protocol) => {
  test('a lock has one holder at a time, in the order of asking, and is free once its holder is closed, who led', async () => {
    const lesson = await classOf(protocol, 1);
    const { tabs } = lesson;
    const leader = leaderOf(lesson, tabs);
    const held: { readonly tab: VirtualTab; readonly token: number }[] = [];
    const take = async (tab: VirtualTab): Promise<void> => {
      const { token, unlock } = await pastedInto(tab).lock('/lock', tab.id);
      held.push({ tab, token });
      if (tab !== leader) await unlock();
    };
    const others = without(tabs, leader);
    for (const [at, tab] of [leader, ...others].entries()) {
      void take(tab);
      await untilThere(lesson, '/lock', at + 1);
    }
    expect(held.map(({ tab }) => tab)).toEqual([leader]);
    leader.close();
    await until(lesson, () => held.length === tabs.length);
    expect(held.map(({ tab }) => tab)).toEqual([leader, ...others]);
    expect(held).toEqual(held.toSorted((a, b) => a.token - b.token));
  });

  test('nobody passes a barrier before all have come, and then everybody does', async () => {
    const lesson = await classOf(protocol, 2);
    const passed: VirtualTab[] = [];
    const [last, ...first] = lesson.tabs;
    const come = async (tab: VirtualTab | undefined): Promise<void> => {
      if (tab === undefined) return;
      await pastedInto(tab).barrier('/barrier', 4);
      passed.push(tab);
    };
    for (const tab of first) void come(tab);
    await untilThere(lesson, '/barrier', 3);
    expect(passed).toEqual([]);
    void come(last);
    await until(lesson, () => passed.length === 4);
  });

  test('members of a group are told who they are, and a tab that was away that it is none any more', async () => {
    const lesson = await classOf(protocol, 3);
    const told = new Map<string, readonly string[]>();
    const lost: string[] = [];
    for (const tab of lesson.tabs)
      pastedInto(tab)
        .join('/members', tab.id, (paths) => told.set(tab.id, paths))
        .catch((error: Error) => lost.push(`${tab.id} ${error.message}`));
    const allHave = (count: number, tabs: readonly VirtualTab[]) => (): boolean =>
      tabs.every(({ id }) => told.get(id)?.length === count);
    await until(lesson, allHave(4, lesson.tabs));
    const away = lesson.tab(3);
    const others = without(lesson.tabs, away);
    await lesson.answer(away.quorate.crash());
    await until(lesson, allHave(3, others));
    expect(lost).toEqual([`${away.id} /members: this tab was away`]);
  });

  test('the chalk goes to the next one when its holder closes the tab, and when it is passed on', async () => {
    const lesson = await classOf(protocol, 5);
    const tabs = [lesson.tab(1), lesson.tab(2), lesson.tab(3)] as const;
    const [first, second, third] = tabs.map(({ quorate }) => new Queue(quorate, '/chalk'));
    const labels = { [tabs[0].id]: 'first', [tabs[1].id]: 'second', [tabs[2].id]: 'third' };
    const names = (queue: Queue | undefined) =>
      queue?.places.value?.map(({ owner }) => labels[owner]).join(' ');
    for (const [i, queue] of [first, second, third].entries()) {
      const joined = queue?.join(lesson.tab(i + 1));
      await until(lesson, () => queue?.places.value != null);
      await joined;
    }
    await until(lesson, () => names(second) === 'first second third');
    tabs[0].close();
    await until(lesson, () => names(third) === 'second third');
    expect(second?.own.value?.number).toBeGreaterThan(first?.own.value?.number ?? 0);
    const left = second?.leave();
    await until(lesson, () => names(third) === 'third' && second?.own.value === null);
    await left;
  });

  test('whoever freezes with the chalk believes in it when it thaws: the higher number is right, and soon it knows what it has lost', async () => {
    const lesson = await classOf(protocol, 6);
    const [frozen, next] = [lesson.tab(2), lesson.tab(3)];
    const [old, heir] = [new Queue(frozen.quorate, '/chalk'), new Queue(next.quorate, '/chalk')];
    for (const [queue, tab] of [
      [old, frozen],
      [heir, next],
    ] as const) {
      const joined = queue.join(tab);
      await until(lesson, () => queue.places.value !== null);
      await joined;
    }
    const hasIt = ({ own, places }: Queue): boolean =>
      own.value !== null && places.value?.[0]?.path === own.value.path;
    expect([old, heir].map(hasIt)).toEqual([true, false]);
    frozen.freeze();
    await until(lesson, () => hasIt(heir));
    lesson.advance(20_000);
    frozen.thaw();
    expect([old, heir].map(hasIt)).toEqual([true, true]);
    const number = old.own.value?.number ?? Number.NaN;
    expect(heir.own.value?.number).toBeGreaterThan(number);
    await until(lesson, () => old.own.value === null, 1_000);
    expect(old.lost.value).toEqual({ number, run: frozen.quorate.status().run });
    expect(hasIt(heir)).toBe(true);
  });
});

test('who holds a lock and watches its entry is told after a freeze that another has it, with a higher token', async () => {
  const lesson = await classOf('raft', 7);
  const [frozen, next] = [lesson.tab(2), lesson.tab(3)];
  const old = await lesson.answer(pastedInto(frozen).lock('/lock', 'old'));
  const told: (number | null)[] = [];
  await lesson.answer(frozen.quorate.watch(old.path, ({ index }) => told.push(index)));
  frozen.freeze();
  const held = await lesson.answer(pastedInto(next).lock('/lock', 'next'));
  expect(held.token).toBeGreaterThan(old.token);
  frozen.thaw();
  await until(lesson, () => told.length > 0, 1_000);
  expect(told).toEqual([null]);
});

test('who waits for a lock does not get it when the one before gives up: somebody else still has it', async () => {
  const lesson = await classOf('raft', 8);
  const held: string[] = [];
  const take = async (tab: VirtualTab, name: string): Promise<Held | null> => {
    const lock = pastedInto(tab).lock('/lock', name);
    // Whose entry is gone has no place any more.
    const got = await lock.catch(() => null);
    if (got !== null) held.push(name);
    return got;
  };
  const holder = await lesson.answer(take(lesson.tab(1), 'holder'));
  void take(lesson.tab(2), 'before');
  await untilThere(lesson, '/lock', 2);
  void take(lesson.tab(3), 'last');
  await untilThere(lesson, '/lock', 3);
  const found = await lesson.answer(lesson.host.quorate.submit({ op: 'list', path: '/lock' }));
  const [, path = ''] = 'paths' in found ? found.paths : [];
  await lesson.answer(lesson.host.quorate.submit({ op: 'delete', path }));
  const endsAt = lesson.clock.now() + 3_000;
  await until(lesson, () => lesson.clock.now() > endsAt);
  expect(held).toEqual(['holder']);
  void holder?.unlock();
  await until(lesson, () => held.length > 1);
  expect(held).toEqual(['holder', 'last']);
});

test('at a class’s pace, where an answer takes nearly as long as a tab may be silent, nobody who is here is missed', async () => {
  const lesson = virtualClass(6, 1);
  const voters = lesson.tabs.slice(0, 5).map(({ id }) => id);
  await lesson.answer(lesson.host.quorate.start({ protocol: 'multi-paxos', voters }));
  await lesson.answer(lesson.host.quorate.pace.set(1 / 20));
  const queues = lesson.tabs.map(({ quorate }) => new Queue(quorate, '/here'));
  const joined = Promise.all(queues.map((queue, i) => queue.join(lesson.tab(i))));
  const counts = (): string => queues.map(({ places }) => places.value?.length).join();
  const all = '6,6,6,6,6,6';
  await until(lesson, () => counts() === all);
  await joined;
  // Several times as long as it takes to miss somebody.
  const endsAt = lesson.clock.now() + 20_000;
  await until(lesson, () => counts() !== all || lesson.clock.now() > endsAt);
  expect(counts()).toBe(all);
});
