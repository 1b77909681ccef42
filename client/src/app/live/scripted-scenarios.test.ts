import { signal } from '@preact/signals';
import { beforeEach, expect, test, vi } from 'vitest';
import { advanceTimeUntilFound, stubBrowser } from '../../../testing/live/virtual-browser.js';
import { simulatedRoomCode } from '../../cluster/simulated-room/simulated-room.js';
import { closePollAndResume } from '../../features/polls/close-poll.js';
import { getPollContext } from '../../features/polls/poll-context.js';
import { pauseForScenarioPolls } from '../../features/polls/scenario-pauses.js';
import { findCorrectPollChoice, type PollTopic, suggestPolls } from '../../features/polls/templates/index.js';
import {
  type ByzantineScenario,
  getActiveSecretScenario,
  startByzantineScenario,
} from '../../lessons/scenarios/byzantine-scenarios.js';
import { crashMidBroadcast, crashMidProposal } from '../../lessons/scenarios/mid-send-crashes.js';
import { startSplitVoteScenario } from '../../lessons/scenarios/split-vote.js';
import { startStaleReadScenario } from '../../lessons/scenarios/stale-read-scenario.js';
import { createRecapForLateJoiner, findLeaders, type TimelineEvent } from '../../model/narration/index.js';
import { describeCurrentState } from '../../screens/cluster/HeadlineBar.js';
import { reducers } from '../../screens/reducers.js';
import { Screen } from '../../screens/screen.js';
import { SimulatedApp } from './simulated-app.js';
import { uiFixtures } from './ui-fixtures.js';

/*
 * Tests the scenarios that a host starts with one button. Each test calls the button's handler on the host's
 * screen, in a simulated room.
 */

beforeEach(() => stubBrowser());

const narrationOf = (screen: Screen) => screen.store.now.value.narration;

/**
 * Starts a protocol in slow motion and returns the UI model of the host's tab. Waits until all nodes are
 * running and any leader has been elected.
 */
async function openHostScreen(protocol: string, tabs: number): Promise<Screen> {
  const app = new SimulatedApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.sim.waitFor(app.quorate.start({ protocol }));
  await app.sim.waitFor(app.quorate.pace.set(1 / 20));
  await advanceTimeUntilFound('all nodes are running', () => narrationOf(screen).members.size === tabs);
  if (screen.kind === 'log')
    await advanceTimeUntilFound('a leader is elected', () => findLeaders(narrationOf(screen)).length === 1);
  return screen;
}

/**
 * Waits until the scenario pauses for a poll on this topic, opens the poll, resumes the run, and returns the
 * correct choice.
 */
async function runPoll(screen: Screen, topic: PollTopic): Promise<string | undefined> {
  const { quorate } = screen.app;
  const question = await advanceTimeUntilFound(`the run pauses for ${topic}`, () => {
    const isPaused = screen.scenarioName.value !== null && quorate.status().paused;
    return isPaused && suggestPolls(getPollContext(screen)).find((each) => each.topic === topic);
  });
  screen.act(() => quorate.polls.open(question));
  const open = await advanceTimeUntilFound('the poll is open', () => screen.poll.value);
  screen.act(() => closePollAndResume(screen, open));
  await advanceTimeUntilFound('the run resumes', () => !quorate.status().paused);
  const sinceMs = performance.now();
  const right = await advanceTimeUntilFound(`${topic} is answered`, () => {
    const answer = findCorrectPollChoice(question, {
      ...getPollContext(screen),
      watchedMs: performance.now() - sinceMs,
    });
    return answer === null ? null : { answer };
  });
  return right.answer === 'none' ? right.answer : question.choices[right.answer];
}

/** Maximum number of timeline events in a scenario, so that a class can follow it. */
const maxTimelineEvents = 7;

/**
 * Waits for as many timeline events as `kinds` lists, and asserts that the timeline has exactly these kinds
 * in order.
 */
async function expectTimeline(screen: Screen, ...kinds: readonly TimelineEvent['kind'][]): Promise<void> {
  expect(kinds.length).toBeLessThanOrEqual(maxTimelineEvents);
  await advanceTimeUntilFound(kinds.join(), () => narrationOf(screen).events.length >= kinds.length);
  expect(narrationOf(screen).events.map(({ kind }) => kind)).toEqual(kinds);
  expect(screen.actionError.value).toBeNull();
}

const othersOf = (screen: Screen, than: string | undefined) =>
  screen.nodes.value.filter((node) => node !== than);

function startScenario(screen: Screen, scenario: ByzantineScenario, leader: string): void {
  screen.act(async () => {
    await startByzantineScenario(screen, scenario, leader);
    pauseForScenarioPolls(screen, scenario);
  });
}

test('the timeline of the split-vote scenario shows the leader’s crash followed by exactly one new leader', async () => {
  const screen = await openHostScreen('raft', 5);
  screen.act(() => startSplitVoteScenario(screen));
  await runPoll(screen, 'split-vote-winner');
  await expectTimeline(screen, 'elected', 'crashed', 'elected');
});

test('starting another scenario dismisses the previous poll result', async () => {
  const screen = await openHostScreen('raft', 3);
  const { quorate } = screen.app;
  const [leader = ''] = findLeaders(narrationOf(screen));
  pauseForScenarioPolls(screen, 'crash');
  screen.act(() => quorate.crash(leader));
  await runPoll(screen, 'next-leader');
  screen.act(() => quorate.polls.reveal(0));
  await advanceTimeUntilFound('the result is revealed', () => screen.poll.value?.phase === 'revealed');
  pauseForScenarioPolls(screen, 'minority');
  await advanceTimeUntilFound('the poll is dismissed', () => screen.poll.value === null);
});

test('the on-screen headline reports that the leader is not responding when its tab freezes', async () => {
  const screen = await openHostScreen('raft', 5);
  const { app } = screen;
  if (!(app instanceof SimulatedApp)) throw new Error('expected a simulated app');
  const phone = app.sim.tab(1);
  if (findLeaders(narrationOf(screen))[0] !== phone.id)
    await app.sim.waitFor(app.quorate.transferLeadership(phone.id));
  // A frozen node would not report that it has become the leader.
  await advanceTimeUntilFound(
    'the phone is the leader',
    () => findLeaders(narrationOf(screen)).join() === phone.id,
  );
  phone.freeze();
  await advanceTimeUntilFound('another node is elected', () => findLeaders(narrationOf(screen)).length === 2);
  await advanceTimeUntilFound('the headline reports the silence', () =>
    describeCurrentState(screen)?.why.endsWith(' is not responding.'),
  );
  phone.kill();
  await advanceTimeUntilFound('the phone is reported as offline', () =>
    describeCurrentState(screen)?.text.endsWith(' went offline.'),
  );
  phone.open();
  await advanceTimeUntilFound(
    'the phone is back',
    () => narrationOf(screen).events.at(-1)?.kind === 'restarted',
  );
});

test('the slow-clock scenario makes the old leader serve a stale read', async () => {
  const screen = await openHostScreen('multi-paxos', 3);
  const [leader = ''] = findLeaders(narrationOf(screen));
  screen.act(() => startStaleReadScenario(screen, leader, othersOf(screen, leader)));
  expect(await runPoll(screen, 'stale-read')).toBe('pizza');
  await expectTimeline(screen, 'elected', 'committed', 'cut', 'elected', 'committed');
});

test('in the Byzantine scenario, the correct answer to the class poll is the equivocating primary', async () => {
  const screen = await openHostScreen('pbft', 4);
  const [leader = ''] = findLeaders(narrationOf(screen));
  startScenario(screen, 'equivocation', leader);
  expect(await runPoll(screen, 'who-is-byzantine')).toBe(leader);
  await expectTimeline(screen, 'elected', 'committed', 'equivocation', 'committed');
});

test.each([
  ['silent', 'next-commits', 'yes', ['committed']],
  ['collusion', 'agreement-holds', 'no', ['equivocation', 'committed']],
] as const)(
  'the %s scenario produces the expected poll answer and timeline once commands are submitted',
  async (scenario, topic, answer, events) => {
    const screen = await openHostScreen('pbft', 4);
    const [leader = ''] = findLeaders(narrationOf(screen));
    startScenario(screen, scenario, leader);
    expect(await runPoll(screen, topic)).toBe(answer);
    await expectTimeline(screen, 'elected', ...events);
  },
);

test.each(['silent', 'collusion'] as const)(
  'reminds the host that the %s scenario, which is hidden from students, is still active',
  async (scenario) => {
    const screen = await openHostScreen('pbft', 4);
    const [leader = ''] = findLeaders(narrationOf(screen));
    expect(getActiveSecretScenario(screen)).toBeNull();
    startScenario(screen, scenario, leader);
    expect(await advanceTimeUntilFound('the note appears', () => getActiveSecretScenario(screen))).toBe(
      scenario,
    );
    screen.act(() => screen.app.quorate.clearFaults(screen.run));
    await advanceTimeUntilFound('the note disappears', () => getActiveSecretScenario(screen) === null);
  },
);

test('best-effort broadcast never completes a broadcast whose sender crashed part-way, even after a restart', async () => {
  const screen = await openHostScreen('best-effort', 5);
  pauseForScenarioPolls(screen, 'mid-broadcast-crash');
  screen.act(() => crashMidBroadcast(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  expect(await runPoll(screen, 'will-deliver')).toBe('no');
  await expectTimeline(screen, 'cut', 'broadcast', 'crashed', 'restarted');
});

test('reliable broadcast delivers to all nodes even if the sender crashes part-way', async () => {
  const screen = await openHostScreen('reliable', 5);
  pauseForScenarioPolls(screen, 'mid-broadcast-crash');
  screen.act(() => crashMidBroadcast(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  await expectTimeline(screen, 'cut', 'broadcast', 'crashed', 'delivered-by-all');
});

test('Paxos chooses a crashed proposer’s value after a single acceptor has accepted it', async () => {
  const screen = await openHostScreen('paxos', 5);
  pauseForScenarioPolls(screen, 'interrupted-proposal');
  screen.act(() => crashMidProposal(screen.app.quorate, othersOf(screen, screen.self?.id), 'red'));
  await expectTimeline(screen, 'cut', 'prepare', 'proposes', 'crashed');
  const { sim, quorate } = screen.app as SimulatedApp;
  await advanceTimeUntilFound('the run is paused', () => quorate.status().paused);
  sim
    .tab(4)
    .quorate.propose('blue')
    .catch((cause: unknown) => expect.fail(String(cause)));
  await sim.waitFor(quorate.resume());
  expect(await runPoll(screen, 'which-value')).toBe('red');
  await expectTimeline(screen, 'cut', 'prepare', 'proposes', 'crashed', 'prepare', 'proposes', 'chosen');
});

/** Sets up the named test scenario, adds a new tab that does not vote, and returns that tab's UI model. */
async function lateJoinerScreen(name: string): Promise<Screen> {
  vi.stubGlobal('innerWidth', 390);
  const app = new SimulatedApp(6, 5);
  await app.join(simulatedRoomCode, 'Jun');
  await app.rejoinAfter(uiFixtures[name] ?? expect.fail(`there is no fixture named ${name}`));
  return new Screen(app, signal(reducers));
}

test.each([
  ['leader-crashed', ['committed', 'crashed']],
  ['healed', ['elected', 'committed']],
  ['two-leaders', ['cut', 'elected', 'committed']],
])('%s: a device that joins late sees a summary of earlier events', async (name, kinds) => {
  const screen = await lateJoinerScreen(name);
  const summary = await advanceTimeUntilFound('the summary is available', () => {
    const { lateJoin } = screen;
    const events =
      lateJoin.value === null ? [] : createRecapForLateJoiner(narrationOf(screen), lateJoin.value.joinedMs);
    return events.length === kinds.length && events;
  });
  expect(summary.map(({ kind }) => kind)).toEqual(kinds);
});
