import type { Panel } from '../figure.js';
import { type Box, clamp, drawText, estimateWidth, fitName, lineHeight, type Shape } from '../shapes.js';
import { figureText } from '../text.js';
import {
  drawMatchIndex,
  drawNextIndex,
  type LogCell,
  type LogRow,
  logRowHeight,
  logs,
  overwrittenWidth,
} from './logs.js';

/** A log of any length. Only the cells that are drawn are read. */
export type LogSource = {
  readonly length: number;
  /** `index` starts at 1, and may exceed `length`. */
  getCell(index: number): LogCell;
};

/** A Raft leader's matchIndex and nextIndex for one follower. */
export type FollowerProgress = { readonly match: number; readonly next: number };

export type ClusterLogs = {
  readonly rows: readonly (Omit<LogRow, 'cells' | 'note'> &
    LogSource & { readonly progress?: FollowerProgress | undefined })[];
  /** The name of the leader to which the rows' `progress` belongs. */
  readonly leader?: string | undefined;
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
/** Maximum number of columns in which only one other node has entries. */
const maxLead = 4;
const maxRowHeight = logRowHeight + 6;
const legendHeight = lineHeight + 2;
/** Width that the columns must have in all before entries without a command get a label. A phone has less. */
const minWidthForMinorLabels = 340;

/** Returns the height that `clusterLogs` needs for this many nodes. */
export function measureClusterLogs(count: number): number {
  return lineHeight + count * logRowHeight + 1;
}

/** Returns the further height that `clusterLogs` can use, for taller rows and a legend. */
export function measureOptionalHeight(count: number): number {
  return count * (maxRowHeight - logRowHeight) + legendHeight;
}

/**
 * Returns a `logs` panel that fits any run. A long log continues in further bands while there is space, and then
 * its older entries keep only their colours. The nodes that do not fit share the last row.
 */
export function clusterLogs({ rows: given, leader, heading, columns }: ClusterLogs): Panel {
  const cached = given.map(cacheCells);
  const { rows, getLabel } = foldConfigurations(cached);
  const hasProgress = rows.some(({ progress }) => progress !== undefined);
  const draw = (box: Box) => {
    const available = box.width - nameWidth - 2;
    const space = box.height + bandGap - legendHeight;
    const bands = columns
      ? [columns.map((label, i) => ({ index: i + 1, label, width: available / columns.length }))]
      : chooseBands(rows, available, Math.floor(space / (measureClusterLogs(rows.length) + bandGap)));
    const height = Math.min(
      lineHeight + rows.length * maxRowHeight + bandGap,
      bands.length > 1 ? space / bands.length : box.height + bandGap,
    );
    const used = bands.length * height - bandGap;
    const hasLegend = hasProgress && used + legendHeight <= box.height + 1;
    return [
      ...bands.flatMap((band, i) =>
        drawBand(band, { ...box, y: box.y + i * height, height: height - bandGap }, hasLegend),
      ),
      ...(hasLegend ? drawLegend(leader ?? '', { ...box, y: box.y + used, height: legendHeight }) : []),
    ];
  };
  const drawBand = (shown: readonly Column[], box: Box, hasLegend: boolean) => {
    const filled = rows.map((row) => ({
      ...row,
      cells: shown.map(({ index, width }) => abbreviate(row.getCell(index), width)),
    }));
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
      showsProgress: hasLegend,
    }).draw(box);
  };
  const getContentKey = (): string => {
    const indexes = listLastIndexes(Math.max(findLastColumn(cached), columns?.length ?? 0));
    return JSON.stringify([leader, heading, columns, cached, cached.map((row) => indexes.map(row.getCell))]);
  };
  return { minSize: { width: 220, height: measureClusterLogs(rows.length) }, getContentKey, draw };
}

/** The layout reads each cell several times, and a protocol may search its log to describe one. */
function cacheCells<Row extends LogSource>(row: Row): Row {
  const cells = new Map<number, LogCell>();
  const getCell = (index: number): LogCell => {
    const cell = cells.get(index) ?? row.getCell(index);
    cells.set(index, cell);
    return cell;
  };
  return { ...row, getCell };
}

/** Explains the marks of the leader's matchIndex and nextIndex, at the right edge of the box. */
function drawLegend(leader: string, box: Box): readonly Shape[] {
  const y = box.y + box.height / 2;
  const nextX = box.x + box.width - estimateWidth('nextIndex') - 12;
  const matchX = nextX - estimateWidth('matchIndex') - 20;
  const { recordsOf } = figureText.value;
  const name = fitName(leader, [], matchX - 10 - box.x - estimateWidth(recordsOf('')));
  return [
    drawText(recordsOf(name), { x: matchX - 10, y }, { align: 'end', tone: 'muted' }),
    drawMatchIndex({ x: matchX, y }),
    drawText('matchIndex', { x: matchX + 7, y }, { align: 'start', tone: 'muted' }),
    drawNextIndex({ x: nextX, y }),
    drawText('nextIndex', { x: nextX + 7, y }, { align: 'start', tone: 'muted' }),
  ];
}

/** Returns whether an entry has no command to execute: a no-op, a duplicate or a change of members. */
function isMinor({ kind, isSkipped, isConflicting }: LogCell): boolean {
  return (kind !== undefined || isSkipped === true) && isConflicting !== true;
}

/** Omits the term of an entry without a command, unless its column is wide anyway. */
function abbreviate(cell: LogCell, width: number): LogCell {
  return isMinor(cell) && cell.memberChanges === undefined && estimateWidth(cell.text ?? '') + 9 > width
    ? { ...cell, text: cell.kind ?? cell.text }
    : cell;
}

/**
 * Gives consecutive configuration entries one column, which shows the last of them that each node has. A membership
 * change takes three entries, so a few arrivals would otherwise push every command out of view. The cells also get
 * the marks of their row's `progress`.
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
        const cell = {
          ...row.getCell(indexes.findLast((index) => index <= row.length) ?? indexes[0] ?? column),
          ...(row.progress && locateProgress(row.progress, indexes)),
        };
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

/** Returns the marks in a column with these indexes. The dot follows its entry, and the arrow is in the middle of its own. */
function locateProgress({ match, next }: FollowerProgress, indexes: readonly number[]): LogCell {
  const [first = 1] = indexes;
  const hasMatch = indexes.includes(match) || (match === 0 && first === 1);
  return {
    matchAt: hasMatch ? (match + 1 - first) / indexes.length : undefined,
    nextAt: indexes.includes(next) ? (next + 0.5 - first) / indexes.length : undefined,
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

/** Divides the columns into at most `maxBands` bands. Only in the first may a command lose its text. */
function chooseBands(rows: ClusterLogs['rows'], available: number, maxBands: number): readonly Column[][] {
  const length = findLastColumn(rows);
  const usual = Math.round(available / widths.text);
  const shown = listLastIndexes(length, usual * maxBands).map(
    (index) => describeColumn(rows, index, available, true).width,
  );
  // A band must have space for the text of the widest columns.
  const widest = shown.toSorted((a, b) => b - a).slice(0, usual);
  const fitting = widest.findIndex((_, i) => sum(widest.slice(0, i + 1)) > available);
  const capacity = Math.max(1, fitting < 0 ? usual : fitting);
  // The position after the last entry is where nextIndex usually points.
  const needed = Math.ceil((length + 1) / capacity);
  const later = Math.min(maxBands, needed) - 1;
  if (later < 1) return [chooseColumns(rows, available, length, true)];
  const end = (needed - later) * capacity;
  const createBand = (before: number): Column[] => {
    const band = describeColumns(rows, listLastIndexes(before + capacity, capacity), available);
    return stretch(band, available);
  };
  return [
    end === capacity ? createBand(0) : chooseColumns(rows, available, end, false),
    ...Array.from({ length: later }, (_, i) => createBand(end + i * capacity)),
  ];
}

/**
 * Returns consecutive columns that end with the entry at `length`, and that start at index 1 for as long as possible.
 * As many as fit are wide enough for text: the newest command, then those in which the logs differ, then the other commands.
 * The first conflict precedes them all, and stays in view when its neighbours no longer fit.
 * The last band continues with empty positions, of which there is always one.
 */
function chooseColumns(rows: ClusterLogs['rows'], width: number, length: number, isLast: boolean): Column[] {
  const available = width - (isLast ? widths.colour : 0);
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
  const described = describeColumns(rows, indexes, available);
  const newest = described.findLast(({ isFlexible }) => isFlexible);
  const columns = described.map((column) =>
    column.index === conflict
      ? { ...column, priority: Number.POSITIVE_INFINITY }
      : column === newest
        ? { ...column, priority: Number.MAX_VALUE }
        : column,
  );
  const wide = new Set<number>();
  let free = available - count * widths.colour;
  for (const { index, width } of columns.toSorted((a, b) => b.priority - a.priority || b.index - a.index)) {
    if (wide.size > 0 && width - widths.colour > free) continue;
    wide.add(index);
    free -= width - widths.colour;
  }
  const chosen = columns.map((column) =>
    wide.has(column.index) ? column : { ...column, width: widths.colour, isFlexible: false },
  );
  const emptyCount = wide.size < columns.length ? 0 : Math.floor((free + widths.colour) / widths.text);
  const empty = Array.from({ length: isLast ? Math.max(1, emptyCount) : 0 }, (_, i) => ({
    index: length + 1 + i,
    width: emptyCount > 0 ? widths.text : widths.colour,
    isFlexible: emptyCount > 0,
  }));
  return stretch([...chosen, ...empty], width);
}

/** Makes the columns fill `available`. Only the flexible ones change, if there are any. */
function stretch(
  columns: readonly { readonly index: number; readonly width: number; readonly isFlexible: boolean }[],
  available: number,
): Column[] {
  const flexible = columns.some(({ isFlexible }) => isFlexible)
    ? columns.filter(({ isFlexible }) => isFlexible)
    : columns;
  const scale =
    1 + (available - sum(columns.map(({ width }) => width))) / sum(flexible.map(({ width }) => width));
  return columns.map((column, i) => {
    const { index } = column;
    const width = flexible.includes(column) ? column.width * scale : column.width;
    const hasLabel = width > widths.colour || index < 10 || (i === 0 && index < 100);
    return { index, width, label: hasLabel ? `${index}` : '' };
  });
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
function describeColumns(rows: ClusterLogs['rows'], indexes: readonly number[], available: number) {
  const usual = indexes.map((index) => describeColumn(rows, index, available));
  return sum(usual.map(({ width }) => width)) <= available
    ? usual
    : indexes.map((index) => describeColumn(rows, index, available, true));
}

function describeColumn(rows: ClusterLogs['rows'], index: number, available: number, isTight = false) {
  const cells = rows.map((row) => row.getCell(index));
  const entries = cells.filter(({ text, isUnknown }) => text !== undefined && !isUnknown);
  const isOverwritten = cells.some(({ overwritten }) => overwritten !== undefined);
  if (!isOverwritten && entries.length > 0 && entries.every(isMinor)) {
    const textWidth = Math.max(...entries.map((cell) => estimateWidth(abbreviate(cell, 0).text ?? ''))) + 9;
    const width = available < minWidthForMinorLabels ? widths.colour : Math.min(textWidth, widths.text);
    return { index, width, priority: -1, isFlexible: false };
  }
  const differs = isOverwritten || new Set(entries.flatMap(({ tone }) => tone ?? [])).size > 1;
  const hasValue = cells.some(({ tone }) => typeof tone === 'number');
  const textWidth = Math.max(0, ...cells.map(({ text = '' }) => estimateWidth(text))) + 9;
  const isConflicting = cells.some((cell) => cell.isConflicting);
  const minWidth = isTight && !isConflicting ? widths.shortText : widths.text;
  const maxWidth = isConflicting || !hasValue ? widths.longText : widths.text;
  return {
    index,
    width: clamp(textWidth, minWidth, maxWidth) + (isOverwritten ? overwrittenWidth : 0),
    priority: [true, differs, isConflicting].lastIndexOf(true),
    isFlexible: true,
  };
}

/** Shortens the names. If there are more rows than `capacity`, the last one shows what the remaining logs have in common. */
function fitRows(rows: readonly LogRow[], capacity: number): readonly LogRow[] {
  const shown = rows.length <= capacity ? rows : rows.slice(0, capacity - 1);
  const named = shown.map((row) => {
    const others = rows.flatMap((other) => (other === row ? [] : other.name));
    return { ...row, name: fitName(row.name, others, nameWidth - (row.isSelf ? 16 : 4)) };
  });
  const omitted = rows.slice(shown.length);
  const common = omitted[0]?.cells.map(
    (cell, i): LogCell =>
      omitted.every(({ cells }) => JSON.stringify(cells[i]) === JSON.stringify(cell))
        ? cell
        : { text: '⋯', tone: 'muted', isUnknown: true },
  );
  return common === undefined
    ? named
    : [...named, { name: figureText.value.others(omitted.length), cells: common }];
}
