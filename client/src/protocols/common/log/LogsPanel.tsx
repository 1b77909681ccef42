import type { Observation } from '@quorate/shared/core';
import {
  foldColumns,
  getLastReportedIndex,
  getLogCell,
  type LogColumn,
} from '../../../model/layout/log-strip.js';
import type { Member } from '../../../model/membership/member.js';
import {
  findFirstDivergence,
  findNodesWithDivergentStore,
  type NodeDigests,
} from '../../../model/view-state/digests.js';
import { findCurrentLeader } from '../../../model/view-state/state.js';
import { smallFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/useSize.js';
import { getEpochColourCssVar } from '../../../ui/theme.js';
import type { PanelProps } from '../../protocol-view.js';
import {
  type DivergenceByColumn,
  DivergenceSummary,
  findDivergenceByColumn,
  getColumnKey,
  isDivergentCell,
  NodeRow,
} from '../node-table.js';
import {
  describeEntriesAtIndex,
  type EntryRules,
  findEntriesAtIndex,
  formatEntryContent,
  type NodeLogEntry,
} from './entry-text.js';
import { findEntryContent } from './merged-log.js';
import { getLabelledHeight, layOutTable } from './table-layout.js';
import { logText } from './text.js';
import '../../../ui/styles/diagram.css';
import '../node-table.css';
import './logs.css';

type Props = PanelProps & { readonly entries: EntryRules };

/** Shows every node's log in its own row, aligned by index. */
export function LogsPanel({ run, entries }: Props) {
  const title = run.text.stateTitle;
  const { ref, size } = useSize<HTMLDivElement>();
  const { members } = run;
  const observations = members.flatMap(({ node }) => node?.observation ?? []);
  const leader = members.find(({ id }) => id === findCurrentLeader(run.state));
  const last = Math.max(0, ...observations.map(getLastReportedIndex));
  const committed = Math.max(0, ...observations.map(({ commitIndex }) => commitIndex));
  const hasPromises = observations.some(({ accepted }) => accepted !== undefined);
  const violation = run.isAgreementViolated()
    ? findFirstDivergence(
        run.state.stores,
        members.map(({ id }) => id),
      )
    : null;
  const content = {
    rowCount: members.length,
    last,
    hasNextIndex: leader !== undefined,
    pinned: violation?.position,
  };
  const emPx = smallFontPx();
  const width = size.width / emPx;
  const layout = layOutTable(content, { width, height: size.height / emPx });
  const columns = foldColumns(
    layout.columns,
    (index) => index !== violation?.position && isSessionIndex(run, index),
  );
  const divergence = findDivergentStoresByIndex(columns, run.state.stores, members);
  const toPx = (em: number): string => `${em * emPx}px`;
  const sizes = {
    '--names': toPx(layout.namesWidth),
    '--column': toPx(layout.columnWidth),
    '--row': toPx(layout.rowHeight),
  };
  // On a phone, the panel is as high as its content, so it has to request the height for labels.
  const labelledHeight = last === 0 ? null : getLabelledHeight(content, width);
  const shared = { run, entries, columns, divergence, leader, isLabelled: layout.style === 'labelled' };
  return (
    <section class="panel logs" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <LogLegend run={run} hasPromises={hasPromises} />
      </header>
      <div
        class="strips"
        ref={ref}
        style={labelledHeight === null ? {} : { flexBasis: toPx(labelledHeight) }}
      >
        {last === 0 && <p class="empty">{logText.value.table.empty}</p>}
        {last > 0 && (
          <table
            class={`log-table ${layout.style === 'compact' ? 'compact' : ''} ${shared.isLabelled ? 'labelled' : ''}`}
            style={sizes}
          >
            <Head run={run} columns={columns} committed={committed} divergence={divergence} />
            <tbody>
              {members.map((member) => (
                <Row key={member.id} {...shared} member={member} />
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
            <span class="match-dot" /> {run.text.wording.matchIndex}
          </li>
          <li>
            <span class="next-arrow">▽</span> {run.text.wording.nextIndex}
          </li>
        </>
      )}
    </ul>
  );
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
            <th key={getColumnKey(column)} class="fold" title={text.fold(column.first, column.last)}>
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

type RowProps = Props & {
  readonly isLabelled: boolean;
  readonly member: Member;
  readonly leader: Member | undefined;
  readonly columns: readonly LogColumn[];
  readonly divergence: DivergenceByColumn;
};

function Row(props: RowProps) {
  const { run, member, columns } = props;
  const text = logText.value.table;
  const observation = member.node?.observation ?? null;
  const promised = observation?.accepted !== undefined && (
    <small class="promised" title={text.promisedLong(observation.epoch)}>
      {text.promised(observation.epoch)}
    </small>
  );
  return (
    <NodeRow run={run} member={member} badge={promised}>
      {observation !== null &&
        columns.map((column) => (
          <CellView key={getColumnKey(column)} {...props} column={column} observation={observation} />
        ))}
    </NodeRow>
  );
}

function CellView(props: RowProps & { readonly column: LogColumn; readonly observation: Observation }) {
  const { run, member, leader, column, observation } = props;
  const text = logText.value.table;
  const covers = (index = 0): boolean =>
    column.kind === 'fold' ? index >= column.first && index <= column.last : index === column.index;
  const leading = leader?.node?.observation;
  const progress = member === leader ? undefined : leading?.progress?.[member.id];
  const leaderColour = { '--epoch': getEpochColourCssVar(leading?.epoch ?? 0) };
  const markers = (
    <>
      {covers(progress?.match) && <span class="match-dot" style={leaderColour} />}
      {covers(progress?.next) && (
        <span class="next-arrow" style={leaderColour}>
          ▽
        </span>
      )}
    </>
  );
  if (column.kind === 'fold') {
    const isBehind = observation.lastIndex < column.last;
    const title = text.fold(column.first, Math.min(column.last, observation.lastIndex));
    return (
      <td class="fold" title={title}>
        {markers}
        {observation.lastIndex >= column.first && <span class={isBehind ? 'bars behind' : 'bars'} />}
        {isBehind && observation.lastIndex >= column.first && <small>{observation.lastIndex}</small>}
      </td>
    );
  }
  const cell = getLogCell(observation, column.index);
  const isFollowed = run.selectedEntry === column.index;
  if (cell.kind === 'none') {
    const isMissing = props.isLabelled && isFollowed && findHolders(run, column.index).length > 0;
    return (
      <td class={isMissing ? 'followed' : 'unused'}>
        {markers}
        {isMissing && <span class="missing-entry">{text.missing}</span>}
      </td>
    );
  }
  if (cell.kind === 'compacted') {
    return (
      <td title={text.compacted}>
        {markers}
        <span class="entry compacted" />
      </td>
    );
  }
  return (
    <td class={`${cell.committed ? '' : 'uncommitted'} ${isFollowed ? 'followed' : ''}`}>
      {markers}
      <Entry
        {...props}
        index={column.index}
        cell={cell}
        isDivergent={isDivergentCell(props.divergence, column, member)}
      />
      {cell.applied && <span class="tick">✓</span>}
    </td>
  );
}

function Entry(props: RowProps & NodeLogEntry & { readonly isDivergent: boolean }) {
  const { run, entries, observation, index, cell, isDivergent } = props;
  const text = logText.value.table;
  const { wording } = run.text;
  const epoch = wording.epochLabel(cell.epoch);
  const content = formatEntryContent(run.state.narration, props);
  const state = cell.committed ? wording.committedEntry : wording.uncommittedEntry;
  const about = `${text.cell(index, epoch, state)}: ${content}`;
  const shortEpoch = observation.accepted === undefined ? epoch : text.ballot(cell.epoch);
  const labels = (
    <>
      <span class="entry-content">{isDivergent ? `${content} ≠` : content}</span>
      <span class="entry-id">{entries.formatId?.(observation, index) ?? shortEpoch}</span>
    </>
  );
  return (
    <span
      class={`entry ${cell.committed ? 'committed' : 'open'} ${cell.committed && run.ownCommands.has(index) ? 'own' : ''} ${isDivergent ? 'divergent' : ''}`}
      style={{ '--epoch': getEpochColourCssVar(cell.epoch) }}
      title={isDivergent ? `${about}; ${text.storeDiffersHere}` : about}
    >
      {props.isLabelled ? labels : isDivergent ? '≠' : cell.epoch}
    </span>
  );
}

function findHolders({ members }: PanelProps['run'], index: number): readonly NodeLogEntry[] {
  const logs = members.flatMap(({ node }) => node?.observation ?? []);
  return findEntriesAtIndex(logs, index);
}

/** Returns whether an index is unselected, and only opens a client's session in every log that has it. */
function isSessionIndex(run: PanelProps['run'], index: number): boolean {
  const contents = findHolders(run, index).map(({ observation }) =>
    findEntryContent(run.state.narration, observation, index),
  );
  return (
    index !== run.selectedEntry && contents.length > 0 && contents.every((content) => content === 'session')
  );
}

/** The index above a column of the logs. Clicking it selects or deselects that entry. */
function LogIndexButton(props: PanelProps & { readonly index: number }) {
  const { run, index } = props;
  const isChosen = run.selectedEntry === index;
  return (
    <button
      type="button"
      class="index"
      aria-pressed={isChosen}
      aria-label={logText.value.table.follow(index)}
      onClick={() => run.selectEntry(isChosen ? null : index)}
    >
      {index}
    </button>
  );
}

/** Describes the selected log entry. The line is always rendered, so that the layout does not shift. */
function SelectedEntryLine({ run }: PanelProps) {
  const text = logText.value.table;
  const { wording } = run.text;
  const index = run.selectedEntry;
  if (index === null)
    return (
      <DivergenceSummary
        run={run}
        digests={run.state.stores}
        describe={text.storeDiffers}
        otherwise={<Idle run={run} />}
      />
    );
  const description = describeEntriesAtIndex(findHolders(run, index), {
    narration: run.state.narration,
    wording,
    nodeCount: run.members.length,
    ownCommand: run.ownCommands.get(index),
  });
  if (description === null) return <Idle run={run} />;
  return (
    <p class="entry-line" role="status">
      {description}
    </p>
  );
}

function Idle({ run }: PanelProps) {
  const text = logText.value.table;
  if (run.isProjector) return <p class="hint entry-line" />;
  if (run.ownCommands.size === 0) return <p class="hint entry-line">{text.choose}</p>;
  return (
    <p class="hint entry-line">
      <span class="own-mark" /> {text.own} · {text.choose}
    </p>
  );
}
