export { HistoryError, type OperationLine, parseHistory } from './history.js';
export { type LinearizabilityOptions, checkLinearizability, defaultMaxSearchSteps, type LinearizabilityVerdict } from './linearizability.js';
export { type TraceViolation, type TraceEventRef, TraceChecker, type InvariantVerdict, type SafetyReport } from './reports/index.js';
