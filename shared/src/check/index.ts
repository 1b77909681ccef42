export type { HistoryLine } from './history.js';
export {
  checkLinearizability,
  defaultMaxSearchSteps,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from './linearizability.js';
export {
  type InvariantVerdict,
  type SafetyReport,
  type TraceEventRef,
  TraceInvariantChecker,
  type TraceViolation,
} from './reports/index.js';
