import { expect, test } from 'vitest';
import { computeLeadershipSpans } from './leadership-spans.js';
import { computeReplayRange } from './replay-range.js';
import type { TimelineEvent } from './timeline-events.js';
import {
  convertTimelinePositionToTime,
  convertTimeToTimelinePosition,
  simultaneousEventToleranceMs,
} from './timeline-position.js';

const at = (atMs: number): TimelineEvent => ({ kind: 'restarted', node: 'n1', atMs, seenMs: 0 });
const events = [at(100), at(101), at(900)];

test('spaces timeline events evenly and places the present after the last event', () => {
  expect([100, 101, 900, 1_000].map((ms) => convertTimeToTimelinePosition(events, ms, 1_000))).toEqual([
    0, 1, 2, 3,
  ]);
  expect(convertTimeToTimelinePosition(events, 950, 1_000)).toBe(2.5);
  expect(convertTimeToTimelinePosition(events, 5, 1_000)).toBe(0);
  expect(convertTimelinePositionToTime(events, 2, 1_000)).toBe(900 + simultaneousEventToleranceMs);
  expect(convertTimelinePositionToTime(events, 3, 1_000)).toBe(1_000);
  for (const place of [0.25, 1.5, 2.75])
    expect(
      convertTimeToTimelinePosition(events, convertTimelinePositionToTime(events, place, 1_000), 1_000),
    ).toBeCloseTo(place, 0);
});

test('a replay covers the part of a period around its event, and lasts between 4 and 15 seconds', () => {
  const leadUp = { sinceMs: 101, atMs: 900, untilMs: 900 };
  const toMs = 900 + simultaneousEventToleranceMs;
  expect(computeReplayRange(leadUp, 1)).toEqual({ fromMs: 101, toMs, durationMs: 4_000 });
  // At one twentieth of real speed, this interval originally took sixteen seconds.
  const slow = computeReplayRange(leadUp, 1 / 20);
  expect(slow).toMatchObject({ fromMs: 525, toMs });
  expect(slow.durationMs).toBeCloseTo(15_000, -2);
  expect(computeReplayRange({ sinceMs: 525, atMs: 530, untilMs: 5_000 }, 1 / 20)).toEqual(slow);
});

test('the timeline shows two leaders until the old one steps down, and no leader after the leader crashes', () => {
  const led = (epoch: number, atMs: number, untilMs: number | null): TimelineEvent => ({
    kind: 'elected',
    node: `n${epoch}`,
    epoch,
    untilMs,
    atMs,
    seenMs: 0,
  });
  const line = [led(1, 100, 250), led(2, 200, 400), at(300), led(3, 500, null)];
  expect(computeLeadershipSpans(line, 600)).toEqual([
    { from: 0, to: 1.5 },
    { from: 1, to: 2.5 },
    { from: 3, to: 4 },
  ]);
});

test('shows a Paxos ballot on the timeline, even after its value is chosen', () => {
  const asks = (epoch: number): TimelineEvent => ({
    kind: 'prepare',
    node: 'n1',
    epoch,
    atMs: epoch,
    seenMs: 0,
  });
  const chosen: TimelineEvent = { kind: 'chosen', node: 'n1', epoch: 7, value: 'red', atMs: 9, seenMs: 0 };
  expect(computeLeadershipSpans([at(0), asks(2), asks(7), chosen], 600)).toEqual([
    { from: 1, to: 4 },
    { from: 2, to: 4 },
  ]);
});
