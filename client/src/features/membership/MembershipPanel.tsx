import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import type { NodeInfo } from '../../api/types.js';
import { getRunId, requireControl } from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { maxVoters, minVoters, rotateVoters } from '../../model/membership/voters.js';
import { lobbyText } from '../../screens/lobby/text.js';
import { type ClusterMember, useClusterMembers } from '../../screens/members.js';
import { useCluster, useCommands, useRoom, useRoster } from '../../stores/index.js';
import { getGroups } from '../../stores/room.js';
import { Button } from '../../ui/Button.js';
import { membershipText } from './text.js';
import './membership.css';

/** The host's controls for adding and removing voters and transferring leadership during a run. */
export function MembershipPanel() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const commands = useCommands();
  const text = membershipText.value;
  const members = useClusterMembers();
  const { voters, incoming, learners } = cluster.status.value;
  const taken = new Set([...voters, ...getGroups(room).flatMap((group) => group.voters)]);
  const others = getEligibleVoterTabs(roster.tabs).filter((tab) => !taken.has(tab.id));
  const isChanging = incoming.length > 0 || learners.length > 0;
  const changing = isChanging ? text.changing : null;
  const next = getGroups(room).length > 0 ? null : rotateVoters(roster.tabs, voters);
  return (
    <section class="panel membership-panel" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      <Changing />
      {members
        .filter(({ id }) => voters.includes(id))
        .map((member) => (
          <OneVoter key={member.id} member={member} changing={changing} next={others[0]} />
        ))}
      <div class="buttons">
        {next !== null && (
          <Button
            disabledReason={changing}
            onClick={() => commands.act(() => requireControl(cluster).reconfigure(next, getRunId(cluster)))}
          >
            {lobbyText.value.rotateVoters}
          </Button>
        )}
        {others.map((tab) => (
          <Button
            key={tab.id}
            kind="quiet"
            disabledReason={changing ?? (voters.length >= maxVoters ? text.tooMany(maxVoters) : null)}
            onClick={() =>
              commands.act(() => requireControl(cluster).reconfigure([...voters, tab.id], getRunId(cluster)))
            }
          >
            {text.addVoter(tab.name)}
          </Button>
        ))}
      </div>
      {others.length === 0 && <p class="hint">{text.allVote}</p>}
      <UnsafeRecoveryOffer />
    </section>
  );
}

/**
 * Shows the progress of a membership change. It can be cancelled while the new nodes are still catching up.
 */
function Changing() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = membershipText.value;
  const { voters, incoming, learners } = cluster.status.value;
  if (incoming.length > 0) return <p class="hint">{text.jointConsensus}</p>;
  if (learners.length === 0) return null;
  return (
    <div class="buttons">
      <p class="hint">{text.catchingUp(learners.map((id) => roster.nameOf(id)).join(', '))}</p>
      <Button
        onClick={() => commands.act(() => requireControl(cluster).reconfigure(voters, getRunId(cluster)))}
      >
        {text.cancel}
      </Button>
    </div>
  );
}

/**
 * When a majority of the voters is absent, offers to continue without them (an unsafe recovery), and warns
 * that committed entries may be lost.
 */
function UnsafeRecoveryOffer() {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = membershipText.value;
  const here = new Set(roster.tabs.filter((tab) => tab.presence === 'here').map((tab) => tab.id));
  const voters = findVoterSetWithoutMajority(cluster.status.value, (id) => here.has(id));
  if (voters === null) return null;
  return (
    <>
      <p class="hint">{text.majorityGone(voters.filter((id) => here.has(id)).length, voters.length)}</p>
      <Button
        kind="fault"
        onClick={() => commands.act(() => requireControl(cluster).unsafeRecovery(getRunId(cluster)))}
      >
        {text.unsafeRecovery}
      </Button>
    </>
  );
}

/** The buttons for one voter: transfer leadership to it, replace it if it is absent, or remove it. */
function OneVoter(props: {
  readonly member: ClusterMember;
  readonly changing: string | null;
  readonly next: NodeInfo | undefined;
}) {
  const cluster = useCluster();
  const roster = useRoster();
  const commands = useCommands();
  const text = membershipText.value;
  const { member, changing, next } = props;
  const { voters } = cluster.status.value;
  const isHere = roster.tabs.some(({ id, presence }) => id === member.id && presence === 'here');
  const leads = member.look === 'leader';
  const tooFew = voters.length <= minVoters ? text.tooFew(minVoters) : null;
  const change = (...newcomers: readonly string[]): void => {
    const rest = voters.filter((id) => id !== member.id);
    commands.act(() => requireControl(cluster).reconfigure([...rest, ...newcomers], getRunId(cluster)));
  };
  return (
    <div class="buttons">
      {isHere && (
        <Button
          disabledReason={changing ?? (leads ? text.alreadyLeader(member.name) : null)}
          onClick={() =>
            commands.act(() => requireControl(cluster).transferLeadership(member.id, getRunId(cluster)))
          }
        >
          {text.transferLeadership(member.name)}
        </Button>
      )}
      {!isHere && next !== undefined && (
        <Button kind="main" disabledReason={changing} onClick={() => change(next.id)}>
          {text.replace(member.name, next.name)}
        </Button>
      )}
      <Button disabledReason={changing ?? tooFew} onClick={() => change()}>
        {text.removeVoter(member.name)}
      </Button>
    </div>
  );
}
