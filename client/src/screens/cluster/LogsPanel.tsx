import type { Observation } from '@quorate/shared/core';
import {
  computeLogColumns,
  getLastReportedIndex,
  getLogCell,
  type LogColumn,
} from '../../model/layout/log-strip.js';
import { findCurrentLeader } from '../../model/layout/node-appearance.js';
import { useCluster, useCommands, useSelection, useViewStore } from '../../stores/index.js';
import { runStrings } from '../../strings/index.js';
import { rootFontPx } from '../../ui/font.js';
import { redact } from '../../ui/redaction/redact.js';
import { getEpochColourCssVar } from '../../ui/theme.js';
import { useSize } from '../../ui/useSize.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { getProtocolStrings, useProtocolTerms } from '../parts/protocol-terms.js';
import { getRunProfile } from '../protocol-profiles.js';
import { type DivergenceByColumn, findDivergentStoresByIndex } from './DivergenceSummary.js';
import { NodeRowHeader } from './NodeRowHeader.js';
import { LogIndexButton, SelectedEntryLine } from './SelectedEntryLine.js';

/** The width of one log entry's column, in em. */
const columnEm = 2.25;
const namesEm = 9;
/** If a log's row is shorter than this many em, the table switches to a compact style. */
const compactRowEm = 3.1;

/** Shows every node's log in its own row, aligned by index. */
export function LogsPanel() {
  const viewStore = useViewStore();
  const title = useProtocolTerms().stateTitle;
  const text = runStrings.value.logs;
  const { ref, size } = useSize<HTMLDivElement>();
  const members = useClusterMembers();
  const leader = findCurrentLeader(viewStore.panels.value);
  const last = Math.max(
    0,
    ...members.map(({ node }) => (node?.observation ? getLastReportedIndex(node.observation) : 0)),
  );
  const columns = useColumns(size.width, last + (leader === null ? 0 : 1));
  const leading = members.find((member) => member.id === leader)?.node?.observation;
  const progress = leading?.progress;
  const divergence = findDivergentStoresByIndex(columns, viewStore.panels.value.stores, members);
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
        <LogLegend isMultiPaxos={members.some(({ node }) => node?.observation?.accepted !== undefined)} />
      </header>
      <div class="strips" ref={ref}>
        {last === 0 && <p class="empty">{text.empty}</p>}
        {last > 0 && (
          <table class={isCompact ? 'compact' : ''} style={{ '--row': `${rowPx}px` }}>
            <Head columns={columns} committed={committed} divergence={divergence} />
            <tbody>
              {members.map((member) => (
                <Row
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
      <SelectedEntryLine members={members} />
    </section>
  );
}

function useColumns(width: number, last: number): readonly LogColumn[] {
  const fontPx = rootFontPx();
  const room = Math.floor(width / fontPx / columnEm - namesEm / columnEm);
  return computeLogColumns(last, Math.max(4, room));
}

/**
 * The legend for the table of logs. Multi-Paxos has no match and next indexes, so its legend explains each
 * node's promised ballot instead.
 */
function LogLegend(props: { readonly isMultiPaxos: boolean }) {
  const cluster = useCluster();
  const text = getProtocolStrings(getRunProfile(cluster)).logs;
  return (
    <ul class="legend">
      <li>{text.solid}</li>
      <li>{text.dashed}</li>
      <li>
        <span class="tick">✓</span> {text.applied}
      </li>
      {props.isMultiPaxos ? (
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

function Head(props: {
  readonly columns: readonly LogColumn[];
  readonly committed: number;
  readonly divergence: DivergenceByColumn;
}) {
  const text = runStrings.value.logs;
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
              class={`${column.index === props.committed ? 'committed' : ''} ${props.divergence.has(column.index) ? 'divergent' : ''}`}
            >
              <LogIndexButton index={column.index} />
            </th>
          ),
        )}
      </tr>
    </thead>
  );
}

type Progress = { readonly match: number; readonly next: number };
type RowProps = {
  readonly member: ClusterMember;
  readonly columns: readonly LogColumn[];
  readonly divergence: DivergenceByColumn;
  readonly isLeader: boolean;
  readonly progress: Progress | null;
  readonly leaderEpoch: number;
};

function Row(props: RowProps) {
  const text = runStrings.value.logs;
  const { member, columns } = props;
  const observation = member.node?.observation ?? null;
  const isGone = member.look === 'crashed' || member.look === 'left' || member.look === 'stopped';
  return (
    <tr class={isGone ? 'gone' : ''}>
      <NodeRowHeader member={member} isLeader={props.isLeader}>
        {observation?.accepted !== undefined && (
          <small class="promised" title={text.promisedLong(observation.epoch)}>
            {text.promised(observation.epoch)}
          </small>
        )}
      </NodeRowHeader>
      {observation !== null &&
        columns.map((column) => (
          <CellView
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

function CellView(props: CellProps) {
  const cluster = useCluster();
  const commands = useCommands();
  const selection = useSelection();
  const text = getProtocolStrings(getRunProfile(cluster)).logs;
  const terms = useProtocolTerms();
  const { column, observation, progress } = props;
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
  const own = commands.ownCommands.value.get(column.index);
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
  if (cell.kind === 'none') return <td class="free">{markers}</td>;
  if (cell.kind === 'compacted') {
    return (
      <td title={text.compacted}>
        {markers}
        <span class="entry compacted" />
      </td>
    );
  }
  const state = cell.committed ? text.committed : text.uncommitted;
  const isFollowed = selection.chosenEntry.value === column.index;
  const isDivergent = props.isDivergent === true;
  const about = text.cell(column.index, terms.myNode.epoch(cell.epoch), state);
  const description = isDivergent ? `${about}; ${runStrings.value.divergence.entryHere}` : about;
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
