import type { Protocol } from '../core/index.js';
import {
  createFailureDetectorLayer,
  type DetectorMessage,
  describeDetectorMessage,
  detectorInstanceName,
  isDetectorMessage,
  parseDetectorMessage,
} from '../detector/index.js';
import { reliableBroadcastManifest } from './manifest.js';
import { describeMessage, parseMessage, type ReliableMessage } from './messages.js';
import type { ReliableBroadcastOptions } from './options.js';
import { reliableBroadcastServer } from './reliable.js';
import type { ReliableBroadcastState } from './state.js';

/**
 * A message for either the broadcast process or its failure detector. Each process receives only its own
 * kind.
 */
type Message = ReliableMessage | DetectorMessage;

/**
 * The protocol definition of reliable broadcast, which includes a failure detector. Nodes use the detector to
 * decide when to relay a crashed sender's messages. Waiting for the link to close is not enough, because a
 * frozen browser tab keeps it open.
 */
export const reliableBroadcastProtocol: Protocol<
  ReliableBroadcastState,
  never,
  Message,
  ReliableBroadcastOptions
> = {
  ...reliableBroadcastManifest,
  instances: {
    server: {
      ...reliableBroadcastManifest.instances.server,
      process: reliableBroadcastServer,
      detectors: [detectorInstanceName],
    },
    [detectorInstanceName]: createFailureDetectorLayer<ReliableMessage, ReliableBroadcastOptions>(
      ({ detector }) => detector,
      'all',
    ),
  },
  parseMessage: (body, to) => (to === detectorInstanceName ? parseDetectorMessage(body) : parseMessage(body)),
  // Every participant relays broadcasts and runs a failure detector, whether or not it is a voter.
  senderOf: () => 'participant',
  describe: (message) =>
    isDetectorMessage(message) ? describeDetectorMessage(message) : describeMessage(message),
  valueIn: (message) => ('messages' in message ? message.messages.at(-1)?.payload : undefined),
  criticalTimeoutMs: ({ retransmitMs, detector }) => Math.min(retransmitMs, detector.indirectTimeoutMs),
  broadcastsIn: (message) => ('messages' in message ? message.messages : []),
  staggerMs: ({ staggerMs }) => staggerMs,
  faultModel: {
    ...reliableBroadcastManifest.faultModel,
    // Across a one-way link failure, a peer gets this node's broadcasts only through other nodes' digest
    // rounds. They stay pending until then.
    links: ({ syncEveryMs }) => ({ toleratesPartialConnectivity: syncEveryMs > 0 }),
  },
};
