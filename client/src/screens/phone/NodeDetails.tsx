import { canControl, getProtocolKind, isRunActive, toleratesByzantine } from '../../cluster/cluster.js';
import { useRoom, useStores } from '../../stores/index.js';
import { canTypeFreely, requireRoom } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { useTransientText } from '../../ui/hooks/useTransientText.js';
import type { Action } from '../actions/action.js';
import { ActionButton } from '../actions/action.js';
import { NodeFaultControls } from '../cluster/inspector/NodeFaultControls.js';
import { crashDeniedReason, crashOrRestart } from '../cluster/inspector/node-actions.js';
import { PendingEventsList } from '../cluster/inspector/PendingEvents.js';
import { CommittedMessageCounts } from '../commands/MessageControls.js';
import { ProtocolInput } from '../commands/ProtocolInput.js';
import { commandText, submitText } from '../commands/text.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { Disclosure } from './Disclosure.js';
import { myNodeText } from './text.js';
import './my-node.css';

export const openNodeDetails: Action = {
  label: () => `${myNodeText.value.details}…`,
  isAvailable: ({ cluster, navigation }) => navigation.view.value === 'my-node' && isRunActive(cluster),
  perform: ({ navigation }) => navigation.toggleOverlay('node-details'),
};

/** The dialog in which a phone shows `NodeDetails`. */
export function NodeDetailsDialog() {
  const member = useClusterMembers().find(({ isSelf }) => isSelf);
  return (
    <div class="node-details-dialog">
      <h2>{myNodeText.value.details}</h2>
      <NodeDetails member={member} />
    </div>
  );
}

/** Lists the controls that few students need. `member` is undefined if the user's node is only a client. */
export function NodeDetails({ member }: { readonly member: ClusterMember | undefined }) {
  const { cluster, room } = useStores();
  const isLog = getProtocolKind(cluster) === 'log';
  return (
    <>
      <div class="panel own-details">
        {member !== undefined && <OtherFaults member={member} />}
        {member !== undefined && (
          <Disclosure title={myNodeText.value.pending}>
            <PendingEventsList node={member.id} />
          </Disclosure>
        )}
        {isLog && (
          <Disclosure title={submitText.value.latestChoices}>
            <CommittedMessageCounts />
          </Disclosure>
        )}
        {isLog && canTypeFreely(room) && (
          // The input is rendered even while it is folded, so that its shortcut can find it.
          <details class="disclosure">
            <summary>{submitText.value.typed}</summary>
            <ProtocolInput title={commandText.value.ask} />
          </details>
        )}
      </div>
      {member !== undefined && room !== null && <WhereAmI />}
    </>
  );
}

/** Offers the faults that the user may inject besides the main one. Renders nothing if there are none. */
function OtherFaults({ member }: { readonly member: ClusterMember }) {
  const stores = useStores();
  const { cluster, roster } = stores;
  const text = myNodeText.value;
  if (canControl(cluster))
    return (
      <Disclosure title={text.otherFaults}>
        <NodeFaultControls member={member} />
      </Disclosure>
    );
  const canCrash = roster.self?.nodeState !== 'crashed' && crashDeniedReason(stores, member) === null;
  // Only under a Byzantine-tolerant protocol is a crash not the main fault.
  if (!canCrash || !toleratesByzantine(cluster)) return null;
  return (
    <Disclosure title={text.otherFaults}>
      <ActionButton action={crashOrRestart(member)}>{text.crash}</ActionButton>
    </Disclosure>
  );
}

function WhereAmI() {
  const room = useRoom();
  const text = myNodeText.value;
  const [feedback, setFeedback] = useTransientText();
  return (
    <Button
      kind="quiet"
      onClick={() => {
        requireRoom(room).flash();
        setFeedback(text.whereDone);
      }}
    >
      {feedback ?? text.whereAmI}
    </Button>
  );
}
