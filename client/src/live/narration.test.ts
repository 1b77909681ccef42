import { signal } from '@preact/signals';
import { beforeEach, expect, test } from 'vitest';
import { leadersOf, partition } from '../story/index.js';
import { pieces } from '../strings/index.js';
import { tellStory } from '../views/ask/stops.js';
import { membersOf } from '../views/members.js';
import { reducers } from '../views/reducers.js';
import { Screen } from '../views/screen.js';
import { sayHeadline } from '../views/stage/Headline.js';
import { halfWay } from '../views/stage/half-way.js';
import { sayTwoStories } from '../views/stage/say-two-stories.js';
import { drawLiars } from '../views/stage/secret-liars.js';
import { SoloApp } from './solo-app.js';
import { soon, virtualBrowser } from './testing/virtual-browser.js';

beforeEach(() => virtualBrowser());

const storyOf = (screen: Screen) => screen.store.now.value.story;

/** Returns the headline and its explanation as plain text. */
function headline(screen: Screen): string {
  const { text = '', why = '' } = sayHeadline(screen, null, null) ?? {};
  return pieces(`${text} ${why}`.trim())
    .map((piece) => piece.text)
    .join('');
}

async function start(protocol: string, tabs: number) {
  const app = new SoloApp(tabs);
  await app.host('Ada');
  const screen = new Screen(app, signal(reducers));
  await app.lesson.answer(app.quorate.start({ protocol }));
  await soon('all nodes run', () => storyOf(screen).members.size === tabs);
  if (screen.kind === 'log') await soon('a leader is elected', () => leadersOf(storyOf(screen)).length === 1);
  const [leader = ''] = leadersOf(storyOf(screen));
  return { app, screen, leader, others: app.lesson.tabs.filter(({ id }) => id !== leader) };
}

/** Collects the distinct headlines shown during the given number of turns. */
async function headlinesDuring(screen: Screen, turns: number): Promise<readonly string[]> {
  const seen: string[] = [];
  await soon('the turns have passed', () => seen.push(headline(screen)) >= turns);
  return [...new Set(seen)];
}

test('the headline for an agreement violation names the commands and stays after later commits', async () => {
  const { app, screen, leader, others } = await start('pbft', 4);
  const colluders = [leader, others.at(-1)?.id ?? ''];
  for (const { id, quorate } of app.lesson.tabs)
    if (colluders.includes(id)) await app.lesson.answer(quorate.lies.add(id, 'colluding'));
  const marked = () => membersOf(screen).flatMap(({ id, lie }) => (lie === null ? [] : [id]));
  expect(marked()).toEqual([]);
  screen.say('pizza');
  await soon('both are proven Byzantine', () => headline(screen).includes('(2 of 4;'));
  const shown = headline(screen);
  expect(shown).toMatch(
    /^Agreement violated\. At sequence number \d+, \S.* has “pizza” but .+ has a null request/,
  );
  expect(marked().sort()).toEqual(colluders.sort());
  screen.say('kimbap');
  expect(await headlinesDuring(screen, 60)).toEqual([shown]);
  expect([...storyOf(screen).decided.values()].map(({ text }) => text)).toContain('kimbap');
});

test('the narration does not identify an equivocating primary while agreement holds', async () => {
  const { app, screen, leader } = await start('pbft', 4);
  await app.lesson.answer(app.quorate.pace.set(1 / 20));
  screen.act(() => drawLiars(screen, 'liar', leader));
  const moment = await soon('the equivocation is seen', () =>
    storyOf(screen).moments.find((each) => each.kind === 'two-stories'),
  );
  const { text, why } = sayTwoStories(screen, moment);
  expect(text).toMatch(/^Somebody told/);
  expect(why).not.toMatch(/leader|primary/);
  await soon('it is proven', () => screen.safety.value?.leftOut.includes(leader));
  expect(membersOf(screen).filter(({ lie }) => lie !== null)).toEqual([]);
});

test('a PBFT commit is explained by its quorum and its fault assumption', async () => {
  const { screen } = await start('pbft', 4);
  screen.say('pizza');
  await soon('it is committed', () => headline(screen).includes('is decided'));
  expect(headline(screen)).toContain('A quorum (3 of 4) committed it. That is final if at most 1 replica');
});

test.each(['best-effort', 'reliable'])(
  '%s broadcast: no headline reveals the outcome before the poll',
  async (protocol) => {
    const { app, screen } = await start(protocol, 5);
    await app.lesson.answer(app.quorate.pace.set(1 / 20));
    tellStory(screen, 'half-way');
    const others = screen.nodes.value.filter((node) => node !== screen.self?.id);
    screen.act(() => halfWay(app.quorate, others, 'hello'));
    const seen = (await headlinesDuring(screen, 100)).join('\n');
    expect(seen).toMatch(/Ada (has )?crashed/);
    expect(seen).not.toMatch(/never|nobody else|pass(es)? it on|go on|still comes/i);
  },
);

test('a command whose entry was overwritten is reported as committed by a retry', async () => {
  const { app, screen, leader, others } = await start('raft', 3);
  const { lesson, quorate } = app;
  const old = lesson.tabs.find(({ id }) => id === leader) ?? lesson.host;
  await lesson.answer(old.quorate.broadcast('tea'));
  const ids = others.map(({ id }) => id);
  await lesson.answer(quorate.faults.set(partition([leader], ids, [])));
  screen.act(() => old.quorate.broadcast('bulgogi'));
  await soon('a new leader is elected', () => ids.includes(leadersOf(storyOf(screen))[0] ?? ''));
  await lesson.answer(quorate.pace.set(1 / 20));
  await lesson.answer(quorate.faults.clear());
  await soon('the entry is overwritten', () => headline(screen).includes('struck'));
  expect(headline(screen)).not.toContain('never');
  await soon('the retry is committed', () => headline(screen).includes('“bulgogi” is decided'));
  expect(headline(screen)).toContain('The client retried');
});

test('hides the result of the last command while a past time is displayed', async () => {
  const { screen } = await start('raft', 3);
  screen.say('pizza');
  await soon('it is committed', () => screen.saidShown?.outcome.type === 'said');
  await soon('there is an earlier timeline event', () => screen.momentBefore());
  screen.stepBack();
  expect(screen.saidShown).toBeNull();
  screen.goToNow();
  expect(screen.saidShown?.text).toBe('pizza');
});
