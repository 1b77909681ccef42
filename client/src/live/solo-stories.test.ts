import { signal } from '@preact/signals';
import { beforeEach, expect, test, vi } from 'vitest';
import { classCode } from '../solo/virtual-class.js';
import { answerTo, leadersOf, type Moment, questionsFor, soFar, type Topic } from '../story/index.js';
import { goOn } from '../views/ask/go-on.js';
import { sceneOf } from '../views/ask/scene.js';
import { tellStory } from '../views/ask/stops.js';
import { reducers } from '../views/reducers.js';
import { Screen } from '../views/screen.js';
import { sayNow } from '../views/stage/Headline.js';
import { halfWay, proposeHalfWay } from '../views/stage/half-way.js';
import { activeSecretScenario, drawLiars, type LiarStory } from '../views/stage/secret-liars.js';
import { slowClock } from '../views/stage/slow-clock.js';
import { splitVote } from '../views/stage/split-vote.js';
import { SoloApp } from './solo-app.js';
import { cases } from './solo-cases.js';
import { soon, virtualBrowser } from './testing/virtual-browser.js';

/*
 * Tests the scenarios that a host starts with one button. Each test calls the button's handler on the host's
 * screen, in a simulated room.
 */

beforeEach(() => virtualBrowser());

const storyOf = (screen: Screen) => screen.store.now.value.story;

/**
 * Starts a protocol at classroom speed, and returns the host's screen once all nodes are running and any
 * leader is elected.
 */
async function hostOf(protocol: string, tabs: number): Promise<Screen> {
  const app = new SoloApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.lesson.answer(app.quorate.start({ protocol }));
  await app.lesson.answer(app.quorate.pace.set(1 / 20));
  await soon('all nodes are running', () => storyOf(screen).members.size === tabs);
  if (screen.kind === 'log') await soon('a leader is elected', () => leadersOf(storyOf(screen)).length === 1);
  return screen;
}

/**
 * Waits until the scenario pauses for a poll on this topic, opens the poll, resumes the run, and returns the
 * correct choice.
 */
async function asked(screen: Screen, topic: Topic): Promise<string | undefined> {
  const { quorate } = screen.app;
  const question = await soon(`the run pauses for ${topic}`, () => {
    const isStill = screen.story.value !== null && quorate.status().paused;
    return isStill && questionsFor(sceneOf(screen)).find((each) => each.topic === topic);
  });
  screen.act(() => quorate.questions.ask(question));
  const open = await soon('the poll is open', () => screen.question.value);
  screen.act(() => goOn(screen, open));
  await soon('the run resumes', () => !quorate.status().paused);
  const sinceMs = performance.now();
  const right = await soon(`${topic} is answered`, () => {
    const answer = answerTo(question, { ...sceneOf(screen), watchedMs: performance.now() - sinceMs });
    return answer === null ? null : { answer };
  });
  return right.answer === 'none' ? right.answer : question.choices[right.answer];
}

/** Maximum number of timeline events in a scenario, so that a class can follow it. */
const momentsMax = 7;

/**
 * Waits for as many timeline events as `kinds` lists, and asserts that the timeline has exactly these kinds
 * in order.
 */
async function tells(screen: Screen, ...kinds: readonly Moment['kind'][]): Promise<void> {
  expect(kinds.length).toBeLessThanOrEqual(momentsMax);
  await soon(kinds.join(), () => storyOf(screen).moments.length >= kinds.length);
  expect(storyOf(screen).moments.map(({ kind }) => kind)).toEqual(kinds);
  expect(screen.trouble.value).toBeNull();
}

const othersOf = (screen: Screen, than: string | undefined) =>
  screen.nodes.value.filter((node) => node !== than);

function draw(screen: Screen, story: LiarStory, leader: string): void {
  screen.act(async () => {
    await drawLiars(screen, story, leader);
    tellStory(screen, story);
  });
}

test('the split-vote scenario shows the leader’s crash and then one new leader', async () => {
  const screen = await hostOf('raft', 5);
  screen.act(() => splitVote(screen));
  await asked(screen, 'who-wins');
  await tells(screen, 'leads', 'crashed', 'leads');
});

test('starting another scenario dismisses the previous poll result', async () => {
  const screen = await hostOf('raft', 3);
  const { quorate } = screen.app;
  const [leader = ''] = leadersOf(storyOf(screen));
  tellStory(screen, 'crash');
  screen.act(() => quorate.crash(leader));
  await asked(screen, 'who-leads');
  screen.act(() => quorate.questions.tell(0));
  await soon('the result is revealed', () => screen.question.value?.phase === 'told');
  tellStory(screen, 'minority');
  await soon('the poll is dismissed', () => screen.question.value === null);
});

test('the headline reports a frozen leader as silent, then as gone, and the timeline shows its return', async () => {
  const screen = await hostOf('raft', 5);
  const { app } = screen;
  if (!(app instanceof SoloApp)) throw new Error('expected a simulated app');
  const phone = app.lesson.tab(1);
  if (leadersOf(storyOf(screen))[0] !== phone.id)
    await app.lesson.answer(app.quorate.transferLeadership(phone.id));
  // A frozen node would not report that it has become the leader.
  await soon('the phone is the leader', () => leadersOf(storyOf(screen)).join() === phone.id);
  phone.freeze();
  await soon('another node is elected', () => leadersOf(storyOf(screen)).length === 2);
  await soon('the headline reports the silence', () => sayNow(screen)?.why.startsWith('Nothing is heard of '));
  phone.kill();
  await soon('the phone is reported as gone', () => sayNow(screen)?.text.endsWith(' is gone.'));
  phone.open();
  await soon('the phone is back', () => storyOf(screen).moments.at(-1)?.kind === 'back');
});

test('the slow-clock scenario makes the old leader serve a stale read', async () => {
  const screen = await hostOf('multi-paxos', 3);
  const [leader = ''] = leadersOf(storyOf(screen));
  screen.act(() => slowClock(screen, leader, othersOf(screen, leader)));
  expect(await asked(screen, 'what-is-read')).toBe('pizza');
  await tells(screen, 'leads', 'decided', 'cut', 'leads', 'decided');
});

test('the Byzantine scenario shows the primary’s equivocation, and the poll identifies it', async () => {
  const screen = await hostOf('pbft', 4);
  const [leader = ''] = leadersOf(storyOf(screen));
  draw(screen, 'liar', leader);
  expect(await asked(screen, 'who-lies')).toBe(leader);
  await tells(screen, 'leads', 'decided', 'two-stories', 'decided');
});

test.each([
  ['silent', 'is-next-decided', 'yes', ['decided']],
  ['conspiracy', 'same-for-all', 'no', ['two-stories', 'decided']],
] as const)('the %s scenario produces the expected poll answer and timeline once commands are submitted', async (story, topic, answer, moments) => {
  const screen = await hostOf('pbft', 4);
  const [leader = ''] = leadersOf(storyOf(screen));
  draw(screen, story, leader);
  expect(await asked(screen, topic)).toBe(answer);
  await tells(screen, 'leads', ...moments);
});

test.each(['silent', 'conspiracy'] as const)(
  'shows a note for the secret %s scenario until its faults are cleared',
  async (story) => {
    const screen = await hostOf('pbft', 4);
    const [leader = ''] = leadersOf(storyOf(screen));
    expect(activeSecretScenario(screen)).toBeNull();
    draw(screen, story, leader);
    expect(await soon('the note appears', () => activeSecretScenario(screen))).toBe(story);
    screen.act(() => screen.app.quorate.calm(screen.run));
    await soon('the note disappears', () => activeSecretScenario(screen) === null);
  },
);

test('best-effort broadcast never completes a broadcast whose sender crashed part-way, even after a restart', async () => {
  const screen = await hostOf('best-effort', 5);
  tellStory(screen, 'half-way');
  screen.act(() => halfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  expect(await asked(screen, 'will-hear')).toBe('no');
  await tells(screen, 'cut', 'said', 'crashed', 'back');
});

test('reliable broadcast delivers to all nodes even if the sender crashes part-way', async () => {
  const screen = await hostOf('reliable', 5);
  tellStory(screen, 'half-way');
  screen.act(() => halfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  await tells(screen, 'cut', 'said', 'crashed', 'all-have');
});

test('Paxos chooses a crashed proposer’s value after a single acceptor has accepted it', async () => {
  const screen = await hostOf('paxos', 5);
  tellStory(screen, 'value');
  screen.act(() => proposeHalfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'red'));
  await tells(screen, 'cut', 'asks', 'proposes', 'crashed');
  const { lesson, quorate } = screen.app as SoloApp;
  await soon('the run is paused', () => quorate.status().paused);
  lesson
    .tab(4)
    .quorate.propose('blue')
    .catch((cause: unknown) => expect.fail(String(cause)));
  await lesson.answer(quorate.resume());
  expect(await asked(screen, 'which-value')).toBe('red');
  await tells(screen, 'cut', 'asks', 'proposes', 'crashed', 'asks', 'proposes', 'chosen');
});

/** Returns the screen of a non-voting phone that joins after the named fixture has run. */
async function phoneAfter(name: string): Promise<Screen> {
  vi.stubGlobal('innerWidth', 390);
  const app = new SoloApp(6, 5);
  await app.join(classCode, 'Jun');
  await app.comeAfter(cases[name] ?? expect.fail(`there is no fixture named ${name}`));
  return new Screen(app, signal(reducers));
}

test.each([
  ['leader-crashed', ['decided', 'crashed']],
  ['met-again', ['leads', 'decided']],
  ['two-lead', ['cut', 'leads', 'decided']],
])(
  '%s: a late-joining phone sees a summary of earlier events although it traces only its own node',
  async (name, kinds) => {
    const screen = await phoneAfter(name);
    const told = await soon('the summary is available', () => {
      const { missed } = screen;
      const moments = missed.value === null ? [] : soFar(storyOf(screen), missed.value.cameMs);
      return moments.length === kinds.length && moments;
    });
    expect(told.map(({ kind }) => kind)).toEqual(kinds);
  },
);
