import { isFull } from '@quorate/shared/testing/suite';
import { beforeEach, expect, test, vi } from 'vitest';
import { leaveQuorumWithOneAcceptance } from '../../../testing/dev/interrupted-proposal.js';
import { SimulatedConnection } from '../../../testing/dev/simulated-connection.js';
import { setUpUiFixture } from '../../../testing/dev/ui-fixtures.js';
import { pranks } from '../../../testing/lesson-fuzzer/pranks.js';
import { createTabStores } from '../../../testing/live/stores.js';
import { advanceTimeUntilFound, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { simulatedRoomCode } from '../../../testing/simulated-room/simulated-room.js';
import { Stage } from '../../activities/stage/stage.js';
import { getPoll } from '../../classroom/polls/poll-state.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import { findLeaders } from '../../model/narration/current-state.js';
import { createRecapForLateJoiner } from '../../model/timeline/recap.js';
import type { TimelineEvent } from '../../model/timeline/timeline-events.js';
import { describeCurrentState } from '../../screens/cluster/headline/HeadlineBar.js';
import { getChosenOptions } from '../../screens/lobby/protocol-choice.js';
import type { Stores } from '../../stores/index.js';
import { getPresets, requireRoom } from '../../stores/room.js';
import { scenarios } from '../scenarios/all.js';
import { leaderCrashScenario } from '../scenarios/leader-crash/scenario.js';
import { getShownLeader, needsLeader } from '../scenarios/preconditions.js';
import { createScenarioAction, type Scenario, scenarioDelay, startScenario } from '../scenarios/scenario.js';

/*
 * Tests the scenarios that a host starts with one button. Each test calls the button's handler on the host's
 * screen, in a simulated room.
 */

beforeEach(() => stubBrowser());

function connectionOf({ connection }: Stores): SimulatedConnection {
  if (!(connection instanceof SimulatedConnection)) throw new Error('expected a simulated room');
  return connection;
}

const narrationOf = (stores: Stores) => stores.viewStore.now.value.narration;

/**
 * Starts a protocol in slow motion and returns the UI model of the host's tab, or that of a student with full
 * permissions. The first five tabs vote. Waits until they are running and any leader has been elected.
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
  if (role === 'student') await app.sim.waitFor(quorate.setStudentPermissions('everything'));
  const voters = app.sim.tabs.slice(0, 5).map(({ id }) => id);
  await app.sim.waitFor(quorate.start({ protocol, voters, options: getChosenOptions(protocol) }));
  await app.sim.waitFor(quorate.speed.set(1 / 20));
  await advanceTimeUntilFound('all nodes are running', () =>
    voters.every((id) => narrationOf(stores).members.has(id)),
  );
  if (getProtocolKind(stores.cluster) === 'log')
    await advanceTimeUntilFound('a leader is elected', () => findLeaders(narrationOf(stores)).length === 1);
  return stores;
}

/** Waits until the timeline has an event of this kind, and returns it. */
function waitForEvent(stores: Stores, kind: TimelineEvent['kind']): Promise<TimelineEvent> {
  return advanceTimeUntilFound(kind, () => narrationOf(stores).events.find((event) => event.kind === kind));
}

async function resumeAfterCrash(stores: Stores): Promise<void> {
  const { sim, quorate } = connectionOf(stores);
  await waitForEvent(stores, 'crashed');
  expect(quorate.status().paused).toBe(true);
  await sim.waitFor(quorate.resume());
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

function scenarioNamed(name: string): Scenario {
  return scenarios.find((each) => each.name === name) ?? expect.fail(`there is no scenario ${name}`);
}

function press(stores: Stores, name: string): void {
  const action = createScenarioAction(scenarioNamed(name));
  expect([action.isAvailable?.(stores), action.disabledReason?.(stores)]).toEqual([true, null]);
  action.perform(stores, null);
}

test.each(isFull ? ['raft', 'multi-paxos', 'zab', 'pbft'] : ['raft'])(
  '%s: another leader is elected after the scenario has crashed the leader',
  async (protocol) => {
    const stores = await openScreen(protocol, 4);
    const [leader] = findLeaders(narrationOf(stores));
    press(stores, 'crash');
    expect(await waitForEvent(stores, 'crashed')).toMatchObject({ leader });
    await advanceTimeUntilFound('another node leads', () =>
      findLeaders(narrationOf(stores)).some((node) => node !== leader),
    );
  },
);

test('a student with full permissions cannot start the scenarios that act as other nodes', async () => {
  const listDisabled = async (protocol: string): Promise<readonly string[]> => {
    const stores = await openScreen(protocol, 4, 'student');
    await advanceTimeUntilFound('the screen shows the leader', () => needsLeader(stores) === null);
    return scenarios
      .filter((each) => each.isAvailable?.(stores) && createScenarioAction(each).disabledReason?.(stores))
      .map(({ name }) => name);
  };
  expect(await listDisabled('multi-paxos')).toEqual(['stale-read']);
  expect(await listDisabled('pbft')).toContain('equivocation');
});

test('the slow-clock scenario cannot be started while too few followers are running to elect a leader', async () => {
  const stores = await openScreen('multi-paxos', 3);
  const { sim, quorate } = connectionOf(stores);
  const [leader] = findLeaders(narrationOf(stores));
  await sim.waitFor(quorate.crash(sim.tabs.find(({ id }) => id !== leader)?.id));
  expect(
    await advanceTimeUntilFound('it is disabled', () => scenarioNamed('stale-read').disabledReason?.(stores)),
  ).toBe('Too few voters are running to elect another leader.');
});

test('starting a scenario dismisses the previous poll result', async () => {
  const stores = await openScreen('raft', 3);
  const { sim, quorate } = connectionOf(stores);
  await sim.waitFor(quorate.polls.open({ topic: 'own', about: ['Lunch?'], choices: ['pizza', 'tea'] }));
  stores.commands.act(() => requireRoom(stores.room).api.polls.reveal(0));
  await advanceTimeUntilFound('the result is revealed', () => getPoll(stores.room)?.phase === 'revealed');
  await advanceTimeUntilFound('the screen shows the leader', () => needsLeader(stores) === null);
  press(stores, 'minority');
  await advanceTimeUntilFound('the poll is dismissed', () => getPoll(stores.room) === null);
});

test('the on-screen headline reports that the leader is not responding when its tab freezes', async () => {
  const stores = await openScreen('raft', 5);
  const app = connectionOf(stores);
  const phone = app.sim.tab(1);
  if (findLeaders(narrationOf(stores))[0] !== phone.id)
    await app.sim.waitFor(app.quorate.transferLeadership(phone.id));
  // A frozen node would not report that it has become the leader.
  await advanceTimeUntilFound(
    'the phone is the leader',
    () => findLeaders(narrationOf(stores)).join() === phone.id,
  );
  phone.freeze();
  await advanceTimeUntilFound('another node is elected', () => findLeaders(narrationOf(stores)).length === 2);
  await advanceTimeUntilFound('the headline reports the silence', () =>
    describeCurrentState(stores)?.why.endsWith(' is not responding.'),
  );
  phone.kill();
  await advanceTimeUntilFound('the phone is reported as offline', () =>
    describeCurrentState(stores)?.text.endsWith(' went offline.'),
  );
  phone.open();
  await advanceTimeUntilFound(
    'the phone is back',
    () => narrationOf(stores).events.at(-1)?.kind === 'restarted',
  );
});

test('the slow-clock scenario makes the old leader serve a stale read', async () => {
  const stores = await openScreen('multi-paxos', 3);
  press(stores, 'stale-read');
  await advanceTimeUntilFound('an invariant is violated', () =>
    connectionOf(stores)
      .quorate.safety()
      ?.invariants.some(({ verdict }) => verdict === 'violated'),
  );
  await expectTimeline(stores, 'elected', 'committed', 'cut', 'elected', 'committed');
});

test('the Byzantine scenario makes the primary equivocate', async () => {
  const stores = await openScreen('pbft', 4);
  const [leader = ''] = findLeaders(narrationOf(stores));
  press(stores, 'equivocation');
  expect(await waitForEvent(stores, 'equivocation')).toMatchObject({ node: leader });
  await expectTimeline(stores, 'elected', 'equivocation', 'committed');
});

test('the Byzantine scenario works in a room with a single preset word', async () => {
  const stores = await openScreen('pbft', 4);
  const { sim, quorate } = connectionOf(stores);
  await sim.waitFor(quorate.setPresets({ ...getPresets(stores.room), values: ['pizza'] }));
  press(stores, 'equivocation');
  expect(await waitForEvent(stores, 'equivocation')).toMatchObject({ node: sim.host.id });
});

test('best-effort broadcast never completes a broadcast whose sender crashed part-way, even after a restart', async () => {
  const stores = await openScreen('best-effort', 5);
  press(stores, 'mid-broadcast-crash');
  await resumeAfterCrash(stores);
  const { sim, quorate } = connectionOf(stores);
  await sim.waitFor(quorate.restart());
  await expectTimeline(stores, 'broadcast', 'crashed', 'restarted');
});

test.each(['reliable', 'gossip'])(
  '%s broadcast delivers to all nodes even if the sender crashes part-way',
  async (protocol) => {
    const stores = await openScreen(protocol, 5);
    press(stores, 'mid-broadcast-crash');
    await resumeAfterCrash(stores);
    await expectTimeline(stores, 'broadcast', 'crashed', 'delivered-by-all');
  },
);

const classScenarios = [
  ['best-effort', 'mid-broadcast-crash', 14],
  ['reliable', 'mid-broadcast-crash', 9],
  ['reliable', 'mid-broadcast-crash', 14],
  ['gossip', 'mid-broadcast-crash', 12],
  ['raft', 'crash', 14],
  ['multi-paxos', 'stale-read', 14],
  ['pbft', 'equivocation', 14],
] as const;

test.each(isFull ? classScenarios : classScenarios.slice(0, 1))(
  '%s: the %s scenario completes in a room of %i tabs with non-voters',
  async (protocol, scenario, tabs) => {
    const stores = await openScreen(protocol, tabs);
    const onSettled = vi.fn();
    stores.commands.act(() => startScenario(scenarioNamed(scenario), stores).finally(onSettled));
    await advanceTimeUntilFound('the scenario ends', () => onSettled.mock.calls.length > 0);
    expect(stores.commands.actionError.value).toBeNull();
  },
);

if (isFull)
  test('the mid-broadcast crash is disabled for gossip in a room too large to trace every node', async () => {
    const stores = await openScreen('gossip', 13);
    expect(scenarioNamed('mid-broadcast-crash').disabledReason?.(stores)).toContain('gossip lesson');
    connectionOf(stores).sim.tab(12).close();
    await advanceTimeUntilFound(
      'it is enabled',
      () => scenarioNamed('mid-broadcast-crash').disabledReason?.(stores) === null,
    );
  });

test('stopping a run cancels a pending mid-broadcast crash, so the sender does not crash in the next run', async () => {
  const stores = await openScreen('best-effort', 3);
  const { sim, quorate } = connectionOf(stores);
  press(stores, 'mid-broadcast-crash');
  await advanceTimeUntilFound('the message is sent', () => narrationOf(stores).broadcasts.size > 0);
  await sim.waitFor(quorate.stop());
  await sim.waitFor(quorate.start({ protocol: 'best-effort' }));
  await sim.waitFor(quorate.broadcast('again'));
  await expectTimeline(stores, 'broadcast');
  await advanceTimeUntilFound('all nodes have delivered it', () => narrationOf(stores).events.length > 1);
  expect(quorate.status()).toMatchObject({ running: true, paused: false });
  expect(stores.commands.actionError.value).toBeNull();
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

/** Sets up the named UI fixture, adds a new tab that does not vote, and returns that tab's UI model. */
async function lateJoinerScreen(name: string): Promise<Stores> {
  vi.stubGlobal('innerWidth', 390);
  const app = new SimulatedConnection(6, 5);
  await app.join(simulatedRoomCode, 'Jun');
  await app.rejoinAfter((sim) => setUpUiFixture(name, sim));
  return createTabStores(app);
}

const recaps = [
  ['leader-crashed', ['committed', 'crashed']],
  ['healed', ['elected', 'committed']],
  ['two-leaders', ['cut', 'elected', 'committed']],
] as const;

test.each(isFull ? recaps : recaps.slice(0, 1))(
  '%s: a device that joins late sees a summary of earlier events',
  async (name, kinds) => {
    const stores = await lateJoinerScreen(name);
    const summary = await advanceTimeUntilFound('the summary is available', () => {
      const lateJoin = stores.timeline.lateJoin;
      const events =
        lateJoin.value === null ? [] : createRecapForLateJoiner(narrationOf(stores), lateJoin.value.joinedMs);
      return events.length === kinds.length && events;
    });
    expect(summary.map(({ kind }) => kind)).toEqual(kinds);
  },
);

test('Crash the leader names a leader that ignores the command, and continues without it', async () => {
  const stores = await openScreen('raft', 5);
  const leader = getShownLeader(stores);
  pranks.disobey(connectionOf(stores).sim.tabs.find(({ id }) => id === leader) ?? expect.fail('no leader'));
  const first = startScenario(leaderCrashScenario, stores);
  await vi.advanceTimersByTimeAsync(20_000);
  expect(scenarioDelay.value?.nodes).toEqual([leader]);
  const second = scenarioDelay.value?.continueWithout();
  await advanceTimeUntilFound(
    'another leader is elected',
    () => needsLeader(stores) === null && getShownLeader(stores) !== leader,
  );
  await Promise.all([first, second]);
  expect(scenarioDelay.value).toBeNull();
});
