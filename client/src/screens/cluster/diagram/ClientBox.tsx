import type { NodeId } from '@quorate/shared/core';
import { useMemo } from 'preact/hooks';
import { findFreeCorner, findLatestAuthor } from '../../../model/layout/client-placement.js';
import type { Point } from '../../../model/layout/geometry.js';
import type { RingLayout } from '../../../model/layout/node-labels.js';
import { useStores } from '../../../stores/index.js';
import { measureTextWidth } from '../../../ui/fit-text.js';
import { diagramText } from './text.js';
import './cluster.css';

/** A client's box in the cluster diagram. `x` and `y` are its centre. */
type PlacedClient = Point & { readonly id: NodeId; readonly name: string };

const heightEm = 3;

/** Places the client that submitted the newest command. Returns null if it is a server, or if no corner is free. */
export function useLatestClient(ring: RingLayout): PlacedClient | null {
  const { viewStore, roster } = useStores();
  const { narration } = viewStore.panels.value;
  const id = useMemo(
    () => findLatestAuthor(narration),
    [narration.committed, narration.uncommitted, narration.proposals],
  );
  if (id === undefined || !roster.clients.includes(id)) return null;
  const name = roster.nameOf(id);
  const { fontPx } = ring;
  const widths = [name, diagramText.value.client].map((line) => measureTextWidth(line, fontPx, 600));
  const box = findFreeCorner(ring, Math.max(...widths) + fontPx, heightEm * fontPx);
  return box === undefined
    ? null
    : { id, name, x: (box.left + box.right) / 2, y: (box.top + box.bottom) / 2 };
}

export function ClientBox({ client: { name, x, y } }: { readonly client: PlacedClient }) {
  return (
    <p class="client-box" style={{ left: `${x}px`, top: `${y}px` }}>
      <strong>{name}</strong> <small class="muted">{diagramText.value.client}</small>
    </p>
  );
}
