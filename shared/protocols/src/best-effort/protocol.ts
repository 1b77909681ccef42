import type { Protocol } from '../core/index.js';
import { bestEffortServer } from './best-effort.js';
import { bestEffortManifest } from './manifest.js';
import { type BestEffortMessage, describeMessage, parseMessage } from './messages.js';
import type { BestEffortOptions } from './options.js';
import type { BestEffortState } from './state.js';

/** The protocol definition of best-effort broadcast that the runtime and the simulator use. */
export const bestEffortProtocol: Protocol<BestEffortState, never, BestEffortMessage, BestEffortOptions> = {
  ...bestEffortManifest,
  instances: { server: { ...bestEffortManifest.instances.server, process: bestEffortServer } },
  parseMessage,
  // Every participant sends and delivers broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  describe: describeMessage,
  valueIn: (message) => (message.type === 'broadcast' ? message.payload : undefined),
  broadcastsIn: (message, origin) => (message.type === 'broadcast' ? [{ ...message, origin }] : []),
  staggerMs: ({ staggerMs }) => staggerMs,
};
