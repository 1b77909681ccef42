import { findLeader, majority, type Observation } from '@quorate/shared/core';
import { findNextTimer } from '../../model/layout/node-appearance.js';
import { findPrimaryDuringLoneViewChange } from '../../model/lone-view-change.js';
import { findRejoinedVoters } from '../../model/membership/rejoined-voters.js';
import { isTabRunning } from '../../model/membership/waiting.js';
import { markUpNodeName, runStrings } from '../../strings/index.js';
import { Sentence } from '../../ui/Sentence.js';
import { usePeriodicRerender } from '../../ui/usePeriodicRerender.js';
import type { ClusterMember } from '../members.js';
import { findOwnPartition } from '../parts/own-partition.js';
import { getProtocolStrings, getProtocolTerms } from '../parts/protocol-terms.js';
import { type Screen, useScreen } from '../screen.js';
import { OwnNodeCircle } from './OwnNodeCircle.js';

/** Shows the role of the user's node, what that role does, and what happens when its next timer expires. */
export function RoleCard(props: { readonly member: ClusterMember | undefined }) {
  const screen = useScreen();
  usePeriodicRerender(200);
  const { title, of, part, next } = roleTextOf(screen, props.member);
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
      {part !== '' && <p>{part}</p>}
      {next !== '' && (
        <p>
          <Sentence text={next} />
        </p>
      )}
      {props.member !== undefined && screen.self?.nodeState !== 'crashed' && <OwnPartitionNote />}
    </section>
  );
}

type RoleText = { readonly title: string; readonly of: string; readonly part: string; readonly next: string };

function roleTextOf(screen: Screen, member: ClusterMember | undefined): RoleText {
  const { myNode: text, groups } = runStrings.value;
  const only = (title: string, part: string, of = ''): RoleText => ({ title, of, part, next: '' });
  if (!screen.isRunActive) return only(text.nothing, '', text.nothingText(markUpNodeName(screen.hostName)));
  // A crashed node has no role, although the run continues without it.
  if (screen.self?.nodeState === 'crashed') return only(text.crashed, text.crashedText);
  if (screen.groups.length > 0 && screen.ownGroup === undefined)
    return only(groups.outside, groups.outsideText);
  const observation = member?.node?.observation ?? null;
  // Broadcast protocols have neither a leader nor votes.
  if (screen.kind === 'broadcast') return only(text.member, text.memberText);
  if (member === undefined || observation === null) return nonVoterRoleText(screen);
  return serverRoleText(screen, member, observation);
}

/** Describes the leader that this tab's commands reach and, during a partition, which side this tab is on. */
function describeLeader(screen: Screen): string {
  const { submit, narration } = getProtocolStrings(screen.profile);
  const { leader, nodes, voters } = screen.app.status.value;
  const isUp = (id: string): boolean => screen.tabs.some((tab) => tab.id === id && isTabRunning(tab));
  const own = findOwnPartition(screen);
  const name = (id: string): string => markUpNodeName(screen.nameOf(id));
  if (own === undefined) return leader === null ? submit.noLeader : narration.elected(name(leader));
  const there = own.nodes.filter(isUp);
  const led = findLeader(there.flatMap((id) => (nodes[id] ? [[id, nodes[id].observation]] : [])));
  const side = submit.partition(
    led === null ? submit.leaderless : submit.ledBy(name(led)),
    own.up,
    voters.length,
  );
  return own.hasQuorum ? side : `${side} ${submit.noQuorum}`;
}

/** Says which side of a network partition the user's own node is on. Renders nothing without a partition. */
function OwnPartitionNote() {
  const screen = useScreen();
  const own = findOwnPartition(screen);
  if (own === undefined || screen.kind === 'broadcast') return null;
  const { length } = screen.app.status.value.voters;
  return <p class="own-partition">{runStrings.value.partitions.own(own.up, length, own.hasQuorum)}</p>;
}

/** Returns the role text for a client or a non-voting server. */
function nonVoterRoleText(screen: Screen): RoleText {
  const text = runStrings.value.myNode;
  const { nodes } = screen.app.status.value;
  const { electionTitles, roleDescriptions } = getProtocolTerms(screen.profile).myNode;
  const role = nodes[screen.self?.id ?? '']?.observation.role ?? '';
  return {
    title: electionTitles[role] ?? text.client,
    of: describeLeader(screen),
    // Omit the description of a client when its partition has no quorum, because it would not be true.
    part: roleDescriptions[role] ?? (findOwnPartition(screen)?.hasQuorum === false ? '' : text.clientText),
    next: lostVote(screen) ? runStrings.value.offline.youVoted : '',
  };
}

/**
 * Returns whether this tab seems to be a former voter that rejoined as a new node after its browser lost its
 * storage.
 */
function lostVote(screen: Screen): boolean {
  const back = findRejoinedVoters(screen.tabs, screen.app.status.value.voters);
  return [...back.values()].some((tab) => tab.self);
}

function serverRoleText(screen: Screen, member: ClusterMember, observation: Observation): RoleText {
  const { myNode: text, common } = runStrings.value;
  const terms = getProtocolTerms(screen.profile).myNode;
  const { role, epoch, leader, votes, votesNeeded } = observation;
  const timer = findNextTimer(member.node, screen.profile.arcTimer);
  // Use a non-breaking space between the number and its unit.
  const left = timer === null ? null : common.ms(realMs(screen, timer.dueMs)).replace(' ', '\u00a0');
  const isLed = leader !== null && leader !== member.id;
  const name = leader === null ? '' : markUpNodeName(screen.nameOf(leader));
  const of = isLed ? terms.ofEpoch(name, epoch) : terms.epoch(epoch);
  const part = terms.roleDescriptions[role] ?? '';
  if (member.membershipRole === 'learner')
    return { title: text.learner, of: isLed ? of : '', part: text.learnerText, next: '' };
  if (votes !== undefined) {
    const { yes, needed } = voteTallyOf(observation, member.id, screen.app.status.value.voters.length);
    const then = votesNeeded === undefined || left === null ? undefined : terms.ifNoLeader?.(left);
    const { voters, nodes } = screen.app.status.value;
    const primary = findPrimaryDuringLoneViewChange(voters, nodes, member.id);
    const alone =
      primary === null
        ? null
        : runStrings.value.divergence.ownLoneViewChange(markUpNodeName(screen.nameOf(primary)));
    const next = [terms.votesSoFar(yes, needed), alone ?? then ?? []].flat().join(' ');
    return { title: terms.electionTitles[role] ?? role, of: terms.epoch(epoch), part: '', next };
  }
  const title =
    leader === member.id ? terms.lead : isLed ? terms.follow : (terms.electionTitles[role] ?? terms.follow);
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
function realMs(screen: Screen, dueMs: number): number {
  const { timeScale } = screen.store.panels.value.clock;
  return Math.max(0, dueMs - screen.store.displayedClusterMs()) / timeScale;
}
