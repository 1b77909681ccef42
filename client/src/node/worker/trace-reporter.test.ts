import type { Observation } from '@quorate/protocols/core';
import { indicatesBusyNode, type TraceEvent, type TraceEventBody } from '@quorate/runtime/trace';
import { decodeTraceEvents, encodeTraceEvents } from '@quorate/runtime/wire';
import { describe, expect, test } from 'vitest';
import { VirtualClock } from '../../../testing/net/virtual-network.js';
import { TraceReporter } from './trace-reporter.js';
import { TraceWriter } from './trace-writer.js';

let seq = 0;

function event(body: TraceEventBody): TraceEvent {
  seq += 1;
  return {
    ...body,
    node: 'n',
    incarnation: 1,
    seq,
    count: 1,
    run: 'a',
    instance: 'server',
    clock: 1,
    atMs: 1,
    wallMs: 1,
  };
}

function state(commitIndex: number, detail = 0, changes: Partial<Observation> = {}): TraceEvent {
  const observation = {
    role: 'leader',
    epoch: 1,
    leader: 'n',
    firstIndex: 1,
    lastIndex: commitIndex,
    commitIndex,
    appliedIndex: commitIndex,
    logEpochs: [],
    detail: { detail },
    ...changes,
  };
  return event({ type: 'state', observation, timers: {} });
}

function createReporter() {
  const time = new VirtualClock();
  const briefSummaries: unknown[] = [];
  const summaries: TraceEvent[] = [];
  const chunks: number[] = [];
  const sent: TraceEvent[] = [];
  const eventRates: number[] = [];
  const faultCounts: { [fault: string]: number } = {};
  const decided: { [run: string]: readonly string[] } = {};
  const reporter = new TraceReporter({
    incarnation: 1,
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
    encodeEvents: (events) => {
      sent.push(...events);
      return encodeTraceEvents(events);
    },
    configureTrace: (_everyMs, limits) => eventRates.push(limits.eventsPerSecond),
    faultCounts: () => faultCounts,
    decidedSummary: (run) => ({ decided: decided[run] ?? [] }),
    post: (message) => {
      if (message.type === 'trace' && message.chunk.detail !== null)
        chunks.push(decodeTraceEvents(message.chunk.detail, 1_000_000).length);
      if (message.type !== 'summary') return;
      summaries.push(...message.events);
      const events = message.events.flatMap((summary) =>
        summary.type === 'state'
          ? [summary.observation.commitIndex, ...(summary.decided ?? [])]
          : [summary.type],
      );
      briefSummaries.push([...events, { ...message.faultCounts }]);
    },
  });
  const applyEntries = (batches: number, entriesPerBatch: number): void => {
    for (let i = 0; i < batches; i += 1) {
      const applied = event({ type: 'applied', first: 1, last: entriesPerBatch, digest: '0'.repeat(16) });
      reporter.addEvents([applied, event({ type: 'gap', missing: 1, reports: 0 })]);
      time.advance(200);
    }
  };
  return {
    reporter,
    time,
    briefSummaries,
    summaries,
    chunks,
    sent,
    eventRates,
    applyEntries,
    faultCounts,
    decided,
  };
}

test('a node sends a summary of its state only when the state changes, and at most five times per second after a burst', () => {
  const { reporter, time, briefSummaries, faultCounts } = createReporter();
  for (let i = 0; i < 5; i += 1) reporter.addEvents([state(i % 2)]);
  expect(briefSummaries.splice(0)).toHaveLength(5);
  reporter.addEvents([state(1), state(2)]);
  reporter.addEvents([state(3)]);
  reporter.addEvents([state(4)]);
  time.advance(199);
  expect(briefSummaries).toEqual([[2, {}]]);
  time.advance(1);
  expect(briefSummaries.slice(1)).toEqual([[4, {}]]);
  // Only timers and counters have changed.
  reporter.addEvents([state(4, 1)]);
  time.advance(1_000);
  expect(briefSummaries).toHaveLength(2);
  faultCounts['f'] = 1;
  reporter.addEvents([state(4, 2)]);
  expect(briefSummaries.slice(2)).toEqual([[4, { f: 1 }]]);
});

test('a node sends a new state summary when only its list of decided commands has changed', () => {
  const { reporter, time, briefSummaries, decided } = createReporter();
  reporter.addEvents([state(0)]);
  time.advance(200);
  decided['a'] = ['hello'];
  reporter.addEvents([state(0, 1)]);
  expect(briefSummaries).toEqual([
    [0, {}],
    [0, 'hello', {}],
  ]);
});

test('sends evidence of equivocation immediately', () => {
  const bytes = { bytes: '', signature: '', from: 'm' };
  const { reporter, briefSummaries } = createReporter();
  reporter.addEvents([state(1)]);
  reporter.addEvents([
    event({ type: 'evidence', signer: 'm', publicKey: '', slot: 's', statements: [bytes, bytes] }),
  ]);
  expect(briefSummaries).toEqual([
    [1, {}],
    ['evidence', {}],
  ]);
});

test('trace events are flushed only once a second until a tab displays them', () => {
  const { reporter, time, chunks } = createReporter();
  for (let i = 1; i <= 8; i += 1) {
    reporter.addEvents([state(i)]);
    time.advance(200);
  }
  expect(chunks).toEqual([5]);
  reporter.setLive(true);
  expect(chunks).toEqual([5, 3]);
  for (let i = 1; i <= 3; i += 1) reporter.addEvents([state(i)]);
  time.advance(1_000);
  expect(chunks).toEqual([5, 3, 1, 1, 1]);
});

test("a node's state summary contains no data from earlier runs", () => {
  const { reporter, time, briefSummaries } = createReporter();
  for (let run = 1; run <= 3; run += 1) {
    reporter.addEvents([{ ...state(run), run: `run ${run}` }]);
    time.advance(200);
  }
  expect(briefSummaries).toEqual([
    [1, {}],
    [2, {}],
    [3, {}],
  ]);
});

test('a busy node sends its trace once a second, and catches up as soon as the load ends', () => {
  const { reporter, chunks, sent, eventRates, applyEntries } = createReporter();
  reporter.setLive(true);
  applyEntries(16, 50);
  expect(chunks).toEqual([1, 1, 1, 1, 5, 5]);
  applyEntries(2, 1);
  expect(chunks.slice(6)).toEqual([3, 1]);
  expect(eventRates).toEqual([10, 120]);
  expect(sent.filter(indicatesBusyNode)).toHaveLength(12);
});

test('neither a single burst nor load in slow motion delays the trace', () => {
  const { reporter, chunks, applyEntries } = createReporter();
  reporter.setLive(true);
  applyEntries(1, 200);
  applyEntries(9, 1);
  reporter.setSpeed(0.5);
  applyEntries(10, 50);
  expect(chunks).toHaveLength(20);
});

test('a summary has the server’s state and the last entry applied in the same run', () => {
  const { reporter, time, summaries } = createReporter();
  const digest = '0'.repeat(16);
  const applied = event({ type: 'applied', first: 1, last: 2, digest });
  reporter.addEvents([applied, state(2), { ...state(9), instance: 'client' }]);
  time.advance(200);
  reporter.addEvents([{ ...state(0), run: 'b' }]);
  expect(summaries).toMatchObject([{ observation: { commitIndex: 2 }, applied: [2, digest] }, { run: 'b' }]);
  expect(summaries[1]).not.toHaveProperty('applied');
});

test('a summary can be refreshed without a trace event', () => {
  const { reporter, briefSummaries, faultCounts } = createReporter();
  faultCounts['f'] = 1;
  reporter.refreshSummary();
  expect(briefSummaries).toEqual([[{ f: 1 }]]);
});

test('a node is busy from 25 entries per second, except in slow motion, where it traces more', () => {
  const { reporter, eventRates, applyEntries } = createReporter();
  applyEntries(5, 4);
  expect(eventRates).toEqual([]);
  applyEntries(5, 5);
  reporter.setSpeed(0.5);
  reporter.setSpeed(1);
  expect(eventRates).toEqual([10, 1_000, 120]);
});

test('a busy node sends a summary once a second, and at once when the load ends', () => {
  const { reporter, time, briefSummaries, applyEntries } = createReporter();
  applyEntries(6, 50);
  for (let index = 1; index <= 10; index += 1) {
    const applied = event({ type: 'applied', first: 1, last: 50, digest: '0'.repeat(16) });
    reporter.addEvents([applied, state(index)]);
    time.advance(200);
  }
  expect(briefSummaries).toHaveLength(2);
  reporter.addEvents([state(11)]);
  expect(briefSummaries.at(-1)).toEqual([11, {}]);
});

describe('trace chunks', () => {
  /** Returns the positions of the events that are kept for the whole run. */
  function findEssential(events: readonly TraceEvent[]): readonly number[] {
    const writer = new TraceWriter(1, (part) => Uint8Array.from(part, (each) => events.indexOf(each)));
    return [...writer.write(events, 0).essential];
  }

  test('are numbered consecutively within an incarnation', () => {
    const writer = new TraceWriter(7, encodeTraceEvents);
    expect([writer.write([], 0), writer.write([], 0)]).toMatchObject([
      { incarnation: 7, number: 1 },
      { incarnation: 7, number: 2 },
    ]);
  });

  test('keep the text of new entries and the first state in which all of them are committed', () => {
    const entries = [1, 2].map((index) => [index, 1, 'n', 'pizza', ''] as const);
    const text = event({ type: 'entryText', entries });
    const timer = event({ type: 'timerFired', timer: 'election' });
    expect(findEssential([text, timer, state(1), state(2), state(3)])).toEqual([0, 3]);
  });

  test('keep the server’s first state after a change of role', () => {
    const role = event({ type: 'role', role: 'leader', epoch: 1, leader: 'n' });
    const timer = event({ type: 'timerFired', timer: 'election' });
    const clientState = { ...state(0), instance: 'client' };
    expect(findEssential([state(0), role, timer, clientState, state(0), state(0)])).toEqual([1, 4]);
  });

  test('keep changes of speed, partitions, breakpoints and the input of invariant checks', () => {
    const events = [
      event({ type: 'speed', speed: 0.5, paused: false }),
      event({ type: 'cuts', links: [] }),
      event({ type: 'breakpoint', breakpoint: 'b' }),
      event({ type: 'proposed', sequence: 1, epoch: 0, digest: '', entries: [] }),
      state(0, 0, { slots: { low: 0, high: 8, executed: 0, last: 0, quorum: 3, shown: [] } }),
    ];
    expect(findEssential(events)).toEqual([0, 1, 2, 3, 4]);
  });
});
