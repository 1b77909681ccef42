import type { ClientApi } from '../../api/types.js';
import { getProtocolKind } from '../../cluster/cluster.js';
import type { Action } from '../actions/action.js';
import { chatText } from '../text.js';

/** The number of messages in a burst: few enough to follow on screen, and enough to be reordered. */
const numberedMessageCount = 5;

/**
 * Broadcasts a burst of numbered messages concurrently, which makes reordered or missing deliveries easy to
 * see.
 */
export async function broadcastNumberedMessages(client: ClientApi, name: string): Promise<void> {
  const numbers = Array.from({ length: numberedMessageCount }, (_, i) => i + 1);
  await Promise.all(numbers.map((number) => client.broadcast(`${name} ${number}`)));
}

/**
 * Broadcasts a series of numbered messages. If two users do this at the same time, the result shows whether
 * all nodes deliver in the same order.
 */
export const broadcastBurst: Action = {
  label: () => chatText.value.numbered(numberedMessageCount),
  title: () => chatText.value.numberedHint,
  isAvailable: ({ cluster }) => ['log', 'broadcast'].includes(getProtocolKind(cluster)),
  disabledReason: ({ commands }) => commands.sendDisabledReason(),
  perform: async ({ roster, commands }) => {
    await broadcastNumberedMessages(commands.client(), roster.self?.name ?? '');
  },
};
