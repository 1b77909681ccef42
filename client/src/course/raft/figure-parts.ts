import { getEpochAtIndex, majority, type NodeId } from '@quorate/protocols/core';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { countInWords } from '../../figure/parts/details.js';
import type { LogRow } from '../../figure/parts/logs.js';
import { figureText } from '../../figure/text.js';
import { keepLatest, type TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone } from '../../figure/value-tone.js';
import { raftFigureText } from '../text.js';

/** Returns a node with its applied value, its role, its term and a candidate's votes. */
export function describeNode(run: TracedRun, id: NodeId): Actor {
  const [node, state] = [run.node(id), run.observe(id)];
  if (state === undefined || node.isCrashed) return node;
  const { role, epoch, votes } = state;
  const granted = new Set([id, ...run.voters.filter((voter) => votes?.[voter] === 'yes')]);
  const { length } = run.voters;
  const value = run.getAppliedCommand(id);
  const cell = run.log(id).cells[state.appliedIndex - 1];
  // With a rule switched off, the log may no longer contain the command in the card.
  const isOverwritten = value !== undefined && cell?.overwritten === value && cell.text !== value;
  return {
    ...node,
    value,
    tone: findValueTone(value),
    isLeader: role === 'leader',
    details: [
      raftFigureText.value.role(role, epoch),
      votes && countInWords('votes', granted.size, majority(length)),
      isOverwritten && { text: raftFigureText.value.hadApplied(value), tone: 'fault' },
    ],
  };
}

/** Returns each voter's log, with the term before each command. */
export function describeLogs(run: TracedRun): readonly LogRow[] {
  return run.voters.map((node) => run.log(node, (command, term) => `t${term} ${command}`));
}

/** Returns the vote requests and responses of a candidate's latest election, between running nodes. */
export function describeElection(
  run: TracedRun,
  candidate: NodeId,
  { showsLastEntry = false } = {},
): readonly Arrow[] {
  const text = raftFigureText.value;
  const requests = keepLatest(
    run.messages('RequestVote').filter(({ from, to }) => from === candidate && run.isUp(to)),
  );
  const responses = run
    .messages('RequestVoteResponse')
    .filter(({ to, epoch }) => to === candidate && epoch === requests[0]?.epoch);
  return [
    ...requests.map((request) => {
      const { lastLogIndex, lastLogTerm } = request.summary;
      const lastEntry = text.lastEntry(Number(lastLogIndex), Number(lastLogTerm));
      return {
        ...request,
        label: showsLastEntry ? `RequestVote\n${lastEntry}` : 'RequestVote',
      };
    }),
    ...keepLatest(responses).map((response): Arrow => {
      const isGranted = response.answer === 'yes';
      return {
        ...response,
        tone: 'plain',
        label: isGranted ? text.granted : describeRefusal(run, response),
      };
    }),
  ];
}

/** Returns the label of a refused vote, with the reason that the voter's state in that term shows. */
function describeRefusal(run: TracedRun, { from, epoch }: TracedMessage): string {
  const text = raftFigureText.value;
  const state = run.history(from).find((each) => each.epoch === epoch);
  if (state === undefined) return text.refused;
  return state.detail['votedFor'] ? text.alreadyVoted : text.logBehind;
}

/** Returns the latest AppendEntries with entries that a leader has sent to each running follower. */
export function describeAppends(run: TracedRun, leader: NodeId): readonly Arrow[] {
  const appends = run
    .messages('AppendEntries')
    .filter(({ from, to, entries }) => from === leader && entries > 0 && run.isUp(to));
  const { cells } = run.log(leader);
  // A retransmission is omitted once the follower has the entries.
  const isNeeded = ({ to, fate, epoch }: TracedMessage) => {
    const state = run.observe(to);
    const hasEntries =
      state !== undefined &&
      state.lastIndex >= cells.length &&
      getEpochAtIndex(state, cells.length) === epoch;
    return fate === 'delivered' || !hasEntries;
  };
  return keepLatest(appends.filter(isNeeded)).map((append) => {
    const first = Number(append.summary['prevLogIndex']);
    const commands = cells.slice(first, first + append.entries).map(({ text }) => text);
    return {
      ...append,
      tone: findValueTone(commands.at(-1)),
      label: `AppendEntries\n${commands.join(', ')}`,
    };
  });
}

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
