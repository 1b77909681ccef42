import type { ClientApi } from '../../api/types.js';

/** The number of messages in a burst: few enough to follow on screen, and enough to be reordered. */
export const numberedMessageCount = 5;

/**
 * Broadcasts a burst of numbered messages concurrently, which makes reordered or missing deliveries easy to
 * see.
 */
export async function broadcastNumberedMessages(client: ClientApi, name: string): Promise<void> {
  const numbers = Array.from({ length: numberedMessageCount }, (_, i) => i + 1);
  await Promise.all(numbers.map((number) => client.broadcast(`${name} ${number}`)));
}
