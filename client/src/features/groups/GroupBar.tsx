import type { GroupInfo } from '../../api/types.js';
import { getEligibleVoterTabs } from '../../model/membership/tabs.js';
import { ActionButton } from '../../screens/actions/action.js';
import { describeRunSize, RunSummary, showsAllGroups } from '../../screens/frame/TopBar.js';
import { topBarText } from '../../screens/frame/text.js';
import { showGroup } from '../../stores/group-navigation.js';
import { type Stores, useStores } from '../../stores/index.js';
import { getGroups } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { BoltIcon, PauseIcon, PlayIcon } from '../../ui/icons.js';
import { toggleGroupsPause } from './actions.js';
import { groupsText } from './text.js';
import './groups.css';

/**
 * The bar above the cluster view while the room is split into groups that each run a cluster. It switches
 * between the overview and a single group, and lets the host pause all groups.
 */
export function GroupBar() {
  const stores = useStores();
  const { room, navigation } = stores;
  const text = groupsText.value;
  const groups = getGroups(room);
  const isOverview = navigation.isOverview.value;
  const watching = countWatchingTabs(stores);
  const togglePause = toggleGroupsPause(groups);
  return (
    <div class="group-bar">
      <nav class="views" aria-label={text.label}>
        <button
          type="button"
          aria-current={isOverview ? 'true' : undefined}
          onClick={() => showGroup(stores, null)}
        >
          {text.overview}
        </button>
        {groups.map((group) => (
          <button
            key={group.run}
            type="button"
            aria-current={!isOverview && group.shown ? 'true' : undefined}
            onClick={() => showGroup(stores, group.run)}
          >
            {groupText.value.name(group.number)} <GroupBadges group={group} />
          </button>
        ))}
      </nav>
      {isOverview && watching > 0 && <p class="muted">{text.watching(watching)}</p>}
      <span class="space" />
      {isOverview && (
        <ActionButton action={togglePause}>
          {togglePause.isPressed?.(stores) ? <PlayIcon /> : <PauseIcon />} {togglePause.label(stores)}
        </ActionButton>
      )}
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

/** Describes the displayed group, or all groups, in the top bar. */
export function GroupSummary() {
  const stores = useStores();
  const groups = getGroups(stores.room);
  const shown = groups.find((group) => group.shown);
  if (shown !== undefined && !showsAllGroups(stores.navigation))
    return <RunSummary parts={[groupText.value.name(shown.number), describeRunSize(stores.cluster, 0)]} />;
  const watching = countWatchingTabs(stores);
  return (
    <RunSummary
      parts={[groupText.value.count(groups.length), watching > 0 && topBarText.value.watching(watching)]}
    />
  );
}

/** Counts the tabs that could be voters but are in no group. */
function countWatchingTabs({ room, roster }: Stores<'room' | 'roster'>): number {
  const members = new Set(getGroups(room).flatMap((group) => group.voters));
  return getEligibleVoterTabs(roster.tabs).filter((tab) => !members.has(tab.id)).length;
}
