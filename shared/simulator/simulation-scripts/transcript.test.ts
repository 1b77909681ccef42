import { describe, expect, test } from 'vitest';
import { maxLinesPerStep, StepTranscript } from './transcript.js';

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
