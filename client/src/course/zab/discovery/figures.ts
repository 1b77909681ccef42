import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { type Detail, disk } from '../../../figure/parts/details.js';
import type { LocalEvent } from '../../../figure/parts/lanes.js';
import { network } from '../../../figure/parts/network.js';
import type { Row, Sequence } from '../../../figure/parts/sequence.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { zabFigureText } from '../../text.js';
import {
  countAcks,
  describeClientExchange,
  describeMessages,
  describeNode,
  drawExchange,
  drawHistories,
  hasStored,
  labelMessages,
  listNodes,
  listTransactions,
  showAsReady,
} from '../figure-parts.js';
import { text } from './text.js';

export function drawDelay(run: TracedRun): Figure {
  const [, late] = listTransactions(run);
  const request = late === undefined ? [] : describeClientExchange(run, getRoles(run).former, late).request;
  return drawNodes(run, [...request, ...describeProposals(run)]);
}

export function drawElection(run: TracedRun): Figure {
  const { elected, follower } = getRoles(run);
  const votes = run.messages('Notification').filter(({ from, to }) => from === follower && to === elected);
  const label = text.value.figure.vote(run.nameOf(elected));
  return drawNodes(
    run,
    labelMessages(isProspectiveLeader(run, elected) ? votes.slice(-1) : [], () => label),
  );
}

export function drawNewEpoch(run: TracedRun): Figure {
  const labels = text.value.figure;
  const arrows = [
    ...labelMessages(listReceived(run, 'FollowerInfo'), ({ epoch }) => `${labels.lastEpoch(epoch)}\nCEPOCH`),
    ...labelMessages(listNewEpochs(run), ({ epoch }) => `${labels.newEpoch(epoch)}\nNEWEPOCH`),
  ];
  return drawNodes(run, arrows);
}

/** Draws the follower's report of its history, and the prospective leader's choice. */
export function drawReport(run: TracedRun): Figure {
  const { elected } = getRoles(run);
  const labels = text.value.figure;
  const reports = listReceived(run, 'AckEpoch');
  const isCompared = reports.some(({ fate }) => fate === 'delivered');
  return drawNodes(
    run,
    labelMessages(reports, () => `${labels.emptyHistory}\nACK-E`),
    (node) => [
      describeEpoch(run, node),
      node === elected && isCompared && { text: labels.adopted, tone: 'plain', isBold: true },
    ],
  );
}

/** Omits the epochs, because the learner must work out that they decide. */
export function drawQuestion(run: TracedRun): Figure {
  const { former } = getRoles(run);
  const [, late] = listTransactions(run);
  const question = late && {
    text: text.value.figure.stores(late.command),
    tone: 'plain' as const,
    isBold: true,
  };
  return drawNodes(run, describeProposals(run).map(showAsReady), (node) => [node !== former && question]);
}

export function drawRejection(run: TracedRun): Figure {
  const { former } = getRoles(run);
  const [, late] = listTransactions(run);
  const outcomes = describeOutcomes(run);
  const count = late && outcomes.length > 0 && countAcks(run, describeMessages(run, 'Ack', late));
  return drawNodes(run, describeProposals(run).map(showAsReady), (node) => [
    describeEpoch(run, node),
    node === former ? count : outcomes.find(({ at }) => at === node),
  ]);
}

/** Draws the old leader's proposal, the discovery that has overtaken it, and the consequences. */
export function drawTrial(run: TracedRun): Figure {
  const [{ former, elected, follower }, [, late]] = [getRoles(run), listTransactions(run)];
  if (late === undefined) return drawRows(run, []);
  const { request, reply } = describeClientExchange(run, former, late);
  const [acks, outcomes] = [describeMessages(run, 'Ack', late), describeOutcomes(run)];
  const truncations = run.messages('Trunc').filter(({ from, to }) => from === elected && to === follower);
  return drawRows(run, [
    request,
    [
      { at: former, text: text.value.figure.delayed, tone: getValueTone(late.command), paint: 'dashed' },
      ...labelMessages(listNewEpochs(run), ({ epoch }) => `NEWEPOCH ${epoch}`),
    ],
    describePromises(run),
    { rows: [describeProposals(run).map(showAsReady), outcomes] },
    acks,
    outcomes.length > 0 ? [{ ...countAcks(run, acks), at: former }] : [],
    markAsFault(reply),
    markAsFault(labelMessages(truncations, () => text.value.figure.truncate(late.command))),
  ]);
}

/** Draws the old leader and its client on the left, and the other two nodes on the right. */
function drawNodes(
  run: TracedRun,
  arrows: readonly Arrow[],
  getDetails = (node: NodeId): NonNullable<Actor['details']> => [describeEpoch(run, node)],
): Figure {
  const { former, elected, follower } = getRoles(run);
  const describe = (node: NodeId): Actor => ({
    ...describeNode(run, node),
    details: [isProspectiveLeader(run, node) && text.value.figure.prospectiveLeader, ...getDetails(node)],
  });
  const actors = [
    { ...describe(former), x: 0, y: 0, card: { width: 124, rowCount: 2 } },
    { ...run.client(''), x: 0.16, y: 0.9 },
    { ...describe(elected), x: 0.72, y: 0, card: { width: 146, rowCount: 3 } },
    { ...describe(follower), x: 0.72, y: 1, card: { width: 146, rowCount: 2 } },
  ];
  return [
    network({
      actors,
      arrows,
      partitionAt: run.isCut(former, elected) ? 0.38 : undefined,
      minSize: { width: 360, height: 260 },
    }),
    drawHistories(run, [former, follower, elected], 2),
  ];
}

function isProspectiveLeader(run: TracedRun, node: NodeId): boolean {
  return run.observe(node)?.role === 'prospective-leader';
}

/** Returns the last epoch that a node has accepted, with a disk if it is the new one. */
function describeEpoch(run: TracedRun, node: NodeId): Detail | undefined {
  const epoch = run.observe(node)?.epoch;
  if (epoch === undefined) return undefined;
  const label = zabFigureText.value.epoch(epoch);
  return describePromises(run).some(({ at }) => at === node) ? disk(label) : { text: label };
}

function describeProposals(run: TracedRun): readonly Arrow[] {
  const [, late] = listTransactions(run);
  return late === undefined ? [] : describeMessages(run, 'Propose', late);
}

/** Returns what each node has done with the delayed proposal, once it has arrived. */
function describeOutcomes(run: TracedRun): readonly LocalEvent[] {
  const [{ elected, follower }, [, late]] = [getRoles(run), listTransactions(run)];
  return describeProposals(run).flatMap(({ to, fate }): readonly LocalEvent[] => {
    const state = run.observe(to);
    if (late === undefined || fate !== 'delivered' || state === undefined) return [];
    if (hasStored(run, to, late)) return [{ ...disk(late.command, 'fault'), at: to }];
    if (state.lastIndex >= late.index) return [];
    // Switching the rule off affects only followers.
    if (to === elected && hasStored(run, follower, late))
      return [{ at: to, text: text.value.figure.notFollower }];
    return [
      { at: to, text: text.value.figure.rejected(late.epoch, state.epoch), tone: 'plain', isBold: true },
    ];
  });
}

function getRoles(run: TracedRun): Record<'former' | 'elected' | 'follower', NodeId> {
  const [former = '', elected = '', follower = ''] = listNodes(run);
  return { former, elected, follower };
}

function listReceived(run: TracedRun, kind: string): readonly TracedMessage[] {
  const { elected } = getRoles(run);
  return run.messages(kind).filter(({ to, fate }) => to === elected && fate !== 'held');
}

function listNewEpochs(run: TracedRun): readonly TracedMessage[] {
  const { elected } = getRoles(run);
  return run.messages('LeaderInfo').filter(({ from }) => from === elected);
}

function describePromises(run: TracedRun): readonly LocalEvent[] {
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
