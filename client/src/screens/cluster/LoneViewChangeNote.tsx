import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { findPrimaryDuringLoneViewChange } from '../../model/lone-view-change.js';
import { useCluster, useNavigation, useViewStore } from '../../stores/index.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { Sentence } from '../../ui/Sentence.js';
import type { ClusterMember } from '../members.js';

/**
 * PBFT: names the replicas that have started a view change without the others, and explains what they are
 * waiting for.
 */
export function LoneViewChangeNote(props: { readonly members: readonly ClusterMember[] }) {
  const cluster = useCluster();
  const viewStore = useViewStore();
  const navigation = useNavigation();
  const { voters, nodes } = cluster.status.value;
  const away = props.members.filter(
    ({ id, look }) =>
      isNodeShownAsRunning(look) && findPrimaryDuringLoneViewChange(voters, nodes, id) !== null,
  );
  // The summaries describe the present, so hide the note while an earlier time is shown.
  if (away.length === 0 || navigation.isProjector || viewStore.past.shown.value !== null) return null;
  return (
    <p class="hint cluster-note" role="status">
      <Sentence
        text={runStrings.value.divergence.loneViewChange(away.map(({ name }) => markUpNodeName(name)))}
      />
    </p>
  );
}
