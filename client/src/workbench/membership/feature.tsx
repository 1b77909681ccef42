import { canControl, supportsReconfiguration } from '../../cluster/cluster.js';
import { findRejoinedVoters } from '../../cluster/state/membership/voters.js';
import { Notice } from '../../ui/Notice.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { ActionButton } from '../actions/action.js';
import type { Feature } from '../feature.js';
import { useStores } from '../stores/index.js';
import { showsLessonOrLab, showsTable } from '../stores/room.js';
import { offlineText } from '../text.js';
import { canRestoreVoters, restoreVoters, transferLeadership } from './actions.js';
import { describeStartingProtocol, listMembershipCauses } from './causes.js';
import { ContinueWithoutItem, MembershipMenu } from './MembershipMenu.js';
import { membershipText } from './text.js';

/** Lets the host change the voters and the leader. At a table, the voters change by themselves, and it narrates that. */
export const membership: Feature = {
  slots: {
    notices: () => <RejoinedVotersNotice />,
    nodeActions: ({ room }, { member }) => showsTable(room) && <ContinueWithoutItem member={member} />,
    nodeFaults: ({ cluster, room, roster }, { member }) => {
      if (!supportsReconfiguration(cluster) || !canControl(cluster)) return false;
      if (!showsTable(room)) return <MembershipMenu member={member} />;
      return roster.isUp(member.id) && <ActionButton action={transferLeadership(member)} />;
    },
  },
  causes: listMembershipCauses,
  headline: describeStartingProtocol,
};

/**
 * A notice about voters that lost their identity and rejoined as new nodes, with a button for the host to
 * make them voters again.
 */
function RejoinedVotersNotice() {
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
