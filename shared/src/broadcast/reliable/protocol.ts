import { type Protocol, suspicions } from '../../core/index.js';
import {
  type DetectorMessage,
  describeDetectorMessage,
  detectorInstance,
  detectorName,
  isDetectorMessage,
  parseDetectorMessage,
} from '../../detector/index.js';
import { drawOptions } from './draw-options.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { ReliableChecker } from './invariants.js';
import { describe, parseMessage, type ReliableMessage } from './messages.js';
import type { ReliableOptions } from './options.js';
import { reliableServer } from './reliable.js';
import type { ReliableState } from './state.js';

/** What its two Processes say: each hears its own kind alone. */
type Message = ReliableMessage | DetectorMessage;

/**
 * Reliable broadcast on top of a failure detector, as host and simulator know it. A suspicion makes others
 * relay what a node can no longer give, long before its link ends: a frozen tab's may stand for as long as it is frozen.
 */
export const reliable: Protocol<ReliableState, never, Message, ReliableOptions> = {
  ...facts,
  instances: {
    server: { ...facts.instances.server, process: reliableServer, uses: { [detectorName]: suspicions } },
    [detectorName]: detectorInstance<ReliableMessage, ReliableOptions>(({ detector }) => detector, 'all'),
  },
  parseMessage: (body, to) => (to === detectorName ? parseDetectorMessage(body) : parseMessage(body)),
  // Every participant relays broadcasts and runs a failure detector, with or without a vote.
  senderOf: () => 'participant',
  forgery: { ...facts.forgery, ...forgery },
  describe: (message) => (isDetectorMessage(message) ? describeDetectorMessage(message) : describe(message)),
  bears: {
    ...facts.bears,
    // A node that this one hears and does not reach gets its broadcasts from others, in rounds of digests alone; until then they are pending.
    links: ({ syncEveryMs }) => ({ halfLinks: syncEveryMs > 0 }),
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (voters, options) => new ReliableChecker(voters, options),
  },
};
