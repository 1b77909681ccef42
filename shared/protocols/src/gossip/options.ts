import { payloadBytesLimit } from '../common/broadcast/schemas.js';
import { type Limits, OptionsError, parseNamedOptions } from '../core/index.js';

/**
 * The dissemination algorithms. Plumtree and flooding use HyParView's active views, while fan-out sends to
 * random peers without an overlay.
 */
export const gossipVariants = ['plumtree', 'flooding', 'fan-out'] as const;
export type GossipVariant = (typeof gossipVariants)[number];
/**
 * The sets from which fan-out gossip can pick random peers: the currently connected peers (`links`), or the
 * cluster's configured members (`voters`).
 */
export const fanOutPeerSources = ['links', 'voters'] as const;
export type FanOutPeerSource = (typeof fanOutPeerSources)[number];

/**
 * Options of gossip broadcast. Durations are in milliseconds of cluster time, a clock that the user can slow
 * down or pause.
 */
export type GossipOptions = {
  /** The dissemination algorithm. */
  readonly variant: GossipVariant;
  /** Delivers the messages from each incarnation of an origin in the order in which they were sent. */
  readonly fifo: boolean;
  /** Whether fan-out picks from connected peers (`links`) or all voters (`voters`). */
  readonly fanOutAmong: FanOutPeerSource;
  /** Size of the active view. */
  readonly activeViewMax: number;
  /** Size of the passive view. */
  readonly passiveViewMax: number;
  /** HyParView's active random walk length (ARWL): the number of hops of a FORWARDJOIN or a SHUFFLE. */
  readonly activeWalkLength: number;
  /**
   * HyParView's passive random walk length (PRWL). A node that receives a FORWARDJOIN with this many hops
   * left adds the new node to its passive view.
   */
  readonly passiveWalkLength: number;
  /** Number of nodes from the active view that a shuffle carries (the paper's k_a). */
  readonly shuffleActive: number;
  /** Number of nodes from the passive view that a shuffle carries (the paper's k_p). */
  readonly shufflePassive: number;
  /** Interval between shuffles. */
  readonly shuffleMs: number;
  /** Interval between keepalives. */
  readonly keepaliveMs: number;
  /**
   * Number of keepalives that a neighbour may miss. It is considered failed after more than
   * `keepaliveMissesMax + 1` intervals of silence.
   */
  readonly keepaliveMissesMax: number;
  /** How long to wait for the answer to a JOIN or NEIGHBOR request. */
  readonly neighborTimeoutMs: number;
  /** Interval between attempts to fill the active view. It doubles while the attempts fail. */
  readonly repairMs: number;
  /** How long IHAVE announcements are delayed so that they can be sent in one batch. */
  readonly lazyPushMs: number;
  /** How long to wait for a message that was announced with IHAVE before requesting it with GRAFT. */
  readonly ihaveTimeoutMs: number;
  /** Wait after a GRAFT before asking the next announcer. */
  readonly graftTimeoutMs: number;
  /**
   * How many hops shorter another path must be before Plumtree moves a tree link to it. Zero disables this
   * optimisation.
   */
  readonly optimizationThreshold: number;
  /** Interval between digest exchanges with a random neighbour, at least 100. Zero disables anti-entropy. */
  readonly antiEntropyMs: number;
  /** The constant c in fan-out gossip, which sends each message to ln N + c random peers among N nodes. */
  readonly fanOutExtra: number;
  /**
   * Maximum number of random peers to which a node forwards a message, or 0 for no limit. Plumtree announces it
   * to the other neighbours, and flooding leaves them to anti-entropy.
   */
  readonly fanOutMax: number;
  /** In slow motion, the time from the first to the last copy that the origin sends. With 0, all leave at once. */
  readonly staggerMs: number;
} & Limits<typeof limits>;

/** Minimum anti-entropy interval. At shorter intervals, digests would make up most of the traffic. */
export const minAntiEntropyIntervalMs = 100;

/**
 * The default and the valid range of each option. The simulator tests values from the whole of each range, so
 * the protocol must work for all of them.
 */
export const optionSpecs = {
  variant: gossipVariants,
  fanOutAmong: fanOutPeerSources,
  fifo: false,
  /**
   * Maximum size of the active view. It must be at least 3, because with only two neighbours per node the
   * overlay can split into separate rings.
   */
  activeViewMax: { defaultValue: 5, min: 3, max: 32 },
  passiveViewMax: { defaultValue: 30, min: 4, max: 128 },
  activeWalkLength: { defaultValue: 6, min: 1, max: 16 },
  passiveWalkLength: { defaultValue: 3, min: 0, max: 16 },
  shuffleActive: { defaultValue: 3, min: 0, max: 16 },
  shufflePassive: { defaultValue: 4, min: 0, max: 32 },
  shuffleMs: { defaultValue: 5_000, min: 100, max: 60_000 },
  keepaliveMs: { defaultValue: 1_000, min: 100, max: 10_000 },
  keepaliveMissesMax: { defaultValue: 3, min: 1, max: 10 },
  neighborTimeoutMs: { defaultValue: 2_000, min: 200, max: 30_000 },
  repairMs: { defaultValue: 1_000, min: 100, max: 5_000 },
  lazyPushMs: { defaultValue: 20, min: 0, max: 1_000 },
  ihaveTimeoutMs: { defaultValue: 300, min: 10, max: 10_000 },
  graftTimeoutMs: { defaultValue: 150, min: 10, max: 10_000 },
  optimizationThreshold: { defaultValue: 3, min: 0, max: 64 },
  antiEntropyMs: { defaultValue: 2_000, min: 0, max: 10_000 },
  fanOutExtra: { defaultValue: 3, min: 0, max: 32 },
  fanOutMax: { defaultValue: 0, min: 0, max: 64 },
  staggerMs: { defaultValue: 0, min: 0, max: 1_000 },
} as const;

/** Limits that only the simulator and tests change. */
export const limits = {
  /**
   * With the `fifo` option, how long an out-of-order message waits for the missing earlier ones before they
   * are skipped permanently.
   */
  fifoGapMs: { defaultValue: 30_000, min: 1_000, max: 60_000 },
  /** Messages stored for peers that request them. */
  storedMessagesMax: { defaultValue: 4_096, min: 16, max: 65_536 },
  /** Total size of the stored payloads. */
  storedBytesMax: { defaultValue: 8 * 1024 * 1024, min: 16 * 1024, max: 64 * 1024 * 1024 },
  /** Size of the largest payload. */
  payloadBytesMax: { defaultValue: 16 * 1024, min: 1_024, max: payloadBytesLimit },
} as const;

/**
 * Validates options and limits, and fills in defaults. Throws an `OptionsError` that explains how to fix
 * invalid ones.
 */
export function parseOptions(given: unknown): GossipOptions {
  const options = parseNamedOptions('gossip', optionSpecs, given, { limits });
  if (options.passiveWalkLength > options.activeWalkLength) {
    throw new OptionsError(
      'passiveWalkLength must not be above activeWalkLength, because no walk would reach it.',
    );
  }
  if (options.antiEntropyMs > 0 && options.antiEntropyMs < minAntiEntropyIntervalMs) {
    throw new OptionsError(`antiEntropyMs must be 0, for none, or at least ${minAntiEntropyIntervalMs}.`);
  }
  if (options.payloadBytesMax > options.storedBytesMax) {
    throw new OptionsError(
      'storedBytesMax must not be below payloadBytesMax, or a message could not be stored.',
    );
  }
  return options;
}

export const defaultOptions: GossipOptions = parseOptions({});
