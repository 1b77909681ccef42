import type { TraceEvent } from '@quorate/runtime/trace';
import { expect, test } from 'vitest';
import { protocolViews } from '../../../protocols/registry.js';
import type { CutLinks } from '../timeline/timeline-events.js';
import { classifyPartition } from './cuts.js';
import { applyTraceEvent } from './narration.js';
import { emptyNarration, type Narration } from './narration-state.js';

const voters = ['a', 'b', 'c', 'd', 'e'];

/** Builds cut links from a short notation: `ab cde` cuts both directions and `a>b` cuts one. */
function cut(...what: readonly string[]): CutLinks {
  return what.flatMap((each) => {
    const [left = '', right = ''] = each.split(/[ >]/);
    const there = [...left].flatMap((a) => [...right].map((b) => [a, b] as const));
    return each.includes('>') ? there : [...there, ...there.map(([a, b]) => [b, a] as const)];
  });
}

test('describes a set of cut links by how it divides the cluster', () => {
  expect(classifyPartition(cut('ab cde'), voters)).toEqual({ kind: 'minority', nodes: ['a', 'b'] });
  expect(classifyPartition(cut('ab cde', 'cd e'), voters)).toEqual({ kind: 'split', count: 3 });
  expect(classifyPartition(cut('ab cd'), ['a', 'b', 'c', 'd'])).toEqual({ kind: 'split', count: 2 });
  expect(classifyPartition(cut('b>a'), voters)).toEqual({
    kind: 'link',
    from: 'b',
    to: 'a',
    isBidirectional: false,
  });
  expect(classifyPartition(cut('a b'), voters)).toEqual({
    kind: 'link',
    from: 'a',
    to: 'b',
    isBidirectional: true,
  });
  expect(classifyPartition(cut('a bc'), voters)).toEqual({ kind: 'links' });
  expect(classifyPartition([], voters)).toEqual({ kind: 'none' });
});

/**
 * Creates a harness for testing which trace events appear on the UI's timeline. `emit` reports an event from
 * each given node. `timeline` returns `[time, kind]` pairs, with the number of cut links in place of the kind
 * for a partition.
 */
function createHarness() {
  const envelope = { run: 'r', instance: 'server', seq: 1, count: 1, clock: 1, wallMs: 0, incarnation: 1 };
  let narration: Narration = emptyNarration;
  const emit = (atMs: number, nodes: string, body: Partial<TraceEvent>): void => {
    for (const node of nodes)
      narration = applyTraceEvent(
        protocolViews.raft.trace,
        narration,
        { ...envelope, ...body, node, atMs } as TraceEvent,
        {
          atMs,
          seenMs: atMs,
        },
      );
  };
  emit(0, 'abcde', { type: 'started', recovered: false });
  const timeline = (): unknown =>
    narration.events.map((event) => [event.atMs, event.kind === 'cut' ? event.links.length : event.kind]);
  return { emit, timeline };
}

test('adds a network partition to the timeline only once, when a majority of nodes has reported it', () => {
  const { emit, timeline } = createHarness();
  const links = cut('ab cde');
  emit(1, 'ab', { type: 'cuts', links });
  expect(timeline()).toEqual([]);
  emit(2, 'c', { type: 'cuts', links });
  emit(3, 'd', { type: 'cuts', links });
  expect(timeline()).toEqual([[2, 12]]);
  emit(4, 'abcd', { type: 'cuts', links: [] });
  // Node e was suspended during the partition and reports it late.
  emit(5, 'e', { type: 'cuts', links });
  emit(6, 'e', { type: 'cuts', links: [] });
  expect(timeline()).toEqual([
    [2, 12],
    [4, 0],
  ]);
});

test('reports the repair of a crashed node’s links', () => {
  const { emit, timeline } = createHarness();
  const links = cut('a cde');
  emit(1, 'abcde', { type: 'cuts', links });
  emit(2, 'a', { type: 'crashed' });
  emit(3, 'bcde', { type: 'cuts', links: [] });
  emit(4, 'bcde', { type: 'cuts', links });
  expect(timeline()).toEqual([
    [1, 6],
    [2, 'crashed'],
    [3, 0],
    [4, 6],
  ]);
});
