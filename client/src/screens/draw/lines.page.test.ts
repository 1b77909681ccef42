import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { TrackedMessage } from '../../model/view-state/state.js';
import { getProtocolView } from '../../protocols/registry.js';
import type { SpaceTimeAxes, SpaceTimeScene } from './lines.js';
import { computeMessageLineSampling, isMessageSampled, MessageLineCache } from './lines.js';

/** The number of calls to each canvas method, across all contexts. */
let calls: { [method: string]: number } = {};

/** Returns a canvas context that only counts method calls. */
function countingContext(): CanvasRenderingContext2D {
  const context: unknown = new Proxy(
    { getTransform: () => ({ a: 1 }) },
    {
      get: (target, name: string) =>
        Reflect.get(target, name) ??
        (() => {
          calls[name] = (calls[name] ?? 0) + 1;
        }),
      set: () => true,
    },
  );
  return context as CanvasRenderingContext2D;
}

beforeEach(() => {
  calls = {};
  vi.stubGlobal('document', { createElement: () => ({ getContext: countingContext }) });
});
afterEach(() => vi.unstubAllGlobals());

const info = { kind: 'AppendEntries', epoch: 1, entries: 0, summary: {} };
const flight = (id: number, endMs: number): TrackedMessage => ({
  ...{ id: `a:1:${id}`, from: 'a', to: 'b', instance: 'server', info, sentMs: endMs - 10, endMs },
  ...{ end: 'delivered', reason: null, appliedFaults: [], seenMs: 0 },
});

/** Returns the axes of a 100 px space-time diagram that covers the 1,000 ms up to `toMs`. */
function axesAt(toMs: number): SpaceTimeAxes {
  const fromMs = toMs - 1_000;
  const x = new Map([
    ['a', 0],
    ['b', 50],
  ]);
  return { top: 0, bottom: 100, x, y: (clusterMs) => (clusterMs - fromMs) / 10, fromMs, toMs };
}

test('does not redraw a completed message’s line while the diagram only scrolls', () => {
  const lines = new MessageLineCache();
  const context = countingContext();
  const colours = { epochs: [], faint: '' };
  const scene = {
    width: 50,
    nodes: ['a', 'b'],
    style: getProtocolView('raft').diagram,
    colours,
  } as unknown as SpaceTimeScene;
  let completed = [flight(1, 900), flight(2, 950)];
  const paint = (toMs: number, look = scene): number => {
    const before = calls['stroke'] ?? 0;
    lines.paint(context, completed, axesAt(toMs), look, computeMessageLineSampling(completed.length));
    return (calls['stroke'] ?? 0) - before;
  };
  expect([1_000, 1_016, 1_033].map((toMs) => paint(toMs))).toEqual([2, 0, 0]);
  completed = [...completed, flight(3, 1_040)];
  expect([1_050, 1_066].map((toMs) => paint(toMs))).toEqual([1, 0]);
  expect(paint(1_083, { ...scene, nodes: ['b', 'a'] })).toBe(3);
  // Each frame still copies the cached lines.
  expect(calls['drawImage']).toBe(6);
  // Jumping back in time also invalidates the cache.
  expect(paint(500, { ...scene, nodes: ['b', 'a'] })).toBe(3);
});

test('draws only a fixed subset of the message lines when there are too many', () => {
  expect(computeMessageLineSampling(400).step).toBe(1);
  const { step } = computeMessageLineSampling(1_900);
  expect(computeMessageLineSampling(1_800)).toEqual({
    step,
    opacity: computeMessageLineSampling(1_900).opacity,
  });
  const drawn = Array.from({ length: 1_900 }, (_, id) => flight(id, 0)).filter((each) =>
    isMessageSampled(each, step),
  );
  expect(drawn.length).toBeGreaterThan(400);
  expect(drawn.length).toBeLessThan(550);
});
