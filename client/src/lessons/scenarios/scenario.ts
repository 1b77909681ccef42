import type { NodeId } from '@quorate/shared/core';
import { getRunId } from '../../cluster/cluster.js';
import { dismissPollResult, pauseForPolls } from '../../features/polls/scenario-pauses.js';
import type { PollTopic } from '../../features/polls/templates/index.js';
import { findCurrentLeader } from '../../model/layout/node-appearance.js';
import type { Action } from '../../screens/actions/action.js';
import { diagramText } from '../../screens/cluster/diagram/text.js';
import { getRunText } from '../../screens/run-protocol.js';
import type { Stores } from '../../stores/index.js';
import { Stage, StageCancelledError } from '../stage/stage.js';

/**
 * A situation that the host sets up in the running cluster with one button. `disabledReason` need not check
 * for permission.
 */
export type Scenario = Omit<Action, 'perform'> & {
  readonly name: string;
  /** True if the button is always visible. Otherwise it is in the Scenarios menu. */
  readonly isPrimary?: boolean;
  setUp(stage: Stage, stores: Stores): Promise<void>;
  /** The polls for which the run pauses after the set-up, whenever one of them can be asked. */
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
    await stage.release();
    if (error instanceof StageCancelledError || stage.status.run !== run) return;
    throw error;
  }
  pauseForPolls(stores, scenario.name, scenario.polls);
}

/** Returns the leader that the screen shows. Throws if there is none, which `needsLeader` rules out. */
export function getShownLeader({ viewStore }: Stores): NodeId {
  const leader = findCurrentLeader(viewStore.panels.value);
  if (leader === null) throw new RangeError('the cluster has no leader');
  return leader;
}

/** Returns why a scenario that acts on the leader cannot start, or null if it can. */
export function needsLeader({ cluster, viewStore }: Stores): string | null {
  const hasLeader = findCurrentLeader(viewStore.panels.value) !== null;
  return hasLeader ? null : getRunText(cluster).wording.noLeaderNow;
}

/** Returns why a scenario that needs three nodes cannot start, or null if it can. */
export function needsThreeNodes({ roster }: Stores): string | null {
  return roster.nodes.value.length < 3 ? diagramText.value.tooFew : null;
}

/** Returns this tab's node. Throws if the page only observes. */
export function getOwnNode({ roster }: Stores): NodeId {
  if (roster.self === undefined) throw new RangeError('this page has no node');
  return roster.self.id;
}
