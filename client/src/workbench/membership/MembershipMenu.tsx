import { isTabResponding } from '../../api/availability.js';
import { canFormQuorum, findVoterSetWithoutMajority } from '../../api/majorities.js';
import { supportsReconfiguration } from '../../cluster/cluster.js';
import type { Member } from '../../cluster/state/membership/member.js';
import { getEligibleVoterTabs } from '../../cluster/state/membership/tabs.js';
import { rotateVoters } from '../../cluster/state/membership/voters.js';
import { Submenu } from '../../ui/Menu.js';
import { ActionButton } from '../actions/action.js';
import { ErasingItem } from '../actions/ErasingItem.js';
import { useStores } from '../stores/index.js';
import { getRoomInfo } from '../stores/room.js';
import {
  addVoter,
  cancelChange,
  continueWithout,
  removeVoter,
  replaceVoter,
  rotateVotersTo,
  transferLeadership,
} from './actions.js';
import { membershipText } from './text.js';

/** The submenu of a node that transfers the leadership to it and changes the voters. */
export function MembershipMenu({ member }: { readonly member: Member }) {
  const { cluster, roster } = useStores();
  const text = membershipText.value;
  const status = cluster.status.value;
  const { voters, incoming, learners } = status;
  const others = getEligibleVoterTabs(roster.tabs).filter((tab) => !voters.includes(tab.id));
  const rotated = rotateVoters(roster.tabs, voters);
  const isUp = (id: string): boolean => roster.isUp(id);
  const withoutMajority = findVoterSetWithoutMajority(status, isUp);
  return (
    <Submenu title={text.button}>
      {incoming.length > 0 && <p class="hint">{text.jointConsensus}</p>}
      {incoming.length === 0 && learners.length > 0 && (
        <>
          <p class="hint">{text.catchingUp(learners.map((id) => roster.nameOf(id)).join(', '))}</p>
          <ActionButton action={cancelChange} />
        </>
      )}
      {withoutMajority !== null && (
        <p class="hint">{text.majorityGone(withoutMajority.filter(isUp).length, withoutMajority.length)}</p>
      )}
      {isUp(member.id) ? (
        <ActionButton action={transferLeadership(member)} />
      ) : (
        others[0] !== undefined && <ActionButton action={replaceVoter(member, others[0])} />
      )}
      <ActionButton action={removeVoter(member)} />
      <hr />
      {rotated !== null && <ActionButton action={rotateVotersTo(rotated)} />}
      {others.map((tab) => (
        <ActionButton key={tab.id} action={addVoter(tab)} />
      ))}
    </Submenu>
  );
}

/** Takes an absent person out of a table's voters. It asks first if that needs a new run. */
export function ContinueWithoutItem({ member }: { readonly member: Member }) {
  const stores = useStores();
  const { cluster, room, roster } = stores;
  const action = continueWithout(member);
  const hasQuorum = findVoterSetWithoutMajority(cluster.status.value, (id) => roster.isUp(id)) === null;
  const { group, excluded = [] } = getRoomInfo(room) ?? {};
  const others = group?.members.filter((id) => id !== member.id && !excluded.includes(id)) ?? [];
  const isPresent = (id: string): boolean => roster.tabs.some((tab) => tab.id === id && isTabResponding(tab));
  const keepsRun = hasQuorum || !canFormQuorum(others, isPresent);
  return (
    <ErasingItem
      action={action}
      title={action.label(stores)}
      erases={!supportsReconfiguration(cluster) || !keepsRun}
      confirmation={membershipText.value.startWithout(member.name)}
    />
  );
}
