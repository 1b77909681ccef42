import { deflate, traceCompressionDictionary } from '@quorate/runtime/wire';
import { afterEach, expect, test, vi } from 'vitest';
import { createProbe, readProbe } from '../../../../testing/room/fixtures.js';
import { getLatestMessageCounts } from '../../../../testing/room/message-counts.js';
import { ForgingRelay, imitateRecord } from '../../../../testing/simulated-room/forging-relay.js';
import { createSimulatedRoom } from '../../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../../testing/simulated-room/virtual-tab.js';
import { ControlPlane } from './control-plane.js';
import { encodeControlMessage } from './messages.js';

afterEach(() => vi.restoreAllMocks());

const seenBy = ({ quorate }: VirtualTab, { id }: VirtualTab) =>
  quorate.room().tabs.find((tab) => tab.id === id);

/** Returns a function that lists the probes that a tab's current page has received since this call. */
function recordProbes({ room }: VirtualTab): () => number[] {
  const { calls } = vi.spyOn(room.trace, 'receiveSummary').mock;
  return () => calls.flatMap(([, summary]) => readProbe(summary));
}

/** Opens a room that is not a full mesh. `ada` has no link to the host, and `eve` has a link to both. */
function openLargeRoom() {
  const sim = createSimulatedRoom(10, 1, { maxFullMeshTabs: 3, isFast: true });
  const { host } = sim;
  sim.advance(20_000);
  const ada = sim.tabs.slice(1).find(({ mesh }) => !mesh.links().has(host.id)) ?? expect.fail();
  const eve =
    sim.tabs.find(({ mesh }) => mesh.links().has(host.id) && mesh.links().has(ada.id)) ?? expect.fail();
  const refusals = vi.spyOn(ControlPlane.prototype, 'refuse').mock.calls;
  const listBlamed = () => [...new Set(refusals.map(([to]) => to))];
  return { sim, host, ada, eve, relay: new ForgingRelay(eve), listBlamed, listProbes: recordProbes(ada) };
}

test('a relay cannot forge a voter’s tally or a document in another tab’s name, and is blamed for trying', async () => {
  const { sim, host, ada, eve, relay, listBlamed } = openLargeRoom();
  await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [host.id] }));
  await sim.waitFor(host.quorate.broadcast('pizza'));
  sim.advance(3_000);
  const before = getLatestMessageCounts(ada.quorate.status().nodes);
  const state = ada.room.nodes.read(ada.room.runInView?.id).get(host.id)?.summary;
  if (state?.type !== 'state' || host.version === null) expect.fail();
  const observation = { ...state.observation, commitIndex: 999, lastIndex: 999 };
  const events = [{ ...state, tally: [['broccoli', 100]], observation }];
  relay.gossip(relay.sign(host.id, { type: 'summary', events, faultCounts: {} }));
  const document = { ...host.version.signed, body: Uint8Array.of(1) };
  relay.gossip(relay.sign(host.id, { type: 'document', document }, { sequence: 2 }));
  sim.advance(100);
  expect(getLatestMessageCounts(ada.quorate.status().nodes)).toEqual(before);
  expect(listBlamed()).toEqual([eve.id]);
});

test('a tab without a link to the host receives its real projector settings and presence, and no forged ones', () => {
  const { sim, host, ada, relay } = openLargeRoom();
  const tab = imitateRecord(host, { projectorOverlay: 'code', nodeState: 'crashed' });
  const forged = relay.sign(host.id, { type: 'tab', tab });
  relay.gossip(forged);
  relay.sync(forged);
  relay.send({ type: 'tab', tab });
  sim.advance(100);
  expect([ada.room.info().projectorOverlay, seenBy(ada, host)?.nodeState]).toEqual([null, 'idle']);
  host.room.presence.setProjectorOverlay('evidence');
  sim.advanceUntil(() => ada.room.info().projectorOverlay === 'evidence', 3_000);
  const projector = sim.openWatcher();
  sim.advanceUntil(() => projector.room.info().projectorOverlay === 'evidence', 5_000);
});

test('a relay cannot suppress a broadcast by using its id first', () => {
  const { sim, host, relay, listProbes } = openLargeRoom();
  host.room.controlPlane.broadcast(createProbe(1));
  sim.advance(3_000);
  const real = relay.gossiped.findLast(({ origin }) => origin === host.id) ?? expect.fail();
  for (const ahead of [1, 2, 3]) relay.gossip({ ...real, sequence: real.sequence + ahead });
  sim.advance(100);
  host.room.controlPlane.broadcast(createProbe(2));
  sim.advance(3_000);
  expect(listProbes()).toEqual([1, 2]);
});

test('replayed broadcasts do not replace later ones, even at a tab that has reloaded since', async () => {
  const { sim, host, ada, eve, relay, listBlamed } = openLargeRoom();
  await sim.waitFor(host.quorate.crash());
  host.room.controlPlane.broadcast(createProbe(1));
  sim.advance(3_000);
  const recorded = relay.gossiped.filter(({ origin }) => origin === host.id);
  expect(recorded.length).toBeGreaterThan(1);
  for (const tab of [host, ada]) tab.close();
  sim.network.isCut = (...ends) => ends.includes(host.id) && ends.includes(ada.id);
  for (const tab of [host, ada]) tab.open();
  eve.mesh.want(ada.id, 'test');
  sim.advance(10_000);
  const listProbes = recordProbes(ada);
  for (const signed of recorded) relay.gossip(signed);
  sim.advance(100);
  expect(listProbes()).toEqual([]);
  expect(seenBy(ada, host)?.nodeState).toBe('idle');
  expect(listBlamed()).toEqual([]);
});

test.each([
  ['forged', 15],
  ['authentic', 200],
])('a flood of 1,000 %s broadcasts costs a neighbour fewer than %i verifications', (kind, limit) => {
  const { sim, host, ada, eve, relay, listBlamed, listProbes } = openLargeRoom();
  sim.advance(20_000);
  const before = ada.signatureCounts.verified;
  const node = kind === 'forged' ? host.id : eve.id;
  for (let sequence = 1; sequence <= 1_000; sequence++) {
    relay.gossip(relay.sign(node, createProbe(666), { sequence }));
    sim.advance(2);
  }
  expect(ada.signatureCounts.verified - before).toBeLessThan(limit);
  host.room.controlPlane.broadcast(createProbe(1));
  sim.advanceUntil(() => listProbes().includes(1), 5_000);
  expect(listBlamed().filter((id) => id !== eve.id)).toEqual([]);
});

test.each(['its own', 'a classmate’s'])(
  'a flood of gossip under %s id is reported only if its origin sent it',
  (kind) => {
    const { sim, host, ada, eve, relay } = openLargeRoom();
    const node = kind === 'its own' ? eve.id : ada.id;
    for (let sequence = 1; sequence <= 100; sequence++) {
      relay.gossip(relay.sign(node, createProbe(666), { sequence }));
      sim.advance(20);
    }
    sim.advance(3_000);
    expect(host.quorate.room().quotaReports).toMatchObject(
      node === eve.id ? [{ member: eve.id, quota: 'messages' }] : [],
    );
  },
);

test('a tab receives a linked tab’s broadcast once, although it also arrives by gossip', () => {
  const { sim, eve, listProbes } = openLargeRoom();
  eve.room.controlPlane.broadcast(createProbe(1));
  sim.advance(3_000);
  expect(listProbes()).toEqual([1]);
});

test('a tab that signs its own record wrongly does not get the neighbours that store it blamed', () => {
  const { sim, eve, relay, listBlamed } = openLargeRoom();
  const tab = imitateRecord(eve);
  relay.send({ type: 'tab', tab });
  relay.sync({ ...relay.sign(eve.id, { type: 'tab', tab }), signature: new Uint8Array(64) });
  sim.advance(20_000);
  expect(listBlamed()).toEqual([eve.id]);
});

test('a tab that leaves is shown as having left by tabs that had no link to it', () => {
  const { sim, host, ada } = openLargeRoom();
  ada.room.leave();
  sim.advance(100);
  ada.close();
  sim.advanceUntil(() => seenBy(host, ada)?.presence === 'left', 15_000);
});

test('the host ignores a breakpoint hit that is reported on behalf of another voter', async () => {
  const { sim, host, ada, relay } = openLargeRoom();
  const run = await sim.waitFor(host.quorate.start({ protocol: 'raft', voters: [ada.id] }));
  sim.advanceUntil(() => host.quorate.status().leader === ada.id);
  const committed = ada.quorate.status().commitIndex + 1;
  host.room.change({ kind: 'pause', run, paused: false, until: 'commit', committed }, (error) =>
    expect(error).toBeNull(),
  );
  sim.advance(500);
  const breakpoint = host.room.run?.breakpoints[0]?.id ?? expect.fail();
  const body = deflate(
    encodeControlMessage({ type: 'breakpointHit', run, breakpoint }),
    traceCompressionDictionary,
  );
  relay.gossip(relay.sign(ada.id, { type: 'requestSummaries' }, { body }));
  const change = { kind: 'breakpointHit', run, breakpoint, node: ada.id } as const;
  relay.send({ type: 'command', id: 1, command: { type: 'change', change } });
  sim.advance(500);
  expect(sim.tabs.filter(({ room }) => room.nodeHandle?.settings.isPaused).length).toBe(0);

  const want = vi.spyOn(ada.mesh, 'want');
  void Promise.allSettled(['pizza', 'tea'].map((word) => ada.quorate.broadcast(word)));
  sim.advanceUntil(() => host.room.run?.breakpoints[0]?.hitBy === ada.id, 1_000);
  expect(want).not.toHaveBeenCalledWith(host.id, expect.anything());
});
