import { FigureView } from '../../figure/FigureView.js';
import type { Figure } from '../../figure/figure.js';
import { sequence } from '../../figure/parts/sequence.js';
import { arrangeRows, type TimedEvent } from '../../figure/parts/sequence-order.js';
import { fitName } from '../../figure/shapes.js';
import { usePicture } from '../picture/use-picture.js';
import { getRunProtocolText } from '../run-protocol.js';
import { useStores } from '../stores/index.js';
import { EventList } from './EventList.js';
import { JumpBanner } from './JumpBanner.js';
import { MissingEventsNote } from './MissingEventsNote.js';
import { listLaneEvents, listRecentArrows } from './message-rows.js';
import { messagesText } from './text.js';
import './events.css';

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
