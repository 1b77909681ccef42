export { HistoryError, type OperationLine, parseHistory } from './history.js';
export {
  checkLinearizability,
  defaultMaxSearchSteps,
  type LinearizabilityOptions,
  type LinearizabilityVerdict,
} from './linearizability.js';
export {
  type InvariantVerdict,
  type SafetyReport,
  TraceChecker,
  type TraceEventRef,
  type TraceViolation,
} from './reports/index.js';
