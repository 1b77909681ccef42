import { getRunId } from '../../cluster/cluster.js';
import { dismissPollResult, pauseForPolls } from '../../features/polls/scenario-pauses.js';
import type { PollTopic } from '../../features/polls/templates/index.js';
import type { Action } from '../../screens/actions/action.js';
import type { Stores } from '../../stores/index.js';
import { Stage, StageCancelledError } from '../stage/stage.js';

/**
 * A situation that the host sets up in the running cluster with one button. `disabledReason` must rule out
 * everything that would keep `setUp` from completing, except a lack of permission to control the cluster.
 */
export type Scenario = Omit<Action, 'perform'> & {
  readonly name: string;
  setUp(stage: Stage, stores: Stores): Promise<void>;
  /** The polls to offer after the set-up. The run pauses whenever one of them can be put to the class. */
  readonly polls: readonly PollTopic[];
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
  const { cluster, commands } = stores;
  const run = getRunId(cluster);
  const stage = new Stage(cluster);
  dismissPollResult(stores);
  commands.setScenario(() => stage.cancel());
  try {
    await scenario.setUp(stage, stores);
  } catch (error) {
    await stage.releaseAll();
    if (error instanceof StageCancelledError || stage.status.run !== run) return;
    throw error;
  }
  pauseForPolls(stores, scenario.name, scenario.polls);
}
