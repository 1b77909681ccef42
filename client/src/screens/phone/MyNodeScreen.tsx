import { getProtocolKind, isRunActive } from '../../cluster/cluster.js';
import { useRoom, useStores } from '../../stores/index.js';
import { canTypeFreely, getOwnGroup, getPresets, requireRoom } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { useTransientText } from '../../ui/hooks/useTransientText.js';
import { GroupRing } from '../cluster/diagram/GroupRing.js';
import { NodeFaultControls } from '../cluster/inspector/NodeFaultControls.js';
import { PendingEventsList } from '../cluster/inspector/PendingEvents.js';
import { PlaybackIndicator } from '../cluster/playback/PlaybackIndicator.js';
import { OwnPhaseIndicator } from '../cluster/results/PhaseIndicator.js';
import { CommittedMessageCounts, MessageStatusPanel, PresetButtons } from '../commands/MessageControls.js';
import { ProtocolInput } from '../commands/ProtocolInput.js';
import { commandText, submitText } from '../commands/text.js';
import { Slot } from '../feature.js';
import { KeepScreenOnHint } from '../lobby/WaitingPanel.js';
import { type ClusterMember, getGroupMembers, useClusterMembers } from '../members.js';
import { useDisplayedRun } from '../use-displayed-run.js';
import { RoleCard } from './RoleCard.js';
import { myNodeText } from './text.js';
import './my-node.css';

/** The screen for a student's phone. It shows their own role, whether or not their node is a voter. */
export function MyNodeScreen() {
  const { cluster, room, roster } = useStores();
  const ownGroup = getOwnGroup(room);
  const members = useClusterMembers();
  const { self } = roster;
  if (self === undefined) return null;
  // Ignore the state left over from a run that has stopped.
  const takesPart = isRunActive(cluster) && cluster.status.value.isMember;
  const isCrashed = self.nodeState === 'crashed';
  const member = takesPart ? members.find((each) => each.id === self.id) : undefined;
  return (
    <main class="my-node">
      <div class="my-node-header">
        <h1>
          {self.name}
          {ownGroup !== undefined && <small> {groupText.value.name(ownGroup.number)}</small>}
        </h1>
        {member !== undefined && room !== null && <WhereAmI />}
      </div>
      <PlaybackIndicator />
      <RoleCard member={member} />
      {member !== undefined && !isCrashed && <OwnPhaseIndicator member={member} />}
      {member !== undefined && isCrashed && <OwnFaults member={member} />}
      {takesPart && member === undefined && <Voters />}
      <Slot name="aboveCommandInput" />
      {takesPart && <MessageSection />}
      {takesPart && room !== null && <KeepScreenOnHint />}
      {member !== undefined && <Slot name="aboveOwnState" />}
      {member !== undefined && <OwnNode member={member} />}
      <Slot name="belowOwnState" />
      {member !== undefined && !isCrashed && <OwnFaults member={member} />}
    </main>
  );
}

/** The crash, restart and Byzantine controls. They move to the top while the node is crashed. */
function OwnFaults(props: { readonly member: ClusterMember }) {
  return (
    <section class="panel own-faults">
      <NodeFaultControls member={props.member} isOwn />
    </section>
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

/** Lets the student submit a message, and shows its outcome and the messages committed so far. */
function MessageSection() {
  const { cluster, room } = useStores();
  return (
    <section class="message-section" aria-label={getPresets(room).topic}>
      <h2>{getPresets(room).topic}</h2>
      <PresetButtons />
      <MessageStatusPanel />
      {getProtocolKind(cluster) === 'log' && <CommittedMessageCounts />}
      {canTypeFreely(room) && (
        <details>
          <summary>{submitText.value.typed}</summary>
          <ProtocolInput title={commandText.value.ask} />
        </details>
      )}
    </section>
  );
}

/** Shows the state of the user's own node and the messages and timers that it is waiting for. */
function OwnNode(props: { readonly member: ClusterMember }) {
  const run = useDisplayedRun();
  const { id, node, protocol } = props.member;
  const { roleCard } = run.text;
  const observation = node?.observation ?? null;
  if (observation === null) return null;
  const state = <protocol.OwnState run={run} node={id} observation={observation} />;
  return (
    <>
      {roleCard === undefined ? (
        state
      ) : (
        <section class="panel" aria-label={roleCard.stateTitle}>
          <header>
            <h2>{roleCard.stateTitle}</h2>
            <p>{roleCard.summary(observation)}</p>
          </header>
          {state}
        </section>
      )}
      <OwnInbox member={props.member} />
    </>
  );
}

function OwnInbox(props: { readonly member: ClusterMember }) {
  const { id } = props.member;
  return (
    <section class="panel inbox" aria-label={myNodeText.value.inbox}>
      <header>
        <h2>{myNodeText.value.inbox}</h2>
      </header>
      <PendingEventsList node={id} />
    </section>
  );
}

function WhereAmI() {
  const room = useRoom();
  const text = myNodeText.value;
  const [feedback, setFeedback] = useTransientText();
  return (
    <Button
      onClick={() => {
        requireRoom(room).flash();
        setFeedback(text.whereDone);
      }}
    >
      {feedback ?? text.whereAmI}
    </Button>
  );
}
