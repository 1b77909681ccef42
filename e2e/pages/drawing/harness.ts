import type { TraceEvent } from '@quorate/shared/trace';
import { SoloApp } from '../../../client/src/live/solo-app.js';
import { mount } from '../../../client/src/views/index.js';

/*
 * Benchmark page that replays a simulated gossip trace in the cluster view. The page's clock advances by 1/60
 * s per browser frame, however long that takes, so a busy machine renders the same frames as an idle one.
 */

const nodes = 30;
/** One tenth of real time, at which messages are animated and nodes trace every event. */
const pace = 0.1;
/** At this broadcast interval, the room emits about two thousand trace events per second. */
const broadcastEveryMs = 130;
const frameMs = 1_000 / 60;

type Told = { readonly atMs: number; readonly events: readonly TraceEvent[] };

/** An app whose UI receives the trace events that the harness replays, instead of those of its simulation. */
class RecordedApp extends SoloApp {
  tell: (events: readonly TraceEvent[]) => void = () => undefined;

  override onTrace(listener: (events: readonly TraceEvent[]) => void): () => void {
    this.tell = listener;
    return () => undefined;
  }
}

const app = new RecordedApp(nodes);
const told: Told[] = [];
/** The page's fake clock during playback. */
let nowMs = performance.now();
const beganMs = nowMs;
const callbacks: FrameRequestCallback[] = [];
const nextFrame = window.requestAnimationFrame.bind(window);
/** The canvases drawn in the current frame, with one element per draw. */
let drawn: HTMLCanvasElement[] = [];

/** Records `seconds` of trace and returns the number of events per second. */
async function record(seconds: number): Promise<number> {
  await app.host('Ada');
  const { lesson } = app;
  const { clock, host, tabs } = lesson;
  await lesson.answer(host.quorate.start({ protocol: 'gossip' }));
  lesson.advance(5_000);
  const [fromMs, wallMs] = [clock.now(), host.room.page.wallMs()];
  for (const { id, room } of tabs) {
    room.trace.look('own');
    room.trace.telemetry.on((events) => {
      const own = events.filter(({ node }) => node === id);
      told.push({
        atMs: clock.now() - fromMs,
        events: own.map((event) => ({ ...event, wallMs: event.wallMs - wallMs })),
      });
    });
  }
  await lesson.answer(host.quorate.pace.set(pace));
  for (let i = 0; clock.now() < fromMs + seconds * 1_000; i += 1) {
    tabs[i % nodes]?.quorate.broadcast(`word ${i}`).catch((error: unknown) => console.error(error));
    lesson.advance(broadcastEveryMs);
  }
  // Stop the simulation for the rest of the benchmark.
  lesson.advance = () => undefined;
  return told.reduce((sum, { events }) => sum + events.length, 0) / seconds;
}

/** Mounts the cluster view, before any event is replayed. */
function show(): void {
  const place = document.getElementById('app');
  if (place === null) throw new Error('The page has no #app element.');
  performance.now = () => nowMs;
  window.requestAnimationFrame = (callback) => callbacks.push(callback);
  const { clearRect } = CanvasRenderingContext2D.prototype;
  CanvasRenderingContext2D.prototype.clearRect = function (this: CanvasRenderingContext2D, ...area) {
    drawn.push(this.canvas);
    clearRect.apply(this, area);
  };
  location.hash = '#stage';
  mount(app, place);
}

/** Plays `frames` frames and returns the number in which anything was drawn. */
async function play(frames: number): Promise<number> {
  let count = 0;
  for (let frame = 0; frame < frames; frame += 1) {
    await new Promise(nextFrame);
    nowMs += frameMs;
    const due = told.findIndex(({ atMs }) => atMs > nowMs - beganMs);
    for (const { events } of told.splice(0, due < 0 ? told.length : due))
      app.tell(
        events.map((event) => ({ ...event, wallMs: event.wallMs + performance.timeOrigin + beganMs })),
      );
    drawn = [];
    for (const callback of callbacks.splice(0)) callback(nowMs);
    if (drawn.length > new Set(drawn).size) throw new Error('A canvas was drawn twice in one frame.');
    if (drawn.length > 0) count += 1;
  }
  return count;
}

const harness = { record, show, play };
export type Harness = typeof harness;
Object.assign(globalThis, { harness });
