import { maxCounter, maxCounterJump } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import {
  getTraceEventPriority,
  type TraceEvent,
  type TraceEventBody,
  TraceRecorder,
  type TraceRecorderOptions,
  unlimitedTraceLimits,
} from './index.js';

const clock = { nowMs: 0 };

function makeRecorder(options: Partial<TraceRecorderOptions> = {}): TraceRecorder {
  clock.nowMs = 0;
  const recorder = new TraceRecorder({
    node: 'n1',
    incarnation: 3,
    wallMs: () => 1_000,
    nowMs: () => clock.nowMs,
    limits: unlimitedTraceLimits,
    ...options,
  });
  recorder.openRun('r');
  return recorder;
}

/** Flushes the recorder until it is empty and returns the batches. */
function batches(recorder: TraceRecorder): (readonly TraceEvent[])[] {
  const all: (readonly TraceEvent[])[] = [];
  do all.push(recorder.flush(9));
  while (recorder.hasPendingEvents);
  return all;
}

const atMost = (events: number) => ({ ...unlimitedTraceLimits, eventsBurst: events, eventsPerSecond: 0 });

const note: TraceEventBody = { type: 'note', code: 'a-note', data: {} };
const role: TraceEventBody = { type: 'role', role: 'leader', epoch: 1, leader: 'n1' };

describe('TraceRecorder', () => {
  it('numbers events consecutively from 1 across flushes', () => {
    const recorder = makeRecorder();
    recorder.record('r', 'server', 0, note);
    recorder.record('r', 'server', 1, role);
    const first = recorder.flush(1);
    recorder.record('r', 'server', 2, note);
    const second = recorder.flush(2);
    expect([...first, ...second].map(({ seq }) => seq)).toEqual([1, 2, 3]);
    expect(recorder.flush(3)).toEqual([]);
  });

  it.each([
    [[true, false, false], 1],
    [[false, false], 0],
    [[false, true], undefined],
  ])(
    'merges applied entries with the commands %j into an event whose `lastCommand` is %s',
    (commands, index) => {
      const recorder = makeRecorder({ limits: { ...unlimitedTraceLimits, maxMergedBatches: 64 } });
      for (const [i, isCommand] of commands.entries()) {
        const applied = { type: 'applied', first: i + 1, last: i + 1, digest: 'd' } as const;
        recorder.record('r', 'server', i, isCommand ? applied : { ...applied, lastCommand: 0 });
      }
      expect(recorder.flush(3).map((event) => event.type === 'applied' && event.lastCommand)).toEqual([
        index,
      ]);
    },
  );

  it('does not merge two log-applied events if a full-state (`keyframe`) event lies between them', () => {
    const recorder = makeRecorder({ limits: { ...unlimitedTraceLimits, maxMergedBatches: 64 } });
    recorder.record('r', 'server', 0, { type: 'applied', first: 1, last: 1, digest: 'd1' });
    const keyframe: TraceEventBody = {
      type: 'keyframe',
      observation: null,
      timers: {},
      digest: 'd1',
      speed: 1,
      paused: false,
    };
    recorder.record('r', 'server', 1, keyframe);
    recorder.record('r', 'server', 2, { type: 'applied', first: 2, last: 2, digest: 'd2' });
    const emitted = recorder.flush(3);
    expect(emitted.map((event) => ('digest' in event ? event.digest : event.type))).toEqual([
      'd1',
      'd1',
      'd2',
    ]);
  });

  it("gives a protocol's own annotations (`note` events) a separate rate limit", () => {
    const recorder = makeRecorder({ limits: atMost(2) });
    const fired: TraceEventBody = { type: 'timerFired', timer: 'heartbeat' };
    for (let i = 0; i < 5; i++) recorder.record('r', 'detector', i, fired);
    for (let i = 0; i < 3; i++) recorder.record('r', 'detector', i, note);
    const kept = recorder.flush(9);
    expect(kept.map(({ type }) => type)).toEqual(['timerFired', 'timerFired', 'note', 'note', 'gap']);
    expect(kept.at(-1)).toMatchObject({ missing: 4 });
  });

  it('stamps each event with its node, incarnation, run, instance and time', () => {
    const recorder = makeRecorder();
    recorder.record('r', 'server', 12, note);
    expect(recorder.flush(20)).toEqual([
      {
        ...note,
        node: 'n1',
        incarnation: 3,
        seq: 1,
        count: 1,
        run: 'r',
        instance: 'server',
        clock: 0,
        atMs: 12,
        wallMs: 1_000,
      },
    ]);
  });

  it("increments the Lamport clock on a send and advances it past the message's clock on a receive", () => {
    const recorder = makeRecorder();
    expect(recorder.tick()).toBe(1);
    expect(recorder.merge(10)).toBe(11);
    expect(recorder.merge(4)).toBe(12);
    expect(recorder.tick()).toBe(13);
  });

  it('limits how far one message can advance the Lamport clock', () => {
    const recorder = makeRecorder();
    expect(recorder.merge(maxCounter)).toBe(maxCounterJump + 1);
    expect(recorder.tick()).toBe(maxCounterJump + 2);
  });

  it('gives a receive event a higher Lamport clock than the send event', () => {
    const sender = makeRecorder();
    const receiver = makeRecorder();
    receiver.merge(sender.tick());
    receiver.record('r', 'server', 0, note);
    sender.record('r', 'server', 0, note);
    const clockOf = (recorder: TraceRecorder): number => recorder.flush(0)[0]?.clock ?? Number.NaN;
    expect(clockOf(receiver)).toBeGreaterThan(clockOf(sender));
  });

  it('replaces the low-priority events that exceed the rate limit with one `gap` event per run', () => {
    const recorder = makeRecorder({ limits: atMost(3) });
    recorder.openRun('s');
    for (let i = 0; i < 5; i++) recorder.record('r', 'server', i, note);
    recorder.record('s', 'server', 5, note);
    recorder.record('a run that was never opened', 'server', 5, note);
    expect(recorder.flush(9)).toMatchObject([
      { type: 'note', run: 'r', count: 1 },
      { type: 'note', run: 'r', count: 2 },
      { type: 'note', run: 'r', count: 3 },
      { type: 'gap', missing: 1, reports: 0, run: '', count: 1 },
      { type: 'gap', missing: 2, reports: 0, run: 'r', count: 5 },
      { type: 'gap', missing: 1, reports: 0, run: 's', count: 1 },
    ]);
  });

  it('refills the rate limit in real time, up to the burst size', () => {
    const recorder = makeRecorder({
      limits: { ...unlimitedTraceLimits, eventsPerSecond: 10, eventsBurst: 20 },
    });
    const emitted = (): number => {
      for (let i = 0; i < 100; i++) recorder.record('r', 'server', i, note);
      return recorder.flush(9).filter(({ type }) => type === 'note').length;
    };
    expect(emitted()).toBe(20);
    clock.nowMs = 500;
    expect(emitted()).toBe(5);
    clock.nowMs = 1_000_000;
    expect(emitted()).toBe(20);
    recorder.setLimits({ ...unlimitedTraceLimits, eventsPerSecond: 1, eventsBurst: 2 });
    clock.nowMs = 2_000_000;
    expect(emitted()).toBe(2);
  });

  it('limits the bytes per second as well as the events per second', () => {
    const long: TraceEventBody = { type: 'note', code: 'a-note', data: { text: 'x'.repeat(1_000) } };
    const recorder = makeRecorder({
      limits: { ...unlimitedTraceLimits, bytesPerSecond: 2_500, bytesBurst: 5_000 },
    });
    for (let i = 0; i < 100; i++) recorder.record('r', 'server', i, long);
    expect(recorder.flush(9).filter(({ type }) => type === 'note')).toHaveLength(4);
    clock.nowMs = 1_000;
    for (let i = 0; i < 100; i++) recorder.record('r', 'server', i, long);
    expect(recorder.flush(9).filter(({ type }) => type === 'note')).toHaveLength(2);
  });

  it('drops no event needed for invariant checks, even amid a flood of low-priority events', () => {
    const recorder = makeRecorder({
      limits: { ...unlimitedTraceLimits, eventsPerSecond: 240, eventsBurst: 240 },
    });
    const emitted: TraceEvent[] = [];
    for (let i = 1; i <= 100_000; i++) {
      clock.nowMs = i / 100;
      recorder.record('r', 'server', i, note);
      if (i % 50 === 0)
        recorder.record('r', 'server', i, { type: 'applied', first: i, last: i, digest: `d${i}` });
      if (i % 20_000 === 0) emitted.push(...recorder.flush(i));
    }
    emitted.push(...batches(recorder).flat());
    const reports = emitted.filter(({ report }) => report !== undefined);
    expect(reports.map((event) => event.type === 'applied' && event.digest)).toEqual(
      Array.from({ length: 2_000 }, (_, i) => `d${(i + 1) * 50}`),
    );
    expect(reports.map(({ report }) => report)).toEqual(reports.map((_, i) => i + 1));
    const notes = emitted.filter(({ type }) => type === 'note').length;
    expect(notes).toBeLessThanOrEqual(480);
    expect(emitted.reduce((sum, event) => sum + (event.type === 'gap' ? event.missing : 0), 0)).toBe(
      100_000 - notes,
    );
    expect(emitted.at(-1)?.count).toBe(102_000);
    expect(emitted.map(({ seq }) => seq)).toEqual(emitted.map((_, i) => i + 1));
  });

  it('limits the number of invariant-relevant events per batch, and defers the rest to later batches', () => {
    const recorder = makeRecorder({ maxReportsPerFlush: 4 });
    for (let i = 0; i < 10; i++) {
      recorder.record('r', 'server', i, role);
      recorder.record('r', 'server', i, note);
    }
    const sizes = batches(recorder).map((batch) => batch.filter(({ report }) => report !== undefined).length);
    expect(sizes).toEqual([4, 4, 2]);
    expect(recorder.flush(9)).toEqual([]);
  });

  it('merges consecutive `applied` events without losing any of their store hashes', () => {
    const applied = (first: number, last: number): TraceEventBody => ({
      type: 'applied',
      first,
      last,
      digest: `d${last}`,
    });
    const recorder = makeRecorder({ limits: { ...unlimitedTraceLimits, maxMergedBatches: 3 } });
    for (const body of [
      applied(1, 1),
      note,
      applied(2, 4),
      applied(5, 5),
      applied(6, 6),
      role,
      applied(7, 7),
    ])
      recorder.record('r', 'server', 0, body);
    const first = recorder.flush(9);
    recorder.record('r', 'server', 0, applied(8, 8));
    recorder.record('r', 'client', 0, applied(9, 9));
    recorder.record('r', 'server', 0, applied(20, 20));
    const emitted = [...first, ...recorder.flush(9)];
    expect(emitted).toMatchObject([
      {
        first: 1,
        last: 5,
        digest: 'd5',
        earlier: [
          [1, 'd1'],
          [4, 'd4'],
        ],
        count: 1,
        report: 1,
      },
      { type: 'note', count: 2 },
      { first: 6, last: 6, count: 3, report: 2 },
      { type: 'role', count: 4, report: 3 },
      { first: 7, last: 7, count: 5, report: 4 },
      { first: 8, last: 8, count: 6, report: 5 },
      { first: 9, last: 9, count: 7, report: 6 },
      { first: 20, last: 20, count: 8, report: 7 },
    ]);
  });

  it('emits a `gap` event when invariant-relevant events were dropped because the buffer was full', () => {
    const recorder = makeRecorder({ maxReportsPerFlush: 2, maxPendingReports: 3 });
    for (let i = 0; i < 5; i++) recorder.record('r', 'server', i, role);
    const first = recorder.flush(9);
    recorder.record('r', 'server', 6, role);
    expect([...first, ...batches(recorder).flat()]).toMatchObject([
      { type: 'role', report: 1 },
      { type: 'role', report: 2 },
      { type: 'role', report: 3 },
      { type: 'gap', missing: 2, reports: 2, report: 4, count: 5 },
      { type: 'role', report: 5, count: 6 },
    ]);
  });

  it('keeps a separate event count for each protocol run', () => {
    const recorder = makeRecorder();
    recorder.record('r', 'server', 0, role);
    recorder.openRun('s');
    recorder.record('s', 'server', 0, role);
    recorder.openRun('r');
    recorder.record('r', 'server', 0, role);
    expect(recorder.flush(9).map(({ run, count, report }) => `${run} ${count} ${report}`)).toEqual([
      'r 1 1',
      's 1 1',
      'r 2 2',
    ]);
  });

  it('reports dropped events (`gap`) before it emits a full-state (`keyframe`) event', () => {
    const recorder = makeRecorder({ limits: atMost(0) });
    recorder.record('r', 'server', 0, note);
    const nothing = { observation: null, digest: null, timers: {}, speed: 1, paused: false } as const;
    recorder.record('r', 'server', 0, { type: 'keyframe', ...nothing });
    expect(recorder.flush(9)).toMatchObject([
      { type: 'gap', missing: 1, count: 1 },
      { type: 'keyframe', count: 1 },
    ]);
  });

  it('assigns each event type the priority `report`, `display` or `noise`', () => {
    const kinds = (...types: TraceEventBody['type'][]): string[] =>
      types.map((type) => getTraceEventPriority({ type, reports: 0 } as TraceEventBody));
    expect(
      new Set(kinds('role', 'applied', 'delivery', 'started', 'stopped', 'crashed', 'evidence', 'claims')),
    ).toEqual(new Set(['report']));
    expect(new Set(kinds('keyframe', 'state', 'speed', 'peer', 'snapshot', 'gap'))).toEqual(
      new Set(['display']),
    );
    expect(
      new Set(
        kinds('sent', 'arrived', 'delivered', 'faultApplied', 'lost', 'timerFired', 'persisted', 'note'),
      ),
    ).toEqual(new Set(['noise']));
    expect(getTraceEventPriority({ type: 'gap', missing: 1, reports: 1 })).toBe('report');
    expect(getTraceEventPriority({ type: 'note', code: 'vote-granted', data: {}, isReport: true })).toBe(
      'report',
    );
    expect(
      getTraceEventPriority({ type: 'snapshot', phase: 'installed', index: 1, peer: null, bytes: 1 }),
    ).toBe('report');
  });
});
