import type { Figure } from '../../../figure/figure.js';
import { keepFirst } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { broadcastFigureText } from '../../text.js';
import { describeCopies, drawBroadcast, findBroadcast, listCopies } from '../figure-parts.js';

/** Draws the first broadcast, and the retransmission that replaces a lost copy. */
export function drawRetransmission(run: TracedRun): Figure {
  const broadcast = findBroadcast(run, run.voters[0] ?? '');
  const copies = describeCopies(run, broadcast);
  const resent = keepFirst(listCopies(run, broadcast).filter(({ fate }) => fate !== 'lost'))
    .filter(({ id }) => !copies.some((copy) => copy.id === id))
    .map((copy) => ({ ...copy, tone: broadcast.tone, label: broadcastFigureText.value.resent }));
  return drawBroadcast(run, broadcast, [...copies, ...resent]);
}

export function drawCrash(run: TracedRun, sequence: number, isOver = false): Figure {
  const broadcast = findBroadcast(run, run.voters[0] ?? '', sequence);
  return drawBroadcast(run, broadcast, describeCopies(run, broadcast), isOver);
}
