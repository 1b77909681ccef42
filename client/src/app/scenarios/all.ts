import { equivocationScenario } from './byzantine/scenario.js';
import { leaderCrashScenario } from './leader-crash/scenario.js';
import { leaderPartitionScenarios } from './leader-partition/scenario.js';
import { midBroadcastCrashScenario } from './mid-broadcast-crash/scenario.js';
import type { Scenario } from './scenario.js';
import { staleReadScenario } from './stale-read/scenario.js';

/** All one-button scenarios, in the order of their buttons. */
export const scenarios: readonly Scenario[] = [
  leaderCrashScenario,
  midBroadcastCrashScenario,
  ...leaderPartitionScenarios,
  staleReadScenario,
  equivocationScenario,
];
