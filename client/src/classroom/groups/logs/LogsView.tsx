import { situationLimits } from '@quorate/runtime/situation';
import type { ReportedState } from '../../../api/reported-nodes.js';
import { PanelView } from '../../../figure/FigureView.js';
import { clusterLogs, type LogSource } from '../../../figure/parts/cluster-logs.js';
import { describeLogRows, type LogCell } from '../../../figure/parts/logs.js';
import { createBlankCell, createValueCell, unknownValue } from '../../../protocols/common/figure.js';
import { labelsText } from '../../../protocols/common/text.js';
import { containDirection } from '../../../ui/text/direction.js';
import { unknownLog } from '../../../workbench/picture/use-picture.js';
import { RulesNotice } from '../../../workbench/rules/RulesNotice.js';
import { groupResultsText } from '../text.js';
import type { NamedLogs } from './group-logs.js';

/** Number of each log's last positions that a screen reader gets. */
const maxSpoken = 16;

/** Draws one group's logs. A report has no commands for a log's entries, so these take their terms' colours. */
export function LogsView({
  logs: { protocol, rows: given, rules, lostDisks },
}: {
  readonly logs: NamedLogs;
}) {
  const rows = given.map(({ name, isLeader, isDown, state }) => ({
    ...(state === null ? unknownLog : toLog(state, protocol)),
    name: `${isLeader ? '♛ ' : ''}${containDirection(name)}`,
    isCrashed: isDown,
  }));
  const length = Math.max(0, ...rows.map((row) => row.length));
  const first = Math.max(1, length - maxSpoken + 1);
  const spoken = rows.map((row) => ({
    ...row,
    cells: Array.from({ length: length - first + 1 }, (_, i) => row.getCell(first + i)),
  }));
  const panel = clusterLogs({
    ...chooseHeadings(given.find(({ state }) => state !== null)?.state?.kind, protocol),
    rows,
    minLength: Math.min(length, situationLimits.entriesPerLog),
  });
  // Directly in a card, the panel would stretch to the height of the tallest card.
  return (
    <div>
      <RulesNotice rules={rules} lostDisks={lostDisks} />
      <PanelView panel={panel} description={describeLogRows(spoken, first)} />
    </div>
  );
}

function chooseHeadings(kind: ReportedState['kind'] | undefined, protocol: string) {
  const { headings, paxosColumns } = labelsText.value;
  if (kind === 'acceptor') return { heading: '', columns: paxosColumns };
  if (kind === 'values') return { heading: '', columns: groupResultsText.value.valueColumns };
  return {
    heading: protocol === 'raft' ? headings.index : protocol === 'zab' ? headings.order : headings.slot,
  };
}

function toLog(state: ReportedState, protocol: string): LogSource {
  if (state.kind === 'log')
    return { length: state.lastIndex, getCell: (index) => getEntry(state, protocol, index) };
  const cells: readonly LogCell[] =
    state.kind === 'values'
      ? state.values.toReversed().map((value) => createValueCell(value, true))
      : [
          state.promised > 0 ? { text: `${state.promised}`, tone: 'muted' } : {},
          state.accepted ? createValueCell(state.accepted.value, false, `${state.accepted.ballot},`) : {},
          state.chosen === null ? {} : createValueCell(state.chosen, true),
        ];
  return { length: cells.length, getCell: (index) => cells[index - 1] ?? {} };
}

function getEntry(log: Extract<ReportedState, { kind: 'log' }>, protocol: string, index: number): LogCell {
  if (index > log.lastIndex) return {};
  const isCommitted = index <= log.commitIndex;
  const [first, epoch] = log.logEpochs.findLast(([start]) => start <= index) ?? [];
  if (first === undefined || epoch === undefined) return { text: unknownValue, tone: 'muted', isCommitted };
  if (protocol !== 'zab')
    return createBlankCell(epoch, isCommitted, `${protocol === 'raft' ? 't' : 'b'}${epoch}`);
  // The counter is unknown if the epoch may have begun in a snapshot.
  const isCounted = first === 1 || first !== log.logEpochs[0]?.[0];
  return createBlankCell(epoch, isCommitted, isCounted ? `(${epoch}, ${index - first + 1})` : `e${epoch}`);
}
