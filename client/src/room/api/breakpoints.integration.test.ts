import { expect, onTestFinished, test, vi } from 'vitest';
import {
  getDeliveredMessages,
  tabsExcept,
  waitForLeader,
} from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { Breakpoint } from '../../api/types.js';

async function start(protocol: string, tabs = 3) {
  const sim = createSimulatedRoom(tabs, 1, { isFast: true });
  const { quorate } = sim.host;
  await sim.waitFor(quorate.start({ protocol }));
  sim.advance(1_000);
  const add = (breakpoint: Breakpoint) => sim.waitFor(quorate.breakpoints.add(breakpoint));
  return { sim, quorate, add };
}

test('a hold breakpoint withholds messages as soon as it is added, even on a slow network', async () => {
  const { sim, quorate, add } = await start('best-effort');
  const [sender, held] = [sim.tab(1), sim.tab(2)];
  sim.network.latencyMs = () => 300;
  const id = await add({ action: 'hold', nodes: [sender.id], on: { event: 'send', to: [held.id] } });
  await sim.waitFor(sender.quorate.broadcast('tea'));
  for (const tab of sim.tabs) tab.quorate.trace();
  sim.advance(3_000);
  expect(sim.tabs.map(getDeliveredMessages)).toEqual([['tea'], ['tea'], []]);
  await sim.waitFor(quorate.breakpoints.remove(id));
  sim.advance(3_000);
  expect(getDeliveredMessages(held)).toEqual(['tea']);
});

test('pauses the run at the node that hits a breakpoint, and removes the breakpoint on resume', async () => {
  const { sim, quorate, add } = await start('raft');
  const leader = waitForLeader(sim, sim.tabs);
  await add({ action: 'pause', on: { event: 'lead' } });
  await sim.waitFor(quorate.crash(leader.id));
  sim.advanceUntil(() => sim.tabs.every((tab) => tab.quorate.status().stoppedAt === 'lead'));
  sim.advance(1_000);
  const next = tabsExcept(sim.tabs, leader).find((tab) => tab.quorate.status().role === 'leader');
  expect(quorate.breakpoints.list()).toMatchObject([{ hitBy: next?.id }]);
  await sim.waitFor(quorate.resume());
  expect(quorate.breakpoints.list()).toEqual([]);
});

test('keeps a node paused at its breakpoint when the room document changes before the hit is recorded', async () => {
  const { sim, quorate, add } = await start('best-effort');
  const sender = sim.tab(1);
  await add({ action: 'pause', nodes: [sender.id], on: { event: 'send' } });
  sim.network.latencyMs = () => 500;
  const changed = quorate.hideWord('coffee');
  await sim.waitFor(Promise.all([sender.quorate.broadcast('tea'), changed]));
  sim.advanceUntil(() => sender.quorate.room().hiddenWords.length > 0);
  expect([sender.quorate.status().paused, sender.room.nodeHandle?.settings.isPaused]).toEqual([false, true]);
});

test('a crash breakpoint fires only once, so that the node keeps running after a restart', async () => {
  const { sim, quorate, add } = await start('best-effort');
  const sender = sim.tab(1);
  await add({ action: 'crash', nodes: [sender.id], on: { event: 'send', to: [sim.tab(2).id] } });
  for (const tab of sim.tabs) tab.quorate.trace();
  await sim.waitFor(Promise.allSettled([sender.quorate.broadcast('tea')]));
  sim.advance(1_000);
  expect(sender.quorate.status().running).toBe(false);
  expect(quorate.breakpoints.list()).toMatchObject([{ hitBy: sender.id }]);
  await sim.waitFor(quorate.restart(sender.id));
  sim.advance(1_000);
  await sim.waitFor(sender.quorate.broadcast('pizza'));
  sim.advance(1_000);
  expect([sim.host, sim.tab(2)].map(getDeliveredMessages)).toEqual([['pizza', 'tea'], ['pizza']]);
});

test('removes a breakpoint with untilResume on resume, and all others with clearFaults', async () => {
  const { sim, quorate, add } = await start('best-effort');
  const hold = { action: 'hold', on: { event: 'send' } } as const;
  const id = await add(hold);
  await add({ ...hold, untilResume: true });
  await sim.waitFor(quorate.pause());
  expect(quorate.breakpoints.list()).toHaveLength(2);
  await sim.waitFor(quorate.resume());
  expect(quorate.breakpoints.list()).toMatchObject([{ id }]);
  await sim.waitFor(quorate.clearFaults());
  expect(quorate.breakpoints.list()).toEqual([]);
});

test('rejects a breakpoint that is invalid, names an unknown node, comes from a student or exceeds the limit', async () => {
  const { sim, add } = await start('best-effort');
  const hold = { action: 'hold', on: { event: 'send' } } as const;
  await expect(add({ action: 'hold', on: { event: 'timeout', timer: '' } })).rejects.toMatchObject({
    code: 'bad-breakpoint',
  });
  await expect(add({ ...hold, nodes: ['nobody'] })).rejects.toMatchObject({ code: 'unknown-node' });
  await expect(sim.tab(1).quorate.breakpoints.add(hold)).rejects.toMatchObject({ code: 'not-host' });
  for (let i = 0; i < 16; i++) await add(hold);
  await expect(add(hold)).rejects.toMatchObject({ code: 'bad-breakpoint' });
});

test('records the first of several simultaneous hits without a warning', async () => {
  const { sim, quorate, add } = await start('best-effort', 5);
  const warn = vi.spyOn(console, 'warn');
  onTestFinished(() => warn.mockRestore());
  sim.network.latencyMs = () => 10;
  await add({ action: 'pause', on: { event: 'receive', minEntries: 1 } });
  await sim.waitFor(quorate.broadcast('tea'));
  sim.advance(1_000);
  expect(quorate.status().paused).toBe(true);
  expect(warn).not.toHaveBeenCalled();
});
