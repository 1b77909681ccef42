import { expect, test } from 'vitest';
import { getLabelledHeight, layOutTable } from './table-layout.js';

/** The width of the table on a phone of 390 px, in em. */
const width = 28;
const logsOf = (last: number) => ({ rowCount: 5, last, hasNextIndex: true });

function layOut(last: number, height = 20) {
  const { style, columns } = layOutTable(logsOf(last), { width, height });
  return [style, ...columns.map((column) => (column.kind === 'index' ? column.index : 'fold'))];
}

test('uses labelled cells for short logs, with a column for the next index only if it fits', () => {
  expect(layOut(3)).toEqual(['labelled', 1, 2, 3, 4]);
  expect(layOut(5)).toEqual(['labelled', 1, 2, 3, 4, 5]);
});

test('collapses a few old entries to keep the labels of the newest', () => {
  expect(layOut(6)).toEqual(['labelled', 'fold', 2, 3, 4, 5, 6]);
});

test('omits the cell labels if the logs are long or the table is not tall enough', () => {
  expect(layOut(30)).toEqual(['plain', 'fold', 27, 28, 29, 30, 31]);
  expect(layOut(3, 13)).toEqual(['compact', 1, 2, 3, 4]);
});

test('keeps the cell labels when a question reduces the table’s height on the projector', () => {
  expect(layOut(3, 14)).toEqual(['labelled', 1, 2, 3, 4]);
});

test('returns a height that fits labelled cells for short logs, and null for long logs', () => {
  expect(layOut(5, getLabelledHeight(logsOf(5), width) ?? 0)).toContain('labelled');
  expect(getLabelledHeight(logsOf(30), width)).toBeNull();
});
