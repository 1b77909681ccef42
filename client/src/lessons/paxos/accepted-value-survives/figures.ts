import type { Figure } from '../../figure/figure.js';
import { network } from '../../figure/parts/network.js';
import type { TracedMessage } from '../../figure/traced-messages.js';
import type { TracedRun } from '../../figure/traced-run.js';
import { describeAcceptor, describeMessage, describeProposer } from '../figure-parts.js';

export function drawFirstProposal(run: TracedRun): Figure {
  return drawCluster(run, run.messages('Accept'));
}

/** Draws the last two rounds of messages between the second proposer and the running acceptors. */
export function drawSecondProposal(run: TracedRun): Figure {
  const [, next] = run.voters;
  const rounds = ['Prepare', 'Promise', 'Accept'].map((kind) =>
    run.messages(kind).filter(({ from, to }) => to === next || (from === next && run.isUp(to))),
  );
  return drawCluster(
    run,
    rounds
      .filter(({ length }) => length > 0)
      .slice(-2)
      .flat(),
  );
}

function drawCluster(run: TracedRun, messages: readonly TracedMessage[]): Figure {
  const [first = '', next = '', holder = '', unknown = '', empty = ''] = run.voters;
  const actors = [
    { ...describeProposer(run, first), x: 0.08, y: 0.13, side: 'right' as const },
    { ...describeProposer(run, next), x: 0.63, y: 0.13, side: 'right' as const },
    ...[unknown, holder, empty].map((id, i) => ({
      ...describeAcceptor(run, id),
      x: 0.13 + 0.36 * i,
      y: 0.7,
    })),
  ];
  return [network({ actors, arrows: messages.map((message) => describeMessage(run, message)) })];
}
