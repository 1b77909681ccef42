import { PanelView } from '../../../figure/FigureView.js';
import { describeLogRows, type LogCell, logs } from '../../../figure/parts/logs.js';
import { clamp } from '../../../figure/shapes.js';
import { figureText } from '../../../figure/text.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { stripMarkup } from '../../../ui/text/sentence.js';
import type { Entry, RaftSituation } from './situation.js';
import { text } from './text.js';

/** Four entries fit a phone. A fifth is added if the answer depends on it. */
const columnCounts = { min: 4, max: 5 };

/** Draws the learner's log above the sender's, as far as the incoming message reveals it. New entries have a frame. */
export function LogComparison({ from, request: { kind, last, entries }, log }: RaftSituation) {
  const ownEnd = log.at(-1)?.index ?? 0;
  const end = Math.max(1, ownEnd, last.index + entries.length);
  const count = clamp(end + 1 - Math.min(ownEnd, last.index), columnCounts.min, columnCounts.max);
  const indexes = Array.from({ length: Math.min(count, end) }, (_, i) => end - i).reverse();
  const getSenderCell = (index: number): LogCell => {
    if (index <= last.index) return { text: index === last.index ? `t${last.term} ⋯` : '⋯', tone: 'muted' };
    return { ...getCell(entries, index), isMarked: index <= last.index + entries.length };
  };
  const rows = [
    { name: text.value.figure.you, isSelf: true, cells: indexes.map((index) => getCell(log, index)) },
    { name: stripMarkup(from), cells: indexes.map(getSenderCell) },
  ];
  const panel = logs({ rows, columns: indexes.map(String), nameWidth: 44, legend: null });
  return (
    <>
      <PanelView
        panel={{ ...panel, minSize: { width: 360, height: 80 } }}
        description={describeLogRows(rows, indexes[0])}
      />
      <p class="muted">
        {text.value.figure.rows[kind]} {last.term > 0 && text.value.figure.note(last.term)}
      </p>
    </>
  );
}

function getCell(entries: readonly Entry[], index: number): LogCell {
  const entry = entries.find((each) => each.index === index);
  if (entry === undefined) return {};
  const value = entry.value ?? figureText.value.internalEntries['no-op'];
  return { text: `t${entry.term} ${value}`, tone: findValueTone(value) };
}
