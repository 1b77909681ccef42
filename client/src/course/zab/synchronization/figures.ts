import type { NodeId } from '@quorate/protocols/core';
import type { Figure, Panel } from '../../../figure/figure.js';
import { disk } from '../../../figure/parts/details.js';
import { logs } from '../../../figure/parts/logs.js';
import type { Row, Sequence } from '../../../figure/parts/sequence.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { findValueTone } from '../../../figure/value-tone.js';
import {
  countAcks,
  describeClientExchange,
  describeHistory,
  describeMessages,
  describeWrites,
  drawExchange,
  drawHistories,
  labelMessages,
  listNodes,
  listTransactions,
  showAsReady,
  type Transaction,
} from '../figure-parts.js';
import { text } from './text.js';

export function drawDivergence(run: TracedRun): Figure {
  const [former] = getLanes(run);
  return drawRows(
    run,
    listTransactions(run)
      .slice(0, 2)
      .flatMap((each) => describeBroadcast(run, former, each)),
  );
}

/** Draws the synchronization of whichever survivor has lost the election. */
export function drawElection(run: TracedRun): Figure {
  const [former, ahead, behind] = getLanes(run);
  const leader = run.notes('prospective-leader-elected').find(({ node }) => node !== former)?.node;
  if (leader === undefined) return drawDivergence(run);
  return drawRows(run, [
    [{ at: leader, text: text.value.figure.elected[leader === ahead ? 'byHistory' : 'byId'] }],
    ...describeRepair(run, leader, leader === ahead ? behind : ahead),
  ]);
}

/** Draws the end of synchronization, and the first transaction of the new epoch. */
export function drawNewLeader(run: TracedRun): Figure {
  const [, leader, behind] = getLanes(run);
  const announcements = listSent(run, leader, behind, 'NewLeader');
  const replies = listSent(run, behind, leader, 'Ack').filter(({ summary }) => summary['follows']);
  const acks = labelMessages(replies, () => 'ACK');
  const count = acks.length === 0 ? [] : [{ ...countAcks(run, acks), at: leader }];
  return drawRows(run, [
    { rows: [labelMessages(announcements, ({ epoch }) => `NEWLEADER ${epoch}`), acks, count] },
    ...listTransactions(run)
      .slice(2, 3)
      .flatMap((each) => describeBroadcast(run, leader, each)),
  ]);
}

export function drawRejoin(run: TracedRun): Figure {
  return drawRows(run, describeRejoin(run));
}

/** Draws the former leader's return with only its own history, because the other histories show the answer. */
export function drawQuestion(run: TracedRun): Figure {
  const lanes = getLanes(run);
  const [former, leader] = lanes;
  const transactions = listTransactions(run).slice(0, 3);
  const [, older, newer] = transactions;
  const describeProposal = (at: NodeId, transaction: Transaction | undefined): Row => {
    if (transaction === undefined) return [];
    const { zxid, command } = transaction;
    return [{ at, text: text.value.figure.proposed(`${zxid} ${command}`), tone: findValueTone(command) }];
  };
  const history = logs({
    heading: 'zxid',
    columns: transactions.map(({ zxid }) => zxid),
    rows: [
      describeHistory(run, former, transactions),
      {
        name: text.value.figure.afterwards,
        cells: transactions.map(() => ({ text: '?', tone: 'muted', isUnknown: true })),
      },
    ],
    legend: null,
  });
  const rows = [describeProposal(former, older), describeProposal(leader, newer), ...describeRejoin(run)];
  return drawExchange(run, lanes, rows, { ...history, minSize: drawAllHistories(run).minSize });
}

function describeRejoin(run: TracedRun): Sequence['rows'] {
  const [former, leader] = getLanes(run);
  return [
    run.isUp(former) ? [{ at: former, text: text.value.figure.restarted }] : [],
    labelMessages(listSent(run, leader, former, 'LeaderInfo'), ({ epoch }) => `NEWEPOCH ${epoch}`),
    ...describeRepair(run, leader, former),
  ];
}

function getLanes(run: TracedRun): readonly [former: NodeId, ahead: NodeId, behind: NodeId] {
  const [former = '', behind = '', ahead = ''] = listNodes(run);
  return [former, ahead, behind];
}

function listSent(
  run: TracedRun,
  from: NodeId,
  to: NodeId,
  ...kinds: readonly string[]
): readonly TracedMessage[] {
  return run.messages(...kinds).filter((message) => message.from === from && message.to === to);
}

function describeBroadcast(run: TracedRun, leader: NodeId, transaction: Transaction): readonly Row[] {
  const { request, reply } = describeClientExchange(run, leader, transaction);
  // A crash discards the held proposals. They keep their appearance, so that the figure stays the same.
  const proposals = describeMessages(run, 'Propose', transaction).map((arrow) =>
    arrow.fate === 'unsent' ? { ...arrow, fate: 'held' as const } : arrow,
  );
  const acks = describeMessages(run, 'Ack', transaction);
  const commits = describeMessages(run, 'Commit', transaction).filter(({ to }) =>
    acks.some(({ from }) => from === to),
  );
  return [request, proposals, acks, [...reply, ...commits]];
}

function describeReport(reports: readonly TracedMessage[]): Row {
  return labelMessages(reports, ({ summary }) => text.value.figure.report(`${summary['last']}`)).map(
    showAsReady,
  );
}

/** Returns a follower's report, the leader's DIFF or TRUNC, and the transactions that follow it. */
function describeRepair(run: TracedRun, leader: NodeId, follower: NodeId): Sequence['rows'] {
  const labels = text.value.figure;
  const transactions = listTransactions(run);
  const findByZxid = (zxid: unknown) => transactions.filter((each) => each.zxid === zxid);
  const repairs = listSent(run, leader, follower, 'Diff', 'Trunc').slice(0, 1);
  const proposals = listSent(run, leader, follower, 'Propose');
  const sent = findByZxid(proposals[0]?.summary['zxid']);
  const deleted = findByZxid(run.notes('history-truncated', follower)[0]?.data['last']);
  return [
    describeReport(listSent(run, follower, leader, 'AckEpoch')),
    {
      rows: [
        repairs.flatMap(({ kind, summary }) =>
          kind === 'Trunc' ? { at: leader, text: labels.lacks(`${summary['of']}`) } : [],
        ),
        labelMessages(repairs, ({ kind, summary }) =>
          kind === 'Diff' ? 'DIFF' : `TRUNC ${summary['keep']}`,
        ),
        deleted.map(({ command }) => ({ ...disk(command, 'fault'), isStruck: true, at: follower })),
      ],
    },
    sent.flatMap(({ zxid, command }) => labelMessages(proposals, () => `${zxid} ${command}`, command)),
    describeWrites(run, sent, [follower]),
  ];
}

function drawRows(run: TracedRun, rows: Sequence['rows']): Figure {
  return drawExchange(run, getLanes(run), rows, drawAllHistories(run));
}

function drawAllHistories(run: TracedRun): Panel {
  return drawHistories(run, getLanes(run), 3, { hasLegend: true });
}
