import type { TraceEvent } from '@quorate/shared/trace';
import { mountRoomPage } from '../../../client/src/app/mount-room.js';
import { SimulatedConnection } from '../../../client/testing/dev/simulated-connection.js';

/*
 * Benchmark page that replays a simulated gossip trace in the cluster view. The page's clock advances by 1/60
 * s per browser frame, however long that takes, so a busy machine renders the same frames as an idle one.
 */

const nodes = 30;
/**
 * Simulation speed relative to real time. It is slow enough that messages are animated and nodes trace every
 * event.
 */
const speed = 0.1;
/** Interval between broadcasts, chosen so that the room emits about two thousand trace events per second. */
const broadcastEveryMs = 130;
const frameMs = 1_000 / 60;

type RecordedBatch = { readonly atMs: number; readonly events: readonly TraceEvent[] };

const connection = new SimulatedConnection(nodes);
/** Passes prerecorded trace events to the UI, which receives no live ones. */
let emit: (events: readonly TraceEvent[]) => void = () => undefined;
connection.cluster.onTrace = (listener) => {
  emit = listener;
  return () => undefined;
};
const batches: RecordedBatch[] = [];
/** The page's fake clock during playback. */
let nowMs = performance.now();
const beganMs = nowMs;
const callbacks: FrameRequestCallback[] = [];
const nextFrame = window.requestAnimationFrame.bind(window);
/** The canvases drawn in the current frame, with one element per draw. */
let drawn: HTMLCanvasElement[] = [];

/** Records `seconds` of trace and returns the number of events per second. */
async function record(seconds: number): Promise<number> {
  await connection.host('Ada');
  const { sim } = connection;
  const { clock, host, tabs } = sim;
  await sim.waitFor(host.quorate.start({ protocol: 'gossip' }));
  sim.advance(5_000);
  const [fromMs, wallMs] = [clock.now(), host.room.page.wallMs()];
  for (const { id, room } of tabs) {
    room.trace.setScope('own');
    room.trace.buffer.on((events) => {
      const own = events.filter(({ node }) => node === id);
      batches.push({
        atMs: clock.now() - fromMs,
        events: own.map((event) => ({ ...event, wallMs: event.wallMs - wallMs })),
      });
    });
  }
  await sim.waitFor(host.quorate.speed.set(speed));
  for (let i = 0; clock.now() < fromMs + seconds * 1_000; i += 1) {
    tabs[i % nodes]?.quorate.broadcast(`word ${i}`).catch((error: unknown) => console.error(error));
    sim.advance(broadcastEveryMs);
  }
  // Stop the simulation for the rest of the benchmark.
  sim.advance = () => undefined;
  return batches.reduce((sum, { events }) => sum + events.length, 0) / seconds;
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
  location.hash = '#cluster';
  mountRoomPage({ cluster: connection.cluster, room: connection.room, connection }, place);
}

/** Plays `frames` frames and returns the number in which anything was drawn. */
async function play(frames: number): Promise<number> {
  let count = 0;
  for (let frame = 0; frame < frames; frame += 1) {
    await new Promise(nextFrame);
    nowMs += frameMs;
    const due = batches.findIndex(({ atMs }) => atMs > nowMs - beganMs);
    for (const { events } of batches.splice(0, due < 0 ? batches.length : due))
      emit(events.map((event) => ({ ...event, wallMs: event.wallMs + performance.timeOrigin + beganMs })));
    drawn = [];
    for (const callback of callbacks.splice(0)) callback(nowMs);
    if (drawn.length > new Set(drawn).size) throw new Error('A canvas was drawn twice in one frame.');
    if (drawn.length > 0) count += 1;
  }
  return count;
}

const harness = { record, show, play };
export type RenderingHarness = typeof harness;
Object.assign(globalThis, { harness });
