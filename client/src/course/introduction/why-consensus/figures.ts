import { majority, type NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { countInWords } from '../../../figure/parts/details.js';
import { type LogCell, logs } from '../../../figure/parts/logs.js';
import { type Network, network } from '../../../figure/parts/network.js';
import { keepFirst, keepLatest } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone, getValueTone } from '../../../figure/value-tone.js';
import { redact } from '../../../ui/redaction/redact.js';
import { exampleValues } from '../../../ui/text/example-values.js';
import { type Delays, text } from './text.js';

/** The number of writes in each of the lesson's two runs. */
export const writeCount = 3;

const places = {
  clientA: { x: 0.08, y: 0.06 },
  clientB: { x: 0.92, y: 0.06 },
  left: { x: 0.12, y: 0.94 },
  right: { x: 0.88, y: 0.94 },
  middle: { x: 0.5, y: 0.42, card: { width: 120, rowCount: 2 } },
} as const;

/** Draws two clients that send their writes straight to two replicas. */
export function drawDirectWrites(run: TracedRun): Figure {
  const [clientA = '', left = '', right = '', clientB = ''] = run.voters;
  const labels = text.value.figure;
  const listWrites = (node: NodeId): readonly LogCell[] =>
    run
      .eventsOf('delivery', node)
      .filter(({ origin }) => origin === clientA || origin === clientB)
      .map(({ preview }) => ({
        text: redact(preview),
        tone: getValueTone(redact(preview)),
        isCommitted: true,
      }));
  const replicas = [left, right];
  const arrows = keepLatest(run.messages('Broadcast').filter(({ to }) => replicas.includes(to))).map(
    (message) => {
      const write = run
        .eventsOf('delivery', message.from)
        .find(({ origin, sequence }) => origin === message.from && sequence === message.summary['sequence']);
      const value = redact(write?.preview ?? '');
      return { ...message, tone: findValueTone(value), label: labels.write(value) };
    },
  );
  const [leftEnd, rightEnd] = replicas.map((node) => listWrites(node)[writeCount - 1]);
  const hasDiverged = leftEnd && rightEnd && leftEnd.text !== rightEnd.text;
  const describe = (node: NodeId): Actor => ({
    ...describeReplica(run, node, listWrites(node)),
    details: [hasDiverged ? { text: labels.differs, tone: 'fault', isBold: true } : labels.replica],
  });
  const card = { width: 104, rowCount: 2 };
  const actors = [
    { id: clientA, name: labels.client('A'), isClient: true, ...places.clientA },
    { id: clientB, name: labels.client('B'), isClient: true, ...places.clientB },
    { ...describe(left), ...places.left, card },
    { ...describe(right), ...places.right, card },
  ];
  const regions = hasDiverged ? [{ ids: replicas, label: '', tone: 'fault' as const }] : [];
  return drawPanels(run, { actors, arrows, regions }, replicas, listWrites);
}

/** Draws both writes on their way through the leader, and the other replicas' replies. */
export function drawAgreedWrites(run: TracedRun): Figure {
  const order = run.log(run.voters[0] ?? '').cells.map((cell) => cell.text);
  const appends = keepLatest(run.messages('AppendEntries').filter(({ entries }) => entries > 0));
  const replies = run
    .messages('AppendEntriesResponse')
    .filter(({ summary }) => summary['matchIndex'] === writeCount - 1);
  return drawConsensus(run, [
    ...run.voters.slice(0, 2).flatMap((node, i) => describeWrite(run, node, i + 1).slice(0, 1)),
    ...appends.map((append) => ({ ...append, label: order.join(' → ') })),
    ...keepFirst(replies).map((reply) => ({ ...reply, label: text.value.figure.reply })),
  ]);
}

/** Draws the experiment's two writes on their way through the leader, and marks the delayed messages. */
export function drawDelayedConsensus(run: TracedRun, delays: Delays): Figure {
  const [leader = '', left = '', right = ''] = run.voters;
  const labels = text.value.figure;
  const { tea, soup } = exampleValues.value;
  const describeRequest = (client: NodeId, value: string, isLate: boolean) =>
    keepFirst(
      run
        .messages('ClientRequests')
        .filter(({ from, to }) => from === run.client(client).id && to === leader),
    ).map((request) => ({
      ...request,
      tone: findValueTone(value),
      label: isLate ? labels.late(labels.write(value)) : labels.write(value),
    }));
  const appends = run.log(leader).cells.flatMap(({ text: value = '', tone }, i) => {
    const copies = run
      .messages('AppendEntries')
      .filter(({ entries, summary }) => i > 0 && entries > 0 && summary['prevLogIndex'] === i);
    return keepFirst(copies).map((copy) => {
      const isLate = delays === 'crossing' && copy.to === (value === tea ? right : left);
      return { ...copy, tone, label: isLate ? labels.late(value) : value };
    });
  });
  return drawConsensus(
    run,
    [...describeRequest(left, tea, delays === 'clientA'), ...describeRequest(right, soup, false), ...appends],
    [],
    [left, right],
  );
}

/** Draws the last write, and the replies that the leader has received. */
export function drawLastWrite(run: TracedRun): Figure {
  const [leader = '', ...others] = run.voters;
  const labels = text.value.figure;
  const entry = run.log(leader).cells[writeCount - 1];
  if (entry === undefined) return drawConsensus(run, []);
  const appends = run
    .messages('AppendEntries')
    .filter(({ entries, summary }) => entries > 0 && summary['prevLogIndex'] === writeCount - 1);
  const replies = keepFirst(
    run.messages('AppendEntriesResponse').filter(({ summary }) => summary['matchIndex'] === writeCount),
  );
  const silent = others.filter(
    (node) => !replies.some(({ from, fate }) => from === node && fate === 'delivered'),
  );
  const { length } = run.voters;
  return drawConsensus(
    run,
    [
      ...describeWrite(run, leader, writeCount),
      ...keepFirst(appends).map((append) => ({
        ...append,
        tone: entry.tone,
        ...(run.isUp(append.to) ? { label: entry.text } : { fate: 'lost' as const }),
      })),
      ...replies.map((reply) => ({ ...reply, label: labels.reply })),
    ],
    [
      ...silent.map((node) => ({ text: labels.noReply(run.nameOf(node)), isBold: true })),
      countInWords('copies', length - silent.length, majority(length)),
    ],
  );
}

function describeWrite(run: TracedRun, client: NodeId, index: number): readonly Arrow[] {
  const entry = run.log(run.voters[0] ?? '').cells[index - 1];
  const request = { label: text.value.figure.write(entry?.text ?? ''), tone: entry?.tone };
  return run
    .getClientExchange(client)
    .map((message, i) => (i === 0 ? { ...message, ...request } : { ...message, label: 'OK', tone: 'plain' }));
}

function describeReplica(run: TracedRun, node: NodeId, writes: readonly LogCell[]): Actor {
  const last = writes.findLast(({ isCommitted }) => isCommitted);
  return { ...run.node(node), value: last?.text, tone: last?.tone };
}

function drawConsensus(
  run: TracedRun,
  arrows: readonly Arrow[],
  details: Actor['details'] = [],
  [clientA = '', clientB = '']: readonly NodeId[] = run.voters,
): Figure {
  const [leader = '', left = '', right = ''] = run.voters;
  const { client } = text.value.figure;
  const describe = (node: NodeId) => describeReplica(run, node, run.log(node).cells);
  const actors = [
    { ...run.client(clientA, client('A')), ...places.clientA },
    { ...run.client(clientB, client('B')), ...places.clientB },
    { ...describe(left), ...places.left },
    { ...describe(right), ...places.right },
    { ...describe(leader), ...places.middle, details },
  ];
  return drawPanels(run, { actors, arrows }, [left, right, leader], (node) => run.log(node).cells);
}

function drawPanels(
  run: TracedRun,
  spec: Network,
  replicas: readonly NodeId[],
  listWrites: (node: NodeId) => readonly LogCell[],
): Figure {
  const rows = replicas.map((node) => ({ ...run.node(node), cells: listWrites(node) }));
  const table = logs({ rows, columns: writeCount, heading: text.value.figure.order, legend: null });
  // The table reserves the third replica's row, so that the network does not move.
  return [
    network({ ...spec, card: { width: 104, rowCount: 1 }, minSize: { width: 324, height: 270 } }),
    { ...table, minSize: { ...table.minSize, height: 84 } },
  ];
}
