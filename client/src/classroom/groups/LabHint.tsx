import { estimateMinutes } from '../../activities/lab/lab.js';
import type { GroupActivity } from '../../api/types.js';
import { formatRoute } from '../../ui/platform/routes.js';
import { useStores } from '../../workbench/stores/index.js';
import { isStudyGroup } from '../../workbench/stores/room.js';
import { findAssignedLab } from './activity.js';
import { groupsText } from './text.js';
import './groups.css';

/** Shows how long a lab takes, and links to its answer key. The host of a study group is a player, and gets no link. */
export function LabHint({ activity }: { readonly activity: GroupActivity }) {
  const { room, navigation } = useStores();
  const text = groupsText.value;
  const lab = findAssignedLab(activity);
  if (activity.kind !== 'lab' || lab === undefined || navigation.isProjector) return null;
  return (
    <p class="hint lab-hint">
      {text.duration(estimateMinutes(lab.rounds))}{' '}
      {!isStudyGroup(room) && (
        <a href={formatRoute('sheet', { sheet: activity.id })} target="_blank" rel="noopener">
          {text.sheet} ↗
        </a>
      )}
    </p>
  );
}
