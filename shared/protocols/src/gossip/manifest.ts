import {
  createBroadcastClaim,
  freeClusterStaggerMs,
  maxSmallRoomNodes,
} from '../common/broadcast/manifest-parts.js';
import type { LazyClaim, ProtocolManifest } from '../core/index.js';
import type { GossipMessage } from './messages.js';
import { type GossipOptions, limits, parseOptions } from './options.js';

/** The manifest of gossip broadcast: the metadata that the UI needs without loading the implementation. */
export const gossipManifest = {
  name: 'gossip',
  kind: 'broadcast',
  instances: { server: { runsAt: 'all' } },
  voters: {
    min: 2,
    max: 256,
    canChange: false,
  },
  limits,
  parseOptions,
  freeClusterOptions: (nodes) =>
    nodes > maxSmallRoomNodes
      ? { staggerMs: freeClusterStaggerMs }
      : {
          staggerMs: freeClusterStaggerMs / 2,
          fanOutMax: nodes <= 3 ? 1 : 2,
          // With the defaults, a broadcast could take minutes in slow motion to bypass a cut link.
          repairMs: 100,
          ihaveTimeoutMs: 150,
        },
  byzantineStrategies: ['equivocating'],
  // Any number of remaining nodes can continue.
  faultModel: { maxCrashes: (voters) => voters - 1 },
  invariants: { claims: extractEquivocationClaims },
} satisfies ProtocolManifest<GossipMessage, GossipOptions>;

/**
 * Returns the claims in a message ("this broadcast id has this payload"), which are used to detect
 * equivocation. Relayed broadcasts are skipped, because a relay could have altered them.
 */
export function extractEquivocationClaims(message: GossipMessage): readonly LazyClaim[] {
  switch (message.type) {
    case 'gossip':
      return message.round === 0 ? [createBroadcastClaim(message.message)] : [];
    case 'repair':
      return message.messages.flatMap((missed) =>
        missed.round === 0 ? [createBroadcastClaim(missed.message)] : [],
      );
    default:
      return [];
  }
}
