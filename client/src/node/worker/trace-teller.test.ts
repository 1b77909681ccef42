import type { TraceBody, TraceEvent } from '@quorate/shared/trace';
import { decodeEvents, encodeEvents } from '@quorate/shared/wire';
import { expect, test } from 'vitest';
import { VirtualClock } from '../../mesh/virtual-network.js';
import { TraceTeller } from './trace-teller.js';

let seq = 0;

function event(body: TraceBody): TraceEvent {
  seq += 1;
  return {
    ...body,
    node: 'n',
    life: 1,
    seq,
    count: 1,
    run: 'a',
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
  };
}

function state(commitIndex: number, detail = 0): TraceEvent {
  const observation = {
    role: 'leader',
    reign: 1,
    leader: 'n',
    firstIndex: 1,
    lastIndex: commitIndex,
    commitIndex,
    appliedIndex: commitIndex,
    logReigns: [],
    detail: { detail },
  };
  return event({ type: 'state', observation, timers: {} });
}

function teller() {
  const time = new VirtualClock();
  const headlines: unknown[] = [];
  const chunks: number[] = [];
  const touched: { [fault: string]: number } = {};
  const decided: { [run: string]: readonly string[] } = {};
  const made = new TraceTeller({
    life: 1,
    clock: {
      nowMs: () => time.now(),
      dateMs: () => time.dateMs(),
      schedule: (ms, run) => {
        time.after(ms, run);
        return () => undefined;
      },
      soon: (run) => time.soon(run),
    },
    wallMs: () => time.now(),
    encodeEvents,
    touched: () => touched,
    words: (run) => ({ decided: decided[run] ?? [] }),
    post: (message) => {
      if (message.type === 'trace' && message.chunk.noise !== null)
        chunks.push(decodeEvents(message.chunk.noise, 1_000_000).length);
      if (message.type !== 'headlines') return;
      const events = message.events.flatMap((told) =>
        told.type === 'state' ? [told.observation.commitIndex, ...(told.decided ?? [])] : [told.type],
      );
      headlines.push([...events, { ...message.touched }]);
    },
  });
  return { made, time, headlines, chunks, touched, decided };
}

test('sends at most five summaries per second, and only when they change', () => {
  const { made, time, headlines, touched } = teller();
  made.takeEvents([state(1), state(2)]);
  made.takeEvents([state(3)]);
  made.takeEvents([state(4)]);
  time.advance(199);
  expect(headlines).toEqual([[2, {}]]);
  time.advance(1);
  expect(headlines.slice(1)).toEqual([[4, {}]]);
  // Only timers and counters have changed.
  made.takeEvents([state(4, 1)]);
  time.advance(1_000);
  expect(headlines).toHaveLength(2);
  touched['f'] = 1;
  made.takeEvents([state(4, 2)]);
  expect(headlines.slice(2)).toEqual([[4, { f: 1 }]]);
});

test('sends a summary when only the decided commands change, as in a broadcast without indexes', () => {
  const { made, time, headlines, decided } = teller();
  made.takeEvents([state(0)]);
  time.advance(200);
  decided['a'] = ['hello'];
  made.takeEvents([state(0, 1)]);
  expect(headlines).toEqual([
    [0, {}],
    [0, 'hello', {}],
  ]);
});

test('sends evidence of equivocation immediately', () => {
  const bytes = { bytes: '', signature: '', from: 'm' };
  const { made, headlines } = teller();
  made.takeEvents([state(1)]);
  made.takeEvents([
    event({ type: 'evidence', signer: 'm', publicKey: '', slot: 's', statements: [bytes, bytes] }),
  ]);
  expect(headlines).toEqual([
    [1, {}],
    ['evidence', {}],
  ]);
});

test('flushes the trace once a second without a reader and immediately once there is one', () => {
  const { made, time, chunks } = teller();
  for (let i = 1; i <= 8; i += 1) {
    made.takeEvents([state(i)]);
    time.advance(200);
  }
  expect(chunks).toEqual([5]);
  made.read(true);
  expect(chunks).toEqual([5, 3]);
  for (let i = 1; i <= 3; i += 1) made.takeEvents([state(i)]);
  time.advance(1_000);
  expect(chunks).toEqual([5, 3, 1, 1, 1]);
});

test('includes only the current run in a summary', () => {
  const { made, time, headlines } = teller();
  for (let run = 1; run <= 3; run += 1) {
    made.takeEvents([{ ...state(run), run: `run ${run}` }]);
    time.advance(200);
  }
  expect(headlines).toEqual([
    [1, {}],
    [2, {}],
    [3, {}],
  ]);
});
