import type { NodeId } from '@quorate/shared/core';
import { getPaxosNodeState } from '../../protocols/paxos/ballots.js';
import type { Actor } from '../figure/parts/actor.js';
import type { Arrow } from '../figure/parts/arrow.js';
import { disk } from '../figure/parts/details.js';
import type { TracedMessage } from '../figure/traced-messages.js';
import type { TracedRun } from '../figure/traced-run.js';
import { paxosFigureText } from './text.js';

/** Returns an acceptor with the value that it has accepted, and the numbers on its disk. */
export function describeAcceptor(run: TracedRun, id: NodeId): Actor {
  const [node, state, text] = [run.node(id), run.observe(id), paxosFigureText.value];
  if (state === undefined) return node;
  const { promised, accepted } = getPaxosNodeState(state);
  return {
    ...node,
    value: accepted?.value.text,
    tone: accepted === null ? undefined : getTone(run, accepted.value.by),
    details: [
      promised > 0 && !node.isCrashed && disk(text.promised(promised)),
      accepted !== null && disk(text.acceptedNumber(accepted.ballot)),
    ],
  };
}

/** Returns a proposer with the value that it wants, and the one that it knows to be chosen. */
export function describeProposer(run: TracedRun, id: NodeId): Actor {
  const [state, wanted, text] = [run.observe(id), findWantedValue(run, id), paxosFigureText.value];
  const chosen = state && getPaxosNodeState(state).chosen;
  return {
    ...run.node(id),
    details: [
      wanted === undefined ? text.proposer : { text: text.wants(wanted), tone: getTone(run, id) },
      chosen != null && { text: text.chosen(chosen.text), tone: getTone(run, chosen.by), isBold: true },
    ],
  };
}

/** Labels a message with its proposal number and value, in the colour of that value. */
export function describeMessage(run: TracedRun, message: TracedMessage): Arrow {
  const { kind, epoch, summary } = message;
  const text = paxosFigureText.value;
  const by = String(summary['by']);
  const value = findWantedValue(run, by);
  if (value === undefined) return { ...message, label: `${kind} ${epoch}` };
  const content =
    kind === 'Promise' ? `\n${text.accepted(Number(summary['accepted']), value)}` : `, ${value}`;
  return { ...message, tone: getTone(run, by), label: `${kind} ${epoch}${content}` };
}

function findWantedValue(run: TracedRun, proposer: NodeId): string | undefined {
  return run
    .history(proposer)
    .map(({ detail }) => detail['wanted'])
    .find((value) => typeof value === 'string');
}

/** Returns the colour of the value that a proposer has submitted. */
function getTone({ voters }: TracedRun, proposer: NodeId): number {
  return voters.indexOf(proposer) + 1;
}
