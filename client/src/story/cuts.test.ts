import type { TraceEvent } from '@quorate/shared/trace';
import { expect, test } from 'vitest';
import { type CutLinks, partingOf } from './cuts.js';
import { noStory } from './no-story.js';
import { hear, type Story } from './story.js';

const voters = ['a', 'b', 'c', 'd', 'e'];

/** Builds cut links from a short notation: `ab cde` cuts both directions and `a>b` cuts one. */
function cut(...what: readonly string[]): CutLinks {
  return what.flatMap((each) => {
    const [left = '', right = ''] = each.split(/[ >]/);
    const there = [...left].flatMap((a) => [...right].map((b) => [a, b] as const));
    return each.includes('>') ? there : [...there, ...there.map(([a, b]) => [b, a] as const)];
  });
}

test('classifies cut links as an isolated minority, several partitions, one link or several links', () => {
  expect(partingOf(cut('ab cde'), voters)).toEqual({ kind: 'away', nodes: ['a', 'b'] });
  expect(partingOf(cut('ab cde', 'cd e'), voters)).toEqual({ kind: 'parts', count: 3 });
  expect(partingOf(cut('ab cd'), ['a', 'b', 'c', 'd'])).toEqual({ kind: 'parts', count: 2 });
  expect(partingOf(cut('b>a'), voters)).toEqual({ kind: 'link', from: 'b', to: 'a', isBoth: false });
  expect(partingOf(cut('a b'), voters)).toEqual({ kind: 'link', from: 'a', to: 'b', isBoth: true });
  expect(partingOf(cut('a bc'), voters)).toEqual({ kind: 'links' });
  expect(partingOf([], voters)).toEqual({ kind: 'none' });
});

/**
 * Returns `emit`, which applies a trace event for each given node, and `timeline`, which lists each timeline
 * event's time with its number of cut links or its kind.
 */
function teller() {
  const envelope = { run: 'r', instance: 'server', seq: 1, count: 1, clock: 1, wallMs: 0, life: 1 };
  let story: Story = noStory;
  const tell = (atMs: number, nodes: string, body: Partial<TraceEvent>): void => {
    for (const node of nodes)
      story = hear(story, { ...envelope, ...body, node, atMs } as TraceEvent, { atMs, seenMs: atMs });
  };
  tell(0, 'abcde', { type: 'started', recovered: false });
  const told = (): unknown =>
    story.moments.map((moment) => [moment.atMs, moment.kind === 'cut' ? moment.links.length : moment.kind]);
  return { tell, told };
}

test('records a partition once, when a majority of nodes has reported it, and ignores late reports', () => {
  const { tell, told } = teller();
  const links = cut('ab cde');
  tell(1, 'ab', { type: 'cuts', links });
  expect(told()).toEqual([]);
  tell(2, 'c', { type: 'cuts', links });
  tell(3, 'd', { type: 'cuts', links });
  expect(told()).toEqual([[2, 12]]);
  tell(4, 'abcd', { type: 'cuts', links: [] });
  // Node e was suspended during the partition and reports it late.
  tell(5, 'e', { type: 'cuts', links });
  tell(6, 'e', { type: 'cuts', links: [] });
  expect(told()).toEqual([
    [2, 12],
    [4, 0],
  ]);
});

test('records no event when links to a crashed node heal, but records one when they are cut again', () => {
  const { tell, told } = teller();
  const links = cut('a cde');
  tell(1, 'abcde', { type: 'cuts', links });
  tell(2, 'a', { type: 'crashed' });
  tell(3, 'bcde', { type: 'cuts', links: [] });
  tell(4, 'bcde', { type: 'cuts', links });
  expect(told()).toEqual([
    [1, 6],
    [2, 'crashed'],
    [4, 6],
  ]);
});
