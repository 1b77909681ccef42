import type { TraceEvent, TraceEventBody } from '@quorate/runtime/trace';
import { describe, expect, test } from 'vitest';
import { maxLinesPerStep, StepTranscript, toTranscriptEventLine } from './transcript.js';

describe('StepTranscript', () => {
  test('merges identical events that occur on several nodes at almost the same time into one line', () => {
    const transcript = new StepTranscript();
    transcript.add(10, 'n3', 'applies 1');
    transcript.add(11, 'n1', 'applies 1');
    transcript.add(90, 'n2', 'applies 1');
    expect(transcript.lines()).toEqual(['10ms n1 n3: applies 1', '90ms n2: applies 1']);
  });

  test("does not merge lines if that would reorder a node's events", () => {
    const transcript = new StepTranscript();
    transcript.add(10, 'n1', 'applies 1');
    transcript.add(10, 'n2', 'is leader, epoch 1');
    transcript.add(11, 'n2', 'applies 1');
    expect(transcript.lines()).toEqual([
      '10ms n1: applies 1',
      '10ms n2: is leader, epoch 1',
      '11ms n2: applies 1',
    ]);
  });

  test('lists a repeated message once, with all its receivers or all its senders', () => {
    const transcript = new StepTranscript();
    for (const to of ['n2', 'n3', 'n2']) transcript.add(10, 'n1', 'RequestVote', to);
    for (const from of ['n3', 'n2']) transcript.add(12, from, 'RequestVoteResponse, yes', 'n1');
    transcript.add(90, 'n1', 'RequestVote', 'n2');
    expect(transcript.lines()).toEqual([
      '10ms n1 -> n2 n3: RequestVote',
      '12ms n2 n3 -> n1: RequestVoteResponse, yes',
    ]);
  });

  test("truncates a step's transcript at the line limit", () => {
    const transcript = new StepTranscript();
    for (let at = 0; at < maxLinesPerStep + 3; at++) transcript.add(at, 'n1', `applies ${at}`);
    expect(transcript.lines()).toHaveLength(maxLinesPerStep + 1);
    expect(transcript.lines().at(-1)).toBe('and 3 more');
  });
});

const info = { kind: 'AppendEntries', epoch: 2, entries: 0, summary: {} };
const none: ReadonlySet<string> = new Set();

function lineOf(body: TraceEventBody, kinds: ReadonlySet<string> = none): string | null {
  const event: TraceEvent = {
    ...body,
    node: 'n1',
    incarnation: 1,
    seq: 1,
    count: 1,
    run: 'run',
    instance: 'server',
    clock: 1,
    atMs: 0,
    wallMs: 0,
  };
  return toTranscriptEventLine(event, kinds)?.text ?? null;
}

describe('transcript lines for trace events', () => {
  test.each<[string, TraceEventBody]>([
    ['is follower of n2, epoch 3', { type: 'role', role: 'follower', epoch: 3, leader: 'n2' }],
    ['is leader, epoch 3', { type: 'role', role: 'leader', epoch: 3, leader: 'n1' }],
    ['applies 4', { type: 'applied', first: 4, last: 4, digest: '' }],
    ['applies 4 to 6', { type: 'applied', first: 4, last: 6, digest: '' }],
    ['recovers from its disk', { type: 'started', recovered: true }],
    ['crashes: no disk', { type: 'crashed', why: 'no disk' }],
    ['vote-granted (to n2, term 3)', { type: 'note', code: 'vote-granted', data: { to: 'n2', term: 3 } }],
    ['bored', { type: 'note', code: 'bored', data: {} }],
    ['left (from none)', { type: 'note', code: 'left', data: { from: null } }],
    ['snapshot taken, up to 9', { type: 'snapshot', phase: 'taken', index: 9, peer: null, bytes: 1 }],
    [
      'snapshot sending to n2, up to 9',
      { type: 'snapshot', phase: 'sending', index: 9, peer: 'n2', bytes: 1 },
    ],
    ['snapshot receiving from n2', { type: 'snapshot', phase: 'receiving', index: 0, peer: 'n2', bytes: 1 }],
    ['rejects a message: forged', { type: 'lost', message: '', from: 'n2', to: 'n1', reason: 'forged' }],
  ])('formats an event as: %s', (text, body) => {
    expect(lineOf(body)).toBe(text);
  });

  test('shows a sent message only if its kind was requested', () => {
    const sent: TraceEventBody = {
      type: 'sent',
      message: '',
      to: 'n2',
      info: { ...info, entries: 2 },
      bytes: 9,
    };
    expect(lineOf(sent)).toBeNull();
    expect(lineOf(sent, new Set(['AppendEntries']))).toBe('AppendEntries, epoch 2, 2 entries');
  });

  test.each<TraceEventBody>([
    { type: 'started', recovered: false },
    { type: 'delivered', message: '', from: 'n2', info },
    { type: 'lost', message: '', from: 'n1', to: 'n2', reason: 'cut' },
    { type: 'timerFired', timer: 'heartbeat' },
    { type: 'persisted', write: 1, ops: 1 },
    { type: 'peer', peer: 'n2', up: false },
  ])('produces no transcript line for a routine `$type` event', (body) => {
    expect(lineOf(body)).toBeNull();
  });
});
