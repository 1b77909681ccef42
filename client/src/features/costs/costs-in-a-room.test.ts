import { expect, test } from 'vitest';
import { getTabByIndex, tabsExcept, waitForLeader } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import { measureCommandCost } from './command-cost.js';

const signed: ReadonlySet<string> = new Set(['PrePrepare', 'Prepare', 'Request']);

/**
 * Checks the number of messages, disk writes and message delays per command, counted as in each protocol's
 * paper. See docs/costs.md.
 */
test.each([
  ['raft', 'leader', { messages: 4, writes: 3, delays: 2 }],
  ['multi-paxos', 'leader', { messages: 4, delays: 2 }],
  ['zab', 'leader', { messages: 4, writes: 3, delays: 2 }],
  ['zab', 'other', { messages: 6, writes: 3, delays: 4 }],
  ['pbft', 'leader', { messages: 27, writes: 8, delays: 4 }],
  ['pbft', 'other', { messages: 28, writes: 8, delays: 5 }],
])(
  '%s: a command submitted at the %s node costs the messages, writes and delays given in the paper',
  async (protocol, where, cost) => {
    const sim = createSimulatedRoom(protocol === 'pbft' ? 4 : 3, 5);
    const { host, tabs } = sim;
    await sim.waitFor(host.quorate.speed.set(1 / 20));
    await sim.waitFor(host.quorate.start({ protocol }));
    const leader = waitForLeader(sim, tabs);
    const { quorate } = where === 'leader' ? leader : getTabByIndex(tabsExcept(tabs, leader), 0);
    const put = () => sim.waitFor(quorate.submit({ op: 'put', path: '/x', value: 1 }));
    quorate.trace();
    await put();
    sim.advance(2_000);
    const { run, traceCursor } = quorate.status();
    for (let i = 0; i < 10; i++) {
      await put();
      sim.advance(1_000);
    }
    sim.advance(2_000);
    const events = quorate.trace(traceCursor).filter((event) => event.run === run);
    const count = (seen: typeof events) => measureCommandCost(seen, 10, quorate.nodeId(), where === 'other');
    expect(count(events)).toMatchObject(cost);
    // Simulate the time that signing takes in a browser.
    const late = events.map((event) =>
      event.type === 'sent' && signed.has(event.info.kind) ? { ...event, atMs: event.atMs + 2 } : event,
    );
    expect(count(late)).toMatchObject(cost);
    // An incomplete trace yields no result.
    expect(count(events.slice(events.length / 2))).toBeNull();
  },
);
