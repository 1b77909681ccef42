import { useEffect, useMemo } from 'preact/hooks';
import { LabDriver } from '../../activities/lab/driver.js';
import type { Lab } from '../../activities/lab/lab.js';
import { labsText } from '../../activities/lab/text.js';
import { LabPage } from '../../activities/lab/views/LabPage.js';
import type { CurrentGroup } from '../../api/groups.js';
import { browserScheduler } from '../../net/browser/ports.js';
import { Slot } from '../../workbench/feature.js';
import { useStores } from '../../workbench/stores/index.js';
import { getGroupLabId, getRoomInfo, isStudyGroup, requireRoom } from '../../workbench/stores/room.js';
import { getCurriculum } from '../curriculum.js';
import { createGroupStore, identifyGroupWork } from './group-store.js';

/** Runs and displays the lab of the group that this tab belongs to or has opened. */
export function GroupLab() {
  const { room, navigation } = useStores();
  const info = getRoomInfo(room);
  const lab = getCurriculum().findLab(getGroupLabId(room));
  if (lab === undefined || !info?.group)
    return (
      <>
        {!navigation.isProjector && <Slot name="activityBar" props={{}} />}
        <p class="error page-error" role="alert">
          {labsText.value.unknownLab}
        </p>
      </>
    );
  return <AssignedLab key={identifyGroupWork(info)} lab={lab} group={info.group} />;
}

function AssignedLab({ lab, group }: { readonly lab: Lab; readonly group: CurrentGroup }) {
  const stores = useStores();
  const driver = useMemo(
    () => new LabDriver(lab, createGroupStore(requireRoom(stores.room)), stores.cluster, browserScheduler),
    [lab, stores],
  );
  useEffect(() => driver.run(), [driver]);
  return <LabPage driver={driver} group={isStudyGroup(stores.room) ? undefined : group.number} />;
}
