import { expect, it } from 'vitest';
import { fontSize } from '../shapes.js';
import { bars } from './bars.js';

it('draws a cursor in every row, and never across a label', () => {
  const rows = ['first', 'second'].map((label) => ({ label, spans: [] }));
  const panel = bars({ range: [0, 100], rows, marks: [{ from: 5, to: 5, tone: 'fault', label: 'now' }] });
  const shapes = panel.draw({ x: 0, y: 0, ...panel.minSize });
  const parts = shapes.flatMap((shape) => {
    if (shape.type !== 'path' || shape.tone !== 'fault') return [];
    const [, top = 0, , bottom = 0] = shape.d.match(/[\d.]+/g)?.map(Number) ?? [];
    return { top, bottom };
  });
  const crossed = shapes.filter(
    (shape) =>
      shape.type === 'text' &&
      parts.some(({ top, bottom }) => top < shape.y + fontSize / 2 && bottom > shape.y - fontSize / 2),
  );
  expect(crossed).toEqual([]);
  expect(parts).toHaveLength(rows.length);
});
