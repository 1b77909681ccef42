import type { Observation } from '@quorate/shared/core';
import {
  computeLogColumns,
  getLastReportedIndex,
  getLogCell,
  type LogColumn,
} from '../../../model/layout/log-strip.js';
import type { Member } from '../../../model/membership/member.js';
import { findNodesWithDivergentStore, type NodeDigests } from '../../../model/view-state/digests.js';
import { findCurrentLeader } from '../../../model/view-state/state.js';
import { rootFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { redact } from '../../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { PanelProps } from '../../protocol-view.js';
import { type DivergenceByColumn, findDivergenceByColumn } from '../DivergenceSummary.js';
import { NodeRowHeader } from '../NodeRowHeader.js';
import { LogIndexButton, SelectedEntryLine } from './SelectedEntryLine.js';
import { logText } from './text.js';
import '../node-table.css';
import './logs.css';

/** The width of one log entry's column, in em. */
const columnEm = 2.25;
const namesEm = 9;
/** If a log's row is shorter than this many em, the table switches to a compact style. */
const compactRowEm = 3.1;

/** Shows every node's log in its own row, aligned by index. */
export function LogsPanel({ run }: PanelProps) {
  const title = run.text.stateTitle;
  const text = logText.value.table;
  const { ref, size } = useSize<HTMLDivElement>();
  const { members } = run;
  const leader = findCurrentLeader(run.state);
  const last = Math.max(
    0,
    ...members.map(({ node }) => (node?.observation ? getLastReportedIndex(node.observation) : 0)),
  );
  const columns = useColumns(size.width, last + (leader === null ? 0 : 1));
  const leading = members.find((member) => member.id === leader)?.node?.observation;
  const progress = leading?.progress;
  const divergence = findDivergentStoresByIndex(columns, run.state.stores, members);
  const fontPx = rootFontPx();
  const rowPx = Math.min(
    3.6 * fontPx,
    Math.max(1.95 * fontPx, (size.height - 2.6 * fontPx) / members.length),
  );
  const isCompact = rowPx < compactRowEm * fontPx;
  const committed = Math.max(0, ...members.map((member) => member.node?.observation?.commitIndex ?? 0));
  return (
    <section class="panel logs" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <LogLegend
          run={run}
          hasPromises={members.some(({ node }) => node?.observation?.accepted !== undefined)}
        />
      </header>
      <div class="strips" ref={ref}>
        {last === 0 && <p class="empty">{text.empty}</p>}
        {last > 0 && (
          <table class={isCompact ? 'compact' : ''} style={{ '--row': `${rowPx}px` }}>
            <Head run={run} columns={columns} committed={committed} divergence={divergence} />
            <tbody>
              {members.map((member) => (
                <Row
                  run={run}
                  key={member.id}
                  member={member}
                  columns={columns}
                  divergence={divergence}
                  isLeader={member.id === leader}
                  progress={progress?.[member.id] ?? null}
                  leaderEpoch={leading?.epoch ?? 0}
                />
              ))}
            </tbody>
          </table>
        )}
      </div>
      <SelectedEntryLine run={run} />
    </section>
  );
}

/**
 * Returns, for each displayed log index, the nodes whose store differs from the majority's after applying
 * that entry.
 */
function findDivergentStoresByIndex(
  columns: readonly LogColumn[],
  stores: NodeDigests,
  members: readonly Member[],
): DivergenceByColumn {
  return findDivergenceByColumn(columns, (index) => {
    const there = members.filter(({ node }) => (node?.observation?.appliedIndex ?? 0) >= index);
    return findNodesWithDivergentStore(
      stores,
      there.map(({ id }) => id),
      index,
    );
  });
}

function useColumns(width: number, last: number): readonly LogColumn[] {
  const fontPx = rootFontPx();
  const room = Math.floor(width / fontPx / columnEm - namesEm / columnEm);
  return computeLogColumns(last, Math.max(4, room));
}

/**
 * The legend for the table of logs. If the nodes accept values by ballot, it explains their promised ballots
 * instead of the match and next indexes.
 */
function LogLegend(props: PanelProps & { readonly hasPromises: boolean }) {
  const { run } = props;
  const text = logText.value.table;
  return (
    <ul class="legend">
      <li>{run.text.wording.solidEntry}</li>
      <li>{run.text.wording.dashedEntry}</li>
      <li>
        <span class="tick">✓</span> {text.applied}
      </li>
      {props.hasPromises ? (
        <li>{text.promises}</li>
      ) : (
        <>
          <li>
            <span class="match-dot" /> {text.matches}
          </li>
          <li>
            <span class="next-arrow">▽</span> {text.next}
          </li>
        </>
      )}
    </ul>
  );
}

function keyOf(column: LogColumn): string {
  return column.kind === 'fold' ? 'fold' : String(column.index);
}

function Head(
  props: PanelProps & {
    readonly columns: readonly LogColumn[];
    readonly committed: number;
    readonly divergence: DivergenceByColumn;
  },
) {
  const { run } = props;
  const text = logText.value.table;
  return (
    <thead>
      <tr>
        <td />
        {props.columns.map((column) =>
          column.kind === 'fold' ? (
            <th key="fold" class="fold" title={text.fold(column.first, column.last)}>
              …
            </th>
          ) : (
            <th
              key={column.index}
              scope="col"
              class={`${column.index === props.committed ? 'committed' : ''} ${props.divergence.has(column.index) ? 'divergent-index' : ''}`}
            >
              <LogIndexButton run={run} index={column.index} />
            </th>
          ),
        )}
      </tr>
    </thead>
  );
}

type Progress = { readonly match: number; readonly next: number };
type RowProps = {
  readonly member: Member;
  readonly columns: readonly LogColumn[];
  readonly divergence: DivergenceByColumn;
  readonly isLeader: boolean;
  readonly progress: Progress | null;
  readonly leaderEpoch: number;
};

function Row(props: PanelProps & RowProps) {
  const { run, member, columns } = props;
  const text = logText.value.table;
  const observation = member.node?.observation ?? null;
  const isGone = member.look === 'crashed' || member.look === 'left' || member.look === 'stopped';
  return (
    <tr class={isGone ? 'crashed-row' : ''}>
      <NodeRowHeader run={run} member={member} isLeader={props.isLeader}>
        {observation?.accepted !== undefined && (
          <small class="promised" title={text.promisedLong(observation.epoch)}>
            {text.promised(observation.epoch)}
          </small>
        )}
      </NodeRowHeader>
      {observation !== null &&
        columns.map((column) => (
          <CellView
            run={run}
            key={keyOf(column)}
            column={column}
            observation={observation}
            isDivergent={column.kind === 'index' && props.divergence.get(column.index)?.has(member.id)}
            progress={props.isLeader ? null : props.progress}
            leaderEpoch={props.leaderEpoch}
          />
        ))}
    </tr>
  );
}

type CellProps = {
  readonly column: LogColumn;
  readonly observation: Observation;
  /** True if the node's store differs from the majority's after applying this entry. */
  readonly isDivergent?: boolean | undefined;
  readonly progress: Progress | null;
  readonly leaderEpoch: number;
};

function CellView(props: PanelProps & CellProps) {
  const { run, column, observation, progress } = props;
  const text = logText.value.table;
  const { wording } = run.text;
  if (column.kind === 'fold') {
    const isBehind = observation.lastIndex < column.last;
    const title = text.fold(column.first, Math.min(column.last, observation.lastIndex));
    return (
      <td class="fold" title={title}>
        {observation.lastIndex >= column.first && <span class={isBehind ? 'bars behind' : 'bars'} />}
        {isBehind && observation.lastIndex > 0 && <small>{observation.lastIndex}</small>}
      </td>
    );
  }
  const cell = getLogCell(observation, column.index);
  const own = run.ownCommands.get(column.index);
  const markers = (
    <>
      {progress?.match === column.index && (
        <span class="match-dot" style={{ '--epoch': getEpochColourCssVar(props.leaderEpoch) }} />
      )}
      {progress?.next === column.index && (
        <span class="next-arrow" style={{ '--epoch': getEpochColourCssVar(props.leaderEpoch) }}>
          ▽
        </span>
      )}
    </>
  );
  if (cell.kind === 'none') return <td class="unused">{markers}</td>;
  if (cell.kind === 'compacted') {
    return (
      <td title={text.compacted}>
        {markers}
        <span class="entry compacted" />
      </td>
    );
  }
  const state = cell.committed ? wording.committedEntry : wording.uncommittedEntry;
  const isFollowed = run.selectedEntry === column.index;
  const isDivergent = props.isDivergent === true;
  const about = text.cell(column.index, wording.epochLabel(cell.epoch), state);
  const description = isDivergent ? `${about}; ${text.storeDiffersHere}` : about;
  return (
    <td class={`${cell.committed ? '' : 'uncommitted'} ${isFollowed ? 'followed' : ''}`}>
      {markers}
      <span
        class={`entry ${cell.committed ? 'committed' : 'open'} ${own === undefined ? '' : 'own'} ${isDivergent ? 'divergent' : ''}`}
        style={{ '--epoch': getEpochColourCssVar(cell.epoch) }}
        title={own === undefined ? description : `${description}: ${text.command(redact(own))}`}
      >
        {isDivergent ? '≠' : cell.epoch}
      </span>
      {cell.applied && <span class="tick">✓</span>}
    </td>
  );
}
