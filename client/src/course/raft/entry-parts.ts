import type { NodeId } from '@quorate/protocols/core';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import type { LogRow } from '../../figure/parts/logs.js';
import { figureText } from '../../figure/text.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone } from '../../figure/value-tone.js';
import { describeLogs } from './figure-parts.js';

/* Parts for the figures that follow log entries through several terms. */

/** The id of one actor that stands for the clients in all tabs. */
export const clientId = 'client';

export function describeClient(): Actor {
  return { id: clientId, name: figureText.value.client, isClient: true };
}

/** Returns the request from which the leader of `term` created the entry at `index`, if it did. */
export function describeCommand(
  run: TracedRun,
  leader: NodeId,
  index: number,
  term: number,
): readonly Arrow[] {
  const label = run.getCommand(index, term);
  if (label === undefined) return [];
  return [
    {
      id: `command:${term}:${index}`,
      from: clientId,
      to: leader,
      fate: 'delivered',
      label,
      tone: findValueTone(label),
    },
  ];
}

/** Returns the request behind a leader's last entry, if that entry is from its current term. */
export function describeLastCommand(run: TracedRun, leader: NodeId): readonly Arrow[] {
  const state = run.observe(leader);
  return state?.role === 'leader' ? describeCommand(run, leader, state.lastIndex, state.epoch) : [];
}

/** Draws a message that the script holds only until the next step as about to leave, and not as delayed. */
export function showAsReady(arrow: Arrow): Arrow {
  return arrow.fate === 'held' ? { ...arrow, fate: 'ready' } : arrow;
}

/** Returns each voter's log, with a frame around the selected entries. */
export function markEntries(
  run: TracedRun,
  isMarked: (node: NodeId, index: number) => boolean,
): readonly LogRow[] {
  return describeLogs(run).map((row, position) => ({
    ...row,
    cells: row.cells.map((cell, i) => ({ ...cell, isMarked: isMarked(run.voters[position] ?? '', i + 1) })),
  }));
}

/** Shows a crashed node's entries as not known to be committed, because the commit index is not on disk. */
export function clearCommitsIfCrashed(row: LogRow): LogRow {
  return row.isCrashed ? { ...row, cells: row.cells.map((cell) => ({ ...cell, isCommitted: false })) } : row;
}

/** Colours the entries red where two logs have committed different entries at the same index. */
export function flagConflicts(rows: readonly LogRow[]): readonly LogRow[] {
  return rows.map((row) => ({
    ...row,
    cells: row.cells.map((cell, i) => {
      const differs = rows.some(({ cells }) => cells[i]?.isCommitted && cells[i].text !== cell.text);
      return cell.isCommitted && differs ? { ...cell, tone: 'fault' } : cell;
    }),
  }));
}
