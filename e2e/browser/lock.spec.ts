import { expect } from '@playwright/test';
import { test } from '../support/live.js';
import { useSharedRoom } from '../support/shared-room.js';
import { generousRaftTimeouts, getItemOrThrow, startRun } from '../support/tabs.js';

const timeouts = {
  raft: generousRaftTimeouts,
  'multi-paxos': generousRaftTimeouts,
  zab: {},
  pbft: {},
} as const;

const room = useSharedRoom(['ada', 'jun', 'minji', 'sora']);
const { tabs } = room;

test.beforeEach(() => room.reset());

for (const [protocol, options] of Object.entries(timeouts))
  test(`${protocol}: when the lock holder closes its tab, the next waiter gets the lock with a higher fencing token @full`, async () => {
    await startRun(tabs, protocol, options);
    const [holder, next] = [getItemOrThrow(tabs, 2), getItemOrThrow(tabs, 3)];
    const entry = { op: 'create', path: '/lock/n-', value: null, ephemeral: true, sequential: true } as const;
    const requestLock = async ({ page }: typeof next) => {
      const result = await page.evaluate((command) => window.quorate.submit(command), entry);
      if (!result.ok || !('index' in result)) throw new Error('The entry was not created.');
      return result;
    };
    const [held, waiting] = [await requestLock(holder), await requestLock(next)];
    const changes = await next.page.evaluateHandle(async (path) => {
      const indexes: (number | null)[] = [];
      await window.quorate.watch(path, ({ index }) => indexes.push(index));
      return indexes;
    }, held.path);
    await holder.close();
    await expect.poll(() => changes.jsonValue()).toEqual([expect.any(Number)]);
    const queue = await next.page.evaluate(() => window.quorate.submit({ op: 'list', path: '/lock' }));
    expect(queue).toMatchObject({ paths: [waiting.path] });
    expect(waiting.index).toBeGreaterThan(held.index);
  });
