import { getProtocolKind, getRunId, isRunActive } from '../../cluster/cluster.js';
import { useRoom, useStores } from '../../stores/index.js';
import { getPresets } from '../../stores/room.js';
import { useIsNarrow } from '../../ui/hooks/useIsNarrow.js';
import { ActionButton } from '../actions/action.js';
import { GroupRing } from '../cluster/diagram/GroupRing.js';
import { crashDeniedReason, crashOrRestart } from '../cluster/inspector/node-actions.js';
import { PlaybackIndicator } from '../cluster/playback/PlaybackIndicator.js';
import { MessageStatusText, PresetButtons } from '../commands/MessageControls.js';
import { Slot } from '../feature.js';
import { KeepScreenOnHint } from '../lobby/WaitingPanel.js';
import { type ClusterMember, getGroupMembers, useClusterMembers } from '../members.js';
import { useDisplayedRun } from '../use-displayed-run.js';
import { NodeDetails } from './NodeDetails.js';
import { RoleCard } from './RoleCard.js';
import { myNodeText } from './text.js';
import { ViolationBanner } from './ViolationBanner.js';
import './my-node.css';

type MemberProps = { readonly member: ClusterMember };

/**
 * The screen for a student's phone. It shows the cluster, their node's role and state, the values that they can
 * submit, and one button that injects a fault. Everything else is in `NodeDetails`.
 */
export function MyNodeScreen() {
  const { cluster, room, roster } = useStores();
  const members = useClusterMembers();
  const isNarrow = useIsNarrow();
  const { self } = roster;
  if (self === undefined) return null;
  // Ignore the state left over from a run that has stopped.
  const takesPart = isRunActive(cluster) && cluster.status.value.isMember;
  const member = takesPart ? members.find((each) => each.id === self.id) : undefined;
  return (
    <main class="my-node">
      {isRunActive(cluster) && <ViolationBanner key={getRunId(cluster)} />}
      <div class="my-node-header">
        <h1>{self.name}</h1>
        <PlaybackIndicator />
      </div>
      {takesPart && <Voters />}
      <RoleCard member={member} />
      <Slot name="aboveCommandInput" />
      {takesPart && self.nodeState !== 'crashed' && (
        <Slot name="commandInput">
          <MessageSection />
        </Slot>
      )}
      {member !== undefined && <OwnState member={member} />}
      {member !== undefined && <MainFault member={member} />}
      {takesPart && !isNarrow && <NodeDetails member={member} />}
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
    <Slot name="ownFault" props={{ member }}>
      {crashControl}
    </Slot>
  );
}

/**
 * Draws the voters. It uses the short status that every node broadcasts, so
 * the phone does not have to download traces.
 */
function Voters() {
  const stores = useStores();
  const { cluster, viewStore } = stores;
  const traced = useClusterMembers();
  const { run, protocol, voters, nodes } = cluster.status.value;
  if (run === null || protocol === null) return null;
  const faults = viewStore.faults.value;
  // Only the traces say who has delivered a broadcast, and this screen already follows them for its deliveries.
  const members =
    getProtocolKind(cluster) === 'broadcast'
      ? traced.filter(({ id }) => voters.includes(id))
      : getGroupMembers(stores, { run, protocol, voters, nodes, faults });
  return (
    <section class="voter-diagram" aria-label={myNodeText.value.voters}>
      <GroupRing members={members} faults={faults} />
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
      </header>
      {state}
    </section>
  );
}
