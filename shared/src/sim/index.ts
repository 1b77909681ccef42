export { formatFaultAction, type FaultAction, type InjectedFault } from './actions.js';
export { fixedTimeoutDetector } from './detector/fixed-timeout.js';
export {
  type MeasurementConditions,
  type DetectorUnderTest,
  type TabFailure,
  measureDetection,
  measureFalseSuspicions,
} from './detector/measure.js';
export {
  createMemoryDisk,
  type MemoryDisk,
  type MemoryDiskOptions,
  type DurableAreas,
} from './disk/memory-disk.js';
export { measureDowntime } from './downtime.js';
export { type FaultKind, faultKinds } from './fault-kinds.js';
export { runSeed, type SeedOptions, type SeedReport } from './run-seed.js';
export { maxFaultyMs } from './schedule.js';
export { Scheduler } from './scheduler.js';
export { parseSeedQuery, type SeedTask, maxSeed, seedOptions, formatSeedQuery } from './seed-task.js';
export { describeInvariant } from './sentences.js';
export { type ShrinkResult, shrink } from './shrink.js';
export { findSimulatedProtocol, simulatedProtocolNames } from './simulated.js';
export { type CommandCost, measureCost, expectedMessageCounts } from './stage/cost.js';
export { measureCostUnderLoad } from './stage/load-cost.js';
export { VirtualDriver } from './stage/virtual-stage.js';
export { formatTranscriptLine, messageText, transcriptLine, transcriptText } from './transcript.js';
export { TranscriptLog } from './transcript-log.js';
export type { SeedVerdict } from './trial.js';
export { simulatedRun } from './world.js';
