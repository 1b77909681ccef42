export { failureDetector } from './detector.js';
export { createFailureDetectorLayer } from './instance.js';
export { DetectorChecker } from './invariants.js';
export {
  type DetectorMessage,
  describeDetectorMessage,
  isDetectorMessage,
  parseDetectorMessage,
} from './messages.js';
export { type DetectorOptions, detectorInstanceName, parseDetectorOptions } from './options.js';
export { sampleDetectorOptions } from './sample-options.js';
export { type DetectorState, maxDetectionTimeMs } from './state.js';
