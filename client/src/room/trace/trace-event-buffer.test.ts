import type { TraceEvent } from '@quorate/shared/trace';
import { describe, expect, test } from 'vitest';
import { createLargeEvent } from '../../../testing/api/large-event.js';
import { TraceEventBuffer } from './trace-event-buffer.js';

function event(seq: number, change: Partial<Pick<TraceEvent, 'node' | 'incarnation'>> = {}): TraceEvent {
  const at = { count: seq, clock: seq, atMs: seq, wallMs: seq };
  const envelope = { node: 'n1', incarnation: 1, run: 'r', instance: 'server', ...at };
  return { type: 'timerFired', timer: 'election', seq, ...envelope, ...change };
}

/** Creates the telemetry of a tab in a room with a single-voter run. */
function inRoom(): TraceEventBuffer {
  const telemetry = new TraceEventBuffer(20_000);
  telemetry.followRuns([
    { id: 'r', protocol: 'raft', group: null, voters: ['n1'], servers: ['n1'], observers: false },
  ]);
  return telemetry;
}

describe('receiving trace events', () => {
  test('drops and reports events that are invalid or that describe a node other than their sender', () => {
    const telemetry = inRoom();
    const wrong = telemetry.receive('n1', [
      event(1),
      { ...event(2), type: 'state', timers: null },
      event(2, { node: 'n2' }),
      'rubbish',
      null,
      event(3),
    ]);
    expect(telemetry.events()).toEqual([event(1), event(3)]);
    expect(wrong).toBe('4 of 6 trace events are invalid; the first: state has an invalid field: observation');
    expect(telemetry.receive('n1', [event(4)])).toBeNull();
  });

  test('skips event types from newer versions without an error', () => {
    const telemetry = inRoom();
    expect(telemetry.receive('n1', [event(1), { ...event(2), type: 'suspected' }])).toBeNull();
    expect(telemetry.events()).toEqual([event(1)]);
  });
});

describe('the trace buffer', () => {
  test('emits events to listeners in batches until they unsubscribe', () => {
    const telemetry = inRoom();
    const batches: (readonly TraceEvent[])[] = [];
    const stop = telemetry.on((events) => batches.push(events));
    telemetry.receive('n1', [event(1), event(2)]);
    stop();
    telemetry.receive('n1', [event(3)]);
    expect(batches).toEqual([[event(1), event(2)]]);
  });

  test('returns the events after a given position, counting events that the bounded buffer has evicted', () => {
    const telemetry = inRoom();
    for (let batch = 0; batch < 300; batch++) {
      telemetry.receive(
        'n1',
        Array.from({ length: 100 }, (_, i) => event(batch * 100 + i + 1)),
      );
    }
    expect(telemetry.events(29_990).map(({ seq }) => seq)).toEqual([
      29_991, 29_992, 29_993, 29_994, 29_995, 29_996, 29_997, 29_998, 29_999, 30_000,
    ]);
    expect(telemetry.events().length).toBeLessThanOrEqual(25_000);
    expect(telemetry.events().at(-1)?.seq).toBe(30_000);
  });
});

describe('large trace events', () => {
  test('a burst of large events is accepted, but fewer are kept in memory', () => {
    const telemetry = inRoom();
    telemetry.receive('n1', new Array<TraceEvent>(70).fill(createLargeEvent('r')));
    expect([telemetry.totalCount, telemetry.events().length]).toEqual([70, 49]);
  });

  const fields = (count: number, length: number) =>
    Object.fromEntries(Array.from({ length: count }, (_, i) => [`field${i}`, 'x'.repeat(length)]));

  test('a note event with 64 KiB of data is rejected, but one with 16 KiB is accepted', () => {
    const note = (data: object) => ({ ...event(1), type: 'note', code: 'x', data });
    expect(inRoom().receive('n1', [note(fields(4, 4_096))])).toBeNull();
    expect(inRoom().receive('n1', [note(fields(16, 4_096))])).toContain('note is too large');
  });

  test('a sent event with an oversized message summary is rejected', () => {
    const sent = (summary: object) => {
      const info = { kind: 'x', epoch: 1, entries: 0, summary };
      return { ...event(1), type: 'sent', message: 'm', to: 'n2', bytes: 1, info };
    };
    expect(inRoom().receive('n1', [sent(fields(24, 200))])).toBeNull();
    expect(inRoom().receive('n1', [sent(fields(4, 4_096))])).toContain('sent is too large');
  });
});
