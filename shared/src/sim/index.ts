export { type FaultAction, formatFaultAction, type InjectedFault } from './actions.js';
export { fixedTimeoutDetector } from './detector/fixed-timeout.js';
export {
  type DetectorUnderTest,
  type MeasurementConditions,
  measureDetection,
  measureFalseSuspicions,
  type TabFailure,
} from './detector/measure.js';
export {
  createMemoryDisk,
  type DurableAreas,
  type MemoryDisk,
  type MemoryDiskOptions,
} from './disk/memory-disk.js';
export { measureDowntime } from './downtime.js';
export { type CommandCost, expectedMessageCounts, measureCost } from './driver/cost.js';
export { measureCostUnderLoad } from './driver/load-cost.js';
export { VirtualDriver } from './driver/virtual-driver.js';
export { type FaultKind, faultKinds } from './fault-kinds.js';
export { describeInvariant } from './invariant-descriptions.js';
export { runSeed, type SeedOptions, type SeedReport } from './run-seed.js';
export { maxFaultyMs } from './schedule.js';
export { Scheduler } from './scheduler.js';
export { formatSeedQuery, maxSeed, parseSeedQuery, type SeedTask, seedOptions } from './seed-task.js';
export { type ShrinkResult, shrink } from './shrink.js';
export { findSimulatedProtocol, simulatedProtocolNames } from './simulated.js';
export { formatTranscriptLine, messageText, transcriptLine, transcriptText } from './transcript.js';
export { TranscriptLog } from './transcript-log.js';
export type { SeedVerdict } from './workload-types.js';
export { simulatedRun } from './world.js';
