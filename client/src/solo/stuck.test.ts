import { describe, expect, test } from 'vitest';
import { backAsNew, takeBack } from '../views/model/back-as-new.js';
import { leftAlone } from '../views/model/left-alone.js';
import { waitsFor } from '../views/model/waiting.js';
import { agreed, leaderOf, nth, without } from './testing/lesson.js';
import { type VirtualClass, virtualClass } from './virtual-class.js';
import type { VirtualTab } from './virtual-tab.js';

/*
 * Tests situations in which a room gets stuck and how users recover from them, with whole
 * tabs in virtual time.
 */

const slow = 1 / 20;

/** Returns the error code with which a call rejects, or `ok` if it succeeds. */
function codeOf(lesson: VirtualClass, call: Promise<unknown>, mostMs?: number): Promise<unknown> {
  return lesson.answer(
    call.then(
      () => 'ok',
      (error: unknown) => (error instanceof Error && 'code' in error ? error.code : error),
    ),
    mostMs,
  );
}

const idsOf = (tabs: readonly VirtualTab[]): readonly string[] => tabs.map(({ id }) => id);

describe('reconfiguration', () => {
  test('fails within seconds if the new voter disappears, even at slow speed', async () => {
    const lesson = virtualClass(4, 31);
    const { host, tabs } = lesson;
    const three = idsOf(tabs.slice(0, 3));
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters: three }));
    leaderOf(lesson, tabs.slice(0, 3));
    await lesson.answer(host.quorate.pace.set(slow));
    const change = host.quorate.reconfigure(idsOf(tabs));
    lesson.tab(3).kill();
    expect(await codeOf(lesson, change)).toBe('not-caught-up');
    lesson.until(() => host.quorate.status().learners.length === 0);
    expect(host.quorate.status().voters.toSorted()).toEqual(three.toSorted());
  });

  test('can be cancelled by requesting the current set of voters', async () => {
    const lesson = virtualClass(4, 32);
    const { host, tabs } = lesson;
    const three = idsOf(tabs.slice(0, 3));
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters: three }));
    leaderOf(lesson, tabs.slice(0, 3));
    await lesson.answer(host.quorate.pace.set(slow));
    await lesson.answer(host.quorate.faults.set([{ kind: 'cut', from: '*', to: lesson.tab(3).id }]));
    const change = host.quorate.reconfigure(idsOf(tabs));
    await comesTo(lesson, () => host.quorate.status().learners.length === 1);
    expect(await codeOf(lesson, host.quorate.reconfigure(three))).toBe('ok');
    expect(await codeOf(lesson, change)).toBe('not-caught-up');
  });
});

describe('losing the majority during joint consensus', () => {
  /** Closes one of three voters, adds a fourth voter, and closes that one too during joint consensus. */
  async function stuck(seed: number) {
    const lesson = virtualClass(4, seed);
    const { host, tabs } = lesson;
    const [, , c, d] = tabs;
    if (c === undefined || d === undefined) throw new RangeError('expected four tabs');
    await lesson.answer(host.quorate.start({ protocol: 'raft', voters: idsOf(tabs.slice(0, 3)) }));
    leaderOf(lesson, tabs.slice(0, 3));
    await lesson.answer(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
    await lesson.answer(host.quorate.pace.set(slow));
    c.close();
    const change = codeOf(lesson, host.quorate.reconfigure(idsOf(tabs)), 600_000);
    await comesTo(lesson, () => host.quorate.status().incoming.length > 0);
    d.close();
    await lesson.answer(host.quorate.pace.set(1));
    lesson.advance(5_000);
    return { lesson, host, change, c, d, left: tabs.slice(0, 2) };
  }

  test('completes the reconfiguration as soon as one missing voter returns', async () => {
    const { lesson, host, change, d } = await stuck(33);
    d.open();
    expect(await change).toBe('ok');
    expect(await lesson.answer(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: 1 });
  });

  test('reports that there is no majority, and keeps the data after an unsafe recovery', async () => {
    const { lesson, host, left } = await stuck(34);
    expect(waitsFor(host.quorate.status(), host.room.info().tabs)).toBe('no-majority');
    await lesson.answer(host.quorate.salvage());
    lesson.until(() => host.quorate.status().voters.toSorted().join() === idsOf(left).toSorted().join());
    expect(await lesson.answer(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: 1 });
  });
});

describe('a removed tab', () => {
  test('stays removed after a reload, and regains its vote when readmitted', async () => {
    const lesson = virtualClass(3, 35);
    const { host, tabs } = lesson;
    const mia = lesson.tab(2);
    const { members } = host.quorate;
    await lesson.answer(host.quorate.start({ protocol: 'raft' }));
    leaderOf(lesson, tabs);
    await lesson.answer(members.remove(mia.id));
    lesson.until(() => mia.over === 'removed');
    const tryAgain = (): void => {
      mia.close();
      mia.open();
    };
    tryAgain();
    lesson.until(() => mia.over === 'removed');
    expect(host.room.info().removed).toEqual([{ id: mia.id, name: mia.name }]);
    await lesson.answer(members.readmit(mia.id));
    expect(host.room.info().removed).toEqual([]);
    tryAgain();
    lesson.until(() => mia.room.document !== null);
    agreed(lesson, tabs);
    lesson.advance(10_000);
    expect(mia.over).toBeNull();
    expect(await lesson.answer(mia.quorate.submit({ op: 'put', path: '/a', value: 1 }))).toMatchObject({
      ok: true,
    });
    expect(await codeOf(lesson, members.readmit(mia.id))).toBe('unknown-node');
  });
});

describe('a PBFT replica that was partitioned for a few seconds', () => {
  test('is reported as waiting alone for a view change, and participates again in the next view', async () => {
    const lesson = virtualClass(4, 36);
    const { host, tabs } = lesson;
    await lesson.answer(host.quorate.start({ protocol: 'pbft' }));
    const primary = leaderOf(lesson, tabs);
    const away = nth(without(tabs, primary), 0);
    const put = (tab: VirtualTab, value: number): Promise<unknown> =>
      lesson.answer(tab.quorate.submit({ op: 'put', path: '/a', value }));
    const left = (): string | null => {
      const { voters, nodes } = host.quorate.status();
      return leftAlone(voters, nodes, away.id);
    };
    await put(away, 1);
    expect(left()).toBeNull();
    await lesson.answer(
      host.quorate.faults.set([
        { kind: 'cut', from: away.id, to: '*' },
        { kind: 'cut', from: '*', to: away.id },
      ]),
    );
    const word = away.quorate.submit({ op: 'put', path: '/a', value: 2 });
    lesson.advance(5_000);
    await lesson.answer(host.quorate.calm());
    await lesson.answer(word);
    lesson.until(() => left() === primary.id);
    await lesson.answer(host.quorate.crash(primary.id));
    const others = without(tabs, primary);
    await put(nth(others, 1), 3);
    leaderOf(lesson, others);
    expect(left()).toBeNull();
    agreed(lesson, others);
  });
});

describe('voters that lose their browser storage', () => {
  test.each([1, 2])(
    '%i of three voters rejoin as new nodes and regain their votes in one action',
    async (lost) => {
      const lesson = virtualClass(3, 37);
      const { host, tabs } = lesson;
      await lesson.answer(host.quorate.start({ protocol: 'raft' }));
      leaderOf(lesson, tabs);
      await lesson.answer(host.quorate.submit({ op: 'put', path: '/a', value: 1 }));
      const back = tabs.slice(3 - lost);
      for (const tab of back) {
        tab.close();
        tab.clearStorage();
        tab.open();
      }
      const found = (): number => backAsNew(host.room.info().tabs, host.quorate.status().voters).size;
      lesson.until(() => found() === lost);
      await lesson.answer(takeBack(host.quorate, undefined));
      lesson.until(() => tabs.every(({ id }) => host.quorate.status().voters.includes(id)));
      expect(found()).toBe(0);
      expect(await lesson.answer(host.quorate.submit({ op: 'get', path: '/a' }))).toMatchObject({ value: 1 });
    },
  );
});

/** Advances virtual time, letting pending `window.quorate` calls progress, until the condition is true. */
async function comesTo(lesson: VirtualClass, isSo: () => boolean): Promise<void> {
  for (let turn = 0; !isSo(); turn += 1) {
    if (turn > 6_000) throw new Error('the condition was not met within a minute');
    lesson.advance(10);
    await lesson.answer(Promise.resolve());
  }
}
