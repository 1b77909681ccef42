export { maxClaims, type TraceEventRef } from './claims.js';
export {
  type InvariantVerdict,
  type SafetyReport,
  TraceChecker,
  type TraceViolation,
} from './trace-checker.js';
