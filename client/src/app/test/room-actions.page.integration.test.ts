import { isFull } from '@quorate/protocols/testing/suite.js';
import { beforeEach, expect, test, vi } from 'vitest';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { leaveQuorumWithOneAcceptance } from '../../../testing/dev/ui-fixtures.js';
import { pranks } from '../../../testing/lesson-fuzzer/unruly-room.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { advanceTimeUntilFound, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { simulatedRoomCode } from '../../../testing/simulated-room/simulated-room.js';
import { Stage } from '../../activities/stage/stage.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import type { TimelineEvent } from '../../cluster/state/timeline/timeline-events.js';
import { listClaimants } from '../../room/observation/nodes/leader.js';
import { type Action, isActionAvailable } from '../../workbench/actions/action.js';
import { hasSharedWork, switchProtocol } from '../../workbench/frame/ProtocolMenu.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';
import { getReplayRange, listOutcomes } from '../../workbench/history/outcomes.js';
import {
  crashOrRestart,
  cutOrRestoreLinks,
  expireTimer,
  partitionNodes,
  skewClock,
  submitCommandVia,
} from '../../workbench/inspector/actions.js';
import { getClusterMembers } from '../../workbench/members.js';
import { getChosenOptions } from '../../workbench/setup/run-choices.js';
import type { Stores } from '../../workbench/stores/index.js';
import { getTimeline } from '../../workbench/stores/timeline.js';

/* Performs the actions of the bar and the menus in a simulated room. */

beforeEach(() => stubBrowser());

function connectionOf({ connection }: Stores): SimulatedConnection {
  if (!(connection instanceof SimulatedConnection)) throw new Error('expected a simulated room');
  return connection;
}

const narrationOf = (stores: Stores) => stores.viewStore.now.value.narration;

/**
 * Starts a protocol in slow motion and returns the UI model of the host's tab, or that of a student.
 * The first five tabs vote. Waits until they are running and any leader has been elected.
 */
async function openScreen(
  protocol: string,
  tabs: number,
  role: 'host' | 'student' = 'host',
): Promise<Stores> {
  const app = new SimulatedConnection(tabs);
  await (role === 'host' ? app.host('Ada') : app.join(simulatedRoomCode, 'Ada'));
  const stores = createTabStores(app);
  const { quorate } = app.sim.host;
  const voters = app.sim.tabs.slice(0, 5).map(({ id }) => id);
  await app.sim.waitFor(quorate.start({ protocol, voters, options: getChosenOptions(protocol) }));
  await app.sim.waitFor(quorate.speed.set(1 / 20));
  await advanceTimeUntilFound('all nodes are running', () =>
    voters.every((id) => narrationOf(stores).nodeTable.get(id)?.kind === 'up'),
  );
  if (getProtocolKind(stores.cluster) === 'log')
    await advanceTimeUntilFound(
      'a leader is elected',
      () => listClaimants(narrationOf(stores).nodeTable).length === 1,
    );
  return stores;
}

/** Waits until the timeline has an event of this kind, and returns it. */
function waitForEvent(stores: Stores, kind: TimelineEvent['kind']): Promise<TimelineEvent> {
  return advanceTimeUntilFound(kind, () => narrationOf(stores).events.find((event) => event.kind === kind));
}

/** Maximum number of timeline events in a scenario, so that a class can follow it. */
const maxTimelineEvents = 7;

/**
 * Waits for as many timeline events as `kinds` lists, and asserts that the timeline has exactly these kinds
 * in order.
 */
async function expectTimeline(stores: Stores, ...kinds: readonly TimelineEvent['kind'][]): Promise<void> {
  expect(kinds.length).toBeLessThanOrEqual(maxTimelineEvents);
  await advanceTimeUntilFound(kinds.join(), () => narrationOf(stores).events.length >= kinds.length);
  expect(narrationOf(stores).events.map(({ kind }) => kind)).toEqual(kinds);
  expect(stores.commands.actionError.value).toBeNull();
}

function getMember(stores: Stores, node = stores.roster.self?.id) {
  return getClusterMembers(stores).find(({ id }) => id === node) ?? expect.fail(`${node} is not shown`);
}

/** Performs an action that must be on offer, and waits until it has succeeded. */
async function press(stores: Stores, action: Action): Promise<void> {
  expect([isActionAvailable(action, stores), action.disabledReason?.(stores) ?? null]).toEqual([true, null]);
  const onSettled = vi.fn();
  stores.commands.act(() => Promise.resolve(action.perform(stores, null)).finally(onSettled));
  await advanceTimeUntilFound('the action ends', () => onSettled.mock.calls.length > 0);
  await vi.advanceTimersByTimeAsync(300);
  expect(stores.commands.actionError.value).toBeNull();
}

test.each(isFull ? ['raft', 'multi-paxos', 'zab'] : ['raft'])(
  '%s: another leader is elected after its menu has crashed the leader',
  async (protocol) => {
    const stores = await openScreen(protocol, 4);
    const [leader] = listClaimants(narrationOf(stores).nodeTable);
    await press(stores, crashOrRestart(getMember(stores, leader)));
    expect(await waitForEvent(stores, 'crashed')).toMatchObject({ nodes: [leader] });
    await advanceTimeUntilFound('another node leads', () =>
      listClaimants(narrationOf(stores).nodeTable).some((node) => node !== leader),
    );
  },
);

test('firing a follower’s election timer makes it the leader, and leaves the run running', async () => {
  const stores = await openScreen('raft', 3);
  await vi.advanceTimersByTimeAsync(3_000);
  const follower = stores.roster.nodes.value.find(
    (id) => !listClaimants(narrationOf(stores).nodeTable).includes(id),
  );
  await press(stores, expireTimer(follower ?? '', 'election'));
  await advanceTimeUntilFound(
    'it leads',
    () => listClaimants(narrationOf(stores).nodeTable).join() === follower,
  );
  expect(stores.cluster.readStatus().paused).toBe(false);
});

test('the on-screen headline reports that the leader is not responding when its tab freezes', async () => {
  const stores = await openScreen('raft', 5);
  const app = connectionOf(stores);
  const phone = app.sim.tab(1);
  if (listClaimants(narrationOf(stores).nodeTable)[0] !== phone.id)
    await app.sim.waitFor(app.quorate.transferLeadership(phone.id));
  // A frozen node would not report that it has become the leader.
  await advanceTimeUntilFound(
    'the phone is the leader',
    () => listClaimants(narrationOf(stores).nodeTable).join() === phone.id,
  );
  phone.freeze();
  await advanceTimeUntilFound(
    'another node is elected',
    () => listClaimants(narrationOf(stores).nodeTable).length === 2,
  );
  await advanceTimeUntilFound('the headline reports the silence', () =>
    chooseHeadline(stores)?.text.includes(' is not responding.'),
  );
  phone.kill();
  await advanceTimeUntilFound('the phone is reported as down', () =>
    chooseHeadline(stores)?.text.match(/ (has crashed|is not responding)\./),
  );
  phone.open();
  await advanceTimeUntilFound(
    'the phone is back',
    () => narrationOf(stores).events.at(-1)?.kind === 'restarted',
  );
});

test('an almost stopped clock and a partition make the old leader serve a stale read', async () => {
  const stores = await openScreen('multi-paxos', 3);
  const { sim, quorate } = connectionOf(stores);
  await sim.waitFor(quorate.speed.set(1 / 40));
  const leader = getMember(stores, listClaimants(narrationOf(stores).nodeTable)[0]);
  const writer = getMember(
    stores,
    stores.roster.nodes.value.find((id) => id !== leader.id),
  );
  const path = '/lunch';
  await press(stores, submitCommandVia(writer, { op: 'put', path, value: 'pizza' }));
  await press(stores, skewClock(leader, 'crawl'));
  // At the default speed, a person has a few seconds between the menus.
  await vi.advanceTimersByTimeAsync(3_000);
  await press(stores, partitionNodes([leader.id]));
  await press(stores, submitCommandVia(writer, { op: 'put', path, value: 'tea' }));
  await vi.advanceTimersByTimeAsync(3_000);
  await press(stores, submitCommandVia(leader, { op: 'get', path }));
  await advanceTimeUntilFound('an invariant is violated', () =>
    connectionOf(stores)
      .quorate.safety()
      ?.invariants.some(({ verdict }) => verdict === 'violated'),
  );
  await expectTimeline(stores, 'elected', 'committed', 'cut', 'elected', 'committed');
});

test('the Paxos timeline shows both phases of an interrupted proposal and of the next one', async () => {
  const stores = await openScreen('paxos', 5);
  const { sim, quorate } = connectionOf(stores);
  stores.commands.act(() => leaveQuorumWithOneAcceptance(new Stage(stores.cluster), sim.host.id, 'red'));
  await advanceTimeUntilFound('two nodes are down', () => stores.viewStore.now.value.down.size === 2);
  await expectTimeline(stores, 'prepare', 'proposes', 'crashed');
  sim
    .tab(4)
    .quorate.propose('blue')
    .catch((cause: unknown) => expect.fail(String(cause)));
  await sim.waitFor(quorate.resume());
  await expectTimeline(stores, 'prepare', 'proposes', 'crashed', 'prepare', 'proposes', 'chosen');
});

test('cutting its links replaces a leader that ignores remote commands', async () => {
  const stores = await openScreen('raft', 5);
  const [leader] = listClaimants(narrationOf(stores).nodeTable);
  pranks.disobey(connectionOf(stores).sim.tabs.find(({ id }) => id === leader) ?? expect.fail('no leader'));
  await press(stores, cutOrRestoreLinks(getMember(stores, leader)));
  await advanceTimeUntilFound('another node leads', () =>
    listClaimants(narrationOf(stores).nodeTable).some((node) => node !== leader),
  );
});

test('a student can cut and restore their own links, but is offered nothing for another node', async () => {
  const stores = await openScreen('raft', 3, 'student');
  const { sim } = connectionOf(stores);
  for (const action of [crashOrRestart, cutOrRestoreLinks])
    expect(isActionAvailable(action(getMember(stores, sim.host.id)), stores)).toBe(false);
  for (const count of [2, 0]) {
    await press(stores, cutOrRestoreLinks(getMember(stores)));
    expect(sim.host.room.run?.faults).toHaveLength(count);
  }
});

test('both directions of a link change together, so a quick second tap cannot leave one of them cut', async () => {
  const stores = await openScreen('raft', 3, 'student');
  const { sim } = connectionOf(stores);
  const counts = new Set<number | undefined>();
  sim.host.room.onChange(() => counts.add(sim.host.room.run?.faults.length));
  for (let tap = 0; tap < 2; tap += 1) await press(stores, cutOrRestoreLinks(getMember(stores)));
  expect(counts).toEqual(new Set([0, 2]));
});

test('the host changes the protocol, and the nodes keep their places', async () => {
  const stores = await openScreen('raft', 4);
  const { sim, quorate } = connectionOf(stores);
  const { voters, speed } = quorate.status();
  expect(hasSharedWork(stores)).toBe(false);
  stores.commands.sendMessage('pizza');
  await advanceTimeUntilFound('there is work to lose', () => hasSharedWork(stores));
  expect(hasSharedWork(createTabStores(connectionOf(stores))), 'before a page has read the traces').toBe(
    true,
  );

  for (const protocol of ['pbft', 'pbft', 'gossip', 'paxos']) {
    await press(stores, switchProtocol(protocol));
    expect(sim.tab(1).quorate.status()).toMatchObject({ protocol, voters, speed });
  }
});

/** Returns the screen of a student in a group that experiments with Raft. */
async function openGroupScreen(): Promise<Stores> {
  const stores = await openScreen('raft', 5, 'student');
  const { sim } = connectionOf(stores);
  const { quorate } = sim.host;
  await sim.waitFor(quorate.stop());
  await sim.waitFor(quorate.groups.split(4));
  await sim.waitFor(quorate.groups.start({ kind: 'protocol', protocol: 'raft', options: {} }));
  await vi.advanceTimersByTimeAsync(2_000);
  await advanceTimeUntilFound(
    'the group has a leader',
    () => listClaimants(narrationOf(stores).nodeTable).length === 1,
  );
  return stores;
}

test('a member changes the group’s protocol, and the others learn who did', async () => {
  const stores = await openGroupScreen();
  await press(stores, switchProtocol('pbft'));
  for (const { quorate } of connectionOf(stores).sim.tabs.slice(1))
    expect(quorate.room()).toMatchObject({ lastProtocol: 'pbft', lastStartedBy: stores.roster.self?.id });
});

test('a member’s replay does not pause the group', async () => {
  const stores = await openGroupScreen();
  await vi.advanceTimersByTimeAsync(1_000);
  const [outcome = expect.fail('there is no outcome')] = listOutcomes(stores);
  getTimeline(stores).replay(getReplayRange(stores, outcome));
  expect(stores.viewStore.past.shown.value).not.toBeNull();
  expect(stores.cluster.readStatus().paused).toBe(false);
});
