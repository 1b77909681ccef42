import { getOwn, type Observation, type SequenceWindowProgress } from '@quorate/shared/core';
import { epochColourIndex } from '../../model/layout/diagram-style.js';
import {
  computeLogColumns,
  foldColumns,
  keepIndexInView,
  type LogColumn,
} from '../../model/layout/log-strip.js';
import type { Member } from '../../model/membership/member.js';
import { findDivergentNodes, findFirstDivergence, type NodeDigests } from '../../model/view-state/digests.js';
import { rootFontPx } from '../../ui/font.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { useSize } from '../../ui/hooks/useSize.js';
import { QuorumBar } from '../../ui/QuorumBar.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import {
  type DivergenceByColumn,
  DivergenceSummary,
  findDivergenceByColumn,
  getColumnKey,
  isDivergentCell,
  NodeRow,
} from '../common/node-table.js';
import type { OwnStateProps, PanelProps } from '../protocol-view.js';
import { describeBatch, isSessionBatch } from './batch-label.js';
import { findBlockingSequenceNumber } from './blocking-sequence.js';
import {
  findSkippedSequenceNumber,
  getDisplayedSequenceNumberRange,
  getPbftSequenceTableCell,
  type PbftSequenceTableCell,
} from './sequence-table.js';
import { sequencesText } from './text.js';
import '../../ui/styles/diagram.css';
import '../common/node-table.css';
import './sequences.css';

/* The table's dimensions, in rem. Its columns and rows grow to use the available space. */
const columnWidth = { min: 6.2, max: 9 };
const rowHeight = { min: 1.85, compactBelow: 2.7, max: 4 };
const namesWidth = 8;
const foldWidth = 1.6;
const headerHeight = 1.6;

/**
 * Shows each PBFT replica's sequence numbers in its own row, with their phases and their prepare and commit
 * counts.
 */
export function SequencesPanel({ run }: PanelProps) {
  const text = sequencesText.value;
  const title = run.text.stateTitle;
  const { ref, size } = useSize<HTMLDivElement>();
  const { members } = run;
  // Ignore stopped nodes, so that their old watermarks do not hold back the displayed range.
  const slots = members.flatMap(({ node }) =>
    node?.nodeState === 'running' ? slotsOf(node.observation) : [],
  );
  const violation = run.isAgreementViolated() ? findFirstDivergence(run.state.batches, ids(members)) : null;
  const columns = foldColumns(
    keepIndexInView(useColumns(size.width, slots, namesWidth), violation?.position),
    (sequence) => sequence !== violation?.position && isExecutedSession(run, slots, sequence),
  );
  const divergence = findDivergentBatchesBySequence(columns, run.state.batches, members);
  const [width, height] = [size.width / rootFontPx(), size.height / rootFontPx()];
  const foldCount = columns.filter(({ kind }) => kind === 'fold').length;
  const column = clamp(
    (width - namesWidth - foldCount * foldWidth) / (columns.length - foldCount),
    columnWidth,
  );
  const row = clamp((height - headerHeight) / members.length, rowHeight);
  return (
    <section class="panel logs tall" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <SequenceLegend
          quorum={slots[0]?.quorum ?? 0}
          isTentative={slots.some(({ shown }) => shown.some(({ phase }) => phase === 'tentative'))}
        />
      </header>
      <div class="strips" ref={ref}>
        {columns.length === 0 && <p class="empty">{text.empty}</p>}
        {columns.length > 0 && (
          <table
            class={row < rowHeight.compactBelow ? 'sequences compact' : 'sequences'}
            style={{ '--names': `${namesWidth}rem`, '--column': `${column}rem`, '--row': `${row}rem` }}
          >
            <Head columns={columns} divergence={divergence} hasNames />
            <tbody>
              {members.map((member) => (
                <NodeRow key={member.id} run={run} member={member}>
                  {slotsOf(member.node?.observation ?? null).map((own) =>
                    columns.map((column) => (
                      <CellView
                        run={run}
                        key={getColumnKey(column)}
                        column={column}
                        slots={own}
                        isDivergent={isDivergentCell(divergence, column, member)}
                      />
                    )),
                  )}
                </NodeRow>
              ))}
            </tbody>
          </table>
        )}
      </div>
      <BlockedReplicaLine run={run} otherwise={<Watermarks slots={slots} />} />
    </section>
  );
}

/** Shows one replica's sequence numbers, for the phone screen. */
export function OwnSequences({ run, observation: { slots } }: OwnStateProps) {
  if (slots === undefined || slots.last === 0) return <p class="empty">{sequencesText.value.empty}</p>;
  return <OwnRow run={run} slots={slots} />;
}

function OwnRow(props: PanelProps & { readonly slots: SequenceWindowProgress }) {
  const { run } = props;
  const { ref, size } = useSize<HTMLDivElement>();
  const columns = foldColumns(useColumns(size.width, [props.slots], 0), (sequence) =>
    isExecutedSession(run, [props.slots], sequence),
  );
  const lacked = findSkippedSequenceNumber(props.slots);
  return (
    <div class="strips own" ref={ref}>
      <table class="sequences">
        <Head columns={columns} />
        <tbody>
          <tr>
            {columns.map((column) => (
              <CellView run={run} key={getColumnKey(column)} column={column} slots={props.slots} />
            ))}
          </tr>
        </tbody>
      </table>
      {lacked !== null && <p class="entry-line">{sequencesText.value.youLack(lacked)}</p>}
    </div>
  );
}

/** Returns whether every replica that reports a sequence number has executed it to open a client's session. */
function isExecutedSession(
  { state }: PanelProps['run'],
  slots: readonly SequenceWindowProgress[],
  sequence: number,
): boolean {
  const reported = slots.flatMap(({ shown }) => shown.filter((slot) => slot.sequence === sequence));
  return (
    reported.length > 0 && reported.every((slot) => slot.phase === 'executed' && isSessionBatch(state, slot))
  );
}

function clamp(value: number, { min, max }: { readonly min: number; readonly max: number }): number {
  return Math.min(max, Math.max(min, value));
}

function slotsOf(observation: Observation | null): readonly SequenceWindowProgress[] {
  return observation?.slots === undefined ? [] : [observation.slots];
}

function useColumns(
  width: number,
  slots: readonly SequenceWindowProgress[],
  names: number,
): readonly LogColumn[] {
  const room = Math.max(2, Math.floor((width / rootFontPx() - names) / columnWidth.min));
  const { first, last } = getDisplayedSequenceNumberRange(slots, room);
  return computeLogColumns(last, room, first);
}

function SequenceLegend(props: { readonly quorum: number; readonly isTentative: boolean }) {
  const text = sequencesText.value;
  return (
    <ul class="legend">
      {props.quorum > 0 && <li>{text.bars(props.quorum)}</li>}
      <li>{text.solid}</li>
      <li>
        <span class="tick">✓</span> {text.executed}
      </li>
      {props.isTentative && (
        <li>
          <span class="tick">≈</span> {text.tentative}
        </li>
      )}
    </ul>
  );
}

/**
 * A line of text that names the first PBFT replica that is stuck at an uncommitted sequence number. If none
 * is stuck, it reports where the replicas' batches first differ.
 */
function BlockedReplicaLine(props: PanelProps & { readonly otherwise: preact.JSX.Element }) {
  const { run } = props;
  const text = sequencesText.value;
  const nodes = ids(run.members);
  for (const { id, name } of run.members) {
    const missing = findBlockingSequenceNumber(run.state, nodes, id);
    if (missing === null) continue;
    return (
      <p class="entry-line" role="status">
        <Sentence text={text.lacks(markUpNodeName(name), missing)} />
      </p>
    );
  }
  const describe = run.isAgreementViolated() ? text.diverged : text.batch;
  return (
    <DivergenceSummary
      run={run}
      digests={run.state.batches}
      describe={describe}
      otherwise={props.otherwise}
    />
  );
}

/** Returns, for each displayed sequence number, the replicas whose batch differs from the majority's. */
function findDivergentBatchesBySequence(
  columns: readonly LogColumn[],
  batches: NodeDigests,
  members: readonly Member[],
): DivergenceByColumn {
  return findDivergenceByColumn(columns, (sequence) => {
    // Byzantine replicas would make one correct replica look like the odd one out. If correct replicas differ, neither side is right.
    const correct = ids(
      members.filter(
        ({ id, byzantineStrategies }) => byzantineStrategies === null && batches.get(id)?.has(sequence),
      ),
    );
    const isSplit =
      members.some(({ byzantineStrategies }) => byzantineStrategies !== null) &&
      findDivergentNodes(batches, correct, sequence).size > 0;
    return isSplit ? new Set(correct) : findDivergentNodes(batches, ids(members), sequence);
  });
}

function ids(members: readonly Member[]): readonly string[] {
  return members.map(({ id }) => id);
}

/** Shows the newest stable checkpoint among the replicas and its high watermark, except on a phone. */
function Watermarks(props: { readonly slots: readonly SequenceWindowProgress[] }) {
  const newest = props.slots.toSorted((a, b) => b.low - a.low)[0];
  const isNarrow = useIsNarrow();
  return (
    <p class="hint entry-line" role="status">
      {newest === undefined || isNarrow ? '' : sequencesText.value.checkpoints(newest.low, newest.high)}
    </p>
  );
}

function Head(props: {
  readonly columns: readonly LogColumn[];
  readonly divergence?: DivergenceByColumn;
  readonly hasNames?: boolean;
}) {
  const text = sequencesText.value;
  return (
    <thead>
      <tr>
        {props.hasNames === true && <td />}
        {props.columns.map((column) =>
          column.kind === 'fold' ? (
            <th key={getColumnKey(column)} class="fold" title={text.fold(column.first, column.last)}>
              …
            </th>
          ) : (
            <th
              key={column.index}
              scope="col"
              class={props.divergence?.has(column.index) === true ? 'divergent-index' : ''}
            >
              {column.index}
            </th>
          ),
        )}
      </tr>
    </thead>
  );
}

function CellView(
  props: PanelProps & {
    readonly column: LogColumn;
    readonly slots: SequenceWindowProgress;
    /** True if the majority of replicas have a different batch at this sequence number. */
    readonly isDivergent?: boolean;
  },
) {
  const { run, column, slots } = props;
  const text = sequencesText.value;
  if (column.kind === 'fold') {
    return (
      <td class="fold" title={text.fold(column.first, column.last)}>
        <span class={slots.executed < column.last ? 'bars behind' : 'bars'} />
      </td>
    );
  }
  const { index } = column;
  const cell = getPbftSequenceTableCell(slots, index);
  // Draw the low watermark after its checkpoint, and the high watermark after the last acceptable sequence
  // number.
  const mark =
    index === slots.low
      ? { class: 'low', title: text.checkpointHere(slots.low) }
      : index === slots.high
        ? { class: 'high', title: text.windowEnds(slots.high) }
        : null;
  return (
    <td>
      <Slot run={run} cell={cell} quorum={slots.quorum} isDivergent={props.isDivergent === true} />
      {mark !== null && <span class={`watermark ${mark.class}`} title={mark.title} />}
    </td>
  );
}

function Slot(
  props: PanelProps & {
    readonly cell: PbftSequenceTableCell;
    readonly quorum: number;
    readonly isDivergent: boolean;
  },
) {
  const { run, cell, quorum, isDivergent } = props;
  const text = sequencesText.value;
  const mark = isDivergent && <span class="divergence-mark">≠</span>;
  if (cell.kind !== 'slot') {
    const isDone = cell.kind === 'stable' || cell.kind === 'executed';
    const title = cell.kind === 'free' ? undefined : text[cell.kind];
    return (
      <span class={`slot ${cell.kind} ${isDivergent ? 'divergent' : ''}`} title={title}>
        {mark}
        {isDone && <span class="tick">✓</span>}
      </span>
    );
  }
  const { slot, isSolid } = cell;
  const { sequence, phase, epoch, digest, isNull } = slot;
  const about = text.cell(
    sequence,
    getOwn(text.phases, phase) ?? phase,
    epoch,
    isNull ? text.nullRequest : text.digest(digest),
  );
  const counts = text.counts(slot.prepares, slot.commits, quorum);
  const label = describeBatch(run.state, slot);
  const description = [label, about, counts, ...(isDivergent ? [sequencesText.value.batchHere] : [])].join(
    '; ',
  );
  return (
    <span
      class={`slot ${isSolid ? 'solid' : 'open'} ${isDivergent ? 'divergent' : ''}`}
      style={{ '--epoch': getEpochColourCssVar(epochColourIndex(run.diagram, epoch)) }}
      role="img"
      aria-label={description}
      title={description}
      data-phase={phase}
    >
      <span class="slot-head">
        <span class="slot-label clip">{label}</span>
        {mark}
        {phase === 'executed' && <span class="tick">✓</span>}
        {phase === 'tentative' && <span class="tick">≈</span>}
      </span>
      <QuorumBar count={cell.prepares} of={quorum} />
      <QuorumBar count={cell.commits} of={quorum} />
    </span>
  );
}
