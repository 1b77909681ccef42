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

/* Stories that a host begins by one button: each is told by what its button calls, on the host's own screen, over a whole class in virtual time. */

beforeEach(() => virtualBrowser());

const storyOf = (screen: Screen) => screen.store.now.value.story;

/** The host's screen at the pace of a lesson, once all take part, and somebody leads where anybody does. */
async function hostOf(protocol: string, tabs: number): Promise<Screen> {
  const app = new SoloApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.lesson.answer(app.quorate.start({ protocol }));
  await app.lesson.answer(app.quorate.pace.set(1 / 20));
  await soon('all take part', () => storyOf(screen).members.size === tabs);
  if (screen.kind === 'log') await soon('somebody leads', () => leadersOf(storyOf(screen)).length === 1);
  return screen;
}

/** The lab stands still by itself for this question: the class is asked, and all goes on until it is answered. */
async function asked(screen: Screen, topic: Topic): Promise<string | undefined> {
  const { quorate } = screen.app;
  const question = await soon(`it stands still for ${topic}`, () => {
    const isStill = screen.story.value !== null && quorate.status().paused;
    return isStill && questionsFor(sceneOf(screen)).find((each) => each.topic === topic);
  });
  screen.act(() => quorate.questions.ask(question));
  const open = await soon('everybody is asked', () => screen.question.value);
  screen.act(() => goOn(screen, open));
  await soon('it goes on', () => !quorate.status().paused);
  const sinceMs = performance.now();
  const right = await soon(`${topic} is answered`, () => {
    const answer = answerTo(question, { ...sceneOf(screen), watchedMs: performance.now() - sinceMs });
    return answer === null ? null : { answer };
  });
  return right.answer === 'none' ? right.answer : question.choices[right.answer];
}

/** More is no story that a class can keep in mind. */
const momentsMax = 7;

/** The story comes to these moments, in this order, and to no others before. */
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

test('the vote is split: a leader crashes, and another leads once one of two has won', async () => {
  const screen = await hostOf('raft', 5);
  screen.act(() => splitVote(screen));
  await asked(screen, 'who-wins');
  await tells(screen, 'leads', 'crashed', 'leads');
});

test('another story begins: the last answer stands above it no longer', async () => {
  const screen = await hostOf('raft', 3);
  const { quorate } = screen.app;
  const [leader = ''] = leadersOf(storyOf(screen));
  tellStory(screen, 'crash');
  screen.act(() => quorate.crash(leader));
  await asked(screen, 'who-leads');
  screen.act(() => quorate.questions.tell(0));
  await soon('everybody is told', () => screen.question.value?.phase === 'told');
  tellStory(screen, 'minority');
  await soon('the question is gone', () => screen.question.value === null);
});

test('the leader’s phone is locked: another leads, and the locked one is silent, then gone, then back', async () => {
  const screen = await hostOf('raft', 5);
  const { app } = screen;
  if (!(app instanceof SoloApp)) throw new Error('the class is there');
  const phone = app.lesson.tab(1);
  if (leadersOf(storyOf(screen))[0] !== phone.id)
    await app.lesson.answer(app.quorate.transferLeadership(phone.id));
  // A frozen one tells nobody that it leads.
  await soon('it leads', () => leadersOf(storyOf(screen)).join() === phone.id);
  phone.freeze();
  await soon('another leads', () => leadersOf(storyOf(screen)).length === 2);
  await soon('the headline says so', () => sayNow(screen)?.why.startsWith('Nothing is heard of '));
  phone.kill();
  await soon('it is missed', () => sayNow(screen)?.text.endsWith(' is gone.'));
  phone.open();
  await soon('it is back', () => storyOf(screen).moments.at(-1)?.kind === 'back');
});

test('a leader’s clock is slow: it reads what the others have changed since', async () => {
  const screen = await hostOf('multi-paxos', 3);
  const [leader = ''] = leadersOf(storyOf(screen));
  screen.act(() => slowClock(screen, leader, othersOf(screen, leader)));
  expect(await asked(screen, 'what-is-read')).toBe('pizza');
  await tells(screen, 'leads', 'decided', 'cut', 'leads', 'decided');
});

test('a liar is drawn: it has told two stories, and is found out', async () => {
  const screen = await hostOf('pbft', 4);
  const [leader = ''] = leadersOf(storyOf(screen));
  draw(screen, 'liar', leader);
  expect(await asked(screen, 'who-lies')).toBe(leader);
  await tells(screen, 'leads', 'decided', 'two-stories', 'decided');
});

test.each([
  ['silent', 'is-next-decided', 'yes', ['decided']],
  ['conspiracy', 'same-for-all', 'no', ['two-stories', 'decided']],
] as const)('%s: nothing is to be seen of it until words are said', async (story, topic, answer, moments) => {
  const screen = await hostOf('pbft', 4);
  const [leader = ''] = leadersOf(storyOf(screen));
  draw(screen, story, leader);
  expect(await asked(screen, topic)).toBe(answer);
  await tells(screen, 'leads', ...moments);
});

test.each(['silent', 'conspiracy'] as const)(
  '%s: the scenario is acknowledged until its faults are cleared',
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

test('best effort: a sender crashes half way, and is back without what it had said', async () => {
  const screen = await hostOf('best-effort', 5);
  tellStory(screen, 'half-way');
  screen.act(() => halfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  expect(await asked(screen, 'will-hear')).toBe('no');
  await tells(screen, 'cut', 'said', 'crashed', 'back');
});

test('reliable: a sender crashes half way, and all have what it said', async () => {
  const screen = await hostOf('reliable', 5);
  tellStory(screen, 'half-way');
  screen.act(() => halfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'hello'));
  await tells(screen, 'cut', 'said', 'crashed', 'all-have');
});

test('Paxos: a proposer crashes half way, with one who has accepted its value', async () => {
  const screen = await hostOf('paxos', 5);
  tellStory(screen, 'value');
  screen.act(() => proposeHalfWay(screen.app.quorate, othersOf(screen, screen.self?.id), 'red'));
  await tells(screen, 'cut', 'asks', 'proposes', 'crashed');
  const { lesson, quorate } = screen.app as SoloApp;
  await soon('the lab stands still', () => quorate.status().paused);
  lesson
    .tab(4)
    .quorate.propose('blue')
    .catch((cause: unknown) => expect.fail(String(cause)));
  await lesson.answer(quorate.resume());
  expect(await asked(screen, 'which-value')).toBe('red');
  await tells(screen, 'cut', 'asks', 'proposes', 'crashed', 'asks', 'proposes', 'chosen');
});

/** A phone without a vote that joins once this has happened. */
async function phoneAfter(name: string): Promise<Screen> {
  vi.stubGlobal('innerWidth', 390);
  const app = new SoloApp(6, 5);
  await app.join(classCode, 'Jun');
  await app.comeAfter(cases[name] ?? expect.fail(`there is no case ${name}`));
  return new Screen(app, signal(reducers));
}

test.each([
  ['leader-crashed', ['decided', 'crashed']],
  ['met-again', ['leads', 'decided']],
  ['two-lead', ['cut', 'leads', 'decided']],
])(
  '%s: a phone that joins then reads the story so far, though it follows its own node alone',
  async (name, kinds) => {
    const screen = await phoneAfter(name);
    const told = await soon('the story is known', () => {
      const { missed } = screen;
      const moments = missed.value === null ? [] : soFar(storyOf(screen), missed.value.cameMs);
      return moments.length === kinds.length && moments;
    });
    expect(told.map(({ kind }) => kind)).toEqual(kinds);
  },
);
