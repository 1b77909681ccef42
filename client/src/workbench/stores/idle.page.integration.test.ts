import { quietMarginEvents } from '@quorate/runtime/trace';
import { beforeEach, expect, test, vi } from 'vitest';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { PhoneRoom } from '../../../testing/lab-fuzzer/phone-room.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { getChosenOptions } from '../setup/run-choices.js';

beforeEach(() => stubBrowser());

/** Starts a cluster of one person and three spares. */
async function startAlone(protocol: string) {
  const room = new PhoneRoom(1, 1, 5, { isStudyGroup: true });
  const connection = new SimulatedConnection(0);
  connection.attach(room, room.host);
  const { viewStore } = createTabStores(connection);
  const { quorate } = room.host;
  await room.waitFor(quorate.speed.set(1 / 4));
  await room.waitFor(quorate.groups.split(9, { includesHost: true }));
  await room.waitFor(
    quorate.groups.start({ kind: 'protocol', protocol, options: getChosenOptions(protocol) }),
  );
  /** Lets time pass until the page has received this many more events. */
  const idle = async (events: number): Promise<void> => {
    const cursor = quorate.status().traceCursor + events;
    while (quorate.status().traceCursor < cursor) {
      await room.advanceWithPromises(1_000);
      await vi.advanceTimersByTimeAsync(1_000);
    }
  };
  await idle(500);
  return { room, quorate, viewStore, idle };
}

test.each(['raft', 'gossip'])('an idle page of %s retains a bounded number of events', async (protocol) => {
  const { quorate, viewStore, idle } = await startAlone(protocol);
  await idle(6 * quietMarginEvents);
  expect(quorate.trace().length).toBeLessThan(4 * quietMarginEvents);
  expect(viewStore.past.receivedEvents.length).toBeLessThan(4 * quietMarginEvents);
});

test('a page can rewind to a crash, and to the quiet periods around it', async () => {
  const { room, quorate, viewStore, idle } = await startAlone('raft');
  await idle(4 * quietMarginEvents);
  const crashed = quorate.status().leader ?? expect.fail('there is no leader');
  const crashMs = viewStore.liveMs();
  await room.waitFor(quorate.crash(crashed));
  await idle(6 * quietMarginEvents);
  expect(viewStore.past.receivedEvents.length).toBeLessThan(7 * quietMarginEvents);

  const listLeadersAt = (clusterMs: number | null) => {
    viewStore.past.show(clusterMs);
    const nodes = [...viewStore.panels.value.nodes.values()];
    return nodes.flatMap(({ id, nodeState, observation }) =>
      nodeState === 'running' && observation?.role === 'leader' ? id : [],
    );
  };
  const [successor] = listLeadersAt(null);
  expect(listLeadersAt((crashMs + viewStore.liveMs()) / 2)).toEqual([successor]);
  expect(listLeadersAt(crashMs / 2)).toEqual([crashed]);
  expect(listLeadersAt(crashMs - 100)).toEqual([crashed]);
  expect(viewStore.panels.value.completed.at(-1)?.seenMs).toBeGreaterThan(crashMs - 1_000);
});
