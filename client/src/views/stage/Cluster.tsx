import { useMemo } from 'preact/hooks';
import { runStrings } from '../../strings/index.js';
import { usePressedMessage } from '../branches/MessageChoice.js';
import { isDense, paintMarks } from '../draw/marks.js';
import { type Member, useCluster } from '../members.js';
import { ringOf } from '../model/geometry.js';
import { type Archipelago, islandPlaces, type Room } from '../model/island-places.js';
import { Canvas } from '../parts/Canvas.js';
import { rootFontPx } from '../parts/font.js';
import { reducedMotion } from '../parts/motion.js';
import { wordsOf } from '../parts/protocol-words.js';
import { useSize } from '../parts/useSize.js';
import { useScreen } from '../screen.js';
import { palette } from '../theme.js';
import { BackAsNew } from './BackAsNew.js';
import { ClusterTable } from './ClusterTable.js';
import { LeftAlone } from './LeftAlone.js';
import { Legend } from './Legend.js';
import { Unsafe } from './Membership.js';
import { PaceMark } from './PaceMark.js';
import { Ring } from './Ring.js';
import { SecretFaultNote } from './SecretFaultNote.js';
import { useGlide } from './use-glide.js';
import { useIslands, useSteady } from './use-islands.js';

/** The panel that draws the ring of nodes, the messages between them and the legend. */
export function Cluster() {
  const screen = useScreen();
  const text = runStrings.value;
  const { ref, size } = useSize<HTMLDivElement>();
  const all = useCluster();
  // In single-decree Paxos, show only the voters, because learners would take up their space.
  const isShown = ({ id }: Member): boolean =>
    screen.kind !== 'decision' || screen.app.status.value.voters.includes(id);
  const members = all.filter(isShown);
  const fontPx = rootFontPx();
  const crowned = members.flatMap(({ look }, i) => (look === 'leader' || look === 'stale-leader' ? [i] : []));
  const { steady: islands, moved } = useSteady(useIslands(members));
  const groups = islands.map(({ nodes }) =>
    nodes.map((id) => members.findIndex((member) => member.id === id)),
  );
  const { ring: still, boxes } = useMemo(
    () => ringsOf(groups, members.length, { ...size, fontPx }, new Set(crowned)),
    [groups.join('|'), members.length, size, fontPx, crowned.join()],
  );
  const ring = { ...still, places: useGlide(still.places, groups.join('|')) };
  const places = new Map(
    members.flatMap((member, i) => {
      const place = ring.places[i];
      return place === undefined ? [] : [[member.id, place] as const];
    }),
  );
  const view = screen.store.panels.value;
  const isStill = screen.app.status.value.paused || screen.store.past.shown.value !== null;
  const messages = usePressedMessage(isStill, size);
  return (
    <section class="panel cluster" aria-label={text.cluster.title}>
      <h2 class="unseen">{text.cluster.title}</h2>
      <Unsafe />
      <LeftAlone members={members} />
      <BackAsNew />
      <SecretFaultNote />
      <div
        class="arena"
        ref={ref}
        onPointerMove={(event) => {
          if (event.target instanceof Element && event.target.closest('.disc') !== null) moved();
          messages.point(event);
        }}
        onClickCapture={messages.press}
      >
        {members.length === 0 && <p class="empty">{text.cluster.waitingFirst}</p>}
        {size.width > 0 && members.length > 0 && (
          <Ring {...{ members, ring, islands, boxes }}>
            <Canvas
              class="over"
              size={size}
              paint={(context, frame) => {
                messages.drawn.current = paintMarks(context, frame, {
                  ring,
                  places,
                  colours: palette(),
                  profile: screen.profile,
                  isStill: reducedMotion.value,
                  // Omit the reason in the projector view, where it is too small to read.
                  lostText: (reason) => (screen.isWall ? '' : text.cluster.lost[reason]),
                  fontPx,
                });
              }}
            />
          </Ring>
        )}
        {messages.choice}
      </div>
      <footer>
        <Legend />
        {/* The pause indicator replaces the usual note, so that the layout does not shift on pausing. */}
        {isStill ? (
          <PaceMark hint={messages.hint} />
        ) : (
          <p>
            {isDense(view)
              ? `${text.cluster.perSecond(view.traffic.perSecond)}, ${text.cluster.summarised}`
              : screen.kind === 'broadcast'
                ? text.cluster.noteBroadcast
                : wordsOf(screen.profile).note}
          </p>
        )}
      </footer>
      <ClusterTable members={members} />
    </section>
  );
}

/** Lays out a single ring or, if the network is partitioned, one ring per partition. */
function ringsOf(
  islands: readonly (readonly number[])[],
  count: number,
  room: Room,
  crowned: ReadonlySet<number>,
): Archipelago {
  if (islands.length > 0) return islandPlaces(islands, room, crowned);
  return { ring: ringOf(count, room.width, room.height, room.fontPx, crowned), boxes: [] };
}
