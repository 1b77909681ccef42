import type { GroupInfo } from '../../api/types.js';
import { canControl, requireControl } from '../../cluster/cluster.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { topBarText } from '../../screens/frame/text.js';
import { showGroup } from '../../stores/group-navigation.js';
import {
  useCluster,
  useCommands,
  useNavigation,
  useRoom,
  useRoster,
  useSelection,
} from '../../stores/index.js';
import { getGroups } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { Button } from '../../ui/Button.js';
import { BoltIcon, PauseIcon, PlayIcon } from '../../ui/icons.js';
import { groupsText } from './text.js';
import './groups.css';

/**
 * The bar above the cluster view while the room is split into groups that each run a cluster. It switches
 * between the overview and a single group, and lets the host pause all groups.
 */
export function GroupBar() {
  const cluster = useCluster();
  const room = useRoom();
  const roster = useRoster();
  const commands = useCommands();
  const navigation = useNavigation();
  const selection = useSelection();
  const text = groupsText.value;
  const groups = getGroups(room);
  const isOverview = navigation.isOverview.value;
  const members = new Set(groups.flatMap((group) => group.voters));
  const watching = getEligibleVoterTabs(roster.tabs).filter((tab) => !members.has(tab.id)).length;
  return (
    <div class="group-bar">
      <nav class="views" aria-label={text.label}>
        <button
          type="button"
          aria-current={isOverview ? 'true' : undefined}
          onClick={() => showGroup({ room, commands, navigation, selection }, null)}
        >
          {text.overview}
        </button>
        {groups.map((group) => (
          <button
            key={group.run}
            type="button"
            aria-current={!isOverview && group.shown ? 'true' : undefined}
            onClick={() => showGroup({ room, commands, navigation, selection }, group.run)}
          >
            {groupText.value.name(group.number)} <GroupBadges group={group} />
          </button>
        ))}
      </nav>
      {isOverview && watching > 0 && <p class="muted">{text.watching(watching)}</p>}
      <span class="space" />
      {isOverview && canControl(cluster) && <PauseAll />}
    </div>
  );
}

/** Badges that show whether a group is the user's own, is paused, or has active faults. */
function GroupBadges(props: { readonly group: GroupInfo }) {
  const { own, paused, faults } = props.group;
  return (
    <>
      {own && <small>{groupsText.value.yours}</small>}
      {paused && (
        <span role="img" aria-label={topBarText.value.paused} title={topBarText.value.paused}>
          <PauseIcon />
        </span>
      )}
      {faults.length > 0 && (
        <span class="faulty" role="img" aria-label={groupsText.value.faults(faults.length)}>
          <BoltIcon />
        </span>
      )}
    </>
  );
}

function PauseAll() {
  const cluster = useCluster();
  const room = useRoom();
  const commands = useCommands();
  const text = groupsText.value;
  const groups = getGroups(room);
  const isPaused = groups.every((group) => group.paused);
  const change = (): Promise<unknown> =>
    Promise.all(
      groups
        .filter((group) => group.paused === isPaused)
        .map(({ run }) =>
          isPaused ? requireControl(cluster).resume(run) : requireControl(cluster).pause(run),
        ),
    );
  return (
    <Button pressed={isPaused} onClick={() => commands.act(change)}>
      {isPaused ? <PlayIcon /> : <PauseIcon />} {isPaused ? text.resumeAll : text.pauseAll}
    </Button>
  );
}
