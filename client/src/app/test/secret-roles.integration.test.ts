import { isSecrecyHold } from '@quorate/runtime';
import { manualPhases } from '@quorate/runtime/faults';
import { expect, test } from 'vitest';
import { createRoomStage } from '../../../testing/dev/room-stage.js';
import { listOfferedChoices } from '../../../testing/lessons/manual-play.js';
import { startGroups } from '../../../testing/simulated-room/groups.js';
import { createSimulatedRoom } from '../../../testing/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../../testing/simulated-room/virtual-tab.js';
import { takeNodes } from '../../activities/stage/nodes.js';
import { startContestedSlot } from '../../course/pbft/break-pbft/slot/contested-slot.js';
import { releasePhase } from '../../course/pbft/break-pbft/slot/phases.js';
import { findRequest, readSlotHistory } from '../../course/pbft/break-pbft/slot/slot-messages.js';
import { sendNodeCommand } from '../../room/api/async-commands.js';

/** Deals secret roles in a group of tabs 1 to 5. Tab 1 is the primary, tab 2 deals, and tab 5 is a client. */
async function dealRoles(...positions: readonly number[]) {
  const sim = createSimulatedRoom(6, 7);
  await startGroups(sim, [sim.tabs.slice(1)], { kind: 'lab', id: 'break-pbft' });
  const [dealer, projector] = [sim.tab(2), sim.openWatcher()];
  sim.advance(3_000);
  for (const page of [sim.host, projector]) page.quorate.groups.show(1);
  sim.host.room.presence.setProjectorPanel({ name: 'group', data: '1' });
  const replicas = takeNodes(
    4,
    sim.tabs.slice(1).map(({ id }) => id),
  );
  const players = positions.map((i) => sim.tab(i).id);
  const slot = await startContestedSlot(createRoomStage(sim, 0, dealer), replicas, players, {
    isSecret: true,
  });
  const pages = [...sim.tabs, projector];
  // Calling `trace` subscribes a page to every trace.
  const settle = (): void => {
    for (const page of pages) page.quorate.trace();
    sim.advance(6_000);
  };
  /** Makes every player send tea to the dealer and pizza to the others. */
  const equivocate = async (afterChoosing?: () => void): Promise<void> => {
    for (const phase of manualPhases) {
      for (const { id, quorate } of positions.map((i) => sim.tab(i)))
        for (const { to } of listOfferedChoices(replicas, players, id, phase))
          await sim.waitFor(quorate.byzantine.choose(id, { phase, to, request: to === dealer.id ? 1 : 0 }));
      afterChoosing?.();
      await sim.waitFor(releasePhase(dealer.quorate.breakpoints, phase));
      settle();
    }
  };
  settle();
  const outsiders = pages.filter(({ id }) => !players.includes(id));
  return { sim, dealer, replicas, players, slot, outsiders, settle, equivocate };
}

/** Returns everything that a page's API says about nodes other than its own. */
function readOthers({ id, quorate }: VirtualTab) {
  const { byzantineNodes, group } = quorate.room();
  return {
    byzantineNodes,
    group,
    reports: quorate.groups.list().map(({ report }) => [report?.run, report?.durationsMs.pendingRequest]),
    trace: quorate.trace().filter(({ node }) => node !== id),
    summaries: Object.entries(quorate.status().nodes).filter(([node]) => node !== id),
    evidence: quorate.evidence(),
    excluded: quorate.safety()?.excluded,
    violated: quorate.safety()?.invariants.filter(({ verdict }) => verdict === 'violated'),
  };
}

test.each([[[1]], [[3]], [[1, 3]]])(
  'nobody else learns what tabs %j do until the reveal',
  async (positions) => {
    const { sim, dealer, players, outsiders, settle, equivocate } = await dealRoles(...positions);
    const before = outsiders.map(readOthers);
    await equivocate();
    expect(outsiders.map(readOthers)).toEqual(before);
    for (const { quorate, room } of outsiders)
      expect(
        JSON.stringify([
          quorate.room(),
          quorate.status(),
          quorate.trace(),
          quorate.groups.list(),
          room.document,
        ]),
      ).not.toContain('manual');
    const listKnown = ({ quorate }: VirtualTab) =>
      new Set(quorate.room().byzantineNodes.map(({ node }) => node));
    for (const i of positions) expect(listKnown(sim.tab(i))).toEqual(new Set(players));

    const { breakpoints } = dealer.quorate;
    await sim.waitFor(breakpoints.remove(breakpoints.list().find(isSecrecyHold)?.id ?? ''));
    settle();
    for (const [i, page] of outsiders.entries()) {
      expect(listKnown(page)).toEqual(new Set(players));
      expect(readOthers(page).trace).not.toEqual(before[i]?.trace);
    }
  },
);

test('every control has the same result for a player as for a correct replica', async () => {
  const { sim, dealer, slot, equivocate } = await dealRoles(3);
  const { quorate, room } = dealer;
  const run = quorate.status().run ?? '';
  const probes: readonly ((node: string) => Promise<unknown>)[] = [
    (node) => quorate.reveal(node),
    (node) => quorate.byzantine.add(node, 'silent'),
    (node) => quorate.byzantine.remove(node),
    (node) => quorate.byzantine.deal([node], slot),
    (node) => quorate.byzantine.choose(node, { phase: 'Commit', to: dealer.id, request: 0 }),
    () => quorate.clearFaults(),
    () => quorate.breakpoints.clear(),
    // A member could bypass the checks in their own tab.
    (node) => sendNodeCommand(room, node, { kind: 'reveal', run }),
    (node) => sendNodeCommand(room, node, { kind: 'setByzantine', run, spec: null, amends: false }),
    (node) => sendNodeCommand(room, node, { kind: 'fire', instance: 'server', timer: 'view' }),
  ];
  for (const probe of probes) {
    const resultAt = async ({ id }: VirtualTab) =>
      (await sim.waitFor(probe(id).then(String, String))).replace(id, '');
    expect(await resultAt(sim.tab(3))).toBe(await resultAt(sim.tab(4)));
  }
  await sim.waitFor(quorate.breakpoints.add({ action: 'pause', on: { event: 'receive', kind: 'Prepare' } }));
  await equivocate();
  expect(quorate.breakpoints.list().filter(({ hitBy }) => hitBy !== null)).toEqual([]);
  expect(sim.tabs.map((tab) => tab.quorate.room().byzantineNodes.length)).toEqual([0, 0, 0, 1, 0, 0]);
});

test.each([
  [1, 'PrePrepare'],
  [4, 'Prepare'],
] as const)(
  'tab %i keeps its role and its choices across reloads, and sends nothing early',
  async (position, first) => {
    const { sim, dealer, replicas, slot, settle, equivocate } = await dealRoles(position);
    const player = sim.tab(position);
    const received = (phase: typeof first | 'Commit') =>
      findRequest(readSlotHistory(dealer.quorate.trace(), replicas, slot), phase, player.id, dealer.id);
    await equivocate(() => {
      player.close();
      player.open();
      sim.advance(10_000);
      settle();
      expect(received('Commit')).toBeNull();
    });
    expect([received(first), received('Commit')]).toEqual([1, 1]);
    expect(dealer.quorate.room().byzantineNodes).toEqual([]);
  },
);
