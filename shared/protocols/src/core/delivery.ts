import type { NodeId } from './ids.js';

/**
 * Uniquely identifies a broadcast message by its original sender, that sender's incarnation (a number that
 * increases on each restart) and a sequence number.
 */
export type BroadcastId = {
  readonly origin: NodeId;
  /** The original sender's incarnation number, which starts at 1 and increases on each restart. */
  readonly originIncarnation: number;
  /**
   * The broadcast's number among those of its sender, starting at 1. Depending on the protocol, numbering
   * either continues or starts again after a restart.
   */
  readonly sequence: number;
};

/**
 * The event that a broadcast protocol emits when it delivers a message to the application. The sender also
 * delivers its own messages.
 */
export type DeliveredBroadcast = BroadcastId & {
  readonly type: 'delivery';
  readonly payload: Uint8Array;
};

/**
 * The broadcasts that a node delivered before its restart, in order, as read from its log. The node emits
 * this list once at start-up instead of delivering them again. The application can use it to detect a
 * delivery that it missed because of the crash.
 */
export type RecoveredDeliveries = {
  readonly type: 'recovery';
  readonly deliveries: readonly DeliveredBroadcast[];
};

/** Returns whether the output of a protocol process is a delivered broadcast. */
export function isDeliveredBroadcast(output: unknown): output is DeliveredBroadcast {
  return hasType(output, 'delivery') && 'payload' in output && output.payload instanceof Uint8Array;
}

/**
 * Returns whether the output of a protocol process is the list of broadcasts that it delivered before its
 * restart.
 */
export function isRecoveredDeliveries(output: unknown): output is RecoveredDeliveries {
  return hasType(output, 'recovery') && 'deliveries' in output && Array.isArray(output.deliveries);
}

/** Formats a broadcast id as `origin/incarnation/sequence`, for use as a map key or for display. */
export function formatBroadcastId({ origin, originIncarnation, sequence }: BroadcastId): string {
  return `${origin}/${originIncarnation}/${sequence}`;
}

function hasType(output: unknown, type: string): output is { readonly type: string } {
  return typeof output === 'object' && output !== null && 'type' in output && output.type === type;
}
