import type { Index } from '@quorate/shared/core';
import { computeLogColumns, keepIndexInView, type LogColumn } from '../../../model/layout/log-strip.js';
import type { Size } from '../../../ui/hooks/useSize.js';

/** The layout of the table of logs. All lengths in this file are in em of the cells' font. */
export type TableLayout = {
  /**
   * `labelled` cells show each entry's content. `plain` cells show only its epoch, and `compact` cells are
   * plain cells with a smaller row height.
   */
  readonly style: 'labelled' | 'plain' | 'compact';
  readonly columns: readonly LogColumn[];
  readonly namesWidth: number;
  readonly columnWidth: number;
  readonly rowHeight: number;
};

export type TableContent = {
  readonly rowCount: number;
  /** The highest index in any log. */
  readonly last: Index;
  /** Whether to add a column, if it fits, for the index that the leader will send next. */
  readonly hasNextIndex: boolean;
  /** An index that must not be collapsed, because agreement is violated there. */
  readonly pinned?: Index | undefined;
};

const headerHeight = 1.6;
const maxNamesWidth = 10.3;
const maxRowHeight = 4.1;
const plain = { columnWidth: 2.6, minColumns: 4, minRowHeight: 3.55, minCompactRowHeight: 2.25 };
const labelled = {
  minNamesWidth: 6.2,
  minColumnWidth: 4.1,
  maxColumnWidth: 6,
  minRowHeight: 2.3,
  preferredRowHeight: 3.1,
  foldWidth: 1.2,
  /** Maximum number of old entries to collapse, so that the newer ones can keep their labels. */
  maxFolded: 4,
};

/** Returns the log table's height if each cell shows its command, or null if such cells do not fit in `width`. */
export function getLabelledHeight(content: TableContent, width: number): number | null {
  return findLabelledColumns(content, width) === null
    ? null
    : headerHeight + content.rowCount * labelled.preferredRowHeight;
}

/** Lays out the table with labelled cells if they fit in `size`, and with plain cells otherwise. */
export function layOutTable(content: TableContent, { width, height }: Size): TableLayout {
  const rowHeight = Math.min(maxRowHeight, (height - headerHeight) / content.rowCount);
  const columns = findLabelledColumns(content, width);
  if (columns === null || rowHeight < labelled.minRowHeight) {
    const capacity = Math.max(plain.minColumns, Math.floor((width - maxNamesWidth) / plain.columnWidth));
    return {
      style: rowHeight < plain.minRowHeight ? 'compact' : 'plain',
      columns: keepIndexInView(
        computeLogColumns(content.last + Number(content.hasNextIndex), capacity),
        content.pinned,
      ),
      namesWidth: maxNamesWidth,
      columnWidth: plain.columnWidth,
      rowHeight: Math.max(plain.minCompactRowHeight, rowHeight),
    };
  }
  const count = columns.filter(({ kind }) => kind === 'index').length;
  const available = width - (columns.length - count) * labelled.foldWidth;
  const columnWidth = Math.min(labelled.maxColumnWidth, (available - labelled.minNamesWidth) / count);
  const namesWidth = Math.min(maxNamesWidth, available - count * columnWidth);
  return { style: 'labelled', columns, namesWidth, columnWidth, rowHeight };
}

function findLabelledColumns(
  { last, hasNextIndex, pinned = Infinity }: TableContent,
  width: number,
): readonly LogColumn[] | null {
  const { minNamesWidth, minColumnWidth, foldWidth, maxFolded } = labelled;
  const capacity = Math.floor((width - minNamesWidth - foldWidth) / minColumnWidth);
  const folded = last - capacity;
  if (capacity < 1 || folded > maxFolded || folded >= pinned) return null;
  if (folded <= 0) return computeLogColumns(Math.min(capacity, last + Number(hasNextIndex)), capacity);
  return [{ kind: 'fold', first: 1, last: folded }, ...computeLogColumns(last, capacity, folded + 1)];
}
