import { useMemo } from 'preact/hooks';
import { FigureView } from '../../figure/FigureView.js';
import type { Figure } from '../../figure/figure.js';
import type { TimedEvent } from '../../figure/parts/sequence-columns.js';
import { measureSequenceStrip, sequenceStrip } from '../../figure/parts/sequence-strip.js';
import { fontSize } from '../../figure/shapes.js';
import { formatSideHeight, sideFigureWidth } from '../picture/LogsPicture.js';
import { useSharedPicture } from '../picture/use-picture.js';
import { getRunProtocolText } from '../run-protocol.js';
import { useStores } from '../stores/index.js';
import { getTimeline } from '../stores/timeline.js';
import { messagesText } from '../text.js';
import { listLaneEvents, listNotableMessages, listRecentArrows } from './message-rows.js';
import './events.css';

const maxLanes = 9;

/** Shows the recent messages as a sequence diagram. With `isSelectable`, a column's heading opens the menu of a message. */
export function MessagesDiagram({ isSelectable = false }: { readonly isSelectable?: boolean }) {
  const stores = useStores();
  const { cluster, viewStore, selection } = stores;
  const { actors, toArrow, state } = useSharedPicture();
  const text = messagesText.value;
  const jump = getTimeline(stores).jumpedTo.value;
  const rank = ({ id, isSelf }: (typeof actors)[number]): number => Number(!isSelf && id !== jump?.node);
  const nodes = actors
    .toSorted((a, b) => rank(a) - rank(b))
    .slice(0, maxLanes)
    .map(({ id }) => id);
  const lanes = actors
    .filter(({ id }) => nodes.includes(id))
    .map(({ id, name, isSelf, isByzantine }) => ({ id, name, isSelf, isByzantine }));
  // The clocks of two tabs agree only to about a millisecond.
  const scope = { nodes, untilMs: (jump?.atMs ?? viewStore.displayedClusterMs()) + 1 };
  const progress = listNotableMessages(state, scope, toArrow).map(({ id, end }) => id + end);
  const marks: readonly TimedEvent[] =
    jump === null ? [] : [{ at: jump.node, atMs: jump.atMs, text: text.selected, paint: 'solid' }];
  const events = [...listLaneEvents(state, scope, getRunProtocolText(cluster)), ...marks];
  const { uncommitted, committed, proposals } = state.narration;
  const { min, max } = measureSequenceStrip(lanes.length);
  const preferredSize = useMemo(() => ({ width: sideFigureWidth, height: max }), [max]);
  // Most updates of the state only add heartbeats, and must not draw the diagram again.
  const figure = useMemo(() => {
    const getFigure = (): Figure => [
      sequenceStrip({ lanes, events, arrows: listRecentArrows(state, scope, toArrow) }),
    ];
    return (
      <FigureView
        getFigure={getFigure}
        label={text.diagram}
        preferredSize={preferredSize}
        onSelect={isSelectable ? (subject, anchor) => selection.openMenu(subject, anchor) : undefined}
      />
    );
  }, [
    JSON.stringify([lanes, events]),
    progress.join(),
    uncommitted,
    committed,
    proposals,
    text,
    isSelectable,
  ]);
  const style = { '--least-height': `${min / fontSize}em`, '--roomy-height': formatSideHeight(max) };
  return (
    <section class="messages-diagram" aria-label={text.title} style={style}>
      {actors.length > maxLanes && <h2>{text.someNodes(maxLanes, actors.length)}</h2>}
      <div>{figure}</div>
    </section>
  );
}
