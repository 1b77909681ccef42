import { listProtocolNames } from '@quorate/shared/manifest';
import { beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { yieldToEventLoop } from '../../browser/next-turn.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { scenarios } from '../../lessons/scenarios/all.js';
import { Stage } from '../../lessons/stage/stage.js';
import { reducers } from '../../screens/reducers.js';
import { createStores } from '../../stores/index.js';
import { loadedReducers } from '../../stores/view-store.js';

beforeEach(() => stubBrowser());

/** Starts a protocol on five simulated nodes in slow motion, and shows its state after ten seconds. */
async function openRun(protocol: string) {
  loadedReducers.value = reducers;
  const cluster = new SimulatedCluster({ names: ['Kim', 'Ada', 'Jun', 'Minji', 'Sam'], seed: 11 });
  const stores = createStores({ cluster, room: null, connection: null });
  await cluster.control.pace.set(1 / 20);
  await cluster.control.start({ protocol });
  cluster.advance(10_000);
  vi.advanceTimersByTime(500);
  return { cluster, stores };
}

test.each(listProtocolNames())('%s: every available scenario completes without a room', async (protocol) => {
  const { stores: first } = await openRun(protocol);
  const available = scenarios.filter(
    ({ isAvailable, disabledReason }) =>
      (isAvailable?.(first) ?? true) && (disabledReason?.(first) ?? null) === null,
  );
  expect(available).not.toEqual([]);
  for (const scenario of available) {
    const { cluster, stores } = await openRun(protocol);
    const advance = async (ms: number): Promise<void> => {
      cluster.advance(ms);
      vi.advanceTimersByTime(ms);
      // The view draws its next frame only after a turn of the event loop.
      await yieldToEventLoop();
    };
    await scenario.setUp(new Stage(cluster, { advance, waitFor: (call) => cluster.waitFor(call) }), stores);
    expect(stores.commands.actionError.value, scenario.name).toBeNull();
  }
});
