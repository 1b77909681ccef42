import { canControl, supportsReconfiguration } from '../../cluster/cluster.js';
import { findRejoinedVoters } from '../../model/membership/rejoined-voters.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { restoreVoters } from './actions.js';
import { membershipText } from './text.js';
import '../../screens/cluster/diagram/cluster.css';

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
export function RejoinedVotersNotice() {
  const { cluster, viewStore, roster, navigation } = useStores();
  const text = membershipText.value;
  const { status } = cluster;
  const rejoined = findRejoinedVoters(roster.tabs, status.value.voters);
  if (rejoined.size === 0 || navigation.isProjector || viewStore.past.shown.value !== null) return null;
  return (
    <div class="cluster-note" role="status">
      <p class="hint">
        <Sentence text={text.rejoined([...rejoined.values()].map(({ name }) => markUpNodeName(name)))} />{' '}
        {canControl(cluster) && !supportsReconfiguration(cluster) && text.stopFirst}
      </p>
      <ActionButton action={restoreVoters} />
    </div>
  );
}

/**
 * A permanent warning to all users that the cluster was recovered without a majority of its voters, so
 * committed entries may have been lost.
 */
export function UnsafeRecoveryWarning() {
  const { cluster, roster } = useStores();
  const { recoveredFrom } = cluster.status.value;
  if (recoveredFrom === null) return null;
  const { node, lastIndex, committedIndex } = recoveredFrom;
  return (
    <p class="unsafe" role="status">
      {membershipText.value.recovered(roster.nameOf(node), lastIndex, committedIndex)}
    </p>
  );
}
