export { createFailureDetectorLayer, failureDetector } from './detector.js';
export {
  type DetectorMessage,
  describeDetectorMessage,
  isDetectorMessage,
  parseDetectorMessage,
} from './messages.js';
export { type DetectorOptions, detectorInstanceName, parseDetectorOptions } from './options.js';
export { type DetectorState, maxDetectionTimeMs } from './state.js';
