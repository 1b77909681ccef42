import { signal } from '@preact/signals';
import { listProtocolNames } from '@quorate/shared/manifest';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { stubBrowser } from '../../../testing/live/virtual-browser.js';
import { encodeActionLog } from '../../cluster/action-log/action-log.js';
import { createSimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import { compareWithParentBranch } from '../../features/playground/branch-comparison.js';
import { describeAction, getBranchLabel } from '../../features/playground/describe-action.js';
import { dropOrDeliverMessage } from '../../features/playground/pressed-message.js';
import { reducers } from '../../screens/reducers.js';
import { Screen } from '../../screens/screen.js';
import type { App } from '../index.js';
import { getOrCreateScreen, loadedReducers } from '../screens.js';
import { Playground } from './playground.js';
import { parsePlaygroundHash } from './playground-url.js';

let end: () => void;
beforeEach(() => {
  end = stubBrowser();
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
async function openPlayground(tabs: number) {
  const shown: App[] = [];
  const play = new Playground(
    tabs,
    () => createSimulatedRoom(tabs, 1),
    (app) => shown.push(app),
  );
  const pass = (ms: number) => vi.advanceTimersByTimeAsync(ms);
  const address = parsePlaygroundHash(location.hash);
  if (address === null) throw new Error('expected a valid URL');
  await Promise.all([play.enter(address, history.state), pass(500)]);
  return {
    pass,
    now: () => {
      const [app] = shown.slice(-1);
      if (app?.playground?.challenge !== null) throw new Error('expected a playground');
      return { app, controls: app.playground, quorate: app.quorate, screen: getOrCreateScreen(app) };
    },
  };
}

test("stores the user's actions and the elapsed simulation time in the URL", async () => {
  const { now, pass } = await openPlayground(3);
  await Promise.all([now().quorate.start({ protocol: 'raft' }), pass(6_000)]);
  const log = parsePlaygroundHash(location.hash)?.log;
  expect(log?.actions).toMatchObject([{ action: 'start', args: [{ protocol: 'raft' }] }]);
  expect(log?.nowMs).toBeGreaterThan(4_000);
});

test('branching from a past time creates a paused simulation with the state that was displayed at that time', async () => {
  const { now, pass } = await openPlayground(3);
  await Promise.all([now().quorate.start({ protocol: 'raft' }), pass(5_000)]);
  const [first, { leader }] = [now().app, now().quorate.status()];
  const eventTimes: number[] = [];
  first.onTrace((events) => eventTimes.push(...events.map(({ wallMs }) => wallMs)));
  await Promise.all([now().quorate.crash(leader ?? ''), pass(5_000)]);
  await Promise.all([now().controls.branchAt(Math.max(...eventTimes) - 5_500), pass(500)]);
  expect(now().app).not.toBe(first);
  expect(now().quorate.status()).toMatchObject({ paused: true, leader });
  const [one, other] = now().controls.branches.value;
  expect([one?.app === first, one?.isShown, other?.isShown, other?.change]).toEqual([
    true,
    false,
    true,
    null,
  ]);
});

test('a new branch of the simulation shows the same timeline as its parent branch, including crashes and restarts', async () => {
  const { now, pass } = await openPlayground(3);
  const narrationOf = ({ store }: Screen) => store.now.value.narration.events.map(({ kind }) => kind);
  const first = new Screen(now().app, signal(reducers));
  const { quorate } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.crash(quorate.status().leader ?? ''), pass(2_000)]);
  await Promise.all([quorate.clearFaults(), pass(2_000)]);
  await Promise.all([now().controls.branchAt(Infinity), pass(500)]);
  const second = new Screen(now().app, signal(reducers));
  await pass(500);
  expect(narrationOf(first)).toEqual(['elected', 'crashed', 'elected', 'restarted']);
  expect(narrationOf(second)).toEqual(narrationOf(first));
});

test('pauses the simulation at the first invariant violation if the user has enabled that option', async () => {
  const { now, pass } = await openPlayground(3);
  const { controls, quorate } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(5_000)]);
  controls.setPauseOnViolation(true);
  await pass(1_000);
  expect(quorate.status().paused).toBe(false);
  await Promise.all([quorate.byzantine.add(quorate.status().leader ?? '', 'equivocating'), pass(500)]);
  for (let value = 0; value < 10; value += 1) {
    quorate.submit({ op: 'put', path: '/a', value }).catch(() => undefined);
    await pass(1_000);
  }
  expect(quorate.safety()?.invariants.map(({ verdict }) => verdict)).toContain('violated');
  expect(quorate.status().paused).toBe(true);
  expect(controls.pausesOnViolation.value).toBe(false);
});

/** Opens a three-node playground, commits "tea" and then crashes the leader. */
async function afterCrash() {
  const page = await openPlayground(3);
  const { now, pass } = page;
  const { quorate, screen } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.broadcast('tea'), pass(1_000)]);
  await Promise.all([quorate.crash(quorate.status().leader ?? ''), pass(2_000)]);
  const crash = now().controls.actions().at(-1);
  if (crash === undefined) throw new Error('expected a crash action');
  expect(compareWithParentBranch(screen)).toBeNull();
  return { ...page, crash };
}

test('a simulation branch describes how it differs from its parent branch, even after a page reload', async () => {
  const { now, pass, crash } = await afterCrash();
  await Promise.all([now().controls.branchWithout(crash), pass(1_000)]);
  const comparison = {
    description: expect.stringMatching(/The other branch: .* crashed.\. That has not happened here/),
    position: expect.closeTo(1.4, 0),
  };
  expect(compareWithParentBranch(now().screen)).toEqual(comparison);
  const savedBranches = now().controls.branches.value.map(({ id, isShown, change }) => ({
    id,
    isShown,
    change,
  }));
  vi.clearAllTimers();
  const reloaded = (await openPlayground(3)).now();
  expect(compareWithParentBranch(reloaded.screen)).toBeNull();
  await pass(200);
  expect(reloaded.controls.branches.value).toMatchObject(savedBranches);
  expect(compareWithParentBranch(reloaded.screen)).toEqual(comparison);
});

test('shows the same past point of the timeline after a page reload', async () => {
  const { now, pass } = await afterCrash();
  const shown = ({ store }: Screen) => store.past.shown.value?.view.narration.events.map(({ kind }) => kind);
  for (let back = 0; back < 3; back += 1) now().screen.stepBack();
  await pass(500);
  expect(shown(now().screen)).toEqual(['elected', 'committed']);
  now().screen.show('cluster');
  vi.clearAllTimers();
  expect(shown((await openPlayground(3)).now().screen)).toEqual(['elected', 'committed']);
});

test('dropping a message at a past point of the run creates a new branch of the simulation', async () => {
  const { now, pass } = await openPlayground(3);
  const { quorate, screen } = now();
  await Promise.all([quorate.start({ protocol: 'raft' }), pass(2_000)]);
  await Promise.all([quorate.pace.set(1 / 20), pass(1_000)]);
  await Promise.all([quorate.broadcast('tea'), pass(8_000)]);
  const sent = screen.store.now.value.completed.findLast(({ info }) => info.entries > 0);
  if (sent === undefined) throw new Error('expected a message with an entry');
  screen.showTime(sent.sentMs + 2);
  await Promise.all([
    dropOrDeliverMessage(screen, { flight: sent, at: { x: 0, y: 0 } }, 'lose'),
    pass(1_000),
  ]);
  expect(now().screen.actionError.value).toBeNull();
  expect(now().screen.store.now.value.completed).toContainEqual(
    expect.objectContaining({ id: sent.id, end: 'lost' }),
  );
  expect(compareWithParentBranch(now().screen)).toEqual({
    description: expect.stringMatching(/^No difference from/),
    position: null,
  });
});

test.each(listProtocolNames('log'))(
  '%s: running until the next commit pauses once per committed command',
  async (protocol) => {
    const { now, pass } = await openPlayground(4);
    const { quorate, screen } = now();
    const decided = () => [...screen.store.now.value.narration.committed.values()].map(({ text }) => text);
    await Promise.all([quorate.start({ protocol }), pass(500)]);
    await Promise.all([quorate.step({ until: 'commit' }), pass(1_500)]);
    expect(quorate.status().paused).toBe(false);
    screen.sendMessage('tea');
    await pass(1_000);
    expect([quorate.status().stoppedAt, decided()]).toEqual(['commit', ['tea']]);
    // Followers and the next leader also commit the entry, which must not pause the run again.
    const { leader } = quorate.status();
    await Promise.all([quorate.crash(leader ?? ''), pass(500)]);
    await Promise.all([quorate.step({ until: 'commit' }), pass(3_000)]);
    expect(quorate.status().paused).toBe(false);
  },
);

test('a new protocol run starts without the history of the previous run', async () => {
  const { now, pass, crash } = await afterCrash();
  await Promise.all([now().controls.branchWithout(crash), pass(1_000)]);
  const { quorate } = now();
  await Promise.all([quorate.resume(), pass(500)]);
  await Promise.all([quorate.crash(), pass(1_000)]);
  // A rejected start does not begin a new run.
  await Promise.all([expect(quorate.start({ protocol: 'zab' })).rejects.toThrow(), pass(500)]);
  expect(now().controls.branches.value).toHaveLength(2);
  await Promise.all([quorate.stop(), pass(1_000)]);
  await Promise.all([quorate.start({ protocol: 'zab' }), pass(3_000)]);
  const summary = ({ controls, screen }: ReturnType<typeof now>) => ({
    timeline: screen.store.now.value.narration.events.map(({ kind }) => kind),
    branches: controls.branches.value.map((branch) => getBranchLabel(screen, branch)),
    actions: controls.actions(),
    comparison: compareWithParentBranch(screen),
  });
  const clean = { timeline: ['elected'], branches: ['First branch'], actions: [], comparison: null };
  expect(summary(now())).toEqual(clean);
  await Promise.all([now().controls.undo(), pass(500)]);
  expect(now().quorate.status()).toMatchObject({ protocol: 'zab', paused: false });
  vi.clearAllTimers();
  const reloaded = (await openPlayground(3)).now();
  await pass(500);
  expect(summary(reloaded)).toEqual(clean);
});

test('the list of user actions and the branch names do not disclose which node is secretly Byzantine', async () => {
  const { now, pass } = await openPlayground(4);
  const { quorate, screen, controls } = now();
  await Promise.all([quorate.start({ protocol: 'pbft' }), pass(1_000)]);
  const secret = quorate.status().voters.at(-1) ?? expect.fail();
  await Promise.all([quorate.byzantine.add(secret, 'silent'), pass(500)]);
  const action = controls.actions().at(-1) ?? expect.fail();
  await Promise.all([controls.branchWithout(action), pass(1_000)]);
  const labels = [
    describeAction(screen, action),
    ...controls.branches.value.map((branch) => getBranchLabel(screen, branch)),
  ];
  expect(labels).toHaveLength(3);
  expect(labels.join()).not.toContain(screen.nameOf(secret));
});

test('continues to replay the actions stored in a URL after one of them throws', async () => {
  const actions = [
    { atMs: 1_000, action: 'groups.show', args: ['no such run'] },
    { atMs: 1_500, action: 'start', args: [{ protocol: 'raft' }] },
  ];
  location.hash = `#~${encodeActionLog({ actions, nowMs: 2_000 })}`;
  expect((await openPlayground(3)).now().quorate.status().protocol).toBe('raft');
});

test.each([
  ['this tab’s', true],
  ['another', false],
])(
  '%s node that crashed in the previous run does not appear to crash in the next run',
  async (_which, isSelf) => {
    // The race only shows at a real display's frame rate.
    vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, 16));
    const { now, pass } = await openPlayground(3);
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
    expect(screen.store.now.value.narration.events).toEqual([]);
  },
);
