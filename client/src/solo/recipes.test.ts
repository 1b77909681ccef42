import { readFileSync } from 'node:fs';
import { runnableProtocols } from '@quorate/shared/facts';
import { describe, expect, test } from 'vitest';
import type { CommandResult, QuorateApi } from '../api/types.js';
import { Queue } from '../views/model/queue.js';
import { leaderOf, without } from './testing/lesson.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

type Held = { readonly path: string; readonly token: number; unlock(): Promise<CommandResult> };
/** The coordination recipes in docs/api.md. */
type Recipes = {
  lock(parent: string, name: string): Promise<Held>;
  barrier(parent: string, count: number): Promise<void>;
  join(group: string, name: string, told: (paths: readonly string[]) => void): Promise<never>;
};

const page = readFileSync(new URL('../../../docs/api.md', import.meta.url), 'utf8');
const [, code = ''] = /^```js\n([\s\S]*?)^```/m.exec(page) ?? [];

/** Evaluates the recipes against a tab's API, as if they had been pasted into its console. */
function pastedInto({ quorate }: VirtualTab): Recipes {
  const paste = new Function('quorate', `${code}\nreturn { lock, barrier, join };`) as (
    quorate: QuorateApi,
  ) => Recipes;
  return paste(quorate);
}

/** Advances virtual time, letting pending promises run, until the condition is true. */
async function until(lesson: VirtualClass, isSo: () => boolean, mostMs = 120_000): Promise<void> {
  for (let waited = 0; !isSo(); waited += 10) {
    if (waited >= mostMs) throw new Error(`the condition was not met within ${mostMs} ms`);
    lesson.advance(10);
    for (let turn = 0; turn < 32; turn += 1) await undefined;
  }
}

/** Waits until `path` has at least `count` direct children. */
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

/**
 * Raft and PBFT cover both client implementations. The other protocols share Raft's client and run only in
 * the full suite.
 */
const protocols = process.env['QUORATE_FULL'] === '1' ? runnableProtocols('log') : ['raft', 'pbft'];

describe.each(protocols)('coordination recipes under %s', (protocol) => {
  test('grants a lock in request order, and releases it when the leader that holds it closes', async () => {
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

  test('a barrier blocks until all participants have arrived, and then releases them all', async () => {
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

  test('group members are notified of membership changes, and a crashed member learns that it was dropped', async () => {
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

  test('the lock passes to the next tab in the queue when its holder closes or releases it', async () => {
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

  test('a frozen lock holder briefly assumes that it still holds the lock, but its successor has a higher token', async () => {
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

test('a frozen lock holder that watches its entry is notified on thawing that it has lost the lock', async () => {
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

test('a waiter does not acquire a held lock when the waiter ahead of it gives up', async () => {
  const lesson = await classOf('raft', 8);
  const held: string[] = [];
  const take = async (tab: VirtualTab, name: string): Promise<Held | null> => {
    const lock = pastedInto(tab).lock('/lock', name);
    // `lock` rejects if the waiter's entry is deleted.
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

test('no live session expires at 1/20 speed, where a round trip takes almost the session timeout', async () => {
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
  // Wait for several session timeouts.
  const endsAt = lesson.clock.now() + 20_000;
  await until(lesson, () => counts() !== all || lesson.clock.now() > endsAt);
  expect(counts()).toBe(all);
});
