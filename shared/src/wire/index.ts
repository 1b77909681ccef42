export { deflate, inflate } from './deflate.js';
export { decodeEvents, encodeEvents, encodeEventsUncompressed, traceDictionary } from './events.js';
export {
  decodeFrame,
  encodeFrame,
  type Frame,
  frameVersion,
  isRuntimeFrame,
  maxFrameBytes,
  maxStatementsPerFrame,
} from './frames.js';
export { base32, nodeIdOf } from './node-id.js';
export { previewPayload, readPayload, truncateText } from './preview.js';
export { valueLimits } from './shape.js';
export * from './signaling.js';
export { decodeTrustedValue, decodeValue, encodeCanonical, encodedLength, encodeValue } from './value.js';
export { WireError, type WireErrorCode } from './wire-error.js';
