import type { NodeId } from './ids.js';

/**
 * Identifies a broadcast uniquely within a run. The origin increments and persists its incarnation on each
 * restart, and increments the sequence number for each broadcast, so an id is never reused.
 */
export type BroadcastId = {
  readonly origin: NodeId;
  /** The origin's incarnation number, starting at 1. */
  readonly originIncarnation: number;
  /**
   * Sequence number, starting at 1. A protocol that persists its broadcasts may continue the previous
   * incarnation's count.
   */
  readonly sequence: number;
};

/**
 * The output of a broadcast protocol's server when it delivers a broadcast. The origin also delivers its own
 * broadcasts.
 */
export type DeliveredBroadcast = BroadcastId & {
  readonly type: 'delivery';
  readonly payload: Uint8Array;
};

/**
 * The broadcasts that a server delivered before its restart, in order, as found in its log. The server emits
 * this list once, before any new delivery, and does not deliver them again. If it crashed after logging a
 * broadcast but before delivering it, the layer above can detect the missed broadcast by its id.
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
