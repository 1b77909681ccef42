import { effect } from '@preact/signals';
import type { Lab } from '../activities/lab/lab.js';
import { findOutcome, getPredictionKey } from '../activities/lab/progress.js';
import { startSoloLab } from '../activities/lab/solo.js';
import { LabPage } from '../activities/lab/views/LabPage.js';
import { loadLabs, markCompleted, saveLab } from '../activities/progress.js';
import { createSimulationApi } from '../cluster/simulated/script-api.js';
import { browserScheduler } from '../net/browser/ports.js';
import { formatRoute } from '../ui/platform/routes.js';
import { createStores } from '../workbench/stores/index.js';
import { NextLink } from './contents/NextLink.js';
import { mountCluster } from './mount.js';

/** Shows a lab in a simulated cluster, and saves its progress. Without a valid `first` round, it resumes. */
export function startLab(id: string, lab: Lab, first: number, element: Element): void {
  const { driver, cluster } = startSoloLab(lab, browserScheduler, {
    saved: loadLabs()[id],
    ...(first - 1 in lab.rounds && { round: first }),
  });
  mountCluster(createStores({ cluster, room: null, connection: null }), element, {
    page: {
      name: 'lesson',
      content: <LabPage driver={driver} nextLink={<NextLink after={`lab:${id}`} />} />,
    },
    actions: [],
  });
  Object.assign(window, { quorate: createSimulationApi(cluster) });
  effect(() => {
    const { progress, answers } = driver.store.read();
    const { phase, verdicts } = progress;
    // The run is not saved, so a reload at a solved round's result continues with the next round.
    const isOver = phase === 'finished' || findOutcome(lab, progress)?.isSolved === true;
    const round = isOver ? progress.round + 1 : progress.round;
    const predictions = answers.filter(({ question }) =>
      lab.rounds.some((_, i) => question === getPredictionKey(i + 1)),
    );
    saveLab(id, { round, verdicts: [...verdicts], answers: predictions });
    history.replaceState(null, '', formatRoute('lab', { lab: id, round }));
    if (phase === 'finished') markCompleted(`lab:${id}`);
  });
}
