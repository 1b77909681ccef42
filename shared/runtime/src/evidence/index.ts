export { type DecodedStatement, parseEvidence, type UnverifiedEvidence } from './signed.js';
export { decodeStatement, encodeStatement } from './statement.js';
export { UnsignedEquivocationDetector } from './unsigned-equivocation-detector.js';
