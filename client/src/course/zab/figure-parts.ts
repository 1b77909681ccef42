import { getEpochAtIndex, majority, type NodeId, type Observation } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../figure/figure.js';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { countInWords, type Detail, disk } from '../../figure/parts/details.js';
import { type LogCell, type LogRow, logs } from '../../figure/parts/logs.js';
import { type Row, type Sequence, sequence } from '../../figure/parts/sequence.js';
import { getClientId, keepFirst, type TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone } from '../../figure/value-tone.js';
import { zabFigureText } from '../text.js';
import { rankVoters } from './set-up.js';

export type Transaction = {
  readonly index: number;
  readonly epoch: number;
  readonly zxid: string;
  readonly command: string;
};

/** The id of the one client in a figure. It stands for the client in the current leader's tab. */
export const clientId = getClientId('');

/** Maximum number of transactions to consider. A hostile node could report any number. */
const maxTransactions = 64;

/** Returns the transactions that have been proposed, in zxid order. */
export function listTransactions(run: TracedRun): readonly Transaction[] {
  const entries = run.eventsOf('entryText').flatMap((event) => event.entries);
  const distinct = [
    ...new Map(entries.map(([index, epoch]) => [`${index} ${epoch}`, { index, epoch }])).values(),
  ];
  return distinct
    .sort((a, b) => a.epoch - b.epoch || a.index - b.index)
    .slice(0, maxTransactions)
    .map(({ index, epoch }, i, all) => ({
      index,
      epoch,
      zxid: `(${epoch}, ${i + 1 - all.findIndex((other) => other.epoch === epoch)})`,
      command: run.getCommand(index, epoch) ?? '',
    }));
}

/** Returns the voters in the order in which `startZab` returned them. */
export function listNodes(run: TracedRun): readonly NodeId[] {
  const [first] = listTransactions(run);
  const established = run
    .notes('established')
    .findLast(({ data }) => first === undefined || data['epoch'] === first.epoch);
  return rankVoters(run.voters, established?.node);
}

function hasTransaction(state: Observation | undefined, { index, epoch }: Transaction): boolean {
  return state !== undefined && index <= state.lastIndex && getEpochAtIndex(state, index) === epoch;
}

/** Returns whether a node has ever had a transaction on its disk. */
export function hasStored(run: TracedRun, node: NodeId, transaction: Transaction): boolean {
  return run
    .history(node)
    .some(
      (state) =>
        hasTransaction(state, transaction) && Number(state.detail['durableIndex']) >= transaction.index,
    );
}

function hasTruncated(run: TracedRun, node: NodeId, transaction: Transaction): boolean {
  const notes = run.notes('history-truncated', node);
  return notes.some(({ data }) => data['last'] === transaction.zxid);
}

/** Returns a node with the last epoch that it has accepted. */
export function describeNode(run: TracedRun, id: NodeId): Actor {
  const { epoch, role } = run.observe(id) ?? {};
  const details = [epoch !== undefined && zabFigureText.value.epoch(epoch)];
  return {
    ...run.node(id),
    tone: findValueTone(run.getAppliedCommand(id)),
    isLeader: role === 'leading',
    details,
  };
}

/** Returns arrows without retransmissions. They have the colour of `command` if they refer to one. */
export function labelMessages(
  messages: readonly TracedMessage[],
  getLabel: (message: TracedMessage) => string,
  command?: string,
): readonly Arrow[] {
  return keepFirst(messages).map((message) => ({
    ...message,
    label: getLabel(message),
    tone: findValueTone(command),
  }));
}

/** Shows a held message as about to leave. It is for holds that only let the lesson pause. */
export function showAsReady(arrow: Arrow): Arrow {
  return arrow.fate === 'held' ? { ...arrow, fate: 'ready' } : arrow;
}

/** Returns the messages of one kind that refer to a transaction. */
export function describeMessages(
  run: TracedRun,
  kind: 'Propose' | 'Ack' | 'Commit',
  { index, epoch, command }: Transaction,
): readonly Arrow[] {
  const name = { Propose: 'PROPOSAL', Ack: 'ACK', Commit: 'COMMIT' }[kind];
  const messages = run
    .messages(kind)
    .filter((each) => each.epoch === epoch && each.summary['index'] === index);
  return labelMessages(messages, () => `${name} ${command}`, command);
}

/** Returns the client's request for a transaction and the leader's reply, as far as they have been sent. */
export function describeClientExchange(
  run: TracedRun,
  leader: NodeId,
  { index, epoch, command }: Transaction,
): { readonly request: readonly Arrow[]; readonly reply: readonly Arrow[] } {
  // Requests and replies are batched and do not name their transactions, so the leader's state is used instead.
  const isApplied = run.history(leader).some((state) => state.epoch === epoch && state.appliedIndex >= index);
  const arrow = { id: `${epoch} ${index}`, fate: 'delivered', tone: findValueTone(command) } as const;
  return {
    request: [{ ...arrow, from: clientId, to: leader, label: command }],
    reply: isApplied ? [{ ...arrow, from: leader, to: clientId, label: 'OK' }] : [],
  };
}

/** Returns a disk for each of the nodes that has stored any of the transactions. */
export function describeWrites(
  run: TracedRun,
  transactions: readonly Transaction[],
  nodes = run.voters,
): Row {
  return nodes.flatMap((at) => {
    const stored = transactions.filter((each) => hasStored(run, at, each));
    return stored.length === 0 ? [] : { ...disk(stored.map(({ command }) => command).join(', ')), at };
  });
}

/** Returns the number of nodes whose ACKs the leader has received, including its own. */
export function countAcks(run: TracedRun, acks: readonly Arrow[]): Detail {
  const { length } = run.voters;
  return countInWords('acks', 1 + acks.filter(({ fate }) => fate === 'delivered').length, majority(length));
}

/** Returns a node's history, with a cell for each of the transactions. A truncated one has a strikethrough. */
export function describeHistory(run: TracedRun, node: NodeId, transactions: readonly Transaction[]): LogRow {
  const state = run.observe(node);
  const getCell = (transaction: Transaction): LogCell => {
    const { index, command } = transaction;
    if (hasTransaction(state, transaction))
      return { text: command, tone: findValueTone(command), isCommitted: index <= (state?.commitIndex ?? 0) };
    return hasTruncated(run, node, transaction) ? { overwritten: command, isMarked: true } : {};
  };
  return { ...run.node(node), cells: transactions.map(getCell) };
}

/** Returns the nodes' histories, with a column for each zxid. */
export function drawHistories(
  run: TracedRun,
  nodes: readonly NodeId[],
  columnCount: number,
  { hasLegend = false } = {},
): Panel {
  const transactions = listTransactions(run).slice(0, columnCount);
  return logs({
    heading: 'zxid',
    ...(!hasLegend && { legend: null }),
    columns: Array.from({ length: columnCount }, (_, i) => transactions[i]?.zxid ?? ''),
    rows: nodes.map((node) => describeHistory(run, node, transactions)),
  });
}

/** Returns a sequence diagram of the client and the nodes, and a second panel. */
export function drawExchange(
  run: TracedRun,
  nodes: readonly NodeId[],
  rows: Sequence['rows'],
  second: Panel,
): Figure {
  const actors = [run.client(''), ...nodes.map((node) => describeNode(run, node))];
  return [sequence({ actors, rows, rowCount: 8 }), second];
}
