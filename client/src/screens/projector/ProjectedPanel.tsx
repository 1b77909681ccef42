import { effect, untracked } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import type { ProjectorPanel } from '../../api/types.js';
import { type Stores, useStores } from '../../stores/index.js';
import { getRoomInfo, getRoomLesson, isHost } from '../../stores/room.js';
import { ClusterPhaseIndicator } from '../cluster/results/PhaseIndicator.js';
import { getAllPanels, getAvailablePanels, type Panel } from '../feature.js';
import { getRunProtocol } from '../run-protocol.js';
import '../cluster/results/results.css';

/** Sends the panel that this tab has selected to the room's projector views. Renders nothing. */
export function ProjectorPanelSender() {
  const stores = useStores();
  useEffect(() => sendSelectedPanel(stores), [stores]);
  return null;
}

/**
 * Sends the selected panel to the projector views whenever it changes. A co-host's tab sends no panel until the
 * co-host selects one. Returns a function that stops sending.
 */
export function sendSelectedPanel(stores: Stores): () => void {
  const { room, navigation } = stores;
  const initial = navigation.panel.peek();
  let hasSelected = false;
  return effect(() => {
    hasSelected ||= navigation.panel.value !== initial || navigation.groupPage.value !== null;
    const selected = hasSelected || isHost(room) ? describeSelectedPanel(stores) : null;
    untracked(() => room?.setProjectorPanel(selected));
  });
}

export function describeSelectedPanel(stores: Stores): ProjectorPanel | null {
  const { room, navigation } = stores;
  const page = navigation.groupPage.value;
  if (page !== null) return { name: page.name, data: String(page.number) };
  const name = getRoomLesson(room) === null ? navigation.panel.value : null;
  return name === null ? null : { name, data: null };
}

/** Returns the available panels that every tab can draw from the trace alone. The first is the default. */
function getTracePanels(stores: Stores): readonly Panel[] {
  return getAvailablePanels(stores).filter(({ projection }) => projection === undefined);
}

/** Shows a panel, by default the one that the teacher has selected, or the default panel if it is not available. */
export function ProjectedPanel({ panel }: { readonly panel?: ProjectorPanel | undefined }) {
  const stores = useStores();
  const { room } = stores;
  const selected =
    panel ?? (room === null ? describeSelectedPanel(stores) : getRoomInfo(room)?.projectorPanel);
  const projection = getAllPanels().find(({ name }) => name === selected?.name)?.projection;
  return (
    <div class="panel results-pane">
      {projection?.isAvailable(stores) === true ? (
        <projection.Content />
      ) : (
        <TracePanel name={selected?.name} />
      )}
    </div>
  );
}

function TracePanel(props: { readonly name: string | undefined }) {
  const stores = useStores();
  const panels = getTracePanels(stores);
  const panel = panels.find(({ name }) => name === props.name) ?? panels[0];
  if (panel === undefined) return null;
  const hasPhases = getRunProtocol(stores.cluster).phase !== undefined;
  return (
    <>
      {panel === panels[0] && <ClusterPhaseIndicator />}
      {/* Every other panel has a heading of its own. */}
      {panel.name === 'history' && !hasPhases && <h2>{panel.label(stores)}</h2>}
      <panel.Content />
    </>
  );
}
