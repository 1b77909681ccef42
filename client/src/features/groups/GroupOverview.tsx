import { findManifest } from '@quorate/shared/manifest';
import type { GroupInfo } from '../../api/types.js';
import { isNodeShownAsRunning } from '../../model/layout/node-appearance.js';
import { findFirstDivergence } from '../../model/view-state/digests.js';
import { logText } from '../../protocols/common/log/text.js';
import { getProtocolName, getProtocolView } from '../../protocols/registry.js';
import { ActionButton } from '../../screens/actions/action.js';
import { GroupRing } from '../../screens/cluster/diagram/GroupRing.js';
import { formatSpeed } from '../../screens/frame/SpeedSlider.js';
import { topBarText } from '../../screens/frame/text.js';
import { type ClusterMember, getGroupMembers } from '../../screens/members.js';
import { showGroup } from '../../stores/group-navigation.js';
import { useRoom, useRoster, useStores } from '../../stores/index.js';
import { getGroups } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { BoltIcon, CrownIcon, PauseIcon, PlayIcon } from '../../ui/icons.js';
import { redact } from '../../ui/redaction/redact.js';
import { Sentence } from '../../ui/Sentence.js';
import { markUpNodeName } from '../../ui/text/sentence.js';
import { toggleGroupPause } from './actions.js';
import { groupsText } from './text.js';
import './groups.css';
import '../../screens/cluster/playback/playback.css';

/** Shows every group as a card that opens the group when clicked. */
export function GroupOverview() {
  const room = useRoom();
  return (
    <main class="overview" aria-label={groupsText.value.overview}>
      {getGroups(room).map((group) => (
        <GroupCard key={group.run} group={group} />
      ))}
    </main>
  );
}

function GroupCard(props: { readonly group: GroupInfo }) {
  const stores = useStores();
  const text = groupsText.value;
  const { group } = props;
  const members = getGroupMembers(stores, group);
  return (
    <article class={group.own ? 'panel group-card own' : 'panel group-card'}>
      <header>
        <h2>
          <button type="button" class="group-open" onClick={() => showGroup(stores, group.run)}>
            {groupText.value.name(group.number)}
          </button>
          {group.own && <small>{text.yours}</small>}
        </h2>
        <p>{getProtocolName(group.protocol)}</p>
      </header>
      <div class="group-diagram">
        <GroupRing members={members} faults={group.faults} />
        {group.paused && (
          <p class="playback-indicator paused">
            <PauseIcon /> {topBarText.value.paused}
          </p>
        )}
      </div>
      <footer>
        <div class="group-text">
          <GroupDivergence group={group} />
          <GroupState group={group} members={members} />
        </div>
        <ActionButton action={toggleGroupPause(group)}>
          {group.paused ? <PlayIcon /> : <PauseIcon />}
        </ActionButton>
      </footer>
    </article>
  );
}

type Props = { readonly group: GroupInfo; readonly members: readonly ClusterMember[] };

/**
 * Summarises a group's progress (its leader and commit index, its delivery count, or its chosen value) and
 * any faults.
 */
function GroupState({ group, members }: Props) {
  const roster = useRoster();
  const text = groupsText.value;
  const protocol = getProtocolView(group.protocol);
  const { wording } = protocol.text.value;
  const speed = group.speed < 1 ? formatSpeed(group.speed) : '';
  const problems = <GroupFaults group={group} members={members} />;
  const kind = findManifest(group.protocol)?.kind;
  if (kind !== 'log') {
    const delivered = Math.max(0, ...members.map((member) => member.number));
    return (
      <>
        {kind === 'broadcast' ? (
          <>
            <p>{text.delivered(delivered)}</p>
            <RecentCommits group={group} />
          </>
        ) : (
          <p class="outcome">
            {protocol.decision && (
              <Sentence text={protocol.decision.describe(members, (node) => roster.nameOf(node))} />
            )}
          </p>
        )}
        <p class="muted">
          {speed} {problems}
        </p>
      </>
    );
  }
  const { leader, epoch, lastIndex, commitIndex } = stateOf(group, members);
  const progress = wording.groupCommitted(commitIndex, lastIndex);
  return (
    <>
      <p>
        {leader === null ? (
          wording.groupNoLeader(epoch === 0 ? '' : wording.epochLabel(epoch))
        ) : (
          <>
            <CrownIcon epoch={epoch} />{' '}
            <Sentence
              text={wording.groupLeader(markUpNodeName(roster.nameOf(leader)), wording.epochLabel(epoch))}
            />
          </>
        )}
      </p>
      <RecentCommits group={group} />
      <p class="muted">
        {[progress, speed].filter((each) => each !== '').join(' · ')} {problems}
      </p>
    </>
  );
}

/**
 * Lists the latest committed commands. The newest comes first, because the card may have space for only one.
 */
function RecentCommits({ group }: Pick<Props, 'group'>) {
  if (group.decided.length === 0) return null;
  return <p class="group-commits">{group.decided.toReversed().map(redact).join(' · ')}</p>;
}

/**
 * Reports where the stores of a group's nodes diverge, based on each node's last applied entry. Renders
 * nothing if they agree.
 */
function GroupDivergence({ group }: Pick<Props, 'group'>) {
  const roster = useRoster();
  const stores = Object.entries(group.nodes).map(
    ([id, { applied }]) => [id, new Map(applied === null ? [] : [applied])] as const,
  );
  const first = findFirstDivergence(new Map(stores), group.voters);
  if (first === null) return null;
  const who = first.nodes.map((id) => markUpNodeName(roster.nameOf(id)));
  return (
    <p class="group-divergence">
      ≠ <Sentence text={logText.value.table.storeDiffers(first.position, who)} />
    </p>
  );
}

type State = Pick<GroupInfo, 'leader' | 'epoch' | 'lastIndex' | 'commitIndex'>;

/**
 * Returns a group's state as its leader reports it. Without a running leader, it uses the highest value that
 * any node has reported for each field.
 */
function stateOf(group: GroupInfo, members: readonly ClusterMember[]): State {
  const leading = members.find((member) => member.look === 'leader');
  const observation = leading?.node?.observation;
  if (leading !== undefined && observation)
    return {
      leader: leading.id,
      epoch: observation.epoch,
      lastIndex: observation.lastIndex,
      commitIndex: observation.commitIndex,
    };
  const epoch = Math.max(group.epoch, ...members.map((member) => member.number));
  return { leader: null, epoch, lastIndex: group.lastIndex, commitIndex: group.commitIndex };
}

/** Shows the number of active faults and of crashed nodes. */
function GroupFaults({ group, members }: Props) {
  const text = groupsText.value;
  const gone = members.filter((member) => !isNodeShownAsRunning(member.look)).length;
  const problems = [
    group.faults.length > 0 ? text.faults(group.faults.length) : '',
    gone > 0 ? text.offline(gone) : '',
  ].filter((each) => each !== '');
  if (problems.length === 0) return null;
  return (
    <span class="faulty">
      <BoltIcon /> {problems.join(' · ')}
    </span>
  );
}
