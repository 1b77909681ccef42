export {
  type DecodedStatement,
  decodeStatement,
  encodeStatement,
  parseEvidence,
  type UnverifiedEvidence,
} from './signed.js';
export { UnsignedEquivocationDetector } from './unsigned-equivocation-detector.js';
