import type { TraceEvent } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { createLargeEvent } from '../../../../testing/api-fixtures.js';
import { TraceEventBuffer } from './trace-event-buffer.js';

function event(seq: number, change: Partial<Pick<TraceEvent, 'node' | 'incarnation'>> = {}): TraceEvent {
  const at = { count: seq, clock: seq, atMs: seq, wallMs: seq };
  const envelope = { node: 'n1', incarnation: 1, run: 'r', instance: 'server', ...at };
  return { type: 'timerFired', timer: 'election', seq, ...envelope, ...change };
}

/** Creates the trace buffer of a tab in a room with a single-voter run. */
function inRoom(): TraceEventBuffer {
  const buffer = new TraceEventBuffer();
  buffer.followRuns([{ id: 'r', protocol: 'raft', voters: ['n1'], servers: ['n1'] }]);
  return buffer;
}

describe('receiving trace events', () => {
  test('drops and reports events that are invalid or that describe a node other than their sender', () => {
    const buffer = inRoom();
    const wrong = buffer.receive('n1', [
      event(1),
      { ...event(2), type: 'state', timers: null },
      event(2, { node: 'n2' }),
      'rubbish',
      null,
      event(3),
    ]);
    expect(buffer.events()).toEqual([event(1), event(3)]);
    expect(wrong).toBe('4 of 6 trace events are invalid; the first: state has an invalid field: observation');
    expect(buffer.receive('n1', [event(4)])).toBeNull();
  });

  test('skips event types from newer versions without an error', () => {
    const buffer = inRoom();
    expect(buffer.receive('n1', [event(1), { ...event(2), type: 'suspected' }])).toBeNull();
    expect(buffer.events()).toEqual([event(1)]);
  });
});

describe('the trace buffer', () => {
  test('emits events to listeners in batches until they unsubscribe', () => {
    const buffer = inRoom();
    const batches: (readonly TraceEvent[])[] = [];
    const stop = buffer.on((events) => batches.push(events));
    buffer.receive('n1', [event(1), event(2)]);
    stop();
    buffer.receive('n1', [event(3)]);
    expect(batches).toEqual([[event(1), event(2)]]);
  });

  test('returns the events after a given position, counting events that the bounded buffer has evicted', () => {
    const buffer = inRoom();
    for (let batch = 0; batch < 300; batch++) {
      buffer.receive(
        'n1',
        Array.from({ length: 100 }, (_, i) => event(batch * 100 + i + 1)),
      );
    }
    expect(buffer.events(29_990).map(({ seq }) => seq)).toEqual([
      29_991, 29_992, 29_993, 29_994, 29_995, 29_996, 29_997, 29_998, 29_999, 30_000,
    ]);
    expect(buffer.events().length).toBeLessThanOrEqual(25_000);
    expect(buffer.events().at(-1)?.seq).toBe(30_000);
  });
});

describe('large trace events', () => {
  test('a burst of large events is accepted, but fewer are kept in memory', () => {
    const buffer = inRoom();
    buffer.receive('n1', new Array<TraceEvent>(70).fill(createLargeEvent('r')));
    expect([buffer.totalCount, buffer.events().length]).toEqual([70, 49]);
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
