import type { Figure } from '../../../figure/figure.js';
import type { Arrow } from '../../../figure/parts/arrow.js';
import { keepFirst } from '../../../figure/traced-messages.js';
import type { TracedRun } from '../../../figure/traced-run.js';
import { broadcastFigureText } from '../../text.js';
import { describeCopies, drawBroadcast, findBroadcast, type TracedBroadcast } from '../figure-parts.js';

export function drawRelays(run: TracedRun, isOver = false): Figure {
  const broadcast = findBroadcast(run, run.voters[0] ?? '');
  return drawBroadcast(
    run,
    broadcast,
    [...describeCopies(run, broadcast), ...describeRelays(run, broadcast)],
    isOver,
  );
}

/** Returns the relays between the running voters. Those that do not bring a node its first copy are duplicates. */
function describeRelays(run: TracedRun, broadcast: TracedBroadcast): readonly Arrow[] {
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
  return [
    ...relays
      .filter(isFirst)
      .map((relay) => ({ ...relay, tone: broadcast.tone, label: text.relay(broadcast.value) })),
    ...relays
      .filter((relay) => !isFirst(relay))
      .map((relay): Arrow => ({ ...relay, tone: 'muted', label: text.duplicate })),
  ];
}
