import { TraceRecording } from '../model/view-state/recording.js';
import { applyEventsToRunViews } from '../model/view-state/reduce-runs.js';

/**
 * The functions that turn trace events into view state. They are loaded lazily with the run screens, after a
 * page has joined a room.
 */
export const reducers = {
  reduceRuns: applyEventsToRunViews,
  newRecording: (run: string): TraceRecording => new TraceRecording(run),
};

export type TraceReducers = typeof reducers;
