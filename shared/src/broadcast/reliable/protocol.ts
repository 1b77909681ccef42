import { type Protocol, toSuspicion } from '../../core/index.js';
import {
  type DetectorMessage,
  describeDetectorMessage,
  detectorInstance,
  detectorName,
  isDetectorMessage,
  parseDetectorMessage,
} from '../../detector/index.js';
import { ReliableChecker } from './invariants.js';
import { manifest } from './manifest.js';
import { describe, parseMessage, type ReliableMessage } from './messages.js';
import { reliableMutator } from './mutator.js';
import type { ReliableOptions } from './options.js';
import { reliableServer } from './reliable.js';
import { sampleOptions } from './sample-options.js';
import type { ReliableState } from './state.js';

/** The messages of the protocol's two processes. Each process receives only its own kind. */
type Message = ReliableMessage | DetectorMessage;

/**
 * The protocol definition of reliable broadcast on top of a failure detector. A suspicion makes other nodes
 * relay for an origin long before its link closes, since a frozen tab's link can stay open indefinitely.
 */
export const reliable: Protocol<ReliableState, never, Message, ReliableOptions> = {
  ...manifest,
  instances: {
    server: { ...manifest.instances.server, process: reliableServer, uses: { [detectorName]: toSuspicion } },
    [detectorName]: detectorInstance<ReliableMessage, ReliableOptions>(({ detector }) => detector, 'all'),
  },
  parseMessage: (body, to) => (to === detectorName ? parseDetectorMessage(body) : parseMessage(body)),
  // Every participant relays broadcasts and runs a failure detector, whether or not it is a voter.
  senderOf: () => 'participant',
  mutator: { ...manifest.mutator, ...reliableMutator },
  describe: (message) => (isDetectorMessage(message) ? describeDetectorMessage(message) : describe(message)),
  faultModel: {
    ...manifest.faultModel,
    // Across a one-way link failure, a peer gets this node's broadcasts only through other nodes' digest
    // rounds. They stay pending until then.
    links: ({ syncEveryMs }) => ({ toleratesPartialConnectivity: syncEveryMs > 0 }),
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (voters, options) => new ReliableChecker(voters, options),
  },
};
