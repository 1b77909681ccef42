import { encodeValue } from '@quorate/protocols/encoding';
import { deflate } from '@quorate/runtime/wire';
import { base64urlnopad } from '@scure/base';
import { expect, test, vi } from 'vitest';
import { openPlayground, usePlaygroundBrowser } from '../../../testing/live/playground-page.js';
import { requireControl } from '../../cluster/cluster.js';
import { RecordedCluster } from '../../cluster/recorded-cluster.js';
import { parseRecording, serialiseRecording } from '../../cluster/recordings/json-lines.js';
import { decodeSavedRun, encodeSavedRun } from '../../cluster/simulated/saved-run.js';
import { createBidirectionalFaults } from '../../cluster/state/faults/node-faults.js';
import { createLinkCutFaults } from '../../cluster/state/faults/partition-faults.js';
import { convertTimelinePositionToTime } from '../../cluster/state/timeline/timeline-position.js';
import { stripMarkup } from '../../ui/text/sentence.js';
import { chooseHeadline } from '../../workbench/headline/choose-headline.js';
import { listOutcomes } from '../../workbench/history/outcomes.js';
import { buildRecording } from '../../workbench/recordings/build-recording.js';
import type { Stores } from '../../workbench/stores/index.js';
import { getTimeline } from '../../workbench/stores/timeline.js';
import { describeAction, getBranchLabel } from '../playground/describe-action.js';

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
  expect(readTimeline(now().stores)).toEqual(['Ada became the leader of term 1.']);
  const partition = () => {
    const cuts = createLinkCutFaults(['Minji', 'Jun'].map(idOf), ['Kim', 'Ada', 'Tomás'].map(idOf));
    return act(now().quorate.faults.set(cuts));
  };
  return { now, pass, idOf, act, partition };
}

const readTimeline = (stores: Stores) => listOutcomes(stores).map(({ text }) => stripMarkup(text));
const readHeadline = (stores: Stores) => stripMarkup(chooseHeadline(stores)?.text ?? '');

function showEvent(stores: Stores, index: number): void {
  const { viewStore } = stores;
  const timeline = getTimeline(stores);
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
  expect(readHeadline(stores)).toBe('The network has healed. Ada is the leader.');
  await pass(6_000);
  expect(readHeadline(stores)).toBe('The network has healed. Ada is the leader.');
  await partition();
  showEvent(stores, 4);
  expect(readHeadline(stores)).toBe('The network has healed. Ada is the leader.');
});

test('a stopped branch keeps its history, also after switching branches and after a reload', async () => {
  const { now, idOf, act, partition } = await startRaft();
  await act(now().quorate.crash(idOf('Jun')));
  await act(now().controls.undo());
  await act(now().quorate.resume());
  await act(now().quorate.crash(idOf('Minji')));
  await partition();
  const timeline = readTimeline(now().stores);
  expect(timeline).toEqual([
    'Ada became the leader of term 1.',
    'Minji crashed.',
    expect.stringMatching(/^A partition separated /),
  ]);
  const expectHistory = (stores: Stores): void => {
    expect([readTimeline(stores), readHeadline(stores)]).toEqual([timeline, 'The run has stopped.']);
    showEvent(stores, 0);
    expect(readHeadline(stores)).toBe('Ada is the leader.');
    getTimeline(stores).goToNow();
  };
  await act(now().quorate.stop());
  expectHistory(now().stores);
  await act(now().controls.show(1));
  await act(now().controls.show(2));
  expectHistory(now().stores);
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

test('the headline reports each tap while the simulation is paused', async () => {
  const { now, pass, idOf, act } = await startRaft();
  const { quorate, stores } = now();
  await act(quorate.pause());
  await act(quorate.crash(idOf('Jun')));
  expect(readHeadline(stores)).toBe('Jun has crashed. Ada is still the leader.');
  stores.commands.sendMessage('tea');
  await pass(500);
  expect(readHeadline(stores)).toContain('“tea”');
  await act(quorate.restart(idOf('Jun')));
  expect(readHeadline(stores)).toMatch(/^Jun has restarted/);
});

test('a lost disk is on the timeline, and is named as the cause of a lost entry', async () => {
  const { now, idOf, act, partition } = await startRaft();
  const { quorate, stores } = now();
  const readReason = () => stripMarkup(chooseHeadline(stores)?.why ?? '');
  await partition();
  await act(requireControl(stores.cluster).submit(idOf('Ada'), { op: 'put', path: '/x', value: 'tea' }));
  await act(quorate.restart(idOf('Kim'), { emptyDisk: true }));
  expect(readTimeline(stores).at(-1)).toBe('Kim restarted with an empty disk.');
  expect(readHeadline(stores)).toMatch(/^Your node has lost its disk/);
  expect(readReason()).toMatch(/ restarted without anything/);
  expect(quorate.safety()?.invariants.filter(({ verdict }) => verdict === 'violated')).toEqual([]);

  for (const name of ['Ada', 'Tomás', 'Kim']) await act(quorate.crash(idOf(name)));
  await act(quorate.faults.clear());
  await act(quorate.restart(idOf('Kim'), { emptyDisk: true }));
  expect(chooseHeadline(stores)?.isViolation).toBe(true);
  expect(readReason()).toMatch(/Kim lost its disk\.$/);
  // A recording may begin after the loss.
  const [lostDisks, recorded] = [[idOf('Kim')], { ...buildRecording(stores), events: [] }];
  const opened = parseRecording(serialiseRecording(recorded).join('\n')).recorded;
  expect(new RecordedCluster(opened).safety()).toMatchObject({ lostDisks });
});

test('a step in a link from before messages could overtake keeps their order', () => {
  const step = { type: 'step', node: 'a'.repeat(26), step: { kind: 'deliver', message: 'm' } } as const;
  const setup = { run: 'run', protocol: 'raft', options: {}, voters: [], speed: 1 };
  const branch = { nowMs: 1, actions: [{ atMs: 0, action: step }] };
  const older = base64urlnopad.encode(deflate(encodeValue({ format: 4, setup, ...branch })));
  expect(decodeSavedRun(older)?.branch.actions[0]?.action).toEqual({ ...step, keepsOrder: true });
  expect(decodeSavedRun(encodeSavedRun({ setup, branch }))?.branch).toEqual(branch);
});
