import { expect, test } from 'vitest';
import { observeViewState, toComparableViewState } from '../../../../testing/simulated-room/cluster-view.js';
import { tabsExcept, waitForLeader } from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import { TraceRecording } from '../../../cluster/state/view-state/recording.js';
import { protocolViews } from '../../../protocols/registry.js';

test('a cluster view that was opened late and hidden for a while matches one that was always visible', async () => {
  const sim = createSimulatedRoom(6, 3);
  const { tabs, host } = sim;
  const [always, late] = [sim.tab(3), sim.tab(4)];
  for (const { room } of [always, late]) room.trace.setScope('run');
  const view = observeViewState(always);
  late.setHidden(true);
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: tabs.slice(0, 3).map(({ id }) => id) }));
  const write = async (value: number): Promise<void> => {
    await sim.waitFor(always.quorate.submit({ op: 'put', path: '/a', value }));
    sim.advance(500);
  };
  const voters = tabs.slice(0, 3);
  const first = waitForLeader(sim, voters);
  for (let value = 0; value < 5; value += 1) await write(value);
  late.setHidden(false);
  const lateView = observeViewState(late);
  sim.advance(1_000);
  await sim.waitFor(host.quorate.crash(first.id));
  late.setHidden(true);
  waitForLeader(sim, tabsExcept(voters, first));
  for (let value = 5; value < 9; value += 1) await write(value);
  late.setHidden(false);
  // Reload the students' tabs and then the host's, before another tab opens its view for the first time.
  for (const reloaded of [...tabsExcept(voters, host, first), host]) {
    reloaded.close();
    sim.advance(1_000);
    reloaded.open();
    await write(9);
  }
  sim.tab(5).room.trace.setScope('run');
  const lastView = observeViewState(sim.tab(5));
  sim.advance(1_000);
  await sim.waitFor(host.quorate.pause());
  sim.advance(3_000);
  for (const other of [lateView, lastView])
    expect(toComparableViewState(other())).toEqual(toComparableViewState(view()));
});

test('a reopened tab fetches all of the current run, and none of the earlier runs’ commands', async () => {
  const sim = createSimulatedRoom(3, 3, { isFast: true });
  const { quorate, room } = sim.host;
  room.trace.setScope('run');

  for (const value of ['pizza', 'tea']) {
    if (quorate.status().run !== null) await sim.waitFor(quorate.stop());
    await sim.waitFor(quorate.start({ protocol: 'raft', voters: sim.tabs.map(({ id }) => id) }));
    await sim.waitFor(quorate.submit({ op: 'put', path: '/a', value }));
    sim.advance(3_000);
  }
  const expected = quorate
    .trace()
    .filter(({ type, run }) => type === 'applied' && run === quorate.status().run);
  expect(new Set(expected.map(({ node }) => node)).size).toBe(3);
  for (const tab of [sim.tab(1), sim.tab(2)]) {
    tab.close();
    tab.open();
    tab.room.trace.setScope('run');
    sim.advance(5_000);
    const applied = tab.quorate.trace().filter(({ type }) => type === 'applied');
    expect(new Set(applied.map(({ run }) => run))).toEqual(new Set([quorate.status().run]));
    expect(applied).toEqual(expect.arrayContaining(expected));
  }
});

test.each(['open', 'closed'])(
  'a late cluster view dates a crash correctly if the node’s tab is %s',
  async (state) => {
    const sim = createSimulatedRoom(5, 3, { isFast: true });
    const [voters, late] = [sim.tabs.slice(1, 4), sim.tab(4)];
    late.close();
    sim.host.room.trace.setScope('run');
    await sim.waitFor(sim.host.quorate.start({ protocol: 'raft', voters: voters.map(({ id }) => id) }));
    const leader = waitForLeader(sim, voters);
    sim.advance(1_000);
    await sim.waitFor(sim.host.quorate.crash(leader.id));
    const crashedMs = sim.host.room.page.wallMs();
    sim.advance(2_000);
    if (state === 'closed') leader.close();
    sim.advance(20_000);
    late.open();
    sim.advance(3_000);
    late.room.trace.setScope('run');
    const view = observeViewState(late);
    sim.advance(3_000);
    const ageMs = sim.host.room.page.wallMs() - crashedMs;
    const { run, clock } = view();
    const nowMs = late.room.page.wallMs();
    const recording = new TraceRecording(protocolViews.raft.trace, run ?? '');
    // At full speed, a page records no messages from which it could correct the clock.
    recording.add(
      clock,
      late.quorate.trace().filter(({ type }) => type !== 'sent'),
    );
    recording.addDown(clock, nowMs, new Set([leader.id]));
    const crash = recording.viewAt(clock, nowMs).narration.events.find(({ kind }) => kind === 'crashed');
    expect(crash?.seenMs).toBeCloseTo(nowMs - ageMs, -3);
  },
);
