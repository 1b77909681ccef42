export { formatScheduledFault, type InjectedFault, type ScheduledFault } from './actions.js';
export { fixedTimeoutDetector } from './detector/fixed-timeout.js';
export {
  type DetectorUnderTest,
  type MeasurementConditions,
  measureFailureDetectionTimes,
  measureFalseSuspicions,
  type TabFailure,
} from './detector/measure.js';
export {
  createMemoryDisk,
  type DurableDiskAreas,
  type MemoryDisk,
  type MemoryDiskOptions,
} from './disk/memory-disk.js';
export { measureLeaderlessTime } from './downtime.js';
export { type CommandCost, expectedMessageCounts, measureSingleCommandCost } from './driver/cost.js';
export { measureCommandCostUnderLoad } from './driver/load-cost.js';
export { SimulatedScenarioDriver } from './driver/virtual-driver.js';
export { type FaultKind, faultKinds } from './fault-kinds.js';
export { describeInvariant } from './invariant-descriptions.js';
export { runSeedSimulation, type SeedSimulationOptions, type SeedSimulationReport } from './run-seed.js';
export { maxFaultPhaseMs } from './schedule.js';
export { Scheduler } from './scheduler.js';
export {
  createSeedOptions,
  formatSeedQuery,
  maxSeed,
  parseSeedQuery,
  type SimulationTask,
} from './seed-task.js';
export { type ShrinkResult, shrinkFailingFaults } from './shrink.js';
export { findSimulatedProtocol, listSimulatedProtocolNames } from './simulated.js';
export {
  describeTraceEventBody,
  formatTraceEventLine,
  formatTranscriptLine,
  formatTranscriptMessage,
} from './transcript.js';
export { TranscriptLog } from './transcript-log.js';
export type { SeedVerdict } from './workload-types.js';
export { simulatedRunId } from './world.js';
