import type { NodeId } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { disk } from '../../../figure/parts/details.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import type { LogCell } from '../../../figure/parts/logs.js';
import { logs } from '../../../figure/parts/logs.js';
import { type Sequence, sequence } from '../../../figure/parts/sequence.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { describeNode } from '../figure-parts.js';
import { labels } from './text.js';

/** The log indexes of the client's second order and of its retry. */
const [orderIndex, retryIndex] = [2, 3];

/** Draws the first order and where the follower keeps it, and then the follower's crash and the second order. */
export function drawStorage(run: TracedRun): Figure {
  const [leader = '', at = ''] = run.voters;
  const { onDisk, inMemory, pizzas, crashed } = labels.value;
  const hasSecondOrder = run.getCommand(orderIndex) !== undefined;
  return drawSequence(run, [
    describeRequest(run, leader, 1),
    [{ at, ...disk(onDisk(formatVote(run, at))) }],
    [{ at, text: inMemory(pizzas(1)) }],
    run.isUp(at) ? [] : [{ at, text: crashed, tone: 'fault', isBold: true }],
    hasSecondOrder ? describeRequest(run, leader, orderIndex) : [],
    describeExecution(run, leader, orderIndex),
  ]);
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

/** Draws the first leader's restart, and what its state machine does with each entry. */
export function drawReplay(run: TracedRun): Figure {
  const [at = ''] = run.voters;
  if (!run.isUp(at)) return drawRetry(run);
  return drawSequence(run, [
    [{ at, ...disk(labels.value.readsLog) }],
    ...[1, orderIndex, retryIndex].map((index) => describeExecution(run, at, index)),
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
    const row = run.log(node);
    const cells = row.cells.map((cell, i): LogCell => {
      const outcome = getOutcome(run, node, i + 1);
      const tone = outcome === 'repeated' ? 'fault' : cell.tone;
      return { ...cell, text: formatOrder(run, i + 1), tone, isSkipped: outcome === 'skipped' };
    });
    return { ...row, cells };
  });
  return logs({ rows, columns: retryIndex, hasHistory: true, heading: labels.value.log });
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

/** Returns the client's request to a node for the order at `index`, which is its first request or its latest. */
function describeRequest(run: TracedRun, node: NodeId, index: number): readonly Arrow[] {
  const client = run.client(run.voters[2] ?? '').id;
  // The client also retries at the crashed leader, where nothing is delivered.
  const request = run
    .messages('ClientRequests')
    .filter(
      ({ from, to, fate }) =>
        from === client && to === node && (fate === 'delivered' || node !== run.voters[0]),
    )
    .at(index < orderIndex ? 0 : -1);
  if (request === undefined) return [];
  return [{ ...request, tone: findValueTone(run.getCommand(index)), label: formatOrder(run, index) }];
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
