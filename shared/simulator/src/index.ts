export { Checkpoint } from './checkpoint.js';
export { describeInvariant } from './checks/invariant-monitor.js';
export {
  createSimulatedIdentity,
  type SimulatedIdentity,
  verifySimulatedSignature,
} from './cluster/crypto.js';
export {
  createMemoryDisk,
  type DurableDiskAreas,
  type MemoryDiskOptions,
} from './disk/memory-disk.js';
export { formatScheduledFault } from './faults/actions.js';
export { type FaultKind, faultKinds } from './faults/fault-kinds.js';
export { maxFaultPhaseMs } from './faults/schedule.js';
export { type SimulationAction, simulationActionSchema } from './history/actions.js';
export * from './history/history.js';
export type { InteractiveCluster } from './history/interactive-cluster.js';
export {
  listMeasuredProtocols,
  measureCommandCostUnderLoad,
  measureSingleCommandCost,
} from './scripted/cost.js';
export { ImpossibleStepError, type MessageFilter } from './scripted/message-router.js';
export * from './scripted/scripted-cluster.js';
export {
  formsBatches,
  runSeedSimulation,
  type SeedSimulationOptions,
  type SeedSimulationReport,
} from './seeds/run-seed.js';
export { simulatedRunId } from './seeds/seed-cluster.js';
export {
  createSeedOptions,
  formatSeedQuery,
  maxSeed,
  parseSeedQuery,
  type SimulationTask,
} from './seeds/seed-task.js';
export { type ShrinkResult, shrinkFailingFaults } from './seeds/shrink.js';
export { describeTraceEventBody, TranscriptLog } from './seeds/transcript.js';
export { findSimulatedProtocol, listSimulatedProtocolNames, simulatedProtocols } from './simulated.js';
export { type SimulatedProtocol, withoutVerification } from './verification.js';
export type { SeedVerdict } from './workloads/workload-types.js';
