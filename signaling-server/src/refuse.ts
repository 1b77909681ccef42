import { type RefusalCode, type RefusedResponse, signalingLimits } from '@quorate/runtime/wire';

/** Builds an error reply with a machine-readable code and a human-readable message. */
export function createRefusal(code: RefusalCode, message: string, retryAfterMs?: number): RefusedResponse {
  return {
    ok: false,
    error: {
      code,
      message,
      ...(retryAfterMs === undefined ? {} : { retryAfterMs: Math.ceil(retryAfterMs) }),
    },
  };
}

export const notInRoomRefusal = createRefusal(
  'not-in-room',
  'You are not in a room. Open or join one first.',
);

export function createRateLimitRefusal(retryAfterMs: number): RefusedResponse {
  const seconds = Math.max(1, Math.ceil(retryAfterMs / 1000));
  return createRefusal('rate-limited', `Too many requests. Try again in ${seconds} s.`, retryAfterMs);
}

/**
 * Logged when a connection is closed because a packet exceeded the size limit. The client receives no reply.
 */
export const oversizedPacketReason = {
  code: 'oversized',
  message: `The connection was closed because a packet exceeded ${signalingLimits.maxPacketBytes} bytes.`,
} as const;

/** Logged when a connection is closed because of a packet that could not be decoded or is not supported. */
export const malformedPacketReason = {
  code: 'bad-message',
  message: 'The connection was closed because of a malformed packet.',
} as const;

/**
 * Whether a WebSocket was closed because of an oversized packet. It matches the error message, because
 * engine.io passes on only the text of the error from `ws`.
 */
export function isOversizedPacketError(details: unknown): boolean {
  return details instanceof Error && details.message.includes('Max payload size exceeded');
}
