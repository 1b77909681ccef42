export { type ClaimConflict, UnsignedClaims, type ReceivedClaim } from './hearsay.js';
export { type UnverifiedEvidence, type DecodedStatement, parseEvidence } from './signed.js';
export { decodeStatement, encodeStatement } from './statement.js';
