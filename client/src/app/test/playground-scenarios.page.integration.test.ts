import { beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { without } from '../../activities/stage/nodes.js';
import { Stage } from '../../activities/stage/stage.js';
import type { Json } from '../../api/types.js';
import { yieldToEventLoop } from '../../browser/event-loop.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { startElection } from '../../course/raft/elections.js';
import { createPartitionFaults } from '../../model/faults/partition-faults.js';
import { findLeaders } from '../../model/narration/current-state.js';
import { chooseHeadline } from '../../screens/cluster/headline/choose-headline.js';
import { getChosenOptions } from '../../screens/lobby/protocol-choice.js';
import { describeMemberState, getClusterMembers } from '../../screens/members.js';
import { reducers } from '../../screens/reducers.js';
import { createStores } from '../../stores/index.js';
import { loadedReducers } from '../../stores/view-store.js';

beforeEach(() => stubBrowser());

/** Starts a protocol on five simulated nodes in slow motion, and shows its state after ten seconds. */
async function openRun(protocol: string, options: Json = getChosenOptions(protocol)) {
  loadedReducers.value = reducers;
  const cluster = new SimulatedCluster({ names: ['Kim', 'Ada', 'Jun', 'Minji', 'Sam'], seed: 11 });
  const stores = createStores({ cluster, room: null, connection: null });
  await cluster.control.speed.set(1 / 20);
  await cluster.control.start({ protocol, options });
  cluster.advance(10_000);
  vi.advanceTimersByTime(500);
  return { cluster, stores };
}

/**
 * Starts a protocol on five simulated nodes. Returns the UI stores, and a `Stage` (script driver) that
 * updates the view whenever it advances the simulation.
 */
async function openStage(protocol: string, options?: Json) {
  const { cluster, stores } = await openRun(protocol, options);
  const advance = async (ms: number): Promise<void> => {
    cluster.advance(ms);
    vi.advanceTimersByTime(ms);
    // The view draws its next frame only after a turn of the event loop.
    await yieldToEventLoop();
  };
  return { stores, stage: new Stage(cluster, { advance, waitFor: (call) => cluster.waitFor(call) }) };
}

test('Raft: the headline names all candidates of the same term', async () => {
  const { stage, stores } = await openStage('raft');
  const leader = await stage.untilLeader();
  await stage.crash(leader);
  await startElection(stage, ...stage.status.voters.filter((node) => node !== leader));
  await stage.sleep(10_000);
  expect(chooseHeadline(stores)?.text).toMatch(/ and .* became candidates\.$/);
});

test('textbook Raft: the headline explains why a server that missed its removal deposes leaders', async () => {
  const { stage, stores } = await openStage('raft');
  await stage.setSpeed(1);
  const { voters } = stage.status;
  const removed = without(voters, await stage.untilLeader()).slice(-1);
  const rest = without(voters, ...removed);
  await stage.setFaults(createPartitionFaults(removed, rest, []));
  await stage.control((control, run) => control.reconfigure(rest, run));
  await stage.sleep(1_000);
  expect(mergeLogs(stores.viewStore.now.value.narration, rest).commonPrefix.at(-1)).toMatchObject({
    content: 'configuration',
  });
  await stage.setFaults([]);
  await stage.until(() => chooseHeadline(stores)?.why.includes('missed its removal'));
  expect(chooseHeadline(stores)?.why).toContain(stores.roster.nameOf(removed[0] ?? ''));
});

test.each(['raft', 'multi-paxos', 'zab'])(
  '%s: a client’s first command reaches the log of an isolated leader, and is overwritten after healing',
  async (protocol) => {
    const { stage, stores } = await openStage(protocol);
    await stage.setSpeed(1);
    await stage.sleep(500);
    const stale = await stage.untilLeader();
    const rest = without(stage.status.voters, stale);
    const getNarration = () => stores.viewStore.now.value.narration;
    await stage.setFaults(createPartitionFaults([stale], rest, []));
    stage.beginSubmit(stale, 'stale');
    await stage.submit(await stage.untilLeader(rest), 'fresh');
    await stage.sleep(200);
    expect([...getNarration().uncommitted.values()]).toMatchObject([{ text: 'stale', author: stale }]);
    await stage.setFaults([]);
    await stage.until(() => getNarration().committed.size === 2);
    expect(getNarration().events.filter(({ kind }) => kind === 'overwritten')).toMatchObject([
      { node: stale, entry: { text: 'stale' } },
    ]);
  },
);

test.each([
  ['raft', ['no-op', 'session', 'pizza']],
  ['multi-paxos', ['session', 'pizza']],
  ['zab', ['session', 'pizza']],
  ['pbft', ['session', 'pizza']],
])('%s: the merged log identifies session entries and no-ops', async (protocol, expected) => {
  const { stage, stores } = await openStage(protocol, protocol === 'pbft' ? {} : { eagerSessions: true });
  await stage.setSpeed(1);
  await stage.submit(findLeaders(stores.viewStore.now.value.narration)[0] ?? '', 'pizza');
  await stage.sleep(1_000);
  const { commonPrefix } = mergeLogs(stores.viewStore.now.value.narration, stage.status.voters);
  expect(commonPrefix.map((each) => (each.kind === 'command' ? each.entry.text : each.content))).toEqual(
    expected,
  );
});

test.each(listProtocolNames('log'))(
  '%s: with the lobby’s options, each command is one entry',
  async (protocol) => {
    const { stage } = await openStage(protocol);
    await stage.setSpeed(1);
    const { voters } = stage.status;
    for (const node of voters) stage.beginSubmit(node, 'pizza');
    await stage.sleep(2_000);
    for (const node of voters)
      expect(stage.observe(node)).toMatchObject({ firstIndex: 1, lastIndex: 5, appliedIndex: 5 });
  },
);

test('Multi-Paxos: the merged log identifies the no-op that fills a gap', async () => {
  const { stage, stores } = await openStage('multi-paxos', {});
  await stage.setSpeed(1);
  const leader = await stage.untilLeader();
  const rest = without(stage.status.voters, leader);
  await stage.submit(leader, 'pizza');
  // Only the leader accepts “tea”, but the others accept “soup” in the next slot.
  await stage.setFaults(createPartitionFaults([leader], rest, []));
  stage.beginSubmit(leader, 'tea');
  await stage.sleep(10);
  await stage.setFaults(rest.map((from) => ({ kind: 'cut', from, to: leader })));
  stage.beginSubmit(leader, 'soup');
  await stage.sleep(10);
  await stage.crash(leader);
  await stage.untilLeader(rest);
  await stage.sleep(1_000);
  const { commonPrefix } = mergeLogs(stores.viewStore.now.value.narration, rest);
  const labels = commonPrefix.map((each) => (each.kind === 'command' ? each.entry.text : each.content));
  expect(labels).toEqual(['session', 'pizza', 'no-op', 'soup']);
});

test('Paxos: the label of a proposer in phase 1 shows its value', async () => {
  const { stage, stores } = await openStage('paxos');
  const [proposer = ''] = stage.status.voters;
  await stage.runTo({ event: 'note', code: 'promised' }, [proposer], () =>
    stage.beginSubmit(proposer, 'tea'),
  );
  await stage.sleep(500);
  expect(getClusterMembers(stores).map(describeMemberState)).toContainEqual(
    expect.stringMatching(/^1 of 3 promises · wants tea/),
  );
});
