import { isNodeUp } from '../../api/availability.js';
import { findVoterSetWithoutMajority } from '../../api/majorities.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { rotateVoters } from '../../model/membership/voters.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useClusterMembers } from '../../screens/members.js';
import { useStores } from '../../stores/index.js';
import {
  addVoter,
  cancelChange,
  removeVoter,
  replaceVoter,
  rotateVotersTo,
  transferLeadership,
} from './actions.js';
import { membershipText } from './text.js';
import './membership.css';

/** The host's controls for adding and removing voters and transferring leadership during a run. */
export function MembershipPanel() {
  const { cluster, room, roster } = useStores();
  const text = membershipText.value;
  const status = cluster.status.value;
  const { voters, incoming, learners } = status;
  const members = useClusterMembers().filter(({ id }) => voters.includes(id));
  const others = getEligibleVoterTabs(roster.tabs).filter((tab) => !voters.includes(tab.id));
  const rotated = rotateVoters(roster.tabs, voters);
  // Without a room there are no tabs to close, so a crashed node counts as absent.
  const presentTabs = roster.tabs.filter(room === null ? isNodeUp : (tab) => tab.presence === 'here');
  const isHere = (id: string): boolean => presentTabs.some((tab) => tab.id === id);
  const withoutMajority = findVoterSetWithoutMajority(status, isHere);
  return (
    <section class="panel membership-panel" aria-label={text.title}>
      <header>
        <h2>{text.title}</h2>
      </header>
      {incoming.length > 0 && <p class="hint">{text.jointConsensus}</p>}
      {incoming.length === 0 && learners.length > 0 && (
        <div class="buttons">
          <p class="hint">{text.catchingUp(learners.map((id) => roster.nameOf(id)).join(', '))}</p>
          <ActionButton action={cancelChange} />
        </div>
      )}
      {members.map((member) => (
        <div key={member.id} class="buttons">
          {isHere(member.id) && <ActionButton action={transferLeadership(member)} />}
          {!isHere(member.id) && others[0] !== undefined && (
            <ActionButton action={replaceVoter(member, others[0])} />
          )}
          <ActionButton action={removeVoter(member)} />
        </div>
      ))}
      <div class="buttons">
        {rotated !== null && <ActionButton action={rotateVotersTo(rotated)} />}
        {others.map((tab) => (
          <ActionButton key={tab.id} action={addVoter(tab)} />
        ))}
      </div>
      {others.length === 0 && <p class="hint">{text.allVote}</p>}
      {withoutMajority !== null && (
        <p class="hint">{text.majorityGone(withoutMajority.filter(isHere).length, withoutMajority.length)}</p>
      )}
    </section>
  );
}

/** The projector's version of the panel, which lists the voters and any change that is in progress. */
export function ProjectedMembership() {
  const { cluster, roster } = useStores();
  const text = membershipText.value;
  const { voters, incoming, learners } = cluster.status.value;
  const sets = [
    [incoming.length > 0 ? text.oldVoters : text.voters, voters],
    [text.newVoters, incoming],
    [text.learners, learners],
  ] as const;
  return (
    <section class="panel membership-panel" aria-label={text.button}>
      <header>
        <h2>{text.button}</h2>
      </header>
      {sets
        .filter(([, nodes]) => nodes.length > 0)
        .map(([title, nodes]) => (
          <p key={title}>
            <strong>
              {title} ({nodes.length})
            </strong>
            <br />
            {nodes.map((id) => roster.nameOf(id)).join(', ')}
          </p>
        ))}
      {incoming.length > 0 && <p class="hint">{text.jointConsensus}</p>}
    </section>
  );
}
