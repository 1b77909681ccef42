import { isWorkingLinkState } from '../../../api/availability.js';
import { getLinkPathBetween, isTabReachable } from '../../../api/link-paths.js';
import type { TabInfo } from '../../../api/types.js';
import { getEligibleVoterTabs } from '../../../cluster/state/membership/tabs.js';
import { rootFontPx } from '../../../ui/font.js';
import { useSize } from '../../../ui/hooks/observers.js';
import { getNameInitial } from '../../../ui/initial.js';
import { getVoterChoice } from '../../../workbench/setup/run-choices.js';
import { useStores } from '../../../workbench/stores/index.js';
import { getRoomInfo, getTabs } from '../../../workbench/stores/room.js';
import { getLobbyText } from '../lobby-text.js';
import { lobbyText } from '../text.js';
import './settings.css';

type LinkLook = 'up' | 'relayed' | 'none';

/** Returns the display state of the link between two tabs, as far as this tab knows it. */
function linkBetween(a: TabInfo, b: TabInfo): LinkLook {
  const other = a.self ? b : b.self ? a : null;
  if (other !== null) {
    if (other.link === 'direct') return 'up';
    return isWorkingLinkState(other.link) ? 'relayed' : 'none';
  }
  if (a.links?.includes(b.id) === true || b.links?.includes(a.id) === true)
    return getLinkPathBetween(a, b) === 'direct' ? 'up' : 'relayed';
  return 'none';
}

/** Draws the room's tabs in a ring, with the state of the link between each pair. */
export function MeshDiagram() {
  const stores = useStores();
  const { room } = stores;
  const { voters } = getVoterChoice(stores);
  const text = lobbyText.value;
  const { ref, size } = useSize<HTMLDivElement>();
  const tabs = getEligibleVoterTabs(getTabs(room));
  const unreached = getRoomInfo(room)?.unreachable ?? [];
  const there = tabs.filter(isTabReachable);
  const fontPx = rootFontPx();
  const radius = Math.max(8, Math.min(1.36 * fontPx, (0.9 * size.height) / tabs.length));
  const places = layOutUnlabelledRing(tabs.length, size.width, size.height, radius);
  return (
    <div class="mesh">
      <p>{text.reachable(there.length, tabs.length + unreached.length)}</p>
      <div class="mesh-diagram" ref={ref}>
        {size.width > 0 && (
          <svg width={size.width} height={size.height} role="img" aria-label={text.mesh}>
            {tabs.flatMap((a, i) =>
              tabs.slice(i + 1).map((b, j) => {
                const from = places[i];
                const to = places[i + 1 + j];
                const look = linkBetween(a, b);
                if (from === undefined || to === undefined || look === 'none') return null;
                return (
                  <line
                    key={`${a.id}:${b.id}`}
                    class={`mesh-link ${look}`}
                    {...computeLineEnds(from, to, radius)}
                  />
                );
              }),
            )}
            {tabs.map((tab, i) => {
              const at = places[i];
              if (at === undefined) return null;
              const isLinked = there.includes(tab);
              const look = voters.includes(tab.id) ? 'votes' : 'watches';
              return (
                <g
                  key={tab.id}
                  class={`mesh-tab ${look} ${isLinked ? '' : 'forming'}`}
                  transform={`translate(${at.x} ${at.y})`}
                >
                  <rect
                    x={-radius}
                    y={-0.8 * radius}
                    width={2 * radius}
                    height={1.6 * radius}
                    rx={radius / 4}
                  />
                  <text style={{ fontSize: `${radius * 0.8}px` }}>{getNameInitial(tab.name)}</text>
                  <title>{tab.name}</title>
                </g>
              );
            })}
          </svg>
        )}
      </div>
      <p class="hint">{getLobbyText(stores).meshLegend.join('  ·  ')}</p>
    </div>
  );
}

type Point = { readonly x: number; readonly y: number };

/** Returns the centres of unlabelled tabs on the largest ellipse that fits, clockwise from the top. */
function layOutUnlabelledRing(
  count: number,
  width: number,
  height: number,
  radius: number,
): readonly Point[] {
  const [radiusX, radiusY] = [Math.max(0, width / 2 - radius * 1.3), Math.max(0, height / 2 - radius * 1.3)];
  const [centreX, centreY] = [width / 2, height / 2];
  if (count === 1) return [{ x: centreX, y: centreY }];
  const narrow = Math.min(radiusX, radiusY) * 1.5;
  return Array.from({ length: count }, (_, i) => {
    const angle = (i / count) * 2 * Math.PI - Math.PI / 2;
    return {
      x: centreX + Math.min(radiusX, narrow) * Math.cos(angle),
      y: centreY + Math.min(radiusY, narrow) * Math.sin(angle),
    };
  });
}

/** Returns the attributes of an SVG line between two points that stops `gap` short of each. */
function computeLineEnds(from: Point, to: Point, gap: number) {
  const angle = Math.atan2(to.y - from.y, to.x - from.x);
  const [dx, dy] = [gap * Math.cos(angle), gap * Math.sin(angle)];
  return { x1: from.x + dx, y1: from.y + dy, x2: to.x - dx, y2: to.y - dy };
}
