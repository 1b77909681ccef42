import type { NodeId } from '@quorate/protocols/core';

/** Returns a message's id in the trace, which is unique across all incarnations of the sender. */
export function formatMessageId(
  sender: NodeId,
  { incarnation, message }: { incarnation: number; message: number },
): string {
  return `${sender}:${incarnation}:${message}`;
}
