import { FigureView } from '../../figure/FigureView.js';
import type { Figure } from '../../figure/figure.js';
import { sequence } from '../../figure/parts/sequence.js';
import { arrangeRows, type TimedEvent } from '../../figure/parts/sequence-order.js';
import { fitName } from '../../figure/shapes.js';
import { usePicture } from '../picture/use-picture.js';
import { getRunProtocolText } from '../run-protocol.js';
import { useStores, useViewStore } from '../stores/index.js';
import { messagesText, traceGapsText } from '../text.js';
import { EventList } from './EventList.js';
import { listLaneEvents, listRecentArrows } from './message-rows.js';
import './events.css';
import { countMissingEvents } from '../../cluster/state/view-state/trace-counts.js';
import { deliveriesText } from '../../protocols/common/broadcast/text.js';
import { Button } from '../../ui/Button.js';
import { Sentence } from '../../ui/Sentence.js';
import { safetyText } from '../safety/text.js';

const maxLanes = 9;
/** The width that the lanes' names share. */
const namesWidth = 410;
const preferredSize = { width: 480, height: 420 };

/** Shows the recent messages as a sequence diagram, and the latest events as sentences below it. */
export function MessagesPanel() {
  const { cluster, viewStore, timeline, selection, navigation } = useStores();
  const { actors, toArrow } = usePicture();
  const text = messagesText.value;
  const view = viewStore.panels.value;
  const jump = timeline.jumpedTo.value;
  const rank = ({ id, isSelf }: (typeof actors)[number]): number => Number(!isSelf && id !== jump?.node);
  const nodes = actors
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, maxLanes)
    .map(({ id }) => id);
  const getFigure = (): Figure => {
    // The clocks of two tabs agree only to about a millisecond.
    const scope = { nodes, untilMs: (jump?.atMs ?? viewStore.displayedClusterMs()) + 1 };
    const marks: readonly TimedEvent[] =
      jump === null ? [] : [{ at: jump.node, atMs: jump.atMs, text: text.selected, paint: 'solid' }];
    const events = [...listLaneEvents(view, scope, getRunProtocolText(cluster)), ...marks];
    const lanes = actors
      .filter(({ id }) => nodes.includes(id))
      .map((actor) => {
        const others = actors.flatMap(({ id, name }) => (id === actor.id ? [] : name));
        const name = fitName(actor.name, others, namesWidth / nodes.length);
        return {
          ...actor,
          caption: [{ text: name, tone: 'plain', isBold: true, isBadge: actor.isSelf ?? false }] as const,
        };
      });
    return [
      sequence({
        actors: lanes,
        rows: arrangeRows(listRecentArrows(view, scope, toArrow), events),
        captionLines: 1,
      }),
    ];
  };
  return (
    <section class="messages-panel" aria-label={text.title}>
      <JumpBanner />
      {actors.length > maxLanes && <p class="muted">{text.someNodes(maxLanes, actors.length)}</p>}
      <FigureView
        getFigure={getFigure}
        label={text.diagram}
        preferredSize={preferredSize}
        onSelect={
          navigation.isProjector ? undefined : (subject, anchor) => selection.openMenu(subject, anchor)
        }
      />
      {!navigation.isProjector && <EventList />}
      <MissingEventsNote />
    </section>
  );
}

/** Describes the event that the user has jumped to, with a button that returns to the live view. */
function JumpBanner() {
  const { viewStore, timeline } = useStores();
  const jump = timeline.jumpedTo.value;
  if (jump === null || jump.run !== viewStore.panels.value.run) return null;
  return (
    <p class="jump-banner">
      <time>{(Math.max(0, jump.atMs) / 1000).toFixed(2)} s</time>
      <span>
        <Sentence text={jump.description} />
      </span>
      <Button onClick={() => timeline.goToNow()}>{safetyText.value.toNow}</Button>
    </p>
  );
}

/** Shows how many trace events never reached this page. Renders nothing if none are missing. */
function MissingEventsNote() {
  const viewStore = useViewStore();
  const text = traceGapsText.value;
  const { events, reports } = countMissingEvents(viewStore.panels.value.tallies);
  // Hide the note for an earlier time, because the recording omits some events on purpose.
  if (viewStore.past.shown.value !== null || (events === 0 && reports === 0)) return null;
  return (
    <p class="missing-events" title={text.hint}>
      {events > 0 && text.events(events)}
      {events > 0 && reports > 0 && ' · '}
      {reports > 0 && <strong>{deliveriesText.value.incomplete}</strong>}
    </p>
  );
}
