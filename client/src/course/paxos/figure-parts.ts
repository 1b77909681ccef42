import type { NodeId } from '@quorate/protocols/core';
import type { Actor } from '../../figure/parts/actor.js';
import type { Arrow } from '../../figure/parts/arrow.js';
import { disk } from '../../figure/parts/details.js';
import type { Place } from '../../figure/parts/network.js';
import { keepFirst, type TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { findValueTone, getValueTone } from '../../figure/value-tone.js';
import { getPaxosNodeState } from '../../protocols/paxos/ballots.js';
import { paxosFigureText } from '../text.js';
import { listChosenValues } from './set-up.js';

/** Returns an acceptor with the value that it has accepted, and the numbers on its disk. */
export function describeAcceptor(run: TracedRun, id: NodeId): Actor {
  const [node, state, text] = [run.node(id), run.observe(id), paxosFigureText.value];
  if (state === undefined) return node;
  const { promised, accepted } = getPaxosNodeState(state);
  return {
    ...node,
    value: accepted?.value.text,
    tone: findValueTone(accepted?.value.text),
    details: [
      promised === 0 && text.acceptor,
      // Accepting a proposal implies promising its number.
      promised > (accepted?.ballot ?? 0) && disk(text.promised(promised)),
      accepted !== null && disk(text.acceptedNumber(accepted.ballot)),
    ],
  };
}

const card = { width: 114, rowCount: 3 };

/** Places three acceptors along the bottom of a network. */
export function placeAcceptors(run: TracedRun, ids: readonly NodeId[]): readonly (Actor & Place)[] {
  return ids.map((id, i) => ({ ...describeAcceptor(run, id), x: 0.14 + 0.36 * i, y: 0.78, card }));
}

/** Returns a ballot's messages to running nodes, in one list for each of the kinds that has been sent. */
export function listRounds(
  run: TracedRun,
  ballot: number,
  ...kinds: readonly string[]
): readonly (readonly TracedMessage[])[] {
  return kinds
    .map((kind) => keepFirst(run.messages(kind).filter(({ epoch, to }) => epoch === ballot && run.isUp(to))))
    .filter(({ length }) => length > 0);
}

/** Returns a proposer with the value that it wants, and the one that it knows to be chosen. */
export function describeProposer(run: TracedRun, id: NodeId): Actor {
  const [state, wanted, text] = [run.observe(id), findWantedValue(run, id), paxosFigureText.value];
  const chosen = state && getPaxosNodeState(state).chosen;
  return {
    ...run.node(id),
    details: [
      wanted === undefined ? text.proposer : { text: text.wants(wanted), tone: getValueTone(wanted) },
      chosen != null && {
        text: text.chosen(chosen.text),
        tone: listChosenValues(run.events).length > 1 ? 'fault' : getValueTone(chosen.text),
        isBold: true,
      },
    ],
  };
}

/** Labels a message with its proposal number and value, in the colour of that value. */
export function describeMessage(run: TracedRun, message: TracedMessage): Arrow {
  const { kind, epoch, summary } = message;
  const text = paxosFigureText.value;
  if (kind === 'Refused') return { ...message, label: text.refused(epoch, Number(summary['promised'])) };
  const by = String(summary['by']);
  const value = findWantedValue(run, by);
  if (value === undefined) return { ...message, label: `${kind} ${epoch}` };
  const content =
    kind === 'Promise' ? `\n${text.accepted(Number(summary['accepted']), value)}` : `, ${value}`;
  return { ...message, tone: getValueTone(value), label: `${kind} ${epoch}${content}` };
}

export function findWantedValue(run: TracedRun, proposer: NodeId): string | undefined {
  return run
    .history(proposer)
    .map(({ detail }) => detail['wanted'])
    .find((value) => typeof value === 'string');
}
