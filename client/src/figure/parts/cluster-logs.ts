import type { Panel } from '../figure.js';
import { type Box, clamp, estimateWidth, fitName, lineHeight } from '../shapes.js';
import { figureText } from '../text.js';
import { type LogCell, type LogRow, logRowHeight, logs, overwrittenWidth } from './logs.js';

/** A log of any length. Only the cells that are drawn are read. */
export type LogSource = {
  readonly length: number;
  /** `index` starts at 1, and may exceed `length`. */
  getCell(index: number): LogCell;
};

export type ClusterLogs = {
  readonly rows: readonly (Omit<LogRow, 'cells' | 'note'> & LogSource)[];
  readonly heading: string;
  /** Fixed headings for the columns, which are otherwise numbered. */
  readonly columns?: readonly string[] | undefined;
};

type Column = { readonly index: number; readonly label: string; readonly width: number };

const bandGap = 12;
const nameWidth = 68;
const widths = { text: 72, shortText: 34, colour: 14, longText: 112 };
/** Number of entries at the end of a log that are searched for configuration entries and conflicts. */
const maxSearched = 64;
/** Rows beyond this number get no space of their own where space is short. */
const maxReservedRows = 5;
/** Maximum number of columns in which only one other node has entries. */
const maxLead = 4;
const recentColumns = 3;
const maxRowHeight = logRowHeight + 6;

/** Returns the height that `clusterLogs` needs for this many nodes. */
export function measureClusterLogs(count: number): number {
  return lineHeight + Math.min(count, maxReservedRows) * logRowHeight + 1;
}

/**
 * Returns a `logs` panel that fits any run. A long log continues in further bands while there is space, and then
 * its older entries keep only their colours. If there are too many nodes, those with equal logs share a row.
 */
export function clusterLogs({ rows: given, heading, columns }: ClusterLogs): Panel {
  const { rows, getLabel } = foldConfigurations(given);
  const draw = (box: Box) => {
    const available = box.width - nameWidth - 2;
    const height = lineHeight + rows.length * maxRowHeight + bandGap;
    const bands = columns
      ? [columns.map((label, i) => ({ index: i + 1, label, width: available / columns.length }))]
      : chooseBands(rows, available, Math.floor((box.height + bandGap) / height));
    return bands.flatMap((band, i) => drawBand(band, { ...box, y: box.y + i * height }));
  };
  const drawBand = (shown: readonly Column[], box: Box) => {
    const filled = rows.map((row) => ({ ...row, cells: shown.map(({ index }) => row.getCell(index)) }));
    const fitted = fitRows(filled, Math.max(1, Math.floor((box.height - lineHeight) / logRowHeight)));
    return logs({
      rows: fitted,
      columns: shown.map(({ index, label, width }) =>
        columns || label === '' ? label : getLabel(index, width),
      ),
      widths: shown.map(({ width }) => width),
      heading,
      nameWidth,
      legend: null,
    }).draw({ ...box, height: Math.min(box.height, lineHeight + fitted.length * maxRowHeight) });
  };
  return { minSize: { width: 220, height: measureClusterLogs(rows.length) }, draw };
}

/**
 * Gives consecutive configuration entries one column, which shows the last of them that each node has. A membership
 * change takes three entries, so a few arrivals would otherwise push every command out of view.
 */
export function foldConfigurations(given: ClusterLogs['rows']) {
  const length = findLastColumn(given);
  const before = Math.max(0, length - maxSearched);
  const isConfiguration = (index: number): boolean => {
    const cells = given.map((row) => row.getCell(index));
    return (
      cells.some((cell) => cell.memberChanges) &&
      cells.every(({ value, overwritten }) => value === undefined && overwritten === undefined)
    );
  };
  /** The indexes in each column after `before`. */
  const spans: number[][] = [];
  for (let index = before + 1, wasFolded = false; index <= length; index += 1) {
    const isFolded = isConfiguration(index);
    if (isFolded && wasFolded) spans.at(-1)?.push(index);
    else spans.push([index]);
    wasFolded = isFolded;
  }
  const saved = length - before - spans.length;
  const listIndexes = (column: number): readonly number[] =>
    column <= before ? [column] : (spans[column - before - 1] ?? [column + saved]);
  const countColumns = (entries: number): number =>
    entries <= before
      ? entries
      : before + spans.filter(([first = 0]) => first <= entries).length + Math.max(0, entries - length);
  return {
    rows: given.map((row) => ({
      ...row,
      length: countColumns(row.length),
      getCell(column: number): LogCell {
        const indexes = listIndexes(column);
        const cell = row.getCell(indexes.findLast((index) => index <= row.length) ?? indexes[0] ?? column);
        if (cell.memberChanges === undefined) return cell;
        const changes = [...new Set(indexes.flatMap((index) => row.getCell(index).memberChanges ?? []))];
        // A newcomer usually replaces a spare, whose name matters less.
        const added = changes.filter((change) => change.startsWith('+'));
        return { ...cell, text: (added.length > 0 ? added : changes).join(' ') || cell.kind };
      },
    })),
    getLabel(column: number, width: number): string {
      const [first = column, ...rest] = listIndexes(column);
      if (width < widths.shortText)
        return rest.length === 0 && (first < 10 || column === 1) ? `${first}` : '';
      return rest.length === 0 ? `${first}` : `${first}–${rest.at(-1)}`;
    },
  };
}

/** Returns the last `count` indexes up to `length`. */
export function listLastIndexes(length: number, count = maxSearched): readonly number[] {
  return Array.from({ length: Math.min(length, count) }, (_, back) => length - back).reverse();
}

/** Sets `isConflicting` on each committed entry in whose place another node has committed something else. */
export function markConflicts<Row extends LogSource>(rows: readonly Row[]): readonly Row[] {
  const getContent = ({ isCommitted, value, kind }: LogCell) => (isCommitted ? (value ?? kind) : undefined);
  const contents = new Map<string | number, Set<string>>();
  for (const { length, getCell } of rows)
    for (const index of listLastIndexes(length)) {
      const cell = getCell(index);
      const [key, content] = [cell.id ?? index, getContent(cell)];
      if (content !== undefined) contents.set(key, (contents.get(key) ?? new Set<string>()).add(content));
    }
  return rows.map((row) => ({
    ...row,
    getCell(index: number): LogCell {
      const cell = row.getCell(index);
      const value = getContent(cell);
      const isConflicting = value !== undefined && (contents.get(cell.id ?? index)?.size ?? 0) > 1;
      return isConflicting ? { ...cell, value, isConflicting } : cell;
    },
  }));
}

/** Divides the columns into at most `maxBands` bands. Only the first may have narrow ones. */
function chooseBands(rows: ClusterLogs['rows'], available: number, maxBands: number): readonly Column[][] {
  const length = findLastColumn(rows);
  const usual = Math.round(available / widths.text);
  const shown = listLastIndexes(length, usual * maxBands).map(
    (index) => describeColumn(rows, index, length, true).width,
  );
  // A band must have space for the text of the widest columns.
  const widest = shown.toSorted((a, b) => b - a).slice(0, usual);
  const fitting = widest.findIndex((_, i) => sum(widest.slice(0, i + 1)) > available);
  const capacity = Math.max(1, fitting < 0 ? usual : fitting);
  const needed = Math.ceil(length / capacity);
  const later = Math.min(maxBands, needed) - 1;
  if (later < 1) return [chooseColumns(rows, available, length, true)];
  const end = (needed - later) * capacity;
  const createBand = (before: number): Column[] => {
    const band = describeColumns(rows, listLastIndexes(before + capacity, capacity), length, available);
    const scale = available / sum(band.map(({ width }) => width));
    return band.map(({ index, width }) => ({ index, label: `${index}`, width: width * scale }));
  };
  return [
    end === capacity ? createBand(0) : chooseColumns(rows, available, end, false),
    ...Array.from({ length: later }, (_, i) => createBand(end + i * capacity)),
  ];
}

/**
 * Returns consecutive columns that end with the entry at `length`, and that start at index 1 for as long as possible.
 * As many as fit are wide enough for text: the newest, then those in which the logs differ, then those with a value.
 * The first conflict precedes them all, and stays in view when its neighbours no longer fit.
 */
function chooseColumns(
  rows: ClusterLogs['rows'],
  available: number,
  length: number,
  isLast: boolean,
): Column[] {
  const capacity = Math.max(1, Math.floor(available / widths.text));
  const minWide = Math.ceil(0.7 * capacity);
  const count = Math.min(
    length,
    minWide + Math.max(0, Math.floor((available - minWide * widths.text) / widths.colour)),
  );
  const conflict = listLastIndexes(length).find((index) =>
    rows.some((row) => row.getCell(index).isConflicting),
  );
  const indexes = listLastIndexes(length, count).map((index, i) =>
    i === 0 ? Math.min(index, conflict ?? index) : index,
  );
  const columns = describeColumns(rows, indexes, length, available).map((column) =>
    column.index === conflict ? { ...column, priority: Number.POSITIVE_INFINITY } : column,
  );
  const wide = new Set<number>();
  let free = available - count * widths.colour;
  for (const { index, width } of columns.toSorted((a, b) => b.priority - a.priority || b.index - a.index)) {
    if (wide.size > 0 && width - widths.colour > free) continue;
    wide.add(index);
    free -= width - widths.colour;
  }
  for (let index = length + 1; isLast && wide.size === columns.length && free >= widths.text; index += 1) {
    columns.push({ index, width: widths.text, priority: 0 });
    wide.add(index);
    free -= widths.text;
  }
  return columns.map(({ index, width }, i) =>
    wide.has(index)
      ? { index, width: width + free / wide.size, label: `${index}` }
      : { index, width: widths.colour, label: index < 10 || (i === 0 && index < 100) ? `${index}` : '' },
  );
}

/** Returns the end of the longest log. One other node's log cannot push the rest out of view, however long it is said to be. */
function findLastColumn(rows: ClusterLogs['rows']): number {
  const [longest = 0, second = longest] = rows.map(({ length }) => length).sort((a, b) => b - a);
  return Math.max(1, Math.min(longest, second + maxLead), rows.find(({ isSelf }) => isSelf)?.length ?? 0);
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

/** Gives the columns their usual widths if they fit, and otherwise those of their texts. */
function describeColumns(
  rows: ClusterLogs['rows'],
  indexes: readonly number[],
  length: number,
  available: number,
) {
  const usual = indexes.map((index) => describeColumn(rows, index, length));
  return sum(usual.map(({ width }) => width)) <= available
    ? usual
    : indexes.map((index) => describeColumn(rows, index, length, true));
}

function describeColumn(rows: ClusterLogs['rows'], index: number, length: number, isTight = false) {
  const cells = rows.map((row) => row.getCell(index));
  const isOverwritten = cells.some(({ overwritten }) => overwritten !== undefined);
  const differs = isOverwritten || new Set(cells.flatMap(({ tone }) => tone ?? [])).size > 1;
  const hasValue = cells.some(({ tone }) => typeof tone === 'number');
  const textWidth = Math.max(0, ...cells.map(({ text = '' }) => estimateWidth(text))) + 9;
  const isConflicting = cells.some((cell) => cell.isConflicting);
  // A new leader's no-op would look like a gap without its text.
  const isRecent = index > length - recentColumns && !cells.some((cell) => cell.memberChanges);
  const minWidth = isTight && !isConflicting ? widths.shortText : widths.text;
  const maxWidth = isConflicting || !hasValue ? widths.longText : widths.text;
  return {
    index,
    width: clamp(textWidth, minWidth, maxWidth) + (isOverwritten ? overwrittenWidth : 0),
    priority: [hasValue || isRecent, differs, isConflicting, index === length].lastIndexOf(true),
  };
}

function fitRows(rows: readonly LogRow[], capacity: number): readonly LogRow[] {
  const groups = new Map<string | number, { readonly row: LogRow; readonly size: number }>();
  for (const [i, row] of rows.entries()) {
    const key = rows.length <= capacity || row.isSelf ? i : JSON.stringify([row.cells, row.isCrashed]);
    const { size = 0, row: first = row } = groups.get(key) ?? {};
    groups.set(key, { row: first, size: size + 1 });
  }
  const all = [...groups.values()];
  if (rows.length > capacity)
    all.sort((a, b) => Number(b.row.isSelf ?? 0) - Number(a.row.isSelf ?? 0) || b.size - a.size);
  const omitted = all.length > capacity ? sum(all.splice(capacity - 1).map(({ size }) => size)) : 0;
  const named = all.map(({ row, size }) => {
    const suffix = size > 1 ? ` +${size - 1}` : '';
    const others = rows.flatMap((other) => (other === row ? [] : other.name));
    return {
      ...row,
      name: fitName(row.name, others, nameWidth - (row.isSelf ? 16 : 4) - estimateWidth(suffix)) + suffix,
    };
  });
  const unknown = rows[0]?.cells.map((): LogCell => ({ text: '⋯', tone: 'muted' })) ?? [];
  return omitted === 0 ? named : [...named, { name: figureText.value.others(omitted), cells: unknown }];
}
