import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { type LogCell, logs } from '../../../figure/parts/logs.js';
import { network, triangle } from '../../../figure/parts/network.js';
import { getClientId, keepFirst, keepLatest } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { broadcastFigureText } from '../../text.js';
import { findBroadcast, formatValue, listCopies } from '../figure-parts.js';
import { text } from './text.js';

/** The number of messages that the lesson broadcasts in one run, at most. */
const columns = 3;

/** Draws one sender's two messages to the replica that receives them out of order. */
export function drawFifo(run: TracedRun): Figure {
  const { figure } = text.value;
  const [receiver = '', sender = ''] = run.voters;
  const copies = run.messages('Broadcast').filter(({ from, to }) => from === sender && to === receiver);
  const [first = [], second = []] = [1, 2].map((number) => {
    const { value, tone } = findBroadcast(run, sender, number);
    return copies
      .filter(({ summary }) => summary['sequence'] === number)
      .map((copy) => ({ ...copy, tone, label: `#${number} ${value}` }));
  });
  const resent = first.slice(1).find(({ fate }) => fate !== 'lost');
  const arrows = resent
    ? [...second.slice(0, 1), { ...resent, label: `${resent.label}\n${broadcastFigureText.value.resent}` }]
    : [...first.slice(0, 1), ...second.slice(0, 1)];
  return drawValues(run, arrows, second[0]?.fate === 'delivered' && figure.heldBack);
}

/** Draws two senders' messages, which go through the leader if there is one. */
export function drawReplicas(run: TracedRun): Figure {
  const cells = listCells(run, run.voters[0] ?? '');
  const messages = run.protocol === 'raft' ? describeOrdering(run, cells) : describeDirectCopies(run);
  const later = cells.length === 2 ? cells[1] : undefined;
  const arrows = messages.map((arrow) =>
    arrow.to === run.voters[0] && later !== undefined && arrow.tone === later.tone
      ? { ...arrow, label: `${later.text}\n${text.value.figure.slower}` }
      : arrow,
  );
  return drawValues(run, arrows, false);
}

/** Draws each replica's value and the order of its deliveries. `topLine` is a line in the first replica's card. */
function drawValues(run: TracedRun, arrows: readonly Arrow[], topLine: string | false): Figure {
  const { order } = broadcastFigureText.value;
  const orders = run.voters.map((node) => listCells(run, node));
  const values = orders.map((cells) => cells.findLast(({ isCommitted }) => isCommitted));
  const isComplete = orders.every((cells) => cells.filter(({ isCommitted }) => isCommitted).length === 2);
  const hasDiverged = (i: number) => isComplete && values[i]?.text !== values[0]?.text;
  const actors = [triangle.top, triangle.left, triangle.right].map((place, i) => ({
    ...run.node(run.voters[i] ?? ''),
    ...place,
    value: values[i]?.text,
    tone: values[i]?.tone,
    isLeader: run.observe(run.voters[i] ?? '')?.role === 'leader',
    details: [
      i === 0 && topLine,
      hasDiverged(i) && ({ text: text.value.figure.diverged, tone: 'fault', isBold: true } as const),
    ],
  }));
  const rows = run.voters.map((node, i) => ({
    ...run.node(node),
    cells: (orders[i] ?? []).map((cell) => ({ ...cell, isMarked: hasDiverged(i) })),
  }));
  return [network({ actors, arrows }), logs({ rows, columns, heading: order, legend: null })];
}

/** Returns a node's deliveries, and then the entries that it has only stored. */
function listCells(run: TracedRun, node: NodeId): readonly LogCell[] {
  const deliveries = run.eventsOf('delivery', node).filter(({ origin }) => run.voters.includes(origin));
  // A node whose tab is reopened reports its deliveries again.
  const tones = new Map(deliveries.map((each) => [formatValue(each), getValueTone(each.preview)]));
  return [
    ...[...tones].map(([value, tone]) => ({ text: value, tone, isCommitted: true })),
    ...run
      .log(node)
      .cells.slice(tones.size)
      .map((cell): LogCell => ({ text: cell.text, tone: cell.tone })),
  ];
}

function describeDirectCopies(run: TracedRun): readonly Arrow[] {
  return run.voters.flatMap((sender) => {
    const broadcast = findBroadcast(run, sender);
    return keepFirst(listCopies(run, broadcast)).map((copy) => ({
      ...copy,
      tone: broadcast.tone,
      label: broadcast.value,
    }));
  });
}

/** Returns each sender's latest request to the leader, and the order that the leader has sent back. */
function describeOrdering(run: TracedRun, log: readonly LogCell[]): readonly Arrow[] {
  const [leader = '', first = '', second = ''] = run.voters;
  // The last message is drawn on its own.
  const start = log.length === columns ? columns - 1 : 0;
  const requests = (start > 0 ? [first] : [first, second]).flatMap((sender) => {
    const index = run
      .eventsOf('entryText', leader)
      .flatMap(({ entries }) => entries)
      .find(([at, , author]) => at > start && author === sender)?.[0];
    const cell = index === undefined ? undefined : log[index - 1];
    const sent = run
      .messages('ClientRequests')
      .filter(({ from, to }) => from === getClientId(sender) && to === leader);
    return keepLatest(sent).map((request) => ({
      ...request,
      from: sender,
      tone: cell?.tone,
      label: request.fate === 'delivered' ? cell?.text : undefined,
    }));
  });
  const appends = run
    .messages('AppendEntries')
    .filter(({ entries, tracked, to }) => entries > 0 && tracked && run.isUp(to));
  const orders = keepLatest(appends).flatMap((append): readonly Arrow[] => {
    const entries = log.slice(start, Number(append.summary['prevLogIndex']) + append.entries);
    const label = entries.map((entry, i) => `${start + i + 1}. ${entry.text}`).join('\n');
    return entries.length === 0 ? [] : [{ ...append, tone: 'plain', label }];
  });
  return [...requests, ...orders];
}
