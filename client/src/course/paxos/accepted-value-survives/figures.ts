import type { Figure } from '../../../figure/figure.js';
import { network } from '../../../figure/parts/network.js';
import type { TracedMessage } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { describeMessage, describeProposer, listRounds, placeAcceptors } from '../figure-parts.js';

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

function drawCluster(run: TracedRun, messages: readonly TracedMessage[]): Figure {
  const [first = '', second = '', unknown = '', later = '', earlier = ''] = run.voters;
  const actors = [
    { ...describeProposer(run, second), x: 0.08, y: 0.13, side: 'right' as const },
    { ...describeProposer(run, first), x: 0.63, y: 0.13, side: 'right' as const },
    ...placeAcceptors(run, [later, unknown, earlier]),
  ];
  return [network({ actors, arrows: messages.map((message) => describeMessage(run, message)) })];
}
