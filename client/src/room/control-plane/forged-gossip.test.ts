import { deflate, traceCompressionDictionary } from '@quorate/shared/wire';
import { expect, test, vi } from 'vitest';
import { createTabRecord } from '../../../testing/room/fixtures.js';
import { getTabByIndex } from '../../../testing/simulated-room/room-helpers.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { getLatestMessageCounts } from '../../model/membership/summaries.js';
import { type ControlMessage, encodeControlMessage } from './messages.js';

function forge(attacker: VirtualTab, to: VirtualTab, origin: VirtualTab, broadcast: ControlMessage): void {
  const payload = deflate(encodeControlMessage(broadcast), traceCompressionDictionary);
  const message = { origin: origin.id, originIncarnation: 2 ** 47, sequence: 1, payload };
  const gossip = { type: 'gossip', message, round: 1, isRepair: false };
  attacker.mesh.send(to.id, 'control', encodeControlMessage({ type: 'overlay', message: gossip }));
}

async function startRaft() {
  const sim = createSimulatedRoom(4, 1, { isFast: true });
  const voters = sim.tabs.slice(0, 3).map(({ id }) => id);
  const run = await sim.waitFor(sim.host.quorate.start({ protocol: 'raft', voters }));
  sim.advance(1_500);
  return { sim, run, host: sim.host, ada: sim.tab(1), eve: sim.tab(3) };
}

test('in a full mesh, a tab cannot forge a voter’s state summary through gossip', async () => {
  const { sim, host, ada, eve } = await startRaft();
  await sim.waitFor(host.quorate.broadcast('pizza'));
  sim.advance(1_000);
  const before = getLatestMessageCounts(host.quorate.status().nodes);
  const state = host.room.trace.summaries.events().findLast(({ node }) => node === ada.id);
  if (state?.type !== 'state') expect.fail();
  const observation = { ...state.observation, commitIndex: 999, lastIndex: 999 };
  const events = [{ ...state, tally: [['broccoli', 100]], observation }];
  forge(eve, host, ada, { type: 'summary', events, faultCounts: {} });
  sim.advance(100);
  expect(getLatestMessageCounts(host.quorate.status().nodes)).toEqual(before);
});

test.each(['open', 'closed'])(
  'forged gossip cannot pause a run on behalf of a voter whose tab is %s',
  async (state) => {
    const { sim, run, host, ada, eve } = await startRaft();
    const own = eve.room.info().tabs.find(({ self }) => self);
    if (state === 'closed') ada.close();
    host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed: 1_000 }, (error) =>
      expect(error).toBeNull(),
    );
    sim.advance(15_000);
    // The attacker claims that it still has a link to the voter.
    const tab = createTabRecord(eve.id, {
      name: eve.name,
      joinedMs: 0,
      stamp: 2 ** 47,
      links: [...(own?.links ?? []), ada.id],
    });
    eve.mesh.send(host.id, 'control', encodeControlMessage({ type: 'tab', tab }));
    const breakpoint = host.room.run?.breakpoints[0]?.id ?? '';
    forge(eve, host, ada, { type: 'breakpointHit', run, breakpoint });
    sim.advance(500);
    expect(host.room.run).toMatchObject({ paused: false, breakpoints: [{ id: breakpoint, hitBy: null }] });
  },
);

test('in a partial mesh, a tab receives the real broadcasts of a linked tab once and no forged ones', () => {
  const sim = createSimulatedRoom(10, 9, { maxFullMeshTabs: 4, isFast: true });
  sim.advance(30_000);
  const target = getTabByIndex(
    sim.tabs.filter(({ room }) => room.reachability.isPartial),
    0,
  );
  const links = target.room.info().tabs.find(({ self }) => self)?.links ?? [];
  const linked = sim.tabs.filter(({ id }) => links.includes(id));
  const [ada, eve] = [getTabByIndex(linked, 0), getTabByIndex(linked, 1)];
  const serials: number[] = [];
  target.room.onFlash((_node, serial) => serials.push(serial));
  forge(eve, target, ada, { type: 'flash', node: ada.id, serial: 666 });
  ada.room.flash(1);
  sim.advance(3_000);
  expect(serials).toEqual([1]);
});

/** Opens a room that is not a full mesh. `ada` has no link to the host, and `eve` has a link to both. */
function openLargeRoom() {
  const sim = createSimulatedRoom(10, 1, { maxFullMeshTabs: 3, isFast: true });
  const { host } = sim;
  sim.advance(20_000);
  const ada = sim.tabs.slice(1).find(({ mesh }) => !mesh.links().has(host.id)) ?? expect.fail();
  const eve =
    sim.tabs.find(({ mesh }) => mesh.links().has(host.id) && mesh.links().has(ada.id)) ?? expect.fail();
  return { sim, host, ada, eve };
}

test('the host ignores a breakpoint hit forged on behalf of a voter that it has no link to', async () => {
  const { sim, host, ada, eve } = openLargeRoom();
  const run = await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [ada.id] }));
  sim.advanceUntil(() => host.quorate.status().leader === ada.id);
  const committed = ada.quorate.status().commitIndex + 1;
  host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed }, (error) =>
    expect(error).toBeNull(),
  );
  sim.advance(500);
  const breakpoint = host.room.run?.breakpoints[0]?.id ?? expect.fail();
  forge(eve, host, ada, { type: 'breakpointHit', run, breakpoint });
  const change = { kind: 'breakpointHit', run, breakpoint, node: ada.id } as const;
  eve.mesh.send(
    host.id,
    'control',
    encodeControlMessage({ type: 'command', id: 1, command: { type: 'change', change } }),
  );
  sim.advance(500);
  expect(sim.tabs.filter(({ room }) => room.nodeHandle?.settings.isPaused).length).toBe(0);

  const want = vi.spyOn(ada.mesh, 'want');
  void Promise.allSettled(['pizza', 'tea'].map((word) => ada.quorate.broadcast(word)));
  sim.advanceUntil(() => host.room.run?.breakpoints[0]?.hitBy === ada.id, 1_000);
  expect(want).not.toHaveBeenCalledWith(host.id, expect.anything());
});

test('forged projector settings are not shown, and do not hide the real ones', async () => {
  const { sim, host, ada, eve } = openLargeRoom();
  host.room.projector.setProjectorOverlay('evidence');
  sim.advance(500);
  const tab = createTabRecord(host.id, { publicKey: null, stamp: 2 ** 47, projectorOverlay: 'code' });
  forge(eve, ada, host, { type: 'tab', tab });
  sim.advance(100);
  expect(ada.room.info().projectorOverlay).toBeNull();

  await sim.waitFor(host.quorate.members.appoint(ada.id));
  sim.advanceUntil(() => ada.room.info().projectorOverlay !== null, 1_000);
  expect(ada.room.info().projectorOverlay).toBe('evidence');
  const projector = sim.openWatcher();
  sim.advanceUntil(() => projector.room.info().projectorOverlay === 'evidence', 5_000);
});
