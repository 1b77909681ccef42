import { Stage, StageCancelledError } from '../../activities/stage/stage.js';
import { getRunId } from '../../cluster/cluster.js';
import type { Stores } from '../../workbench/stores/index.js';

/** Runs a script on the displayed run. Heal all, another script and the end of that run cancel it. */
export async function runScript(
  { cluster, commands }: Stores,
  script: (stage: Stage) => Promise<void>,
): Promise<void> {
  const run = getRunId(cluster);
  const stage = new Stage(cluster);
  commands.setScript(() => stage.cancel());
  try {
    await script(stage);
  } catch (error) {
    await stage.releaseAll();
    if (!(error instanceof StageCancelledError) && stage.status.run === run) throw error;
  }
}
