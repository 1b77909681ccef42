import type { TraceEvent } from '@quorate/shared/trace';
import { describe, expect, test } from 'vitest';
import { TraceEventBuffer } from './telemetry.js';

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
