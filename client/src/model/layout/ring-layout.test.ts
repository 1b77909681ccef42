import { expect, test } from 'vitest';
import { boxesOverlap, distanceToBox, segmentCrossesBox } from './geometry.js';
import { computeLabelBox, crownHeightRatio } from './node-labels.js';
import { fanOutAngles, layOutRing } from './ring-layout.js';

/** The diagram's width, height and font size on phones, laptops and projectors. */
const areas = [
  [350, 364, 14],
  [452, 290, 14],
  [560, 460, 14],
  [1100, 700, 14],
  [604, 430, 23],
  [860, 780, 33],
] as const;

test.each([1, 2, 3, 5, 9, 30])('keeps %i node circles apart and inside the area', (count) => {
  for (const [width, height, fontPx] of [...areas, [340, 300, 14], [470, 280, 14]] as const) {
    const { places, disc } = layOutRing(count, width, height, fontPx);
    expect(places).toHaveLength(count);
    for (const [i, a] of places.entries()) {
      expect(Math.min(a.x, a.y, width - a.x, height - a.y)).toBeGreaterThanOrEqual(disc);
      const b = places[(i + 1) % count];
      if (b !== undefined && b !== a) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(2 * disc);
    }
  }
});

test.each([1, 2, 3, 4, 5, 6, 7])(
  'keeps %i labels clear of edges, nodes, crowns, links and each other',
  (count) => {
    for (const [width, height, fontPx] of areas) {
      const ring = layOutRing(count, width, height, fontPx);
      const { places, disc } = ring;
      const boxes = places.map((place) => computeLabelBox(place, ring));
      for (const box of boxes) {
        expect(Math.min(box.left, box.top, width - box.right, height - box.bottom)).toBeGreaterThan(-0.1);
        expect(boxes.filter((other) => boxesOverlap(box, other))).toEqual([box]);
        for (const node of places) {
          expect(distanceToBox(node, box)).toBeGreaterThan(disc);
          expect(distanceToBox({ x: node.x, y: node.y - disc * crownHeightRatio }, box)).toBeGreaterThan(0);
          expect(places.filter((other) => segmentCrossesBox(node, other, box))).toEqual([]);
        }
      }
    }
  },
);

test.each([3, 5, 7])('has space for the states of %i nodes on phones, laptops and projectors', (count) => {
  for (const [width, height, fontPx] of [areas[0], areas[1], areas[5]]) {
    const { places, disc } = layOutRing(count, width, height, fontPx);
    expect(places.filter(({ stateLines }) => stateLines === 0)).toEqual([]);
    expect(disc).toBeGreaterThan(fontPx);
  }
});

test.each([4, 5])('leaves a node’s width between %i neighbours on a projector', (count) => {
  const { places, disc } = layOutRing(count, 604, 430, 23);
  const gaps = places.flatMap((a, i) =>
    places.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y) - 2 * disc),
  );
  expect(Math.min(...gaps)).toBeGreaterThan(2 * disc);
});

test('leaves space for a long state label, such as “Byzantine: Equivocate”, at each of four nodes', () => {
  for (const height of [400, 430, 460, 490])
    for (const { labelWidth, stateLines } of layOutRing(4, 580, height, 23).places)
      expect(labelWidth * stateLines).toBeGreaterThan(10.5 * 23);
});

test('widens a long state label into the space that the neighbouring label does not need', () => {
  const widthOfThird = (textWidths: readonly number[]) =>
    layOutRing(4, 224, 250, 16, textWidths).places[2]?.labelWidth;
  expect(widthOfThird([])).toBeLessThan(120);
  expect(widthOfThird([50, 50, 120, 50])).toBeGreaterThanOrEqual(120);
});

test('leaves a gap between a label and the label above it', () => {
  const ring = layOutRing(5, 425, 540, 16);
  const boxes = ring.places.map((place) => computeLabelBox(place, ring));
  for (const box of boxes)
    expect(boxes.filter((other) => boxesOverlap({ ...box, top: box.top - 7 }, other))).toEqual([box]);
});

test('keeps forty nodes apart on a phone', () => {
  const { places, disc } = layOutRing(40, 366, 304, 16);
  const distances = places.flatMap((a, i) =>
    places.slice(i + 1).map((b) => Math.hypot(a.x - b.x, a.y - b.y)),
  );
  expect(Math.min(...distances)).toBeGreaterThan(2 * disc);
});

test('spreads out two nearly equal angles, even if they lie on either side of ±π', () => {
  const marks = [
    { id: 'b', angle: -Math.PI + 0.05 },
    { id: 'a', angle: Math.PI - 0.05 },
  ];
  const [a, b] = fanOutAngles(marks, 0.5);
  expect([a?.id, b?.id]).toEqual(['a', 'b']);
  expect((b?.angle ?? 0) - (a?.angle ?? 0)).toBeCloseTo(0.5);
  expect(Math.cos(a?.angle ?? 0)).toBeCloseTo(Math.cos(Math.PI - 0.25));
});
