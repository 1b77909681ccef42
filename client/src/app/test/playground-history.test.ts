import { expect, test, vi } from 'vitest';
import { openPlayground, usePlaygroundBrowser } from '../../../testing/live/playground-page.js';
import { describeAction, getBranchLabel } from '../../features/playground/describe-action.js';
import { createBidirectionalFaults } from '../../model/faults/node-faults.js';
import { createLinkCutFaults } from '../../model/faults/partition-faults.js';
import { convertTimelinePositionToTime } from '../../model/timeline/timeline-position.js';
import { describeCurrentState } from '../../screens/cluster/headline/HeadlineBar.js';
import { getTimelineEventLabel } from '../../screens/cluster/headline/Timeline.js';
import type { Stores } from '../../stores/index.js';
import { stripMarkup } from '../../ui/text/sentence.js';

usePlaygroundBrowser();

/** Runs Raft on five nodes until Ada leads. */
async function startRaft() {
  const { now, pass } = await openPlayground(5);
  const idOf = (name: string) =>
    now()
      .quorate.nodes()
      .find((node) => node.name === name)?.id ?? expect.fail(`there is no ${name}`);
  const act = (call: Promise<unknown>) => Promise.all([call, pass(1_200)]);
  await act(now().quorate.start({ protocol: 'raft' }));
  expect(readTimeline(now().stores)).toEqual(['Ada leads']);
  const partition = () => {
    const cuts = createLinkCutFaults(['Minji', 'Jun'].map(idOf), ['Kim', 'Ada', 'Tomás'].map(idOf));
    return act(now().quorate.faults.set(cuts));
  };
  const readComparison = () => stripMarkup(now().compare()?.description ?? '');
  return { now, pass, idOf, act, partition, readComparison };
}

const readTimeline = (stores: Stores) =>
  stores.viewStore.now.value.narration.events.map((event) => getTimelineEventLabel(stores, event));
const readHeadline = (stores: Stores) => stripMarkup(describeCurrentState(stores)?.text ?? '');

function showEvent({ viewStore, timeline }: Stores, index: number): void {
  timeline.showTime(convertTimelinePositionToTime(viewStore.now.value.narration.events, index, 0));
}

test('the headline reports that the network has healed, and does not fall back to an earlier node restart', async () => {
  const { now, pass, idOf, act, partition } = await startRaft();
  const { quorate, stores } = now();
  await act(quorate.crash(idOf('Jun')));
  await act(quorate.restart(idOf('Jun')));
  // Cut one link only, which causes no election.
  await act(quorate.faults.add({ kind: 'cut', from: idOf('Jun'), to: idOf('Kim') }));
  await act(quorate.clearFaults());
  expect(readHeadline(stores)).toBe('The network has healed.');
  await pass(6_000);
  expect(readHeadline(stores)).toBe('Ada is the leader.');
  await partition();
  showEvent(stores, 4);
  expect(readHeadline(stores)).toBe('The network has healed.');
});

test('each of two branches is compared with the other, even after a reload', async () => {
  const { now, idOf, act, readComparison } = await startRaft();
  await act(now().quorate.crash(idOf('Jun')));
  await act(now().controls.undo());
  await act(now().quorate.crash(idOf('Kim')));
  expect(readComparison()).toBe(
    'First difference: Kim crashed in this branch, but Jun crashed in “First branch”.',
  );
  await act(now().controls.show(1));
  const fromFirst = 'First difference: Jun crashed in this branch, but Kim crashed in “Kim crashes”.';
  expect(readComparison()).toBe(fromFirst);
  vi.clearAllTimers();
  const reloaded = (await openPlayground(5)).now();
  expect(stripMarkup(reloaded.compare()?.description ?? '')).toBe(fromFirst);
});

test('an event that the other branch has not reached is not marked as a difference', async () => {
  const { now, pass, idOf, act } = await startRaft();
  await act(now().controls.branchAt(Infinity));
  await Promise.all([now().quorate.resume(), pass(500)]);
  await act(now().quorate.crash(idOf('Jun')));
  expect(now().compare()).toEqual({ description: expect.stringContaining('as far as'), position: null });
});

test('a stopped branch keeps its history, also after switching branches and after a reload', async () => {
  const { now, idOf, act, partition, readComparison } = await startRaft();
  await act(now().quorate.crash(idOf('Jun')));
  await act(now().controls.undo());
  await act(now().quorate.resume());
  await act(now().quorate.crash(idOf('Minji')));
  await partition();
  const [timeline, comparison] = [readTimeline(now().stores), readComparison()];
  expect(timeline).toEqual(['Ada leads', 'Minji crashed', expect.stringMatching(/^partition: /)]);
  const expectHistory = (stores: Stores): void => {
    expect([readTimeline(stores), readHeadline(stores)]).toEqual([timeline, 'The run has stopped.']);
    showEvent(stores, 0);
    expect(readHeadline(stores)).toBe('Ada is the leader.');
    stores.timeline.goToNow();
  };
  await act(now().quorate.stop());
  expectHistory(now().stores);
  expect(readComparison()).toBe(comparison);
  await act(now().controls.show(1));
  await act(now().controls.show(2));
  expectHistory(now().stores);
  expect(readComparison()).toBe(comparison);
  vi.clearAllTimers();
  expectHistory((await openPlayground(5)).now().stores);
});

test('an action is described by all the faults that it injected', async () => {
  const { now, idOf, act, partition } = await startRaft();
  const { quorate, controls } = now();
  const [ada, jun] = [idOf('Ada'), idOf('Jun')];
  await partition();
  for (const faults of [
    [{ kind: 'delay', from: ada, to: jun, ms: 5 } as const],
    createBidirectionalFaults('cut', ada, jun),
    createBidirectionalFaults('cut', jun, '*'),
    createBidirectionalFaults('drop', jun, '*'),
  ])
    await act(Promise.all(faults.map((fault) => quorate.faults.add(fault))));
  expect(controls.actions.value.map(({ action }) => describeAction(now().stores, action))).toEqual([
    'Jun and Minji are partitioned from the others',
    'messages from Ada to Jun are delayed',
    'messages between Ada and Jun are blocked',
    'Jun is partitioned from the others',
    '30% of messages between Jun and any node are dropped',
  ]);
  await act(controls.branchWithout(controls.actions.value[0] ?? expect.fail('no action')));
  expect(controls.branches.value.map((branch) => getBranchLabel(now().stores, branch))).toEqual([
    'First branch',
    'Without: Jun and Minji are partitioned from the others',
  ]);
});
