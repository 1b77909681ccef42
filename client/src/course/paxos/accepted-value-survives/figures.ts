import type { Figure } from '../../../figure/figure.js';
import { network } from '../../../figure/parts/network.js';
import { overlap } from '../../../figure/parts/overlap.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getValueTone } from '../../../figure/value-tone.js';
import { paxosFigureText } from '../../text.js';
import {
  describeAcceptor,
  describeMessage,
  describeProposer,
  findWantedValue,
  listRounds,
  placeAcceptors,
} from '../figure-parts.js';
import { listChosenValues } from '../set-up.js';
import { text } from './text.js';

export function drawFirstProposal(run: TracedRun): Figure {
  return drawCluster(run, listRounds(run, 1, 'Accept').flat());
}

export function drawSecondProposal(run: TracedRun): Figure {
  return drawCluster(run, listRounds(run, 2, 'Prepare', 'Promise', 'Accept').at(-1) ?? []);
}

/** Draws the last two rounds of the first proposer's second attempt. */
export function drawRetry(run: TracedRun): Figure {
  const rounds = listRounds(run, run.voters.length + 1, 'Prepare', 'Promise', 'Accept');
  return drawCluster(run, rounds.slice(-2).flat());
}

/** Once a value is chosen, draws the majority that accepted it with one that a later proposer could ask. */
export function drawMajorities(run: TracedRun): Figure {
  const [chosen] = listChosenValues(run.events);
  if (chosen === undefined) return drawRetry(run);
  const [, , unknown = '', later = '', earlier = ''] = run.voters;
  const [labels, tone] = [text.value.figure, getValueTone(chosen)];
  const holders = [later, earlier];
  return [
    overlap({
      actors: [
        ...holders.map((id) => describeAcceptor(run, id)),
        { ...run.node(unknown), details: [labels.mayRestart] },
      ],
      sets: [
        { label: labels.promising, tone: 'plain', ids: [unknown, later], isQuorum: true },
        { label: labels.accepting(chosen), tone, ids: holders, isQuorum: true },
      ],
      sharedLabel: labels.reports(chosen),
      notes: [{ text: labels.mustAdopt(chosen), tone }],
    }),
  ];
}

function drawCluster(run: TracedRun, messages: readonly TracedMessage[]): Figure {
  const [first = '', second = '', unknown = '', later = '', earlier = ''] = run.voters;
  const proposer = describeProposer(run, first);
  const details = [...(proposer.details ?? []), describeAdoption(run, messages)];
  const actors = [
    { ...describeProposer(run, second), x: 0.16, y: 0.1 },
    { ...proposer, details, x: 0.68, y: 0.1 },
    ...placeAcceptors(run, [unknown, later, earlier]),
  ];
  return [
    network({
      actors,
      card: { width: 132, rowCount: 2 },
      arrows: messages.map((message) => describeMessage(run, message)),
    }),
  ];
}

/** Returns why a proposer has sent another one's value, if these messages show that it has. */
function describeAdoption(run: TracedRun, messages: readonly TracedMessage[]): string | undefined {
  const accept = messages.find(({ kind, from, summary }) => kind === 'Accept' && summary['by'] !== from);
  const value = accept && findWantedValue(run, String(accept.summary['by']));
  const reported = messages.flatMap(({ kind, summary }) =>
    kind === 'Promise' ? Number(summary['accepted']) : [],
  );
  return (
    value &&
    paxosFigureText.value.adopts(
      value,
      reported.sort((a, b) => b - a),
    )
  );
}
