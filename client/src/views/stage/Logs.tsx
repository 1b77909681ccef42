import type { Observation } from '@quorate/shared/core';
import { runStrings } from '../../strings/index.js';
import { written } from '../cover/written.js';
import { type Member, useCluster } from '../members.js';
import { leaderOf } from '../model/looks.js';
import { type Column, cellAt, columnsOf, lastShown } from '../model/strip.js';
import { rootFontPx } from '../parts/font.js';
import { useWords } from '../parts/protocol-words.js';
import { useSize } from '../parts/useSize.js';
import { useScreen } from '../screen.js';
import { reignVar } from '../theme.js';
import { type ApartBy, storesApart } from './Apart.js';
import { EntryLine, IndexButton } from './EntryLine.js';
import { RowName } from './RowName.js';

/** The width of one log column and of the column of names, in em. */
const columnEm = 2.25;
const namesEm = 9;
/** Rows shorter than this many em use the compact style, which has no room for ticks between rows. */
const closeEm = 3.1;

/** Shows every node's log in its own row, aligned by index. */
export function Logs() {
  const screen = useScreen();
  const title = useWords().record;
  const text = runStrings.value.logs;
  const { ref, size } = useSize<HTMLDivElement>();
  const members = useCluster();
  const leader = leaderOf(screen.store.panels.value);
  const last = Math.max(
    0,
    ...members.map(({ node }) => (node?.observation ? lastShown(node.observation) : 0)),
  );
  const columns = useColumns(size.width, last + (leader === null ? 0 : 1));
  const leading = members.find((member) => member.id === leader)?.node?.observation;
  const progress = leading?.progress;
  const apart = storesApart(columns, screen.store.panels.value.stores, members);
  const fontPx = rootFontPx();
  const rowPx = Math.min(
    3.6 * fontPx,
    Math.max(1.95 * fontPx, (size.height - 2.6 * fontPx) / members.length),
  );
  const isClose = rowPx < closeEm * fontPx;
  const committed = Math.max(0, ...members.map((member) => member.node?.observation?.commitIndex ?? 0));
  return (
    <section class="panel logs" aria-label={title}>
      <header>
        <h2>{title}</h2>
        <LogLegend ofSlots={members.some(({ node }) => node?.observation?.accepted !== undefined)} />
      </header>
      <div class="strips" ref={ref}>
        {last === 0 && <p class="empty">{text.empty}</p>}
        {last > 0 && (
          <table class={isClose ? 'close' : ''} style={{ '--row': `${rowPx}px` }}>
            <Head columns={columns} committed={committed} apart={apart} />
            <tbody>
              {members.map((member) => (
                <Row
                  key={member.id}
                  member={member}
                  columns={columns}
                  apart={apart}
                  isLeader={member.id === leader}
                  progress={progress?.[member.id] ?? null}
                  leaderReign={leading?.reign ?? 0}
                />
              ))}
            </tbody>
          </table>
        )}
      </div>
      <EntryLine members={members} />
    </section>
  );
}

function useColumns(width: number, last: number): readonly Column[] {
  const fontPx = rootFontPx();
  const room = Math.floor(width / fontPx / columnEm - namesEm / columnEm);
  return columnsOf(last, Math.max(4, room));
}

/**
 * The legend of the logs. Multi-Paxos shows each node's promise instead of the leader's match and next
 * indexes, which it does not have.
 */
function LogLegend(props: { readonly ofSlots: boolean }) {
  const text = runStrings.value.logs;
  return (
    <ul class="legend">
      <li>{text.solid}</li>
      <li>{text.dashed}</li>
      <li>
        <span class="tick">✓</span> {text.applied}
      </li>
      {props.ofSlots ? (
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

function keyOf(column: Column): string {
  return column.kind === 'fold' ? 'fold' : String(column.index);
}

function Head(props: {
  readonly columns: readonly Column[];
  readonly committed: number;
  readonly apart: ApartBy;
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
              class={`${column.index === props.committed ? 'committed' : ''} ${props.apart.has(column.index) ? 'apart' : ''}`}
            >
              <IndexButton index={column.index} />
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
  readonly columns: readonly Column[];
  readonly apart: ApartBy;
  readonly isLeader: boolean;
  readonly progress: Progress | null;
  readonly leaderReign: number;
};

function Row(props: RowProps) {
  const text = runStrings.value.logs;
  const { member, columns } = props;
  const observation = member.node?.observation ?? null;
  const isGone = member.look === 'crashed' || member.look === 'left' || member.look === 'stopped';
  return (
    <tr class={isGone ? 'gone' : ''}>
      <RowName member={member} isLeader={props.isLeader}>
        {observation?.accepted !== undefined && (
          <small class="promised" title={text.promisedLong(observation.reign)}>
            {text.promised(observation.reign)}
          </small>
        )}
      </RowName>
      {observation !== null &&
        columns.map((column) => (
          <CellView
            key={keyOf(column)}
            column={column}
            observation={observation}
            isApart={column.kind === 'index' && props.apart.get(column.index)?.has(member.id)}
            progress={props.isLeader ? null : props.progress}
            leaderReign={props.leaderReign}
          />
        ))}
    </tr>
  );
}

type CellProps = {
  readonly column: Column;
  readonly observation: Observation;
  /** True if the node's store differs from the majority's after applying this entry. */
  readonly isApart?: boolean | undefined;
  readonly progress: Progress | null;
  readonly leaderReign: number;
};

function CellView(props: CellProps) {
  const screen = useScreen();
  const text = runStrings.value.logs;
  const words = useWords();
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
  const cell = cellAt(observation, column.index);
  const own = screen.ownCommands.value.get(column.index);
  const markers = (
    <>
      {progress?.match === column.index && (
        <span class="match-dot" style={{ '--reign': reignVar(props.leaderReign) }} />
      )}
      {progress?.next === column.index && (
        <span class="next-arrow" style={{ '--reign': reignVar(props.leaderReign) }}>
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
  const isFollowed = screen.chosenEntry.value === column.index;
  const isApart = props.isApart === true;
  const about = text.cell(column.index, words.mine.reign(cell.reign), state);
  const said = isApart ? `${about}; ${runStrings.value.apart.entryHere}` : about;
  return (
    <td class={`${cell.committed ? '' : 'uncommitted'} ${isFollowed ? 'followed' : ''}`}>
      {markers}
      <span
        class={`entry ${cell.committed ? 'committed' : 'open'} ${own === undefined ? '' : 'own'} ${isApart ? 'apart' : ''}`}
        style={{ '--reign': reignVar(cell.reign) }}
        title={own === undefined ? said : `${said}: ${text.command(written(own))}`}
      >
        {isApart ? '≠' : cell.reign}
      </span>
      {cell.applied && <span class="tick">✓</span>}
    </td>
  );
}
