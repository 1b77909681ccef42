import type { NodeId } from '@quorate/protocols/core';
import { getPutCommandPath } from '../../../cluster/state/narration/command-entry.js';
import type { Figure, Panel } from '../../../figure/figure.js';
import { drawCard } from '../../../figure/parts/card.js';
import { disk } from '../../../figure/parts/details.js';
import { network } from '../../../figure/parts/network.js';
import type { Row, Sequence } from '../../../figure/parts/sequence.js';
import { type Box, drawBox, drawPath, drawText, type Shape, truncate } from '../../../figure/shapes.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import { redact } from '../../../ui/redaction/redact.js';
import {
  countAcks,
  describeClientExchange,
  describeMessages,
  describeNode,
  describeWrites,
  drawExchange,
  drawHistories,
  hasStored,
  listNodes,
  listTransactions,
  showAsReady,
  type Transaction,
} from '../figure-parts.js';

const transactionCount = 3;

export function drawFirstWrite(run: TracedRun): Figure {
  const [[leader = ''], [first]] = [listNodes(run), listTransactions(run)];
  if (first === undefined) return drawRows(run, []);
  const { request, reply } = describeClientExchange(run, leader, first);
  return drawRows(run, [
    request,
    describeMessages(run, 'Propose', first),
    { rows: [describeWrites(run, [first]), describeMessages(run, 'Ack', first)] },
    describeMessages(run, 'Commit', first),
    reply,
  ]);
}

export function drawTrees(run: TracedRun): Figure {
  const nodes = listNodes(run);
  return [znodeTrees(run, nodes), drawHistories(run, nodes, transactionCount)];
}

/** Draws the two transactions that the leader proposes while one link is slow. */
export function drawPipeline(run: TracedRun): Figure {
  const [leader = ''] = listNodes(run);
  const transactions = listTransactions(run).slice(1, transactionCount);
  const getExchange = (transaction: Transaction) => describeClientExchange(run, leader, transaction);
  const acks = transactions.map((each) => describeMessages(run, 'Ack', each).map(showAsReady));
  const received = acks.findLast((row) => row.some(({ fate }) => fate === 'delivered'));
  return drawRows(run, [
    ...transactions.map((each) => [...getExchange(each).request, ...describeMessages(run, 'Propose', each)]),
    describeWrites(run, transactions),
    ...acks,
    { rows: received === undefined ? [] : [[{ ...countAcks(run, received), at: leader }]] },
    ...transactions.map((each) => [...getExchange(each).reply, ...describeMessages(run, 'Commit', each)]),
  ]);
}

/** Draws the delayed messages, numbered in the order in which the slow follower receives them. */
export function drawCatchUp(run: TracedRun): Figure {
  const [, , slow = ''] = listNodes(run);
  const transactions = listTransactions(run).slice(1, transactionCount);
  const rows = (['Propose', 'Commit'] as const)
    .flatMap((kind) => transactions.flatMap((each) => describeMessages(run, kind, each)))
    .filter(({ to }) => to === slow)
    .map((arrow, i): Row => [{ ...arrow, label: `${i + 1}. ${arrow.label}` }]);
  const writes = describeWrites(run, transactions, [slow]);
  return drawRows(run, [{ label: 'FIFO', rows: rows.toSpliced(transactions.length, 0, writes) }]);
}

/** Draws a leader with the ACK that each follower has sent, or else the proposal that it awaits. */
export function drawQuorum(run: TracedRun): Figure {
  const [leader = '', ...followers] = listNodes(run);
  const transactions = listTransactions(run);
  const listMessages = (kind: 'Propose' | 'Ack') =>
    transactions.flatMap((each) => describeMessages(run, kind, each));
  const listStored = (node: string) =>
    transactions.map((each) => hasStored(run, node, each) && disk(each.command));
  const acks = listMessages('Ack');
  const details = [...listStored(leader), transactions.length > 0 && countAcks(run, acks)];
  const actors = [
    { ...run.client(''), x: 0.06, y: 0.15 },
    { ...describeNode(run, leader), details, x: 0.6, y: 0.15, card: { width: 156, rowCount: 2 } },
    ...followers.map((node, i) => ({
      ...describeNode(run, node),
      details: listStored(node),
      x: (i + 0.5) / followers.length,
      y: 0.85,
    })),
  ];
  const arrows = [
    ...transactions.flatMap((each) => Object.values(describeClientExchange(run, leader, each)).flat()),
    ...acks.map((ack) => ({ ...ack, label: 'ACK' })),
    ...listMessages('Propose')
      .filter(({ to }) => acks.every(({ from }) => from !== to))
      .map((proposal) => ({ ...proposal, label: 'PROPOSAL' })),
  ];
  return [network({ actors, arrows, card: { width: 84, rowCount: 1 } })];
}

function drawRows(run: TracedRun, rows: Sequence['rows']): Figure {
  const nodes = listNodes(run);
  return drawExchange(run, nodes, rows, drawHistories(run, nodes, transactionCount));
}

const leafHeight = 46;
const maxLeaves = 3;

/** Returns a panel with the tree of znodes that each node's applied transactions have built. */
function znodeTrees(run: TracedRun, nodes: readonly NodeId[]): Panel {
  const entries = run.eventsOf('entryText').flatMap((event) => event.entries);
  const leaves = listTransactions(run)
    .slice(0, maxLeaves)
    .map((transaction) => {
      const path = getPutCommandPath(entries.find(([index]) => index === transaction.index)?.[3] ?? '');
      const [parent = '', name = ''] = redact(path ?? '').split('/');
      return { ...transaction, parent, name };
    });
  const drawTree = (node: NodeId, x: number, top: number): readonly Shape[] => {
    const applied = leaves.slice(0, run.observe(node)?.appliedIndex ?? 0);
    return [
      ...drawCard(
        describeNode(run, node),
        { x: x - 50, y: top + 8, width: 100, height: 62 + maxLeaves * leafHeight },
        { rowCount: 1, lines: [] },
      ),
      drawText(`/${applied[0]?.parent ?? ''}`, { x: x - 41, y: top + 46 }, { align: 'start' }),
      ...applied.flatMap(({ name, command }, i) => {
        const y = top + 84 + i * leafHeight;
        return [
          drawPath(`M${x - 34} ${top + 57}V${y}h12`, 'line', 'muted'),
          drawBox({ x: x - 22, y: y - 19, width: 64, height: 38 }, 'outline', findValueTone(command)),
          drawText(truncate(name, 60), { x: x + 10, y: y - 8 }),
          drawText(
            truncate(command, 60),
            { x: x + 10, y: y + 8 },
            { tone: findValueTone(command), isBold: true },
          ),
        ];
      }),
    ];
  };
  const draw = ({ x, y, width }: Box) =>
    nodes.flatMap((node, i) => drawTree(node, x + ((i + 0.5) * width) / nodes.length, y));
  return { minSize: { width: 320, height: 230 }, draw };
}
