import type { NodeId } from '../../core/index.js';

/** Returns a message's id in the trace, which is unique across all incarnations of the sender. */
export function messageId(sender: NodeId, { life, message }: { life: number; message: number }): string {
  return `${sender}:${life}:${message}`;
}
