import { encodeTraceEvents } from '@quorate/runtime/wire';
import { describe, expect, test, vi } from 'vitest';
import {
  fillStore,
  lunch,
  page,
  repeat,
  startRoom,
  waitForReports,
} from '../../../../testing/simulated-room/floods.js';
import { startGroups } from '../../../../testing/simulated-room/groups.js';
import {
  getTabByIndex,
  sendForgedMessage,
  tabsExcept,
  waitForLeader,
} from '../../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';

describe('a student who fills the store', () => {
  test('is reported from inside a group', async () => {
    const sim = createSimulatedRoom(4, 1, { isFast: true });
    await startGroups(sim, [sim.tabs.slice(1)]);
    await sim.waitFor(fillStore(sim.tab(3)));
    expect(waitForReports(sim)).toMatchObject([
      { member: sim.tab(3).id, quota: 'store', reporters: { length: 3 } },
    ]);
  });

  test('is reported in a large room, once the host has returned', async () => {
    const { sim, host, eve } = await startRoom('raft', 1, 14);
    host.close();
    await sim.waitFor(fillStore(eve));
    host.open();
    sim.advance(1_000);
    expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'store' }]);
  });
});

describe('a flood from the console', () => {
  test.each([
    ['raft', 2_000, 'hi'],
    ['reliable', 1_000, 'hi'],
    ['gossip', 600, page],
  ])('of broadcasts under %s fails only for its sender', async (protocol, count, value) => {
    const { sim, ada, eve } = await startRoom(protocol, protocol === 'raft' ? 1 : 2);
    const flood = Promise.allSettled(Array.from({ length: count }, () => eve.quorate.broadcast(value)));
    await sim.waitFor(ada.quorate.broadcast('hello'));
    expect((await sim.waitFor(flood)).at(-1)).toMatchObject({ reason: { code: 'busy' } });
    expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'requests' }]);
  });

  test('of changes to a group’s document leaves the other members in control', async () => {
    const sim = createSimulatedRoom(4, 1, { isFast: true });
    await startGroups(sim, [sim.tabs.slice(1)]);
    const flood = async () => {
      for (let i = 0; i < 1_000; i++) await sim.tab(3).quorate.speed.set(1 / (2 + (i % 2)));
    };
    await expect(sim.waitFor(flood())).rejects.toThrow('exceeded its quota');
    expect(waitForReports(sim)).toMatchObject([{ member: sim.tab(3).id, quota: 'controls' }]);
    await sim.waitFor(sim.tab(1).quorate.speed.set(1));
  });
});

describe('a modified tab', () => {
  test('cannot make a follower forward its requests without limit', async () => {
    const { sim, run, voters, eve } = await startRoom('raft', 3);
    const follower = getTabByIndex(tabsExcept(voters, waitForLeader(sim, voters)), 0);
    const requests = [{ request: 1, mode: 'read', body: new Uint8Array(250_000) }];
    const message = {
      type: 'clientRequests',
      client: eve.id,
      hops: 0,
      configuration: { term: 0, index: 0 },
      requests,
    };
    repeat(sim, 80, 10, () => sendForgedMessage(eve, follower, run, message));
    expect(waitForReports(sim)).toMatchObject([
      { member: eve.id, quota: 'requests', reporters: [follower.id] },
    ]);
  });

  test('cannot make a PBFT primary retransmit without limit', async () => {
    const { sim, run, voters, eve: client } = await startRoom('pbft');
    const primary = waitForLeader(sim, voters);
    const eve = getTabByIndex(tabsExcept(voters, primary), 0);
    // One short of a checkpoint, so that the primary has the most to retransmit.
    await sim.waitFor(
      Promise.all(Array.from({ length: 47 }, () => client.quorate.submit({ ...lunch, value: page }))),
    );
    const status = {
      type: 'status',
      view: 0,
      isActive: true,
      stable: 0,
      open: 1,
      phases: [],
      missing: [],
      viewChanges: [],
    };
    const sent = vi.spyOn(primary.mesh, 'send');
    repeat(sim, 100, 40, (i) => sendForgedMessage(eve, primary, run, { ...status, executed: i % 2 }));
    const mebibytes = sent.mock.calls.reduce((sum, [, , frame]) => sum + frame.length / 2 ** 20, 0);
    expect(mebibytes).toBeGreaterThan(16);
    expect(mebibytes).toBeLessThan(22);
    expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'requests' }]);
  });

  test('evicts only its own events when it floods its trace', async () => {
    const { sim, run, host, ada, eve } = await startRoom();
    const { trace } = host.room;
    trace.setScope('run');
    sim.advance(2_000);
    const first = trace.buffer.events().find(({ node }) => node === ada.id) ?? expect.fail('no trace');
    const incarnation = eve.room.nodeHandle?.incarnation ?? 0;
    const at = {
      node: eve.id,
      run,
      instance: 'client',
      incarnation,
      count: 1,
      atMs: 1,
      wallMs: first.wallMs,
    };
    const essential = encodeTraceEvents(
      Array.from({ length: 2_000 }, (_, i) => ({
        ...at,
        type: 'timerFired',
        timer: 'retry',
        seq: i + 1,
        clock: i,
      })),
    );
    repeat(sim, 60, 10, (i) =>
      eve.room.trace.addOwnChunk({
        incarnation,
        number: 1_000 + i,
        wallMs: at.wallMs,
        essential,
        detail: null,
      }),
    );
    expect(waitForReports(sim)).toMatchObject([{ member: eve.id, quota: 'trace' }]);
    expect(trace.buffer.totalCount).toBeGreaterThan(40_000);
    expect(trace.buffer.totalCount).toBeLessThan(80_000);
    expect(trace.buffer.events().includes(first)).toBe(true);
  });
});

test.each([
  ['raft', {}, 20],
  // Without batching, a PBFT client's commands are ordered one at a time.
  ['pbft', {}, 4],
  ['pbft', { oneEntryPerCommand: false, requestsPerBatchMax: 64 }, 20],
])(
  '256 commands in flight and a voter’s reload exceed no quota under %s with %j',
  async (protocol, options, rounds) => {
    const { sim, host, eve } = await startRoom(protocol, 4, 6, options);
    sim.tab(4).close();
    const lane = async (i: number) => {
      for (let n = 0; n < rounds; n++)
        expect((await eve.quorate.submit({ ...lunch, path: `/load/${i}-${n}` })).ok).toBe(true);
    };
    await sim.waitFor(Promise.all(Array.from({ length: 256 }, (_, i) => lane(i))));
    sim.tab(4).open();
    sim.advance(5_000);
    expect(host.quorate.room().quotaReports).toEqual([]);
  },
);
