import type { CurrentGroup, GroupAssignment } from '../../api/types.js';
import { isRunActive } from '../../cluster/cluster.js';
import { ActionButton } from '../../screens/actions/action.js';
import { useStores } from '../../stores/index.js';
import { canManageRoom, getHostName, getRoomLesson, isStudyGroup } from '../../stores/room.js';
import { groupText } from '../../stores/text.js';
import { PauseIcon } from '../../ui/icons.js';
import { endActivity, restartCluster, showOverview, toggleAllPaused } from './actions.js';
import { hasFinished } from './activity.js';
import { formatMemberNames } from './names.js';
import { groupsText } from './text.js';
import './group-bar.css';

type Props = { readonly group: CurrentGroup; readonly assignment: GroupAssignment };

/** The lines above a group's screen: which group it is, the way back, and whether the teacher has paused it. */
export function GroupBar({ group, assignment: { activity, paused } }: Props) {
  const { cluster, room, navigation } = useStores();
  const text = groupsText.value;
  const hasControls = !navigation.isProjector;
  const isFree = activity.kind === 'protocol';
  const offersNext =
    group.own &&
    canManageRoom(room) &&
    hasFinished(activity, { lab: group.lab, lesson: getRoomLesson(room) });
  return (
    <>
      {(isFree || (!group.own && hasControls)) && (
        <nav class="group-bar" aria-label={groupText.value.name(group.number)}>
          {hasControls && <ActionButton action={showOverview} />}
          <p>
            {!isStudyGroup(room) && <strong>{groupText.value.name(group.number)}</strong>}{' '}
            <span class="muted">{formatMemberNames(room, group.members)}</span>
          </p>
          {isFree && isRunActive(cluster) && <ActionButton action={restartCluster} />}
        </nav>
      )}
      {paused && (
        <div class={group.own ? 'prompt group-paused' : 'prompt'} role="status">
          <strong>
            <PauseIcon /> {groupText.value.pausedBy(getHostName(room))}
          </strong>
          {group.own && !canManageRoom(room) && <span>{text.lookUp}</span>}
          {hasControls && <ActionButton action={toggleAllPaused} />}
        </div>
      )}
      {offersNext && (
        <div class="group-bar next-activity">
          <ActionButton action={{ ...endActivity, label: () => text.chooseNext, kind: () => 'main' }} />
        </div>
      )}
    </>
  );
}

/** The screen of a group that is experimenting freely and has no run. */
export function StoppedCluster() {
  return (
    <main class="home">
      <h1>{groupsText.value.notRunning}</h1>
      <div>
        <ActionButton action={{ ...restartCluster, kind: () => 'main' }} />
      </div>
    </main>
  );
}
