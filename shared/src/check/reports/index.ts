export { TraceInvariantChecker } from './trace-checker.js';
export type { InvariantVerdict, SafetyReport, TraceViolation } from './verdict.js';
