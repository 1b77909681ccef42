import { freeClusterStaggerMs, maxSmallRoomNodes } from '../common/broadcast/free-cluster.js';
import type { ProtocolManifest } from '../core/index.js';
import { extractEquivocationClaims } from './claims.js';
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
