export {
  maxRecordingBytes,
  looksLikeRecording,
  maxRecordingLines,
  type ParsedRecording,
  parseRecording,
  serialiseRecording,
  type RecordingProblem,
  UnreadableRecordingError,
} from './lines.js';
export { type RecordedFailure, isTraceEvent, type PresenceEvent, type RecordedRun } from './recorded-run.js';
export { toShiViz } from './shiviz.js';
