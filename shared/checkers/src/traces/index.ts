export { TraceInvariantChecker } from './trace-checker.js';
export type { InvariantReport, InvariantVerdict, TraceViolation } from './verdict.js';
