export { maxClaims, type TraceEventRef } from './claims.js';
export { type TraceViolation, TraceChecker, type InvariantVerdict, type SafetyReport } from './judge.js';
