import {
  canControl,
  getProtocolKind,
  getRunId,
  isRunActive,
  toleratesByzantine,
} from '../../cluster/cluster.js';
import { useRoom, useStores } from '../../stores/index.js';
import { canTypeFreely, getOwnGroup, getPresets, requireRoom } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { useTransientText } from '../../ui/hooks/useTransientText.js';
import { ActionButton } from '../actions/action.js';
import { GroupRing } from '../cluster/diagram/GroupRing.js';
import { NodeFaultControls } from '../cluster/inspector/NodeFaultControls.js';
import { crashDeniedReason, crashOrRestart } from '../cluster/inspector/node-actions.js';
import { PendingEventsList } from '../cluster/inspector/PendingEvents.js';
import { PlaybackIndicator } from '../cluster/playback/PlaybackIndicator.js';
import { CommittedMessageCounts, MessageStatusText, PresetButtons } from '../commands/MessageControls.js';
import { ProtocolInput } from '../commands/ProtocolInput.js';
import { commandText, submitText } from '../commands/text.js';
import { Slot } from '../feature.js';
import { KeepScreenOnHint } from '../lobby/WaitingPanel.js';
import { type ClusterMember, getGroupMembers, useClusterMembers } from '../members.js';
import { useDisplayedRun } from '../use-displayed-run.js';
import { Disclosure } from './Disclosure.js';
import { RoleCard } from './RoleCard.js';
import { myNodeText } from './text.js';
import { ViolationBanner } from './ViolationBanner.js';
import './my-node.css';

type MemberProps = { readonly member: ClusterMember };

/**
 * The screen for a student's phone. It shows their node's role and state, the values that they can submit,
 * and one button that injects a fault. Everything else is in collapsed rows.
 */
export function MyNodeScreen() {
  const { cluster, room, roster } = useStores();
  const ownGroup = getOwnGroup(room);
  const members = useClusterMembers();
  const { self } = roster;
  if (self === undefined) return null;
  // Ignore the state left over from a run that has stopped.
  const takesPart = isRunActive(cluster) && cluster.status.value.isMember;
  const member = takesPart ? members.find((each) => each.id === self.id) : undefined;
  return (
    <main class="my-node">
      {isRunActive(cluster) && <ViolationBanner key={getRunId(cluster)} />}
      <div class="my-node-header">
        <h1>
          {self.name}
          {ownGroup !== undefined && <small> {groupText.value.name(ownGroup.number)}</small>}
        </h1>
        <PlaybackIndicator />
        {member !== undefined && room !== null && <WhereAmI />}
      </div>
      <RoleCard member={member} />
      <Slot name="aboveCommandInput" />
      {takesPart && self.nodeState !== 'crashed' && (
        <Slot name="commandInput">
          <MessageSection />
        </Slot>
      )}
      {takesPart && (member === undefined ? <Voters /> : <OwnState member={member} />)}
      {member !== undefined && <MainFault member={member} />}
      {takesPart && <Details member={member} />}
      {takesPart && room !== null && <KeepScreenOnHint />}
    </main>
  );
}

/**
 * Shows the button for the fault that best suits the protocol, or a restart button while the node is crashed.
 */
function MainFault({ member }: MemberProps) {
  const stores = useStores();
  const text = myNodeText.value;
  const isCrashed = stores.roster.self?.nodeState === 'crashed';
  const deniedReason = crashDeniedReason(stores, member);
  // Under a broadcast protocol, the primary action is to send a message.
  const isSecondary = !isCrashed && getProtocolKind(stores.cluster) === 'broadcast';
  const crashControl =
    deniedReason === null ? (
      <div class={isSecondary ? 'main-fault secondary' : 'main-fault'}>
        <ActionButton action={crashOrRestart(member)}>{isCrashed ? text.restart : text.crash}</ActionButton>
      </div>
    ) : (
      <p class="hint">{deniedReason}</p>
    );
  if (isCrashed) return crashControl;
  return (
    <>
      <Slot name="ownFault" props={{ member }}>
        {crashControl}
      </Slot>
      <Slot name="belowOwnFault" />
    </>
  );
}

/** Lists the collapsed parts of the screen. `member` is undefined if the user's node is only a client. */
function Details({ member }: { readonly member: ClusterMember | undefined }) {
  const { cluster, room } = useStores();
  const isLog = getProtocolKind(cluster) === 'log';
  return (
    <div class="panel own-details">
      {member !== undefined && <OtherFaults member={member} />}
      {member !== undefined && (
        <Disclosure title={myNodeText.value.pending}>
          <PendingEventsList node={member.id} />
        </Disclosure>
      )}
      {isLog && (
        <Disclosure title={submitText.value.latestChoices} isInitiallyOpen={member === undefined}>
          <CommittedMessageCounts />
        </Disclosure>
      )}
      <Slot name="ownDetails" />
      {isLog && canTypeFreely(room) && (
        // The input is rendered even while it is folded, so that its shortcut can find it.
        <details class="disclosure">
          <summary>{submitText.value.typed}</summary>
          <ProtocolInput title={commandText.value.ask} />
        </details>
      )}
    </div>
  );
}

/** Offers the faults that the user may inject besides the main one. Renders nothing if there are none. */
function OtherFaults({ member }: MemberProps) {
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

/**
 * Draws the voters on a non-voting student's phone. It uses the short status that every node broadcasts, so
 * the phone does not have to download traces.
 */
function Voters() {
  const stores = useStores();
  const { cluster, viewStore } = stores;
  const { run, protocol, voters, nodes } = cluster.status.value;
  if (run === null || protocol === null) return null;
  const faults = viewStore.faults.value;
  return (
    <section class="voter-diagram" aria-label={myNodeText.value.voters}>
      <GroupRing
        members={getGroupMembers(stores, { run, protocol, voters, nodes, faults })}
        faults={faults}
      />
    </section>
  );
}

/** Lets the student submit a message, and shows its outcome. */
function MessageSection() {
  const { topic } = getPresets(useRoom());
  return (
    <section class="message-section" aria-label={topic}>
      <h2>{topic}</h2>
      <PresetButtons />
      <MessageStatusText />
    </section>
  );
}

/** Shows the protocol state of the user's own node, such as its log. */
function OwnState({ member: { id, node, protocol } }: MemberProps) {
  const run = useDisplayedRun();
  const { roleCard } = run.text;
  const observation = node?.observation ?? null;
  if (observation === null) return null;
  const state = <protocol.OwnState run={run} node={id} observation={observation} />;
  if (roleCard === undefined) return state;
  return (
    <section class="panel" aria-label={roleCard.stateTitle}>
      <header>
        <h2>{roleCard.stateTitle}</h2>
        <p>{roleCard.summary(observation)}</p>
      </header>
      {state}
    </section>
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
