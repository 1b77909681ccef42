import { signal } from '@preact/signals';
import { runnableProtocols } from '@quorate/shared/facts';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { writeCourse } from '../course/course.js';
import { virtualClass } from '../solo/virtual-class.js';
import { settle } from '../views/branches/pressed-message.js';
import { nameOf, sayDone } from '../views/branches/say-done.js';
import { standingOf } from '../views/branches/standing.js';
import type { App } from '../views/index.js';
import { reducers } from '../views/reducers.js';
import { Screen } from '../views/screen.js';
import { loadedReducers, screenOf } from '../views/screens.js';
import { shownIn } from './alone-address.js';
import { FreePlay } from './free-play.js';
import { virtualBrowser } from './testing/virtual-browser.js';

let end: () => void;
beforeEach(() => {
  end = virtualBrowser();
  loadedReducers.value = reducers;
  vi.stubGlobal('history', {
    state: null,
    replaceState: (state: unknown, _title: string, address: string) => {
      Object.assign(history, { state: structuredClone(state) });
      location.hash = `#${address.split('#')[1]}`;
    },
  });
});
afterEach(() => end());

/**
 * Opens a playground with this many tabs at the current URL. Returns helpers to advance time and read the UI.
 */
async function entered(tabs: number) {
  const shown: App[] = [];
  const play = new FreePlay(
    tabs,
    () => virtualClass(tabs, 1),
    (app) => shown.push(app),
  );
  const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
  const address = shownIn(location.hash);
  if (address === null) throw new Error('expected a valid URL');
  await Promise.all([play.enter(address, history.state), pass(500)]);
  return {
    pass,
    now: () => {
      const [app] = shown.slice(-1);
      if (app?.lab?.exercise !== null) throw new Error('expected a playground');
      return { app, lab: app.lab, quorate: app.quorate, screen: screenOf(app) };
    },
  };
}

test('stores the actions and the elapsed time in the URL', async () => {
  const { now, pass } = await entered(3);
  await Promise.all([now().quorate.start({ protocol: 'raft' }), pass(6_000)]);
  const course = shownIn(location.hash)?.course;
  expect(course?.deeds).toMatchObject([{ action: 'start', given: [{ protocol: 'raft' }] }]);
  expect(course?.nowMs).toBeGreaterThan(4_000);
});

test('creates a paused branch at the selected past time, with the state that was displayed then', async () => {
  const { now, pass } = await entered(3);
  await Promise.all([now().quorate.start({ protocol: 'raft' }), pass(5_000)]);
  const [first, { leader }] = [now().app, now().quorate.status()];
  const heard: number[] = [];
  first.onTrace((events) => heard.push(...events.map(({ wallMs }) => wallMs)));
  await Promise.all([now().quorate.crash(leader ?? ''), pass(5_000)]);
  await Promise.all([now().lab.goOnFrom(Math.max(...heard) - 5_500), pass(500)]);
  expect(now().app).not.toBe(first);
  expect(now().quorate.status()).toMatchObject({ paused: true, leader });
  const [one, other] = now().lab.branches.value;
  expect([one?.app === first, one?.isShown, other?.isShown, other?.change]).toEqual([
    true,
    false,
    true,
    null,
  ]);
});

test('a new branch shows the same timeline as its parent, including crashes and restarts', async () => {
  const { now, pass } = await entered(3);
  const storyOf = ({ store }: Screen) => store.now.value.story.moments.map(({ kind }) => kind);
  const first = new Screen(now().app, signal(reducers));
  const { quorate } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.crash(quorate.status().leader ?? ''), pass(2_000)]);
  await Promise.all([quorate.calm(), pass(2_000)]);
  await Promise.all([now().lab.goOnFrom(Infinity), pass(500)]);
  const second = new Screen(now().app, signal(reducers));
  await pass(500);
  expect(storyOf(first)).toEqual(['leads', 'crashed', 'leads', 'back']);
  expect(storyOf(second)).toEqual(storyOf(first));
});

test('pauses on the first invariant violation when asked to', async () => {
  const { now, pass } = await entered(3);
  const { lab, quorate } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(5_000)]);
  lab.stopAtBreak(true);
  await pass(1_000);
  expect(quorate.status().paused).toBe(false);
  await Promise.all([quorate.lies.add(quorate.status().leader ?? '', 'equivocating'), pass(500)]);
  for (let value = 0; value < 10; value += 1) {
    quorate.submit({ op: 'put', path: '/a', value }).catch(() => undefined);
    await pass(1_000);
  }
  expect(quorate.safety()?.rules.map(({ verdict }) => verdict)).toContain('broken');
  expect(quorate.status().paused).toBe(true);
  expect(lab.stopsAtBreak.value).toBe(false);
});

/** Opens a three-node playground, commits "tea" and then crashes the leader. */
async function afterCrash() {
  const page = await entered(3);
  const { now, pass } = page;
  const { quorate, screen } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.broadcast('tea'), pass(1_000)]);
  await Promise.all([quorate.crash(quorate.status().leader ?? ''), pass(2_000)]);
  const crash = now().lab.done().at(-1);
  if (crash === undefined) throw new Error('expected a crash action');
  expect(standingOf(screen)).toBeNull();
  return { ...page, crash };
}

test('a branch describes how it differs from its parent, also after a reload', async () => {
  const { now, pass, crash } = await afterCrash();
  await Promise.all([now().lab.leaveOut(crash), pass(1_000)]);
  const standing = {
    said: expect.stringMatching(/There: .* crashed.\. Here that has not/),
    place: expect.closeTo(1.4, 0),
  };
  expect(standingOf(now().screen)).toEqual(standing);
  const ways = now().lab.branches.value.map(({ id, isShown, change }) => ({ id, isShown, change }));
  vi.clearAllTimers();
  const reloaded = (await entered(3)).now();
  expect(standingOf(reloaded.screen)).toBeNull();
  await pass(200);
  expect(reloaded.lab.branches.value).toMatchObject(ways);
  expect(standingOf(reloaded.screen)).toEqual(standing);
});

test('restores the viewed past position after a reload, even if the screen was changed', async () => {
  const { now, pass } = await afterCrash();
  const shown = ({ store }: Screen) => store.past.shown.value?.view.story.moments.map(({ kind }) => kind);
  for (let back = 0; back < 3; back += 1) now().screen.stepBack();
  await pass(500);
  expect(shown(now().screen)).toEqual(['leads', 'decided']);
  now().screen.show('stage');
  vi.clearAllTimers();
  expect(shown((await entered(3)).now().screen)).toEqual(['leads', 'decided']);
});

test('dropping a past message creates a branch, which reports that the outcome is unchanged', async () => {
  const { now, pass } = await entered(3);
  const { quorate, screen } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.pace.set(1 / 20), pass(1_000)]);
  await Promise.all([quorate.broadcast('tea'), pass(8_000)]);
  const sent = screen.store.now.value.landed.findLast(({ info }) => info.entries > 0);
  if (sent === undefined) throw new Error('expected a message with an entry');
  screen.goBack(sent.sentMs + 2);
  await Promise.all([settle(screen, { flight: sent, at: { x: 0, y: 0 } }, 'lose'), pass(1_000)]);
  expect(now().screen.trouble.value).toBeNull();
  expect(now().screen.store.now.value.landed).toContainEqual(
    expect.objectContaining({ id: sent.id, end: 'lost' }),
  );
  expect(standingOf(now().screen)).toEqual({
    said: expect.stringMatching(/^Nothing has come out/),
    place: null,
  });
});

test.each(runnableProtocols('log'))(
  '%s: running until the next commit pauses once per committed command',
  async (protocol) => {
    const { now, pass } = await entered(4);
    const { quorate, screen } = now();
    const decided = () => [...screen.store.now.value.story.decided.values()].map(({ text }) => text);
    await Promise.all([quorate.start({ protocol }), pass(500)]);
    await Promise.all([quorate.step({ until: 'commit' }), pass(1_500)]);
    expect(quorate.status().paused).toBe(false);
    screen.say('tea');
    await pass(1_000);
    expect([quorate.status().stoppedAt, decided()]).toEqual(['commit', ['tea']]);
    // Followers and the next leader also commit the entry, which must not pause the run again.
    const { leader } = quorate.status();
    await Promise.all([quorate.crash(leader ?? ''), pass(500)]);
    await Promise.all([quorate.step({ until: 'commit' }), pass(3_000)]);
    expect(quorate.status().paused).toBe(false);
  },
);

test('a new run inherits no branches, actions or timeline events, even after a reload', async () => {
  const { now, pass, crash } = await afterCrash();
  await Promise.all([now().lab.leaveOut(crash), pass(1_000)]);
  const { quorate } = now();
  await Promise.all([quorate.resume(), pass(500)]);
  await Promise.all([quorate.crash(), pass(1_000)]);
  // A rejected start does not begin a new run.
  await Promise.all([expect(quorate.start({ protocol: 'zab' })).rejects.toThrow(), pass(500)]);
  expect(now().lab.branches.value).toHaveLength(2);
  await Promise.all([quorate.stop(), pass(1_000)]);
  await Promise.all([quorate.start({ protocol: 'zab' }), pass(3_000)]);
  const summary = ({ lab, screen }: ReturnType<typeof now>) => ({
    timeline: screen.store.now.value.story.moments.map(({ kind }) => kind),
    branches: lab.branches.value.map((branch) => nameOf(screen, branch)),
    actions: lab.done(),
    comparison: standingOf(screen),
  });
  const clean = { timeline: ['leads'], branches: ['First way'], actions: [], comparison: null };
  expect(summary(now())).toEqual(clean);
  await Promise.all([now().lab.undo(), pass(500)]);
  expect(now().quorate.status()).toMatchObject({ protocol: 'zab', paused: false });
  vi.clearAllTimers();
  const reloaded = (await entered(3)).now();
  await pass(500);
  expect(summary(reloaded)).toEqual(clean);
});

test('neither the list of actions nor a branch name identifies a secret Byzantine node', async () => {
  const { now, pass } = await entered(4);
  const { quorate, screen, lab } = now();
  await Promise.all([quorate.start({ protocol: 'pbft' }), pass(1_000)]);
  const secret = quorate.status().voters.at(-1) ?? expect.fail();
  await Promise.all([quorate.lies.add(secret, 'silent'), pass(500)]);
  const action = lab.done().at(-1) ?? expect.fail();
  await Promise.all([lab.leaveOut(action), pass(1_000)]);
  const labels = [sayDone(screen, action), ...lab.branches.value.map((branch) => nameOf(screen, branch))];
  expect(labels).toHaveLength(3);
  expect(labels.join()).not.toContain(screen.nameOf(secret));
});

test('continues replaying a link’s actions after one of them throws', async () => {
  const deeds = [
    { atMs: 1_000, action: 'groups.show', given: ['no such run'] },
    { atMs: 1_500, action: 'start', given: [{ protocol: 'raft' }] },
  ];
  location.hash = `#~${writeCourse({ deeds, nowMs: 2_000 })}`;
  expect((await entered(3)).now().quorate.status().protocol).toBe('raft');
});

test.each([
  ['this tab’s', true],
  ['another', false],
])('%s node that crashed in the previous run does not appear to crash in the next run', async (_which, isSelf) => {
  // The race only shows at a real display's frame rate.
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, 16));
  const { now, pass } = await entered(3);
  const { quorate, screen } = now();
  screen.store.onFrame(() => undefined);
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(500)]);
  await Promise.all([quorate.pace.set(1 / 20), pass(300)]);
  await Promise.all([
    quorate.crash(quorate.room().tabs.find(({ self }) => self === isSelf)?.id),
    pass(1_000),
  ]);
  await Promise.all([quorate.stop(), pass(1_210)]);
  // The Start button makes the same two calls.
  await Promise.all([quorate.pace.set(1 / 21).then(() => quorate.start({ protocol: 'zab' })), pass(1_000)]);
  expect(screen.store.now.value.run).toBe(quorate.status().run);
  expect(screen.store.now.value.story.moments).toEqual([]);
});
