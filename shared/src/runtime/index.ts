export * from './breakpoints/breakpoint.js';
export type { RuntimePlatformServices, StepObserver } from './context.js';
export * from './disk/disk-area.js';
export * from './disk/disk-error.js';
export * from './disk/group-disk.js';
export { recoverRunUnsafely, type UnsafeRecoverySummary } from './disk/unsafe-recovery.js';
export type { EquivocationProof, SignedStatement } from './evidence/statements.js';
export { LinkRequests } from './links/link-requests.js';
export * from './ports.js';
export { type InputRecording, type InputRecordingLimits, replayInputs } from './record/input-recording.js';
export { realTimeTraceOptions } from './record/real-time-trace-options.js';
export { type CreateRun, createRun, type Run } from './run.js';
export type { Membership, RunSpec } from './run-spec.js';
export { Runtime, type RuntimeOptions } from './runtime.js';
export { ClusterClock } from './time/cluster-clock.js';
export {
  type ManualStep,
  type ManualStepError,
  type PauseTrigger,
  pauseTriggers,
} from './time/stepping.js';
export type { RequestResult } from './user-requests.js';
