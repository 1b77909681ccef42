import { findLeader, getOwn, majority, type Observation } from '@quorate/shared/core';
import { getProtocolKind, isRunActive, needsQuorum } from '../../cluster/cluster.js';
import { findNextTimer } from '../../model/layout/node-appearance.js';
import { findRejoinedVoters } from '../../model/membership/rejoined-voters.js';
import { describeFailure } from '../../protocols/custom/ProgramsPanel.js';
import { customText } from '../../protocols/custom/text.js';
import type { RoleCardText } from '../../protocols/protocol-text.js';
import { type Stores, useCluster, useStores } from '../../stores/index.js';
import { getGroups, getHostName, getOwnGroup } from '../../stores/room.js';
import type { ViewStore } from '../../stores/view-store.js';
import { usePeriodicRerender } from '../../ui/hooks/usePeriodicRerender.js';
import { reducedMotion } from '../../ui/motion.js';
import { Sentence } from '../../ui/Sentence.js';
import { commonText } from '../../ui/text/common.text.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { getCurrentPalette } from '../../ui/theme.js';
import { RingDiagram } from '../cluster/diagram/RingDiagram.js';
import { partitionsText } from '../cluster/diagram/text.js';
import { OwnPhaseIndicator } from '../cluster/results/PhaseIndicator.js';
import { findOwnPartition } from '../commands/own-partition.js';
import { submitText } from '../commands/text.js';
import { Canvas } from '../draw/Canvas.js';
import { paintRingAnimations } from '../draw/message-markers.js';
import type { ClusterMember } from '../members.js';
import { getNarratedRun, getRunProtocol, getRunProtocolText } from '../run-protocol.js';
import { offlineText } from '../text.js';
import { myNodeText } from './text.js';
import '../../ui/styles/diagram.css';
import './my-node.css';

/** Shows the role of the user's node, and what happens when its timer expires or else what the role does. */
export function RoleCard(props: { readonly member: ClusterMember | undefined }) {
  const stores = useStores();
  usePeriodicRerender(200);
  const { title, of, part, next } = roleTextOf(stores, props.member);
  return (
    <section class="panel role">
      {props.member !== undefined && <OwnNodeCircle member={props.member} />}
      <div>
        <h2>{title}</h2>
        {of !== '' && (
          <p class="of">
            <Sentence text={of} />
          </p>
        )}
      </div>
      {/* One sentence keeps the buttons in view on a phone. */}
      {(next || part) !== '' && (
        <p>
          <Sentence text={next || part} />
        </p>
      )}
      {props.member !== undefined && stores.roster.self?.nodeState !== 'crashed' && (
        <>
          <OwnPartitionNote />
          <OwnPhaseIndicator member={props.member} />
        </>
      )}
    </section>
  );
}

type RoleText = { readonly title: string; readonly of: string; readonly part: string; readonly next: string };

function roleTextOf(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
  member: ClusterMember | undefined,
): RoleText {
  const { cluster, room, roster } = stores;
  const text = myNodeText.value;
  const only = (title: string, part: string, of = ''): RoleText => ({ title, of, part, next: '' });
  if (!isRunActive(cluster))
    return only(text.nothing, '', text.nothingText(markUpNodeName(getHostName(room))));
  // A crashed node has no role, although the run continues without it.
  if (roster.self?.nodeState === 'crashed') {
    const failure = describeFailure(getNarratedRun(stores), roster.self.id);
    return failure === null ? only(text.crashed, text.crashedText) : only(failure.text, failure.why);
  }
  if (getGroups(room).length > 0 && getOwnGroup(room) === undefined)
    return only(text.outside, text.outsideText);
  const observation = member?.node?.observation ?? null;
  const { roleCard } = getRunProtocolText(cluster);
  if (getProtocolKind(cluster) === 'custom')
    return member === undefined
      ? only(customText.value.watching, customText.value.notVoter)
      : only(customText.value.ownId(member.remark ?? ''), '', member.role);
  // A protocol without a leader or votes has no roles to describe.
  if (roleCard === undefined) return only(text.member, text.memberText);
  if (member === undefined || observation === null) return nonVoterRoleText(stores, roleCard);
  return serverRoleText(stores, roleCard, member, observation);
}

/** Describes the leader that this tab's commands reach and, during a partition, which side this tab is on. */
function describeLeader(stores: Stores<'cluster' | 'viewStore' | 'roster'>): string {
  const { cluster, roster } = stores;
  const submit = submitText.value;
  const { wording } = getRunProtocolText(cluster);
  const { leader, nodes, voters } = cluster.status.value;
  const own = findOwnPartition(stores);
  const name = (id: string): string => markUpNodeName(roster.nameOf(id));
  if (own === undefined)
    return leader === null ? wording.commandsWaitForLeader : wording.elected(name(leader));
  const there = own.nodes.filter((id) => roster.isUp(id));
  const led = findLeader(there.flatMap((id) => (nodes[id] ? [[id, nodes[id].observation]] : [])));
  const side = submit.partition(
    led === null ? wording.leaderlessPartition : submit.ledBy(name(led)),
    own.up,
    voters.length,
  );
  return own.hasQuorum ? side : `${side} ${wording.ownNoQuorum}`;
}

/** Says which side of a network partition the user's own node is on. Renders nothing without a partition. */
function OwnPartitionNote() {
  const stores = useStores();
  const { cluster } = stores;
  const own = findOwnPartition(stores);
  if (own === undefined || !needsQuorum(cluster)) return null;
  const { length } = cluster.status.value.voters;
  return <p class="own-partition">{partitionsText.value.own(own.up, length, own.hasQuorum)}</p>;
}

/** Returns the role text for a client or a non-voting server. */
function nonVoterRoleText(
  stores: Stores<'cluster' | 'viewStore' | 'roster'>,
  { electionTitles, roleDescriptions }: RoleCardText,
): RoleText {
  const { cluster, roster } = stores;
  const text = myNodeText.value;
  const { nodes } = cluster.status.value;
  const role = nodes[roster.self?.id ?? '']?.observation.role ?? '';
  return {
    title: getOwn(electionTitles, role) ?? text.client,
    of: describeLeader(stores),
    // Omit the description of a client when its partition has no quorum, because it would not be true.
    part:
      getOwn(roleDescriptions, role) ??
      (findOwnPartition(stores)?.hasQuorum === false ? '' : text.clientText),
    next: lostVote(stores) ? offlineText.value.youVoted : '',
  };
}

/**
 * Returns whether this tab seems to be a former voter that rejoined as a new node after its browser lost its
 * storage.
 */
function lostVote({ cluster, roster }: Stores<'cluster' | 'roster'>): boolean {
  const back = findRejoinedVoters(roster.tabs, cluster.status.value.voters);
  return [...back.values()].some((tab) => tab.self);
}

function serverRoleText(
  stores: Stores<'cluster' | 'room' | 'viewStore' | 'roster'>,
  terms: RoleCardText,
  member: ClusterMember,
  observation: Observation,
): RoleText {
  const text = myNodeText.value;
  const common = commonText.value;
  const { cluster, viewStore, roster } = stores;
  const { epochLabel } = getRunProtocolText(cluster).wording;
  const { role, epoch, leader, votes, votesNeeded } = observation;
  const timer = findNextTimer(member.node, getRunProtocol(cluster).diagram.arcTimer);
  // Use a non-breaking space between the number and its unit.
  const left = timer === null ? null : common.ms(realMs(viewStore, timer.dueMs)).replace(' ', '\u00a0');
  const isLed = leader !== null && leader !== member.id;
  const name = leader === null ? '' : markUpNodeName(roster.nameOf(leader));
  const of = isLed ? terms.ofEpoch(name, epoch) : epochLabel(epoch);
  const part = getOwn(terms.roleDescriptions, role) ?? '';
  if (member.membershipRole === 'learner')
    return { title: text.learner, of: isLed ? of : '', part: text.learnerText, next: '' };
  if (votes !== undefined) {
    const { yes, needed } = voteTallyOf(observation, member.id, cluster.status.value.voters.length);
    const then = votesNeeded === undefined || left === null ? undefined : terms.ifNoLeader?.(left);
    const stalled = member.protocol.explainStalledElection?.(getNarratedRun(stores), member.id);
    const next = [terms.votesSoFar(yes, needed), stalled ?? then ?? []].flat().join(' ');
    return { title: getOwn(terms.electionTitles, role) ?? role, of: epochLabel(epoch), part: '', next };
  }
  const title =
    leader === member.id
      ? terms.lead
      : isLed
        ? terms.follow
        : (getOwn(terms.electionTitles, role) ?? terms.follow);
  if (left === null) return { title, of, part, next: '' };
  const next =
    leader === member.id
      ? terms.ifLeading?.(left)
      : isLed
        ? terms.ifSilent?.(name, left)
        : terms.ifNoLeader?.(left);
  return { title, of, part, next: next ?? '' };
}

/** Returns how many votes a node has received, including its own, and how many it needs. */
function voteTallyOf(
  { votes = {}, votesNeeded, detail }: Observation,
  self: string,
  voters: number,
): { readonly yes: number; readonly needed: number } {
  const yes = Object.entries(votes).flatMap(([id, vote]) => (vote === 'yes' ? [id] : []));
  const quorum = detail['quorum'];
  if (typeof quorum === 'number') return { yes: yes.length, needed: quorum };
  return { yes: yes.filter((id) => id !== self).length + 1, needed: votesNeeded ?? majority(voters) };
}

/** Returns the real time in ms until the cluster time `dueMs`, at the current speed. */
function realMs(viewStore: ViewStore, dueMs: number): number {
  const { speed } = viewStore.panels.value.clock;
  return Math.max(0, dueMs - viewStore.displayedClusterMs()) / speed;
}

const size = { width: 88, height: 96 };

/** Draws the user's own node as it appears in the cluster view. */
function OwnNodeCircle(props: { readonly member: ClusterMember }) {
  const cluster = useCluster();
  const { member } = props;
  const place = { x: size.width / 2, y: 56 };
  const ring = {
    ...size,
    fontPx: 14,
    disc: 28,
    places: [{ ...place, label: 'below' as const, labelWidth: size.width, stateLines: 0 }],
  };
  return (
    <div class="my-disc diagram" inert>
      <RingDiagram members={[{ ...member, name: '', isSelf: false }]} ring={ring} />
      <Canvas
        class="over"
        size={size}
        paint={(context, frame) =>
          paintRingAnimations(context, frame, {
            ring,
            places: new Map([[member.id, place]]),
            colours: getCurrentPalette(),
            style: getRunProtocol(cluster).diagram,
            isReducedMotion: reducedMotion.value,
            lostText: () => '',
          })
        }
      />
    </div>
  );
}
