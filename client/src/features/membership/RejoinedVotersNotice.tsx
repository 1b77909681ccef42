import { canControl } from '../../cluster/cluster.js';
import { findRejoinedVoters } from '../../model/membership/rejoined-voters.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { canRestoreVoters, restoreVoters } from './actions.js';
import { membershipText } from './text.js';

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
    <div class="prompt" role="status">
      <p class="hint">
        <Sentence text={text.rejoined([...rejoined.values()].map(({ name }) => markUpNodeName(name)))} />{' '}
        {canControl(cluster) && !canRestoreVoters({ cluster, roster }) && text.stopFirst}
      </p>
      <ActionButton action={restoreVoters} />
    </div>
  );
}
