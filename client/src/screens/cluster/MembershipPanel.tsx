import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import type { TabInfo } from '../../api/types.js';
import { getEligibleVoterTabs, maxVoters, minVoters, rotateVoters } from '../../model/membership/voters.js';
import { runStrings, strings } from '../../strings/index.js';
import { Button } from '../../ui/Button.js';
import { type ClusterMember, useClusterMembers } from '../members.js';
import { useScreen } from '../screen.js';

/** The host's controls for adding and removing voters and transferring leadership during a run. */
export function MembershipPanel() {
  const screen = useScreen();
  const text = runStrings.value.membership;
  const members = useClusterMembers();
  const { voters, incoming, learners } = screen.app.status.value;
  const taken = new Set([...voters, ...screen.groups.flatMap((group) => group.voters)]);
  const others = getEligibleVoterTabs(screen.tabs).filter((tab) => !taken.has(tab.id));
  const isChanging = incoming.length > 0 || learners.length > 0;
  const changing = isChanging ? text.changing : null;
  const { quorate } = screen.app;
  const next = screen.groups.length > 0 ? null : rotateVoters(screen.tabs, voters);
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
            onClick={() => screen.act(() => quorate.reconfigure(next, screen.run))}
          >
            {strings.value.lobby.rotateVoters}
          </Button>
        )}
        {others.map((tab) => (
          <Button
            key={tab.id}
            kind="quiet"
            disabledReason={changing ?? (voters.length >= maxVoters ? text.tooMany(maxVoters) : null)}
            onClick={() => screen.act(() => quorate.reconfigure([...voters, tab.id], screen.run))}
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
  const screen = useScreen();
  const text = runStrings.value.membership;
  const { voters, incoming, learners } = screen.app.status.value;
  if (incoming.length > 0) return <p class="hint">{text.jointConsensus}</p>;
  if (learners.length === 0) return null;
  return (
    <div class="buttons">
      <p class="hint">{text.catchingUp(learners.map((id) => screen.nameOf(id)).join(', '))}</p>
      <Button onClick={() => screen.act(() => screen.app.quorate.reconfigure(voters, screen.run))}>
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
  const screen = useScreen();
  const text = runStrings.value.membership;
  const here = new Set(screen.tabs.filter((tab) => tab.presence === 'here').map((tab) => tab.id));
  const voters = findVoterSetWithoutMajority(screen.app.status.value, (id) => here.has(id));
  if (voters === null) return null;
  return (
    <>
      <p class="hint">{text.majorityGone(voters.filter((id) => here.has(id)).length, voters.length)}</p>
      <Button kind="fault" onClick={() => screen.act(() => screen.app.quorate.unsafeRecovery(screen.run))}>
        {text.unsafeRecovery}
      </Button>
    </>
  );
}

/**
 * A permanent warning to all users that the cluster was recovered without a majority of its voters, so
 * committed entries may have been lost.
 */
export function UnsafeRecoveryWarning() {
  const screen = useScreen();
  const { recoveredFrom } = screen.app.status.value;
  if (recoveredFrom === null) return null;
  const { node, lastIndex, committedIndex } = recoveredFrom;
  return (
    <p class="unsafe" role="status">
      {runStrings.value.membership.recovered(screen.nameOf(node), lastIndex, committedIndex)}
    </p>
  );
}

/** The buttons for one voter: transfer leadership to it, replace it if it is absent, or remove it. */
function OneVoter(props: {
  readonly member: ClusterMember;
  readonly changing: string | null;
  readonly next: TabInfo | undefined;
}) {
  const screen = useScreen();
  const text = runStrings.value.membership;
  const { member, changing, next } = props;
  const { voters } = screen.app.status.value;
  const { quorate } = screen.app;
  const isHere = screen.tabs.some(({ id, presence }) => id === member.id && presence === 'here');
  const leads = member.look === 'leader';
  const tooFew = voters.length <= minVoters ? text.tooFew(minVoters) : null;
  const change = (...newcomers: readonly string[]): void => {
    const rest = voters.filter((id) => id !== member.id);
    screen.act(() => quorate.reconfigure([...rest, ...newcomers], screen.run));
  };
  return (
    <div class="buttons">
      {isHere && (
        <Button
          disabledReason={changing ?? (leads ? text.alreadyLeader(member.name) : null)}
          onClick={() => screen.act(() => quorate.transferLeadership(member.id, screen.run))}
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
