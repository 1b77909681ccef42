import { signal } from '@preact/signals';
import { beforeEach, expect, test, vi } from 'vitest';
import type { GroupInfo, Shown } from '../api/types.js';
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

/** A screen whose runs a test starts and stops, and whose commands it answers. */
function makeScreen() {
  const status = signal({ run: null, voters: [], takesPart: true } as unknown as ReturnType<
    App['status']['peek']
  >);
  const looks: Shown[] = [];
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
    look: (shown: Shown) => looks.push(shown),
  };
  const look = (run: string | null): void => {
    status.value = { ...status.value, run };
  };
  look('first');
  const start = (protocol: string): void => {
    status.value = { ...status.value, protocol };
  };
  return { screen: new Screen(app as App, signal(reducers)), look, answers, start, looks, groups };
}

const put = { op: 'put', path: '/a', value: 1 } as const;

test('a jump ends with the look at its run: the next run is shown as it is now', () => {
  const { screen, look } = makeScreen();
  screen.jumpedTo.value = { run: 'first', node: 'a', atMs: 7, said: '' };
  screen.chosenEntry.value = 3;
  look(null);
  expect(screen.jumpedTo.value?.run).toBe('first');
  look('second');
  expect(screen.jumpedTo.value).toBeNull();
  expect(screen.chosenEntry.value).toBeNull();
});

test('answers of one run are none of the next, nor is what comes late', async () => {
  const { screen, look, answers } = makeScreen();
  screen.submit(put);
  answers[0]?.(11);
  await vi.waitFor(() => expect(screen.ownCommands.value.has(11)).toBe(true));
  screen.submit(put);
  look(null);
  expect(screen.sent.value).toHaveLength(2);
  look('second');
  expect(screen.sent.value).toEqual([]);
  screen.submit(put);
  answers[1]?.(12);
  answers[2]?.(1);
  await vi.waitFor(() => expect(screen.ownCommands.value.has(1)).toBe(true));
  expect([...screen.ownCommands.value.keys()]).toEqual([1]);
});

test('all nodes of a run are followed where they are shown: on the Stage, and beside one’s own node where it stands for what was broadcast', () => {
  const { screen, start, looks } = makeScreen();
  for (const view of ['lobby', 'stage', 'mine'] as const) screen.chosenView.value = view;
  start('gossip');
  start('raft');
  expect(looks.slice(-4)).toEqual(['run', 'own', 'run', 'own']);
});

test('nobody’s trace is followed while the overview of groups is shown', () => {
  const { screen, groups, looks } = makeScreen();
  screen.chosenView.value = 'stage';
  expect(looks.at(-1)).toBe('run');
  groups.value = [{ own: false }, { own: false }] as unknown as readonly GroupInfo[];
  expect(looks.at(-1)).toBe('nothing');
});

test('the node selected in one run is not selected in the next', () => {
  const { screen, look } = makeScreen();
  screen.chosenNode.value = 'a';
  look(null);
  look('second');
  expect(screen.chosenNode.value).toBeNull();
});
