export * from './admission.js';
export { deflate, inflate, readInflatedLength } from './deflate.js';
export {
  decodeTraceEvents,
  encodeTraceEvents,
  encodeTraceEventsUncompressed,
  traceCompressionDictionary,
} from './events.js';
export {
  decodeFrame,
  encodeFrame,
  type Frame,
  frameVersion,
  isRuntimeFrame,
  maxFrameBytes,
  maxSignedStatementsPerFrame,
} from './frames.js';
export { deriveNodeId } from './node-id.js';
export { decodePayloadForDisplay, formatPayloadPreview } from './preview.js';
export * from './signaling.js';
export { encodedValueLimits } from './validate-structure.js';
export {
  computeEncodedLength,
  decodeTrustedValue,
  decodeValue,
  encodeCanonical,
  encodeValue,
} from './value.js';
export { WireError, type WireErrorCode } from './wire-error.js';
