import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { describeTraceEventBody, formatTraceEventLine, formatTranscriptMessage } from './transcript.js';

function traced(body: TraceEventBody, at: Partial<TraceEvent> = {}): TraceEvent {
  const stamp = {
    node: 'node1',
    incarnation: 1,
    seq: 1,
    count: 1,
    run: 'sim',
    instance: 'server',
    clock: 0,
    atMs: 3,
    wallMs: 12.5,
  };
  return { ...body, ...stamp, ...at } as TraceEvent;
}

const info = {
  kind: 'AppendEntries',
  epoch: 3,
  entries: 2,
  summary: { prevLogIndex: 4, leaderCommit: 0 },
} as const;

describe('simulator transcripts', () => {
  test('formats an event with its machine time, node and description', () => {
    const line = formatTraceEventLine(
      traced({ type: 'sent', message: 'node1:1:7', to: 'node2', info, bytes: 60 }),
    );
    expect(line).toBe(
      '    12.500  node1         sends AppendEntries(epoch=3 entries=2 prevLogIndex=4 leaderCommit=0) to node2',
    );
  });

  test("labels the events of a node's client process with that process's name", () => {
    const line = formatTraceEventLine(traced({ type: 'timerFired', timer: 'retry' }, { instance: 'client' }));
    expect(line).toBe('    12.500  node1/client  timer retry fires');
  });

  test("omits keyframes, the events that hold a node's full state", () => {
    const observation = null;
    const keyframe = {
      type: 'keyframe',
      observation,
      digest: null,
      timers: {},
      speed: 1,
      paused: false,
    } as const;
    expect(formatTraceEventLine(traced(keyframe))).toBeNull();
  });

  test.each<[TraceEventBody, string]>([
    [
      { type: 'delivered', message: 'node2:1:1', from: 'node2', info: { ...info, entries: 0, summary: {} } },
      'receives AppendEntries(epoch=3) from node2',
    ],
    [
      { type: 'lost', message: 'node2:1:1', from: 'node2', to: 'node1', reason: 'cut' },
      'message node2:1:1 from node2 to node1 is lost: cut',
    ],
    [{ type: 'role', role: 'leader', epoch: 4, leader: 'node1' }, 'is leader in epoch 4, led by node1'],
    [{ type: 'role', role: 'candidate', epoch: 5, leader: null }, 'is candidate in epoch 5, knows no leader'],
    [{ type: 'applied', first: 3, last: 3, digest: 'd' }, 'applies 3'],
    [{ type: 'applied', first: 3, last: 6, digest: 'd' }, 'applies 3 to 6'],
    [
      { type: 'note', code: 'vote-refused', data: { to: 'node2', term: 4 } },
      'notes vote-refused to=node2 term=4',
    ],
    [
      { type: 'snapshot', phase: 'taken', index: 9, peer: null, bytes: 80 },
      'snapshot up to 9 taken, 80 bytes',
    ],
    [
      { type: 'snapshot', phase: 'receiving', index: 0, peer: 'node3', bytes: 80 },
      'snapshot receiving from node3, 80 bytes',
    ],
    [{ type: 'started', recovered: true }, 'recovers from its disk'],
    [{ type: 'crashed', why: 'its disk could not write' }, 'crashes: its disk could not write'],
    [{ type: 'peer', peer: 'node2', up: false }, 'link to node2 is down'],
    [{ type: 'speed', speed: 1, paused: true }, 'is paused'],
    [{ type: 'gap', missing: 7, reports: 0 }, '(7 events omitted, 0 of them reports)'],
  ])('formats the trace event %j as readable text', (body, text) => {
    expect(describeTraceEventBody(body)).toBe(text);
  });

  test("shows a message's details in brackets after its kind, if it has any", () => {
    expect(
      formatTranscriptMessage({
        kind: 'RequestVoteResponse',
        epoch: 2,
        entries: 0,
        answer: 'no',
        summary: {},
      }),
    ).toBe('RequestVoteResponse(epoch=2 no)');
    expect(formatTranscriptMessage({ kind: 'Hello', epoch: 0, entries: 0, summary: {} })).toBe('Hello');
  });
});
