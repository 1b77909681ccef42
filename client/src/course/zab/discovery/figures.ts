import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import { disk } from '../../../figure/parts/details.js';
import type { Row, Sequence } from '../../../figure/parts/sequence.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { zabFigureText } from '../../text.js';
import {
  countAcks,
  describeClientExchange,
  describeMessages,
  describeWrites,
  drawExchange,
  drawHistories,
  labelMessages,
  listNodes,
  listTransactions,
  showAsReady,
} from '../figure-parts.js';
import { text } from './text.js';

/** Draws the old leader's proposal, and any discovery that has overtaken it. */
export function drawProposal(run: TracedRun): Figure {
  const [{ former, elected, follower }, [, late]] = [getRoles(run), listTransactions(run)];
  if (late === undefined) return drawRows(run, []);
  const { request, reply } = describeClientExchange(run, former, late);
  const [proposals, acks] = [describeMessages(run, 'Propose', late), describeMessages(run, 'Ack', late)];
  const outcomes = proposals.flatMap(({ to, fate }): Row => {
    const state = run.observe(to);
    const writes = describeWrites(run, [late], [to]);
    if (fate !== 'delivered' || state === undefined) return [];
    if (writes.length > 0 || state.lastIndex >= late.index) return markAsFault(writes);
    // Switching the rule off affects only followers.
    if (to === elected && describeWrites(run, [late], [follower]).length > 0)
      return [{ at: to, text: text.value.figure.notFollower }];
    return [{ at: to, text: text.value.figure.rejected(late.epoch, state.epoch), isBold: true }];
  });
  const newEpoch = describeNewEpoch(run);
  const isOvertaken = newEpoch.length > 0;
  const label = `PROPOSAL ${late.zxid} ${late.command}`;
  const isArrived = outcomes.length > 0;
  const truncations = run.messages('Trunc').filter(({ from, to }) => from === elected && to === follower);
  return drawRows(run, [
    request,
    isOvertaken
      ? [
          {
            at: former,
            text: text.value.figure.delayed,
            tone: proposals[0]?.tone ?? 'muted',
            paint: 'dashed',
          },
          ...newEpoch,
        ]
      : [],
    describePromises(run),
    {
      rows: [proposals.map((arrow) => ({ ...(isOvertaken ? showAsReady(arrow) : arrow), label })), outcomes],
    },
    acks,
    isArrived ? [{ ...countAcks(run, acks), at: former }] : [],
    markAsFault(reply),
    markAsFault(labelMessages(truncations, () => text.value.figure.truncate(late.command))),
  ]);
}

/** Draws discovery, from the election to the comparison of the two histories. */
export function drawDiscovery(run: TracedRun): Figure {
  const { former, elected, follower } = getRoles(run);
  const labels = { ...zabFigureText.value, ...text.value.figure };
  const listReceived = (kind: string) =>
    run.messages(kind).filter(({ to, fate }) => to === elected && fate !== 'held');
  const reports = listReceived('AckEpoch');
  const report = reports.find(({ fate }) => fate === 'delivered')?.summary;
  const own = run.history(elected).find(({ role }) => role === 'prospective-leader')?.detail;
  const [reporter, leader] = [run.nameOf(follower), run.nameOf(elected)];
  const comparisons =
    own && report
      ? [
          labels.synchronizedEpochs(`${report['currentEpoch']}`, `${own['currentEpoch']}`),
          labels.lastZxids(`${reporter} ${report['last']}`, `${leader} ${own['lastZxid']}`),
          labels.adopted(leader),
        ]
      : [];
  return drawRows(run, [
    [
      ...(run.isCut(former, elected) ? [{ at: former, text: labels.isolated, tone: 'fault' as const }] : []),
      ...(own === undefined ? [] : [{ at: elected, text: labels.elected }]),
    ],
    labelMessages(listReceived('FollowerInfo'), ({ epoch }) => `CEPOCH ${epoch}`),
    describeNewEpoch(run),
    describePromises(run),
    {
      rows: [
        labelMessages(reports, ({ summary }) => `ACK-E zxid ${summary['last']}`),
        ...comparisons.map((comparison) => [{ at: elected, text: comparison }]),
      ],
    },
  ]);
}

function getRoles(run: TracedRun): Record<'former' | 'elected' | 'follower', NodeId> {
  const [former = '', elected = '', follower = ''] = listNodes(run);
  return { former, elected, follower };
}

function describeNewEpoch(run: TracedRun): Row {
  const { elected } = getRoles(run);
  const messages = run.messages('LeaderInfo').filter(({ from }) => from === elected);
  return labelMessages(messages, ({ epoch }) => `NEWEPOCH ${epoch}`);
}

function describePromises(run: TracedRun): Row {
  const { elected } = getRoles(run);
  return run.notes('epoch-promised').flatMap(({ node, data }) => {
    const epoch = Number(data['term']);
    return data['to'] === elected ? { ...disk(zabFigureText.value.accepted(epoch)), at: node } : [];
  });
}

function markAsFault(row: Row): Row {
  return row.map((item) => ({ ...item, tone: 'fault' }));
}

function drawRows(run: TracedRun, rows: Sequence['rows']): Figure {
  const { former, elected, follower } = getRoles(run);
  const nodes = [former, follower, elected];
  return drawExchange(run, nodes, rows, drawHistories(run, nodes, 2));
}
