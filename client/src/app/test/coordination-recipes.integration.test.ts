import { readFileSync } from 'node:fs';
import { listProtocolNames } from '@quorate/shared/manifest';
import { isFull } from '@quorate/shared/testing/suite';
import { describe, expect, test } from 'vitest';
import { tabsExcept, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom, type SimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import type { CommandResult, QuorateApi } from '../../api/types.js';

type HeldLock = { readonly path: string; readonly token: number; unlock(): Promise<CommandResult> };
/** The example functions in docs/api.md that implement coordination, such as locks and barriers. */
type Recipes = {
  lock(parent: string, name: string): Promise<HeldLock>;
  barrier(parent: string, count: number): Promise<void>;
  join(group: string, name: string, onChange: (paths: readonly string[]) => void): Promise<never>;
};

const page = readFileSync(new URL('../../../../docs/api.md', import.meta.url), 'utf8');
const [, code = ''] = /^```js\n([\s\S]*?)^```/m.exec(page) ?? [];

/** Evaluates the recipes against a tab's API, as if they had been pasted into its console. */
function loadRecipes({ quorate }: VirtualTab): Recipes {
  const paste = new Function('quorate', `${code}\nreturn { lock, barrier, join };`) as (
    quorate: QuorateApi,
  ) => Recipes;
  return paste(quorate);
}

/** Advances virtual time, letting pending promises run, until the condition is true. */
async function until(sim: SimulatedRoom, condition: () => boolean, timeoutMs = 120_000): Promise<void> {
  for (let waited = 0; !condition(); waited += 10) {
    if (waited >= timeoutMs) throw new Error(`the condition was not met within ${timeoutMs} ms`);
    sim.advance(10);
    for (let turn = 0; turn < 32; turn += 1) await undefined;
  }
}

/** Waits until `path` has at least `count` direct children. */
async function waitForEntries(sim: SimulatedRoom, path: string, count: number): Promise<void> {
  for (;;) {
    const found = await sim.waitFor(sim.host.quorate.submit({ op: 'list', path }));
    if ('paths' in found && found.paths.length >= count) return;
    sim.advance(10);
  }
}

async function startRoom(protocol: string, seed: number): Promise<SimulatedRoom> {
  const sim = createSimulatedRoom(4, seed);
  await sim.waitFor(sim.host.quorate.start({ protocol }));
  return sim;
}

const protocols = isFull ? listProtocolNames('log') : ['raft'];

describe.each(protocols)('coordination recipes under %s', (protocol) => {
  test('a lock passes to the next requester when the tab that holds it, the leader, closes', async () => {
    const sim = await startRoom(protocol, 1);
    const { tabs } = sim;
    const leader = waitForLeader(sim, tabs);
    const held: { readonly tab: VirtualTab; readonly token: number }[] = [];
    const take = async (tab: VirtualTab): Promise<void> => {
      const { token, unlock } = await loadRecipes(tab).lock('/lock', tab.id);
      held.push({ tab, token });
      if (tab !== leader) await unlock();
    };
    const others = tabsExcept(tabs, leader);
    for (const [at, tab] of [leader, ...others].entries()) {
      void take(tab);
      await waitForEntries(sim, '/lock', at + 1);
    }
    expect(held.map(({ tab }) => tab)).toEqual([leader]);
    leader.close();
    await until(sim, () => held.length === tabs.length);
    expect(held.map(({ tab }) => tab)).toEqual([leader, ...others]);
    expect(held).toEqual(held.toSorted((a, b) => a.token - b.token));
  });

  test('a barrier blocks until all participants have arrived, and then releases them all', async () => {
    const sim = await startRoom(protocol, 2);
    const passed: VirtualTab[] = [];
    const [last, ...first] = sim.tabs;
    const enterBarrier = async (tab: VirtualTab | undefined): Promise<void> => {
      if (tab === undefined) return;
      await loadRecipes(tab).barrier('/barrier', 4);
      passed.push(tab);
    };
    for (const tab of first) void enterBarrier(tab);
    await waitForEntries(sim, '/barrier', 3);
    expect(passed).toEqual([]);
    void enterBarrier(last);
    await until(sim, () => passed.length === 4);
  });

  test('group members are notified of membership changes, and a crashed member learns that it was dropped', async () => {
    const sim = await startRoom(protocol, 3);
    const notifications = new Map<string, readonly string[]>();
    const lost: string[] = [];
    for (const tab of sim.tabs)
      loadRecipes(tab)
        .join('/members', tab.id, (paths) => notifications.set(tab.id, paths))
        .catch((error: Error) => lost.push(`${tab.id} ${error.message}`));
    const allHave = (count: number, tabs: readonly VirtualTab[]) => (): boolean =>
      tabs.every(({ id }) => notifications.get(id)?.length === count);
    await until(sim, allHave(4, sim.tabs));
    const away = sim.tab(3);
    const others = tabsExcept(sim.tabs, away);
    await sim.waitFor(away.quorate.crash());
    await until(sim, allHave(3, others));
    expect(lost).toEqual([`${away.id} /members: the session ended`]);
  });

  test('a frozen lock holder loses the lock to a higher fencing token, and is notified on resuming', async () => {
    const sim = await startRoom(protocol, 7);
    const [frozen, next] = [sim.tab(2), sim.tab(3)];
    const old = await sim.waitFor(loadRecipes(frozen).lock('/lock', 'old'));
    const notifications: (number | null)[] = [];
    await sim.waitFor(frozen.quorate.watch(old.path, ({ index }) => notifications.push(index)));
    frozen.freeze();
    const held = await sim.waitFor(loadRecipes(next).lock('/lock', 'next'));
    expect(held.token).toBeGreaterThan(old.token);
    frozen.thaw();
    await until(sim, () => notifications.length > 0, 1_000);
    expect(notifications).toEqual([null]);
  });
});

test('a waiter does not acquire a held lock when the waiter ahead of it gives up', async () => {
  const sim = await startRoom('raft', 8);
  const held: string[] = [];
  const take = async (tab: VirtualTab, name: string): Promise<HeldLock | null> => {
    const lock = loadRecipes(tab).lock('/lock', name);
    // `lock` rejects if the waiter's entry is deleted.
    const got = await lock.catch(() => null);
    if (got !== null) held.push(name);
    return got;
  };
  const holder = await sim.waitFor(take(sim.tab(1), 'holder'));
  void take(sim.tab(2), 'before');
  await waitForEntries(sim, '/lock', 2);
  void take(sim.tab(3), 'last');
  await waitForEntries(sim, '/lock', 3);
  const found = await sim.waitFor(sim.host.quorate.submit({ op: 'list', path: '/lock' }));
  const [, path = ''] = 'paths' in found ? found.paths : [];
  await sim.waitFor(sim.host.quorate.submit({ op: 'delete', path }));
  const endsAt = sim.clock.now() + 3_000;
  await until(sim, () => sim.clock.now() > endsAt);
  expect(held).toEqual(['holder']);
  void holder?.unlock();
  await until(sim, () => held.length > 1);
  expect(held).toEqual(['holder', 'last']);
});

test('client sessions do not expire when the cluster is slowed to 1/20 speed', async () => {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const voters = sim.tabs.slice(0, 3).map(({ id }) => id);
  await sim.waitFor(sim.host.quorate.start({ protocol: 'multi-paxos', voters }));
  await sim.waitFor(sim.host.quorate.speed.set(1 / 20));
  const sizes = sim.tabs.map(() => 0);
  for (const [i, tab] of sim.tabs.entries())
    loadRecipes(tab)
      .join('/members', tab.id, (paths) => {
        sizes[i] = paths.length;
      })
      .catch(() => {
        sizes[i] = 0;
      });
  const counts = (): string => sizes.join();
  const all = '4,4,4,4';
  await until(sim, () => counts() === all);
  // Wait for several session timeouts.
  const endsAt = sim.clock.now() + 20_000;
  await until(sim, () => counts() !== all || sim.clock.now() > endsAt);
  expect(counts()).toBe(all);
});
