import { getChangeableRules } from '@quorate/protocols/core';
import { findManifest, listProtocolNames } from '@quorate/protocols/manifest';
import { expect, test, vi } from 'vitest';
import { openPlayground, usePlaygroundBrowser } from '../../../../testing/live/playground-page.js';
import type { SimulatedCluster } from '../../../cluster/simulated/simulated-cluster.js';
import { getDiagramContent } from '../../../workbench/events/diagram-content.js';
import { chooseHeadline } from '../../../workbench/headline/choose-headline.js';
import { getPicture } from '../../../workbench/picture/use-picture.js';
import { describeCard } from './CounterexampleCard.js';
import { CounterexamplePlayer } from './player.js';
import { counterexamples, findCounterexample } from './registry.js';
import { counterexamplesText } from './text.js';
import { counterexamples as korean } from './text.ko.js';

usePlaygroundBrowser();

/** Each counterexample, the invariant that it violates, and the reason that decides its last steps under the standard rules. */
const cases = [
  ['raft', 'election-restriction', 'leader-completeness', 'log-older'],
  ['raft', 'commit-current-term-only', 'state-machine-safety', 'older-term-entry'],
  ['raft', 'log-consistency-check', 'log-matching', 'term-mismatch'],
  ['raft', 'deduplication', 'at-most-once', null],
  ['raft', 'save-vote', 'election-safety', 'already-voted'],
  ['raft', 'confirm-reads', 'fresh-reads', 'read-held'],
  ['raft', 'quorum', 'election-safety', 'too-few-votes'],
  ['raft', 'empty-disk', 'leader-completeness', 'log-older'],
  ['paxos', 'adopt-accepted-value', 'one-value-chosen', 'value-adopted'],
  ['paxos', 'keep-promise', 'one-value-chosen', 'accept-too-low'],
  ['paxos', 'save-promises', 'one-value-chosen', 'accept-too-low'],
  ['paxos', 'quorum', 'one-value-chosen', 'value-adopted'],
  ['paxos', 'empty-disk', 'one-value-chosen', 'value-adopted'],
  ['multi-paxos', 'deduplication', 'at-most-once', null],
  ['multi-paxos', 'empty-disk', 'agreement', 'chosen-sent'],
  ['zab', 'most-recent-history', 'agreement', 'results-received'],
  ['zab', 'reject-older-epochs', 'agreement', 'older-proposal'],
  ['zab', 'deduplication', 'at-most-once', null],
  ['zab', 'empty-disk', 'agreement', 'results-received'],
  ['pbft', 'quorum', 'agreement', 'pre-prepared'],
  ['pbft', 'commit-phase', 'agreement', 'few-commits'],
  ['pbft', 'check-new-view', 'agreement', 'new-view-wrong'],
  ['pbft', 'empty-disk', 'agreement', 'earlier-first'],
] as const;

const listTopics = (stories: object, protocol: string) => Object.keys(Object(stories)[protocol]).sort();

const listViolated = (cluster: SimulatedCluster) =>
  cluster.safety()?.invariants.flatMap(({ verdict, invariant }) => (verdict === 'violated' ? invariant : []));

async function open(protocol: string, topic: string, onPause?: () => Promise<void>) {
  const page = await openPlayground(5);
  const example = findCounterexample(protocol, topic) ?? expect.fail(topic);
  const getCluster = () => page.now().cluster;
  const pause = async () => {
    await onPause?.();
    await page.pass(50);
  };
  const player = new CounterexamplePlayer({ protocol, topic, example, getCluster, pause });
  await player.start(true);
  return {
    ...page,
    player,
    getCluster,
    stepCount: example.steps.length,
    press: () => describeCard(player).press(),
  };
}

test('every rule and quorum that Rules… can change has a counterexample, and so has a lost disk', () => {
  for (const protocol of [...listProtocolNames('log'), ...listProtocolNames('decision')]) {
    const { rules, quorums } = getChangeableRules(findManifest(protocol) ?? undefined);
    // Joint consensus can be switched off only in its lesson, which has its counterexample.
    const topics = [...rules.filter((rule) => rule !== 'joint-consensus'), 'empty-disk'];
    if (quorums.length > 0) topics.push('quorum');
    expect(listTopics(counterexamples, protocol)).toEqual(topics.sort());
    expect(cases.flatMap((each) => (each[0] === protocol ? each[1] : [])).sort()).toEqual(topics);
  }
});

test.each(cases)(
  '%s %s ends on its violation, also from its link, and the same steps are safe with the standard rules',
  async (protocol, topic, invariant, reason) => {
    const { press, player, getCluster, stepCount, pass } = await open(protocol, topic);
    const story = Object(counterexamplesText.value.stories[protocol])[topic];
    expect([story.steps.length, Object(korean.stories[protocol])[topic].steps.length]).toEqual([
      stepCount,
      stepCount,
    ]);
    // With the menu, Rules… and Show me, that leaves one of eight actions for choosing the protocol.
    expect(stepCount).toBeLessThanOrEqual(4);
    for (let step = 0; step < stepCount; step++) {
      expect(listViolated(getCluster())).toEqual([]);
      await press();
    }
    expect(listViolated(getCluster())).toContain(invariant);
    expect(describeCard(player).sentence).toBe(story.violated);
    await pass(2_500);
    const link = location.hash;

    for (let step = 0; step <= stepCount; step++) await press();
    expect(describeCard(player).sentence).toBe(story.held);
    const reasons = getCluster().run?.history.trace.all.flatMap(
      (event) => ('reasons' in event && event.reasons) || [],
    );
    if (reason !== null) expect(reasons?.map(({ code }) => code)).toContain(reason);
    // The store recognises a retry, which has an entry of its own and no reason.
    else
      expect(
        getCluster().run?.history.cluster.observed(getCluster().nodes.value[2]?.id ?? '')?.commitIndex,
      ).toBe(2);
    await getCluster().control.resume();
    getCluster().advance(20_000);
    expect(listViolated(getCluster())).toEqual([]);

    vi.clearAllTimers();
    location.hash = link;
    expect(listViolated((await openPlayground(5)).now().cluster)).toContain(invariant);
  },
);

test.each(['between two steps', 'during a step'])('the script stops if the user acts %s', async (when) => {
  let interrupt = when === 'during a step';
  const page = await open('raft', 'save-vote', async () => {
    if (interrupt) await page.getCluster().control.resume();
    interrupt = false;
  });
  await page.press();
  if (when === 'between two steps') await page.now().controls.undo();
  expect(describeCard(page.player).sentence).toBe(counterexamplesText.value.takenOver);
  for (let step = 0; step <= page.stepCount; step++) await page.press();
  expect(listViolated(page.getCluster())).toContain('election-safety');
});

test('the cards show a vote, its loss, and then two leaders of which neither is stale', async () => {
  const { press, pass, now } = await open('raft', 'save-vote');
  const playStep = async () => {
    await press();
    await pass(500);
    return getPicture(now().stores).actors;
  };
  for (const vote of ['t1: voted for S1', 't1: no vote'])
    expect((await playStep())[1]?.status?.text).toBe(vote);
  expect((await playStep()).map(({ role, status }) => status?.text ?? role?.text)).toEqual([
    'leader, term 1',
    't1: voted for S3',
    'leader, term 1',
  ]);
});

test('the sequence diagram keeps the order of steps that were all taken during one pause', async () => {
  const { press, pass, now, stepCount } = await open('raft', 'save-vote');
  for (let step = 0; step < stepCount; step++) await press();
  await pass(500);
  const { stores } = now();
  const steps = getDiagramContent(stores, getPicture(stores))
    .arrange()
    .flatMap(({ events, arrows }) => [
      ...events.map(({ at, text }) => `${stores.roster.nameOf(at)} ${text}`),
      ...arrows.slice(0, 1).map(({ heading }) => heading),
    ]);
  expect(steps).toEqual([
    ...['S1 candidate', 'RequestVote', 'vote granted', 'S1 leader', 'S2 crashed', 'S2 restarted'],
    ...['S3 candidate', 'RequestVote', 'vote granted', 'S3 leader'],
  ]);
});

test('the headline of a stale read says which state answered it', async () => {
  const { press, pass, now, stepCount } = await open('raft', 'confirm-reads');
  for (let step = 0; step < stepCount; step++) await press();
  await pass(2_500);
  expect(chooseHeadline(now().stores)?.why).toMatch(/S1\S* answered a read as of entry 1, but/);
});

test('a link to an unknown counterexample starts nothing', async () => {
  const { play, cluster } = (await openPlayground(5)).now();
  expect(await play.showCounterexample('raft', 'constructor')).toBe(false);
  expect(cluster.status.value.run).toBeNull();
});
