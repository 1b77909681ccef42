import { effect } from '@preact/signals';
import type { Lab } from '../activities/lab/lab.js';
import { startSoloLab } from '../activities/lab/solo.js';
import { LabPage } from '../activities/lab/views/LabPage.js';
import { markCompleted } from '../activities/progress.js';
import { createSimulationApi } from '../cluster/simulated/script-api.js';
import { browserScheduler } from '../net/browser/ports.js';
import { formatRoute } from '../ui/platform/routes.js';
import { restoreLanguage } from '../ui/text/language.js';
import { createStores } from '../workbench/stores/index.js';
import { mountCluster } from './mount.js';

/** Shows a lab in a simulated cluster, and keeps its round in the URL. An invalid `first` round counts as 1. */
export async function startLab(id: string, lab: Lab, first: number, element: Element): Promise<void> {
  await restoreLanguage();
  const { driver, cluster } = startSoloLab(lab, browserScheduler, {
    round: first - 1 in lab.rounds ? first : 1,
  });
  mountCluster(createStores({ cluster, room: null, connection: null }), element, {
    page: { name: 'lesson', content: <LabPage driver={driver} /> },
    actions: [],
  });
  Object.assign(window, { quorate: createSimulationApi(cluster) });
  effect(() => {
    const { round, phase } = driver.progress;
    history.replaceState(null, '', formatRoute('lab', { lab: id, round }));
    if (phase === 'finished') markCompleted(`lab:${id}`);
  });
}
