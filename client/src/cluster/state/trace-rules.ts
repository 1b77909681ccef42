import type { MessageDisplayInfo, Observation } from '@quorate/protocols/core';
import type { TraceEvent } from '@quorate/runtime/trace';
import type { CommandLogEntry } from './narration/command-entry.js';
import type { Narration } from './narration/narration-state.js';
import type { EventTime } from './timeline/timeline-events.js';
import type { BroadcastCopy } from './view-state/deliveries.js';
import type { EventLogRules } from './view-state/event-log.js';
import type { EventLogItem } from './view-state/state.js';

/**
 * Defines what one protocol's own vocabulary means: its role names, note codes and message fields. The
 * reducers interpret only the trace format that all protocols share, and take these rules as an argument.
 */
export type TraceRules = EventLogRules & {
  /** True if the protocol elects a leader, so that the timeline shows its elections. */
  readonly hasLeader?: true;
  /**
   * Returns whether two log entries with the same request show that the client has retried it. Absent if a
   * retry creates no second entry.
   */
  readonly isRetry?: (one: CommandLogEntry, other: CommandLogEntry) => boolean;
  /** The codes of the notes that the narration keeps, so that the headline can explain later states. */
  readonly keptNotes?: readonly string[];
  /** Updates the narration with an event of a node's server, after the reducer has applied that event. */
  readonly narrate?: (narration: Narration, event: TraceEvent, when: EventTime) => Narration;
  /** Returns the event log item for a change between two states of one node, or null to log nothing. */
  readonly logStateChange?: (
    before: Observation,
    after: Observation,
  ) => Pick<EventLogItem, 'code' | 'data' | 'epoch'> | null;
  /**
   * Returns the broadcast that a message carries, or null if the message does not identify it. If the protocol
   * defines this function, the reducer counts the copies and hops of each broadcast.
   */
  readonly identifyCopy?: (info: MessageDisplayInfo) => BroadcastCopy | null;
};
