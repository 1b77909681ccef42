import type { GroupActivity } from '../../../api/types.js';
import { ActionButton } from '../../../workbench/actions/action.js';
import { useRoom } from '../../../workbench/stores/index.js';
import { isStudyGroup } from '../../../workbench/stores/room.js';
import { endActivity, moveGroups } from '../actions.js';
import { describeActivity } from '../activity.js';
import { groupsText } from '../text.js';
import './overview.css';

type Props = { readonly activity: GroupActivity };

export function MoveGroupsDialog({ activity }: Props) {
  const text = groupsText.value;
  return (
    <div class="groups-dialog">
      <h2>{text.moveAll}</h2>
      <p>{text.moveAllIntro}</p>
      {describeActivity(activity).rounds.map((label, i) => (
        <ActionButton key={label} action={moveGroups(i + 1, label)} />
      ))}
    </div>
  );
}

export function EndActivityDialog() {
  const room = useRoom();
  const text = groupsText.value;
  return (
    <div class="groups-dialog">
      <h2>{text.end}</h2>
      <p>{isStudyGroup(room) ? text.endOwnWarning : text.endWarning}</p>
      <div class="buttons">
        <ActionButton action={{ ...endActivity, kind: () => 'main' }} />
      </div>
    </div>
  );
}
