export { maxStoredReports, type TraceEventRef } from './claims.js';
export {
  type InvariantVerdict,
  type SafetyReport,
  TraceInvariantChecker,
  type TraceViolation,
} from './trace-checker.js';
