import { getProtocolKind } from '../../../cluster/cluster.js';
import { findFirstDivergence } from '../../../model/view-state/digests.js';
import { DeliveriesPanel } from '../../../protocols/common/broadcast/DeliveriesPanel.js';
import type { Stores } from '../../../stores/index.js';
import type { Panel } from '../../feature.js';
import { getRunProtocol } from '../../run-protocol.js';
import { ProtocolPanel } from '../../use-displayed-run.js';
import { EventLogPanel } from '../events/EventLogPanel.js';
import { SpaceTimePanel } from '../events/SpaceTimePanel.js';
import { findAgreementViolation } from '../safety/displayed-safety.js';
import { InvariantsPanel } from '../safety/InvariantsPanel.js';
import { safetyText } from '../safety/text.js';
import { panelsText } from '../text.js';
import { MergedLog, NodeStates } from './ResultsPane.js';

/** The standard panels beside the cluster diagram. Features can register additional ones. */
export const builtInPanels: readonly Panel[] = [
  { name: 'history', label: () => panelsText.value.history, isAvailable: hasMergedLog, Content: MergedLog },
  {
    name: 'nodes',
    label: ({ cluster }) => panelsText.value.nodes[getProtocolKind(cluster)],
    Content: NodeStates,
  },
  {
    name: 'deliveries',
    label: () => panelsText.value.nodes.broadcast,
    isAvailable: ({ cluster, viewStore }) =>
      getProtocolKind(cluster) === 'log' && viewStore.panels.value.deliveries.size > 0,
    Content: () => <ProtocolPanel of={DeliveriesPanel} />,
  },
  { name: 'messages', label: () => panelsText.value.messages, Content: SpaceTimePanel },
  { name: 'events', label: () => panelsText.value.events, Content: EventLogPanel },
  {
    name: 'invariants',
    label: () => safetyText.value.title,
    isAvailable: ({ viewStore }) => viewStore.safety.value !== null,
    Content: InvariantsPanel,
  },
];

/**
 * Returns whether the nodes' logs can be shown as one merged log. The protocol must provide such a view, and
 * the replicas must not have diverged.
 */
function hasMergedLog(stores: Stores): boolean {
  return (
    getRunProtocol(stores.cluster).History !== undefined &&
    findFirstDivergence(stores.viewStore.panels.value.stores, stores.roster.nodes.value) === null &&
    findAgreementViolation(stores) === null
  );
}
