import { TraceRecording } from '../model/view-state/recording.js';
import {
  applyEventsToRunViews,
  type MultiRunEventBatch,
  type RunViews,
} from '../model/view-state/reduce-runs.js';
import { getProtocolView } from '../protocols/registry.js';

/**
 * The functions that turn trace events into view state. They are loaded lazily with the run screens, after a
 * page has joined a room.
 */
export const reducers = {
  /** `protocols` has the protocol name of each announced run. */
  reduceRuns: (
    protocols: ReadonlyMap<string, string>,
    views: RunViews,
    batch: MultiRunEventBatch,
  ): RunViews =>
    applyEventsToRunViews(
      new Map([...protocols].map(([run, protocol]) => [run, getProtocolView(protocol).trace])),
      views,
      batch,
    ),
  newRecording: (protocol: string, run: string): TraceRecording =>
    new TraceRecording(getProtocolView(protocol).trace, run),
};

export type TraceReducers = typeof reducers;
