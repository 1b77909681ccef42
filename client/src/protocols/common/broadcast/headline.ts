import type { MessageId } from '@quorate/shared/trace';
import type { Narration, TrackedBroadcast } from '../../../cluster/state/narration/narration-state.js';

/**
 * The data for the one-sentence status shown on screen for a broadcast protocol. `of` is the number of
 * running nodes, and `has` is how many of them have delivered the message.
 */
export type BroadcastHeadline =
  | { readonly kind: 'idle' }
  | (Pick<TrackedBroadcast, 'origin' | 'text'> & { readonly has: number; readonly of: number } & (
        | { readonly kind: 'delivered-by-all' }
        /**
         * The message is still spreading. If `isSenderDown`, its sender has crashed, but some nodes may yet
         * receive it.
         */
        | { readonly kind: 'spreading'; readonly isSenderDown: boolean }
        /**
         * The sender has crashed and no other node relays the message, so some nodes will never deliver it.
         */
        | { readonly kind: 'partially-delivered' }
      ))
  | { readonly kind: 'all-down' };

export type BroadcastHeadlineInput = {
  /** True if only the sender transmits a message. */
  readonly isNeverRelayed: boolean;
  readonly inFlight: ReadonlyMap<MessageId, unknown>;
};

/**
 * How long to wait after a sender crashes for its last messages to appear in the trace, in ms on this tab's
 * clock.
 */
const crashSettleMs = 1_000;

/**
 * Returns the one-sentence status to show on screen for a broadcast protocol. It reports how many nodes
 * have delivered the latest message. `nowMs` is on this tab's clock.
 */
export function computeBroadcastHeadline(
  narration: Narration,
  context: BroadcastHeadlineInput,
  nowMs: number,
): BroadcastHeadline {
  const { members, broadcasts } = narration;
  const running = [...members].flatMap(([node, { isUp }]) => (isUp ? [node] : []));
  const last = [...broadcasts.values()].at(-1);
  const counted = last && {
    origin: last.origin,
    text: last.text,
    has: running.filter((node) => last.deliveredBy.has(node)).length,
    of: running.length,
  };
  if (last !== undefined && counted !== undefined && isPartiallyDelivered(narration, last, context, nowMs))
    return { kind: 'partially-delivered', ...counted };
  if (counted === undefined) return { kind: 'idle' };
  // With no node running, "all have delivered it" would be true only vacuously.
  if (running.length === 0) return { kind: 'all-down' };
  if (counted.has === counted.of) return { kind: 'delivered-by-all', ...counted };
  return { kind: 'spreading', ...counted, isSenderDown: members.get(counted.origin)?.isUp === false };
}

/**
 * Returns whether some running node will never deliver the broadcast: the protocol does not relay, the sender
 * has crashed, and none of the sender's messages is still in flight.
 */
export function isPartiallyDelivered(
  { members, events }: Narration,
  { origin, incarnation, deliveredBy }: TrackedBroadcast,
  { isNeverRelayed, inFlight }: BroadcastHeadlineInput,
  nowMs: number,
): boolean {
  const sender = members.get(origin);
  const crash = events.findLast((event) => event.kind === 'crashed' && event.nodes.includes(origin));
  return (
    isNeverRelayed &&
    sender !== undefined &&
    (!sender.isUp || sender.incarnation > incarnation) &&
    nowMs - (crash?.seenMs ?? 0) >= crashSettleMs &&
    [...members].some(([node, { isUp }]) => isUp && !deliveredBy.has(node)) &&
    ![...inFlight.keys()].some((message) => message.startsWith(`${origin}:${incarnation}:`))
  );
}

/** Counts the recent broadcasts that some running nodes have delivered and others have not. */
export function countPartlyDeliveredBroadcasts({ members, broadcasts }: Narration): number {
  const running = [...members].flatMap(([node, { isUp }]) => (isUp ? [node] : []));
  return [...broadcasts.values()].filter(
    ({ deliveredBy }) => new Set(running.map((node) => deliveredBy.has(node))).size > 1,
  ).length;
}
