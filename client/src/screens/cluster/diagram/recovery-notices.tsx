import { findVoterSetWithoutMajority } from '../../../api/majorities.js';
import { canControl, getRunId, supportsReconfiguration } from '../../../cluster/cluster.js';
import { findRejoinedVoters, restoreRejoinedVoters } from '../../../model/membership/rejoined-voters.js';
import {
  useCluster,
  useCommands,
  useNavigation,
  useRoom,
  useRoster,
  useViewStore,
} from '../../../stores/index.js';
import { requireRoom } from '../../../stores/room.js';
import { Button } from '../../../ui/Button.js';
import { Sentence } from '../../../ui/Sentence.js';
import { markUpNodeName } from '../../../ui/text/sentence.js';
import { offlineText } from '../../text.js';
import './cluster.css';

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
export function RejoinedVotersNotice() {
  const cluster = useCluster();
  const room = useRoom();
  const viewStore = useViewStore();
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const text = offlineText.value;
  const { status } = cluster;
  const rejoined = findRejoinedVoters(roster.tabs, status.value.voters);
  if (rejoined.size === 0 || navigation.isProjector || viewStore.past.shown.value !== null) return null;
  const here = new Set(roster.tabs.filter(({ presence }) => presence === 'here').map(({ id }) => id));
  const isStuck = findVoterSetWithoutMajority(status.value, (id) => here.has(id)) !== null;
  return (
    <div class="cluster-note" role="status">
      <p class="hint">
        <Sentence text={text.voters([...rejoined.values()].map(({ name }) => markUpNodeName(name)))} />{' '}
        {canControl(cluster) && !supportsReconfiguration(cluster) && text.stopFirst}
      </p>
      {canControl(cluster) && supportsReconfiguration(cluster) && (
        <Button
          kind={isStuck ? 'fault' : 'main'}
          onClick={() => commands.act(() => restoreRejoinedVoters(requireRoom(room).api, getRunId(cluster)))}
        >
          {isStuck ? text.unsafeRecovery : text.restoreVoter}
        </Button>
      )}
    </div>
  );
}

/**
 * A permanent warning to all users that the cluster was recovered without a majority of its voters, so
 * committed entries may have been lost.
 */
export function UnsafeRecoveryWarning() {
  const cluster = useCluster();
  const roster = useRoster();
  const { recoveredFrom } = cluster.status.value;
  if (recoveredFrom === null) return null;
  const { node, lastIndex, committedIndex } = recoveredFrom;
  return (
    <p class="unsafe" role="status">
      {offlineText.value.recovered(roster.nameOf(node), lastIndex, committedIndex)}
    </p>
  );
}
