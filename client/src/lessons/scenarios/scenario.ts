import { getRunId } from '../../cluster/cluster.js';
import { getPoll } from '../../features/polls/poll-state.js';
import type { Action } from '../../screens/actions/action.js';
import type { Stores } from '../../stores/index.js';
import { requireRoom } from '../../stores/room.js';
import { Stage, StageCancelledError } from '../stage/stage.js';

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

/** Sets a scenario up in the displayed run. It is cancelled if that run stops or another scenario starts. */
export async function startScenario(scenario: Scenario, stores: Stores): Promise<void> {
  const { cluster, room, commands } = stores;
  const run = getRunId(cluster);
  const stage = new Stage(cluster);
  // A poll's result would cover the headline.
  if (getPoll(room)?.phase === 'revealed') commands.act(() => requireRoom(room).api.polls.withdraw());
  commands.setScenario(() => stage.cancel());
  try {
    await scenario.setUp(stage, stores);
  } catch (error) {
    await stage.releaseAll();
    if (error instanceof StageCancelledError || stage.status.run !== run) return;
    throw error;
  }
}
