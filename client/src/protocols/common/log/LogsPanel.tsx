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
import {
  type DivergenceByColumn,
  DivergenceSummary,
  findDivergenceByColumn,
  getColumnKey,
  isDivergentCell,
  NodeRow,
} from '../node-table.js';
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
  const leading = members.find((member) => member.id === leader);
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
                  key={member.id}
                  run={run}
                  member={member}
                  columns={columns}
                  divergence={divergence}
                  leader={leading}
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

type RowProps = PanelProps & {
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
  const leading = leader?.node?.observation;
  const progress = member === leader ? undefined : leading?.progress?.[member.id];
  const leaderColour = { '--epoch': getEpochColourCssVar(leading?.epoch ?? 0) };
  const markers = (
    <>
      {progress?.match === column.index && <span class="match-dot" style={leaderColour} />}
      {progress?.next === column.index && (
        <span class="next-arrow" style={leaderColour}>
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
  const isDivergent = isDivergentCell(props.divergence, column, member);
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
  const cells = run.members.flatMap(({ node }) => {
    const observation = node?.observation ?? null;
    const cell = observation === null ? null : getLogCell(observation, index);
    return cell?.kind === 'entry' ? [cell] : [];
  });
  // If the logs differ, describe the committed entry, or else the one from the newest term.
  const cell = cells.find((each) => each.committed) ?? cells.toSorted((a, b) => b.epoch - a.epoch)[0];
  if (cell === undefined) return <Idle run={run} />;
  const held = cells.filter((each) => each.epoch === cell.epoch).length;
  const own = run.ownCommands.get(index);
  const parts = [
    text.entry(index, wording.epochLabel(cell.epoch)),
    text.held(held, run.members.length),
    cell.committed ? wording.committedEntry : wording.uncommittedEntry,
    // A spectator submits no commands, so it cannot know an entry's text.
    ...(run.isSpectator ? [] : [own === undefined ? text.unknown : text.command(redact(own))]),
  ];
  return (
    <p class="entry-line clip" role="status">
      {parts.join(' · ')}
    </p>
  );
}

function Idle({ run }: PanelProps) {
  const text = logText.value.table;
  if (run.isSpectator) return <p class="hint entry-line">{text.choose}</p>;
  return (
    <p class="hint entry-line">
      <span class="own-mark" /> {text.own} · {text.choose}
    </p>
  );
}
