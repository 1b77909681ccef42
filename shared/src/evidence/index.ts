export { type DecodedStatement, parseEvidence, type UnverifiedEvidence } from './signed.js';
export { decodeStatement, encodeStatement } from './statement.js';
export { type ClaimConflict, type ReceivedClaim, UnsignedEquivocationDetector } from './unsigned-claims.js';
