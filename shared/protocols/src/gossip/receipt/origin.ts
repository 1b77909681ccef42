import { encodeBroadcastReply } from '../../common/broadcast/reply.js';
import { readIncarnation, writeIncarnation } from '../../common/broadcast/server.js';
import type { DiskContents, RequestId, WriteId } from '../../core/index.js';
import { maxWaitingBroadcasts } from '../limits.js';
import type { BroadcastMessage } from '../messages.js';
import type { GossipStepContext } from '../step.js';

const incarnationWrite: WriteId = 1;

/**
 * Writes the node's next incarnation number (restart count) to disk. Broadcast ids contain this number, so
 * nothing is broadcast until it is durable.
 */
export function persistNextIncarnation(step: GossipStepContext, disk: DiskContents): void {
  const { origin } = step.state;
  origin.claimed = readIncarnation(disk) + 1;
  step.effects.push(writeIncarnation(incarnationWrite, origin.claimed));
}

/**
 * Activates the incarnation number once it is durable. Returns the broadcasts that were waiting for it,
 * oldest first.
 */
export function onIncarnationDurable(step: GossipStepContext, write: WriteId): readonly BroadcastMessage[] {
  const { origin } = step.state;
  if (write !== incarnationWrite) return [];
  origin.incarnation = origin.claimed;
  return origin.waiting.splice(0).map(({ request, payload }) => assignIdAndReply(step, request, payload));
}

/**
 * Assigns an id to a user's broadcast and replies to the request. Returns null if the broadcast must wait or
 * is refused.
 */
export function acceptLocalBroadcast(
  step: GossipStepContext,
  request: RequestId,
  payload: Uint8Array,
): BroadcastMessage | null {
  const { origin, options } = step.state;
  if (payload.length > options.payloadBytesMax) {
    step.effects.push({ type: 'refuse', request, error: 'too-large' });
    return null;
  }
  if (origin.incarnation > 0) return assignIdAndReply(step, request, payload);
  if (origin.waiting.length < maxWaitingBroadcasts) origin.waiting.push({ request, payload });
  else step.effects.push({ type: 'refuse', request, error: 'busy' });
  return null;
}

function assignIdAndReply(
  { state, effects }: GossipStepContext,
  request: RequestId,
  payload: Uint8Array,
): BroadcastMessage {
  const { self, origin } = state;
  const sequence = origin.nextSequence;
  origin.nextSequence += 1;
  const message: BroadcastMessage = {
    origin: self,
    originIncarnation: origin.incarnation,
    sequence,
    payload,
  };
  effects.push({ type: 'reply', request, result: encodeBroadcastReply(message) });
  return message;
}
