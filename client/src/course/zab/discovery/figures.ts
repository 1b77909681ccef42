import type { NodeId } from '@quorate/protocols/core';
import type { Figure } from '../../../figure/figure.js';
import type { Actor } from '../../../figure/parts/actor.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { type Detail, disk } from '../../../figure/parts/details.js';
import { network } from '../../../figure/parts/network.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { zabFigureText } from '../../text.js';
import {
  countAcks,
  describeClientExchange,
  describeMessages,
  describeNode,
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
    labelMessages(
      reports,
      ({ summary }) => `${labels.report(Number(summary['currentEpoch']), String(summary['last']))}\nACK-E`,
    ),
    (node) => node === elected && isCompared && { text: labels.adopted, tone: 'plain', isBold: true },
  );
}

export function drawQuestion(run: TracedRun): Figure {
  const { former } = getRoles(run);
  const [, late] = listTransactions(run);
  const question = late && {
    text: text.value.figure.stores(late.command),
    tone: 'plain' as const,
    isBold: true,
  };
  return drawNodes(run, describeLateProposals(run), (node) => node !== former && question);
}

export function drawRejection(run: TracedRun): Figure {
  return drawNodes(run, describeLateProposals(run), (node) => describeOutcome(run, node));
}

/** Draws the old leader's proposal to the follower, and numbers its consequences. */
export function drawTrial(run: TracedRun): Figure {
  const [{ former, elected, follower }, [, late]] = [getRoles(run), listTransactions(run)];
  if (late === undefined) return drawNodes(run, []);
  const truncations = run.messages('Trunc').filter(({ from, to }) => from === elected && to === follower);
  const faults = [
    ...describeClientExchange(run, former, late).reply,
    ...labelMessages(truncations, () => text.value.figure.truncate(late.command)),
  ];
  const arrows = [
    ...describeLateProposals(run).filter(({ to }) => to === follower),
    ...describeMessages(run, 'Ack', late).map((ack) => ({ ...ack, label: 'ACK' })),
    ...faults.map((arrow): Arrow => ({ ...arrow, tone: 'fault' })),
  ].map((arrow, i) => ({ ...arrow, label: `${i + 1}. ${arrow.label}` }));
  return drawNodes(run, arrows, (node) => describeOutcome(run, node));
}

/** Draws the old leader and its client on the left, and the other two nodes on the right. */
function drawNodes(
  run: TracedRun,
  arrows: readonly Arrow[],
  getLastLine?: (node: NodeId) => Detail | false | undefined,
): Figure {
  const { former, elected, follower } = getRoles(run);
  const labels = text.value.figure;
  const isReplaced = run.observe(elected)?.role === 'prospective-leader';
  const roles = {
    [former]: isReplaced ? labels.oldLeader : labels.leader,
    [elected]: isReplaced ? labels.prospectiveLeader : labels.follower,
  };
  const describe = (node: NodeId): Actor => ({
    ...describeNode(run, node),
    details: [roles[node] ?? labels.follower, describeEpoch(run, node), getLastLine?.(node)],
  });
  const actors = [
    { ...describe(former), x: 0, y: 0, card: { width: 136, rowCount: 3 } },
    { ...run.client(''), x: 0.16, y: 0.9 },
    { ...describe(elected), x: 0.72, y: 0, card: { width: 146, rowCount: 3 } },
    { ...describe(follower), x: 0.72, y: 1, card: { width: 146, rowCount: 3 } },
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

/** Returns the last epoch that a node has accepted, with a disk if it is the new one. */
function describeEpoch(run: TracedRun, node: NodeId): Detail | undefined {
  const epoch = run.observe(node)?.epoch;
  if (epoch === undefined) return undefined;
  const label = zabFigureText.value.epoch(epoch);
  const hasPromised = run
    .notes('epoch-promised', node)
    .some(({ data }) => data['to'] === getRoles(run).elected);
  return hasPromised ? disk(label) : { text: label };
}

function describeProposals(run: TracedRun): readonly Arrow[] {
  const [, late] = listTransactions(run);
  return late === undefined ? [] : describeMessages(run, 'Propose', late);
}

/** Returns the delayed proposals with their epoch, which decides what happens to them. */
function describeLateProposals(run: TracedRun): readonly Arrow[] {
  const epoch = zabFigureText.value.epoch(listTransactions(run)[1]?.epoch ?? 0);
  return describeProposals(run).map((arrow) => ({
    ...showAsReady(arrow),
    label: `${arrow.label}\n${epoch}`,
  }));
}

/** Returns what a node has done with the delayed proposal, or the old leader's count of ACKs, once it has arrived. */
function describeOutcome(run: TracedRun, node: NodeId): Detail | undefined {
  const [state, [, late]] = [run.observe(node), listTransactions(run)];
  const receivers = describeProposals(run).flatMap(({ to, fate }) => (fate === 'delivered' ? to : []));
  if (late === undefined || state === undefined || receivers.length === 0) return undefined;
  if (node === getRoles(run).former) return countAcks(run, describeMessages(run, 'Ack', late));
  if (!receivers.includes(node)) return undefined;
  const { rejected, unchecked } = text.value.figure;
  return hasStored(run, node, late) || state.lastIndex >= late.index
    ? { text: unchecked(late.epoch, state.epoch), tone: 'fault', isBold: true }
    : { text: rejected(late.epoch, state.epoch), tone: 'plain', isBold: true };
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
