import { signal } from '@preact/signals';
import { beforeEach, expect, test, vi } from 'vitest';
import type { GroupInfo, TraceScope } from '../api/types.js';
import type { App } from './app.js';
import { reducers } from './reducers.js';
import { Screen } from './screen.js';

beforeEach(() => {
  vi.stubGlobal('location', { hash: '' });
  vi.stubGlobal('localStorage', { getItem: () => null });
  vi.stubGlobal('innerWidth', 1_280);
  vi.stubGlobal('requestAnimationFrame', () => 0);
  return () => vi.unstubAllGlobals();
});

/** Creates a `Screen` over a fake app, in which the test starts and stops runs and answers commands. */
function makeScreen() {
  const status = signal({ run: null, voters: [], isMember: true } as unknown as ReturnType<
    App['status']['peek']
  >);
  const observed: TraceScope[] = [];
  const groups = signal<readonly GroupInfo[]>([]);
  const answers: ((index: number) => void)[] = [];
  const submit = () =>
    new Promise((resolve) => answers.push((index) => resolve({ ok: true, op: 'put', index })));
  const app: unknown = {
    room: signal(null),
    faults: signal([]),
    status,
    groups,
    quorate: { submit },
    onTrace: () => () => undefined,
    setObserved: (shown: TraceScope) => observed.push(shown),
  };
  const selectRun = (run: string | null): void => {
    status.value = { ...status.value, run };
  };
  selectRun('first');
  const start = (protocol: string): void => {
    status.value = { ...status.value, protocol };
  };
  return { screen: new Screen(app as App, signal(reducers)), selectRun, answers, start, observed, groups };
}

const put = { op: 'put', path: '/a', value: 1 } as const;

test('clears the highlighted trace event and the selected log entry when the next run starts', () => {
  const { screen, selectRun } = makeScreen();
  screen.jumpedTo.value = { run: 'first', node: 'a', atMs: 7, description: '' };
  screen.chosenEntry.value = 3;
  selectRun(null);
  expect(screen.jumpedTo.value?.run).toBe('first');
  selectRun('second');
  expect(screen.jumpedTo.value).toBeNull();
  expect(screen.chosenEntry.value).toBeNull();
});

test('discards the command results of the previous run, including those that arrive late', async () => {
  const { screen, selectRun, answers } = makeScreen();
  screen.submit(put);
  answers[0]?.(11);
  await vi.waitFor(() => expect(screen.ownCommands.value.has(11)).toBe(true));
  screen.submit(put);
  selectRun(null);
  expect(screen.sent.value).toHaveLength(2);
  selectRun('second');
  expect(screen.sent.value).toEqual([]);
  screen.submit(put);
  answers[1]?.(12);
  answers[2]?.(1);
  await vi.waitFor(() => expect(screen.ownCommands.value.has(1)).toBe(true));
  expect([...screen.ownCommands.value.keys()]).toEqual([1]);
});

test('subscribes to other nodes’ trace events only while the current screen needs them', () => {
  const { screen, start, observed } = makeScreen();
  for (const view of ['lobby', 'cluster', 'my-node'] as const) screen.chosenView.value = view;
  start('gossip');
  start('raft');
  expect(observed.slice(-4)).toEqual(['run', 'own', 'run', 'own']);
});

test('subscribes to no traces while the overview of all groups is shown', () => {
  const { screen, groups, observed } = makeScreen();
  screen.chosenView.value = 'cluster';
  expect(observed.at(-1)).toBe('run');
  groups.value = [{ own: false }, { own: false }] as unknown as readonly GroupInfo[];
  expect(observed.at(-1)).toBe('nothing');
});

test('clears the selected node when the next run starts', () => {
  const { screen, selectRun } = makeScreen();
  screen.chosenNode.value = 'a';
  selectRun(null);
  selectRun('second');
  expect(screen.chosenNode.value).toBeNull();
});
