import { canControl } from '../../cluster/cluster.js';
import { findRejoinedVoters } from '../../cluster/state/membership/rejoined-voters.js';
import { Notice } from '../../ui/Notice.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { ActionButton } from '../actions/action.js';
import { useStores } from '../stores/index.js';
import { showsLessonOrLab, showsTable } from '../stores/room.js';
import { offlineText } from '../text.js';
import { canRestoreVoters, restoreVoters } from './actions.js';
import { membershipText } from './text.js';

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
export function RejoinedVotersNotice() {
  const { cluster, room, roster, navigation } = useStores();
  const text = membershipText.value;
  const { status } = cluster;
  const rejoined = findRejoinedVoters(roster.tabs, status.value.voters);
  if (rejoined.size === 0 || navigation.isProjector || showsLessonOrLab(room) || showsTable(room))
    return null;
  if (!canControl(cluster))
    return (
      [...rejoined.values()].some(({ self }) => self) && (
        <Notice>
          <p>{offlineText.value.youVoted}</p>
        </Notice>
      )
    );
  return (
    <Notice key={[...rejoined.keys()].join()} kind="request">
      <p>
        <Sentence text={text.rejoined([...rejoined.values()].map(({ name }) => markUpNodeName(name)))} />{' '}
        {!canRestoreVoters({ cluster, roster }) && text.stopFirst}
      </p>
      <ActionButton action={restoreVoters} />
    </Notice>
  );
}
