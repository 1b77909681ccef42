import { useEffect, useMemo, useState } from 'preact/hooks';
import { LabDriver } from '../../activities/lab/driver.js';
import type { Lab } from '../../activities/lab/lab.js';
import { labsText } from '../../activities/lab/text.js';
import { LabPage } from '../../activities/lab/views/LabPage.js';
import type { CurrentGroup } from '../../api/groups.js';
import { browserScheduler } from '../../net/browser/ports.js';
import { Slot } from '../../workbench/feature.js';
import { createStores, type Stores, useStores } from '../../workbench/stores/index.js';
import { getGroupLabId, getRoomInfo, isStudyGroup, requireRoom } from '../../workbench/stores/room.js';
import { getCurriculum } from '../curriculum.js';
import { createGroupStore, identifyGroupWork } from './group-store.js';

type Simulation = { readonly attemptId: number; readonly driver: LabDriver; readonly stores: Stores };

/** Runs and displays the lab of the group that this tab belongs to or has opened. */
export function GroupLab() {
  const { room, navigation } = useStores();
  const info = getRoomInfo(room);
  const lab = getCurriculum().findLab(getGroupLabId(room));
  if (lab === undefined || !info?.group)
    return (
      <>
        {!navigation.isProjector && <Slot name="activityBar" props={{}} />}
        <p class="error notice" role="alert">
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
  const simulation = useSimulation(
    driver,
    group.own && group.lab?.isSimulated === true ? group.lab.attemptId : null,
  );
  return (
    <LabPage
      driver={driver}
      simulation={simulation}
      group={isStudyGroup(stores.room) ? undefined : group.number}
    />
  );
}

/** Simulates an attempt on this page. Returns null if `attemptId` is null, and until the simulator has loaded. */
function useSimulation(group: LabDriver, attemptId: number | null): Simulation | null {
  const { commands } = useStores();
  const [latest, setLatest] = useState<Simulation | null>(null);
  useEffect(() => {
    if (attemptId === null) return undefined;
    const ended = new AbortController();
    commands.actInBackground(async () => {
      const { simulateGroupRound } = await import('../../activities/lab/solo.js');
      if (ended.signal.aborted) return;
      const { driver, cluster, stop } = simulateGroupRound(group, browserScheduler, (action) =>
        commands.actInBackground(action),
      );
      ended.signal.addEventListener('abort', stop);
      // The page displays only the errors of its own `commands`.
      setLatest({
        attemptId,
        driver,
        stores: { ...createStores({ cluster, room: null, connection: null }), commands },
      });
    });
    return () => ended.abort();
  }, [group, attemptId]);
  return latest?.attemptId === attemptId ? latest : null;
}
