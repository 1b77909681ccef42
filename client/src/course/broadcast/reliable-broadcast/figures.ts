import type { Figure } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { sequence } from '../../../figure/parts/sequence.js';
import { figureText } from '../../../figure/text.js';
import { keepFirst } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { getSuspects } from '../../../protocols/reliable/view.js';
import { broadcastFigureText } from '../../text.js';
import {
  describeCopies,
  drawBroadcast,
  findBroadcast,
  hasDelivered,
  type TracedBroadcast,
} from '../figure-parts.js';

export function drawRelays(run: TracedRun, isOver = false): Figure {
  const broadcast = findBroadcast(run, run.voters[0] ?? '');
  const { useful, duplicates } = describeRelays(run, broadcast);
  return drawBroadcast(run, broadcast, [...describeCopies(run, broadcast), ...useful, ...duplicates], isOver);
}

/** Draws the whole broadcast in order. */
export function drawHistory(run: TracedRun): Figure {
  const text = broadcastFigureText.value;
  const [sender = '', ...receivers] = run.voters;
  const broadcast = findBroadcast(run, sender);
  const copies = describeCopies(run, broadcast).filter(({ fate }) => fate === 'delivered');
  const { useful, duplicates } = describeRelays(run, broadcast);
  const describeDeliveries = (arrows: readonly Arrow[]) =>
    arrows.flatMap(({ to }) =>
      hasDelivered(broadcast, to) ? { at: to, text: text.delivered, tone: broadcast.tone } : [],
    );
  const suspicions = receivers
    .filter((node) => run.history(node).some((state) => getSuspects(state).includes(sender)))
    .map((at) => ({ at, text: text.suspects(run.nameOf(sender)) }));
  const rows = [
    copies,
    describeDeliveries(copies),
    run.isUp(sender) ? [] : [{ at: sender, text: figureText.value.crashed, tone: 'fault' as const }],
    // With a long name, three labels do not fit in one row.
    ...[0, 1].map((row) => suspicions.filter((_, i) => i % 2 === row)),
    useful,
    describeDeliveries(useful),
    duplicates,
  ];
  return [
    sequence({
      actors: run.voters.map((node) => run.node(node)),
      rows,
      rowCount: rows.length,
      cardRows: 0,
    }),
  ];
}

/** Divides the relays between the running voters into those that bring a node its first copy, and the rest. */
function describeRelays(
  run: TracedRun,
  broadcast: TracedBroadcast,
): Record<'useful' | 'duplicates', readonly Arrow[]> {
  const text = broadcastFigureText.value;
  const copies = run
    .messages('Broadcast', 'Relay')
    .filter(
      ({ summary, to, fate }) =>
        summary['origin'] === broadcast.origin &&
        run.isUp(to) &&
        (fate === 'delivered' || fate === 'inFlight'),
    );
  const relays = keepFirst(copies).filter(({ kind }) => kind === 'Relay');
  const isFirst = (relay: Arrow) => copies.find(({ to }) => to === relay.to) === relay;
  return {
    useful: relays
      .filter(isFirst)
      .map((relay) => ({ ...relay, tone: broadcast.tone, label: text.relay(broadcast.value) })),
    duplicates: relays
      .filter((relay) => !isFirst(relay))
      .map((relay) => ({ ...relay, tone: 'muted', label: text.duplicate })),
  };
}
