export {
  maxRecordingBytes,
  parseRecording,
  type RecordingParseProblem,
  serialiseRecording,
  UnreadableRecordingError,
} from './json-lines.js';
export { isTraceEvent, type PresenceEvent, type RecordedFailure, type RecordedRun } from './recorded-run.js';
export { toShiViz } from './shiviz.js';
