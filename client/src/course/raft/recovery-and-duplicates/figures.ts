import type { NodeId } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { disk } from '../../../figure/parts/details.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import type { LogCell } from '../../../figure/parts/logs.js';
import { logs } from '../../../figure/parts/logs.js';
import { network, triangle } from '../../../figure/parts/network.js';
import { type Sequence, sequence } from '../../../figure/parts/sequence.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { clearCommitsIfCrashed, describeNode } from '../figure-parts.js';
import { labels } from './text.js';

const places = [{ ...triangle.top, x: 0.72 }, triangle.left, triangle.right].map((place) => ({
  ...place,
  card: { width: 146, rowCount: 2 },
}));
const clientPlace = { x: 0.05, y: 0.14 } as const;
/** The log indexes of the client's second order and of its retry. */
const [orderIndex, retryIndex] = [2, 3];

/** Draws what each node has on its disk and in its memory, and the latest order at the first leader. */
export function drawStorage(run: TracedRun): Figure {
  const [leader = '', , client = ''] = run.voters;
  const { memory, pizzas, lost } = labels.value;
  const nodes = places.map((place, i) => {
    const node = run.voters[i] ?? '';
    const [isUp, { size }] = [run.isUp(node), run.getExecutedCommands(node)];
    const details = [disk(formatVote(run, node)), memory(isUp ? pizzas(size) : lost)];
    return { ...describeNode(run, node), ...place, value: undefined, details };
  });
  const state = run.observe(leader);
  if (state?.role !== 'leader' || !run.isUp(leader)) return [network({ actors: nodes }), drawLogs(run)];
  const arrows = describeRequest(run, leader, state.lastIndex);
  return [network({ actors: [...nodes, { ...run.client(client), ...clientPlace }], arrows }), drawLogs(run)];
}

/** Draws the follower's restart, and both copies of the message with the entry that it missed. */
export function drawRecovery(run: TracedRun): Figure {
  const [leader = '', at = ''] = run.voters;
  const text = labels.value;
  const restart = run.eventsOf('started', at).findLast(({ recovered }) => recovered);
  const copies = run
    .eventsOf('delivered', at)
    .filter(
      ({ incarnation, info }) =>
        incarnation === restart?.incarnation && info.kind === 'AppendEntries' && info.entries > 0,
    );
  const label = `Append ${formatOrder(run, orderIndex)}`;
  const rows = copies.slice(0, 2).flatMap(({ message: id }, i): Sequence['rows'] => [
    [
      {
        id,
        from: leader,
        to: at,
        fate: 'delivered',
        tone: findValueTone(run.getCommand(orderIndex)),
        label: i === 0 ? label : text.copy(label),
      },
    ],
    [i === 0 ? { at, ...disk(text.stores(orderIndex)) } : { at, text: text.alreadyStored, isBold: true }],
  ]);
  const read = restart === undefined ? [] : [{ at, ...disk(text.reads(formatVote(run, at))) }];
  return drawSequence(run, [read, ...rows]);
}

/** Draws the order whose reply is never sent, and then its retry. */
export function drawRetry(run: TracedRun): Figure {
  const [leader = '', successor = ''] = run.voters;
  const replies = run.messages('ClientResponses').filter(({ answer }) => answer === 'yes');
  const describeReply = (node: NodeId): readonly Arrow[] =>
    replies
      .filter(({ from }) => from === node)
      .slice(-1)
      .map((reply) => ({ ...reply, tone: 'plain', label: 'OK' }));
  return drawSequence(run, [
    describeRequest(run, leader, orderIndex),
    describeExecution(run, leader, orderIndex),
    describeReply(leader),
    describeRequest(run, successor, orderIndex),
    describeExecution(run, successor, retryIndex),
    describeReply(successor),
  ]);
}

function drawSequence(run: TracedRun, rows: Sequence['rows']): Figure {
  const nodes = run.voters.map((node): Actor => {
    const executed = run.getExecutedCommands(node);
    const tone = executed.has(retryIndex) ? 'fault' : 'plain';
    return { ...describeNode(run, node), details: [{ text: labels.value.pizzas(executed.size), tone }] };
  });
  return [
    sequence({ actors: [run.client(run.voters[2] ?? ''), ...nodes], rows, rowCount: 6 }),
    drawLogs(run),
  ];
}

function drawLogs(run: TracedRun): Panel {
  const rows = run.voters.map((node) => {
    const row = clearCommitsIfCrashed(run.log(node));
    const cells = row.cells.map((cell, i): LogCell => {
      const outcome = getOutcome(run, node, i + 1);
      const tone = outcome === 'repeated' ? 'fault' : cell.tone;
      return { ...cell, text: formatOrder(run, i + 1), tone, isSkipped: outcome === 'skipped' };
    });
    return { ...row, cells };
  });
  return logs({ rows, columns: retryIndex, hasHistory: true, legend: null, heading: labels.value.log });
}

/** Returns what a node's state machine did with an entry, or undefined if it has not reached that entry. */
function getOutcome(
  run: TracedRun,
  node: NodeId,
  index: number,
): 'executed' | 'skipped' | 'repeated' | undefined {
  if (index > (run.observe(node)?.appliedIndex ?? 0)) return undefined;
  if (index < retryIndex) return 'executed';
  return run.getExecutedCommands(node).has(index) ? 'repeated' : 'skipped';
}

function describeExecution(run: TracedRun, at: NodeId, index: number): readonly LocalEvent[] {
  const outcome = getOutcome(run, at, index);
  if (outcome === undefined) return [];
  const text = labels.value[outcome](formatSerial(run, index));
  return [{ at, text, tone: outcome === 'repeated' ? 'fault' : 'plain', isBold: index === retryIndex }];
}

/** Returns the client's latest request to a node, labelled with the order at `index`. */
function describeRequest(run: TracedRun, node: NodeId, index: number): readonly Arrow[] {
  const client = run.client(run.voters[2] ?? '').id;
  // The client also retries at the crashed leader, where nothing is delivered.
  return run
    .messages('ClientRequests')
    .filter(
      ({ from, to, fate }) =>
        from === client && to === node && (fate === 'delivered' || node !== run.voters[0]),
    )
    .slice(-1)
    .map((request) => ({
      ...request,
      tone: findValueTone(run.getCommand(index)),
      label: formatOrder(run, index),
    }));
}

function formatOrder(run: TracedRun, index: number): string {
  return `${formatSerial(run, index)} ${run.getCommand(index) ?? '…'}`;
}

/** Returns the serial number of the request in a log entry. The trace names a request `session/serial`. */
function formatSerial(run: TracedRun, index: number): string {
  const entry = run
    .eventsOf('entryText')
    .flatMap(({ entries }) => entries)
    .find(([at]) => at === index);
  return entry === undefined ? '' : `#${Number(entry[4].split('/').at(-1))}`;
}

function formatVote(run: TracedRun, node: NodeId): string {
  const state = run.observe(node);
  const vote = state?.detail['votedFor'];
  return labels.value.vote(state?.epoch ?? 0, typeof vote === 'string' ? run.nameOf(vote) : '–');
}
