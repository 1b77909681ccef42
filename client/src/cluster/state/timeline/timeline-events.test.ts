import { expect, test } from 'vitest';
import { appendTimelineEvent, type TimelineEvent } from './timeline-events.js';

const crash = (node: string, seenMs: number): TimelineEvent => ({
  kind: 'crashed',
  nodes: [node],
  atMs: seenMs / 20,
  seenMs,
});
const mergedCrashes = (...crashes: readonly TimelineEvent[]): unknown =>
  crashes
    .reduce<readonly TimelineEvent[]>(appendTimelineEvent, [])
    .map((each) => each.kind === 'crashed' && each.nodes.join(' '));

test('merges simultaneous crashes into one event regardless of the order in which they are reported', () => {
  const all = ['n1 n2 n3'];
  expect(mergedCrashes(crash('n1', 0), crash('n2', 100), crash('n3', 150))).toEqual(all);
  expect(mergedCrashes(crash('n3', 0), crash('n2', 20), crash('n1', 90))).toEqual(all);
  expect(mergedCrashes(crash('n3', 0), crash('n1', 5_000))).toEqual(['n3', 'n1']);
});

test('does not report a one-way cut between the restoration of a link’s two directions', () => {
  const links = [
    ['a', 'b'],
    ['b', 'a'],
  ] as const;
  const cut = (count: number, seenMs: number): TimelineEvent => ({
    kind: 'cut',
    links: links.slice(0, count),
    atMs: seenMs,
    seenMs,
  });
  const merge = (...events: TimelineEvent[]) =>
    events.reduce<readonly TimelineEvent[]>(appendTimelineEvent, []);
  expect(merge(cut(2, 0), cut(1, 500), cut(0, 600))).toEqual([cut(2, 0), cut(0, 600)]);
  expect(merge(cut(1, 0), cut(0, 5_000))).toHaveLength(2);
});

test('counts a commit that is reported late with those that followed it, instead of as the latest', () => {
  const commit = (index: number, count = 1): TimelineEvent => ({
    kind: 'committed',
    entry: { index, epoch: 1, author: 'a', text: 'tea', request: `1/${index}`, seenMs: 0 },
    count,
    atMs: index,
    seenMs: index,
  });
  const reported = [commit(1), commit(3), crash('n1', 4), commit(5), commit(2), commit(4)];
  expect(reported.reduce<readonly TimelineEvent[]>(appendTimelineEvent, [])).toEqual([
    { ...commit(3, 3), earlier: [expect.objectContaining({ atMs: 1 })] },
    crash('n1', 4),
    commit(5, 2),
  ]);
});
