import {
  createBroadcastClaim,
  freeClusterStaggerMs,
  maxSmallRoomNodes,
} from '../common/broadcast/manifest-parts.js';
import { type LazyClaim, maxToleratedCrashes, maxVoters, type ProtocolManifest } from '../core/index.js';
import { type DetectorMessage, detectorInstanceName } from '../detector/index.js';
import type { ReliableMessage } from './messages.js';
import { limits, parseOptions, type ReliableBroadcastOptions } from './options.js';

/** The manifest of reliable broadcast: the metadata that the UI needs without loading the implementation. */
export const reliableBroadcastManifest = {
  name: 'reliable',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' }, [detectorInstanceName]: { runsAt: 'all' } },
  voters: { min: 2, max: maxVoters, canChange: false },
  limits,
  parseOptions,
  freeClusterOptions: (nodes) => ({
    staggerMs: freeClusterStaggerMs,
    // With the default, a broadcast could take minutes in slow motion to cross a healed link.
    ...(nodes <= maxSmallRoomNodes && { syncEveryMs: 200 }),
  }),
  byzantineStrategies: ['equivocating'],
  faultModel: {
    // Uniform delivery needs a majority. Otherwise any number of remaining nodes can continue.
    maxCrashes: (voters, { uniform }) => (uniform ? maxToleratedCrashes(voters) : voters - 1),
  },
  invariants: { claims: extractEquivocationClaims },
} satisfies ProtocolManifest<ReliableMessage | DetectorMessage, ReliableBroadcastOptions>;

/**
 * Returns the claims in a message ("this broadcast id has this payload"), which are used to detect
 * equivocation. Relayed broadcasts are skipped, because a relay could have altered them.
 */
function extractEquivocationClaims(message: ReliableMessage): readonly LazyClaim[] {
  return message.type === 'broadcast' ? message.messages.map(createBroadcastClaim) : [];
}
