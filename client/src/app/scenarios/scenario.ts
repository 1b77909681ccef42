import { signal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import { anyNodeWildcard } from '@quorate/shared/faults';
import { realTimeClock, Stage, StageCancelledError } from '../../activities/stage/stage.js';
import { deadlinesMs, watchIntervalMs, watchScript } from '../../activities/stage/watch-script.js';
import { QuorateError } from '../../api/error.js';
import { getPoll } from '../../classroom/polls/poll-state.js';
import { getRunId } from '../../cluster/cluster.js';
import { createLinkCutFaults } from '../../model/faults/partition-faults.js';
import type { Action } from '../../screens/actions/action.js';
import type { Stores } from '../../stores/index.js';
import { requireRoom } from '../../stores/room.js';

/**
 * A situation that the host sets up in the running cluster with one button. `disabledReason` must rule out
 * everything that would keep `setUp` from completing, except a lack of permission to control the cluster.
 */
export type Scenario = Omit<Action, 'perform'> & {
  readonly name: string;
  setUp(stage: Stage, stores: Stores): Promise<void>;
};

/** Returns the action that starts a scenario. */
export function createScenarioAction(scenario: Scenario): Action {
  return {
    ...scenario,
    disabledReason: (stores) =>
      stores.commands.controlsDisabledReason() ?? scenario.disabledReason?.(stores) ?? null,
    perform: (stores) => stores.commands.act(() => startScenario(scenario, stores)),
  };
}

/** A scenario in a room that is waiting for some nodes, with the user's two ways forward. */
type ScenarioDelay = {
  readonly nodes: readonly NodeId[];
  /** Cuts the nodes' links, which does not need their cooperation, and starts the scenario again. */
  continueWithout(): Promise<void>;
  cancel(): void;
};

export const scenarioDelay = signal<ScenarioDelay | null>(null);

/** Sets a scenario up in the displayed run. It is cancelled if that run stops or another scenario starts. */
export async function startScenario(
  scenario: Scenario,
  stores: Stores,
  excluded: readonly NodeId[] = [],
): Promise<void> {
  const { cluster, room, commands } = stores;
  const run = getRunId(cluster);
  const stage = new Stage(cluster);
  stage.excluded = excluded;
  const wereDown = stage.status.voters.filter((node) => !stage.isUp(node));
  // A poll's result would cover the headline.
  if (getPoll(room)?.phase === 'revealed') commands.act(() => requireRoom(room).api.polls.withdraw());
  commands.setScenario(() => stage.cancel());
  let delay: ScenarioDelay | null = null;
  const offerWayForward = (nodes: readonly NodeId[]): void => {
    delay = {
      nodes,
      continueWithout: () => startScenario(scenario, stores, [...excluded, ...nodes]),
      cancel: () => stage.cancel(),
    };
    scenarioDelay.value = delay;
  };
  const setUp = async (): Promise<void> => {
    if (excluded.length > 0) await stage.addFaults(createLinkCutFaults(excluded, [anyNodeWildcard]));
    try {
      await scenario.setUp(stage, stores);
    } catch (error) {
      if (!(error instanceof QuorateError) || error.node === undefined || error.code !== 'unreachable')
        throw error;
      await stage.releaseAll();
      offerWayForward([error.node]);
      // Either of the user's choices cancels the stage.
      for (;;) await stage.sleep(watchIntervalMs);
    }
  };
  try {
    // The user chooses the speed and may pause, so a slow scenario is never abandoned unasked.
    await (room === null
      ? setUp()
      : watchScript(stage, realTimeClock, setUp(), ({ elapsedMs }) => {
          stage.throwIfCancelled();
          if (delay === null && elapsedMs >= deadlinesMs.overdue)
            offerWayForward(stage.listAwaited(wereDown));
        }));
  } catch (error) {
    await stage.releaseAll();
    if (error instanceof StageCancelledError || stage.status.run !== run) return;
    throw error;
  } finally {
    if (scenarioDelay.peek() === delay) scenarioDelay.value = null;
  }
}
