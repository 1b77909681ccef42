import { signal } from '@preact/signals';
import type { TraceEvent } from '@quorate/shared/trace';
import { beforeEach, expect, test, vi } from 'vitest';
import type { RoomInfo } from '../api/types.js';
import type { App } from './app.js';
import { Guard } from './guard.js';
import { type Reducers, reducers } from './reducers.js';
import { type Frame, ViewStore } from './store.js';

const envelope = {
  node: 'n1',
  life: 1,
  count: 1,
  run: 'r',
  instance: 'server',
  clock: 1,
  atMs: 1,
  wallMs: 1,
};
const good: TraceEvent = { ...envelope, seq: 1, type: 'started', recovered: false };
/** As no schema lets it through: what a bug of ours might make. */
const broken = {
  ...envelope,
  seq: 2,
  type: 'state',
  observation: null,
  timers: null,
} as unknown as TraceEvent;

let frames: (() => void)[] = [];

beforeEach(() => {
  vi.useFakeTimers();
  frames = [];
  vi.stubGlobal('requestAnimationFrame', (run: () => void) => frames.push(run));
  return () => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  };
});

/** Ends in another turn of the event loop, whatever the timers say. */
const turn = (): Promise<void> =>
  new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port2.onmessage = () => {
      port2.close();
      resolve();
    };
    port1.postMessage(null);
  });

/** A store whose frames a test draws one by one. */
function makeStore(loaded = signal<Reducers | null>(reducers)) {
  const reported: unknown[] = [];
  let tell: (events: readonly TraceEvent[]) => void = () => undefined;
  const room = signal<RoomInfo | null>(null);
  const status = signal({ run: 'r' } as ReturnType<App['status']['peek']>);
  const app = {
    room,
    status,
    groups: signal([]),
    onTrace: (listener: typeof tell) => {
      tell = listener;
      return () => undefined;
    },
  };
  const store = new ViewStore(app as unknown as App, loaded, new Guard((cause) => reported.push(cause)));
  const draw = async (): Promise<void> => {
    vi.advanceTimersByTime(1_000);
    for (const run of frames.splice(0)) run();
    // What says that a picture is done is a message: it has come after two more turns of the event loop.
    for (let i = 0; i < 2; i += 1) await turn();
  };
  const look = (run: string): void => {
    status.value = { ...status.value, run };
  };
  return { store, room, reported, draw, look, tell: (...events: TraceEvent[]) => tell(events) };
}

test('a painter that fails is reported once, and the others go on in every frame', async () => {
  const { store, reported, draw } = makeStore();
  const failure = new Error('a bug of a painter');
  store.onFrame(() => {
    throw failure;
  });
  const painted: Frame[] = [];
  store.onFrame((frame) => painted.push(frame));
  for (let i = 0; i < 3; i += 1) await draw();
  expect(painted).toHaveLength(3);
  expect(reported).toEqual([failure]);
});

test('a painter that fails anew after it went well is reported anew', async () => {
  const { store, reported, draw } = makeStore();
  let frame = 0;
  store.onFrame(() => {
    frame += 1;
    if (frame !== 2) throw new Error(`frame ${frame}`);
  });
  for (let i = 0; i < 3; i += 1) await draw();
  expect(reported).toEqual([new Error('frame 1'), new Error('frame 3')]);
});

test('events that can’t be reduced are lost alone: the next ones are shown', async () => {
  const { store, reported, draw, tell } = makeStore();
  const painted: Frame[] = [];
  store.onFrame((frame) => painted.push(frame));
  tell(broken);
  await draw();
  tell(good);
  await draw();
  expect(reported).toHaveLength(1);
  expect(painted.at(-1)?.view.nodes.get('n1')).toMatchObject({ lab: 'running' });
});

test('events that come before the screens of a run are shown once those are there', async () => {
  const loaded = signal<Reducers | null>(null);
  const { store, draw, tell } = makeStore(loaded);
  tell(good);
  await draw();
  expect(store.now.value.nodes.size).toBe(0);
  loaded.value = reducers;
  await draw();
  expect(store.now.value.nodes.get('n1')).toMatchObject({ lab: 'running' });
});

test('a node whose tab was removed from the room has gone down, though no list tells of it', async () => {
  const { store, room, draw, tell } = makeStore();
  const withTabs = (...ids: readonly string[]): RoomInfo => {
    const tabs = ids.map((id) => ({ id, presence: 'here', lab: 'running' }));
    return { tabs } as unknown as RoomInfo;
  };
  room.value = withTabs('n1', 'n2');
  tell(good, { ...good, node: 'n2' });
  await draw();
  room.value = withTabs('n2');
  store.stir();
  await draw();
  expect([...store.panels.value.nodes.values()]).toMatchObject([{ lab: 'crashed' }, { lab: 'running' }]);
});

test('shows another run as it is by now, as soon as it is looked at', async () => {
  const { store, draw, tell, look } = makeStore();
  tell(good, { ...good, node: 'n2', run: 'other' });
  await draw();
  expect([...store.panels.value.nodes.keys()]).toEqual(['n1']);
  expect(frames).toEqual([]);
  look('other');
  await draw();
  expect([...store.panels.value.nodes.keys()]).toEqual(['n2']);
  tell({ ...good, node: 'n3', run: 'other' });
  await draw();
  expect([...store.panels.value.nodes.keys()]).toEqual(['n2', 'n3']);
});

test('rests after a picture, and the longer the faster the lab runs; what comes meanwhile is drawn then', async () => {
  for (const [pace, rests] of [
    [1, true],
    [0.01, false],
  ] as const) {
    const { store, draw, tell } = makeStore();
    let isSlow = false;
    store.onFrame(() => {
      if (isSlow) vi.advanceTimersByTime(100);
    });
    tell(good, { ...good, seq: 2, type: 'pace', pace, paused: false } as TraceEvent);
    await draw();
    isSlow = true;
    await draw();
    vi.advanceTimersByTime(50);
    expect(frames).toHaveLength(rests ? 0 : 1);
    vi.advanceTimersByTime(500);
    expect(frames).toHaveLength(1);
    frames = [];
  }
});

test('draws each moment once, whatever calls for a picture of it, and none while nothing moves', async () => {
  const { store, draw, tell } = makeStore();
  const painted: Frame[] = [];
  store.onFrame((frame) => painted.push(frame));
  for (let i = 0; i < 8; i += 1) {
    tell({ ...good, seq: i + 1 });
    store.stir();
    tell({ ...good, seq: i + 1, node: 'n2' });
    await draw();
  }
  expect(new Set(painted.map(({ nowMs }) => nowMs)).size).toBe(painted.length);
  expect(painted).toHaveLength(8);
  tell({ ...good, seq: 9, type: 'pace', pace: 1, paused: true } as TraceEvent);
  // The last marks fade.
  for (let i = 0; i < 8; i += 1) await draw();
  const still = painted.length;
  for (let i = 0; i < 8; i += 1) await draw();
  expect(painted).toHaveLength(still);
  store.stir();
  for (let i = 0; i < 8; i += 1) await draw();
  expect(painted).toHaveLength(still + 1);
});
