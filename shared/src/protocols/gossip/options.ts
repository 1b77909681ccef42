import { OptionsError, parseNamedOptions } from '../../core/index.js';
import { payloadBytesLimit } from '../common/broadcast/schemas.js';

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
  readonly variant: GossipVariant;
  /** Delivers the messages from each incarnation of an origin in the order in which they were sent. */
  readonly fifo: boolean;
  readonly fanOutAmong: FanOutPeerSource;
  readonly activeViewMax: number;
  readonly passiveViewMax: number;
  /** HyParView's active random walk length (ARWL): the number of hops of a FORWARDJOIN or a SHUFFLE. */
  readonly activeWalkLength: number;
  /**
   * HyParView's passive random walk length (PRWL). A node that receives a FORWARDJOIN with this many hops
   * left adds the new node to its passive view.
   */
  readonly passiveWalkLength: number;
  /**
   * Number of nodes from the active view and from the passive view that a shuffle carries (the paper's k_a
   * and k_p).
   */
  readonly shuffleActive: number;
  readonly shufflePassive: number;
  readonly shuffleMs: number;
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
  readonly graftTimeoutMs: number;
  /**
   * How many hops shorter another path must be before Plumtree moves a tree link to it. Zero disables this
   * optimisation.
   */
  readonly optimizationThreshold: number;
  /** Interval between digest exchanges with a random neighbour. Zero disables anti-entropy. */
  readonly antiEntropyMs: number;
  /** The constant c in fan-out gossip, which sends each message to ln N + c random peers among N nodes. */
  readonly fanOutExtra: number;
  readonly storedMessagesMax: number;
  readonly storedBytesMax: number;
  readonly payloadBytesMax: number;
  /**
   * With the `fifo` option, how long an out-of-order message waits for the missing earlier ones before they
   * are skipped permanently.
   */
  readonly fifoGapMs: number;
};

/** Minimum anti-entropy interval. At shorter intervals, digests would make up most of the traffic. */
export const minAntiEntropyIntervalMs = 100;

/**
 * The default and the valid range of each option. The simulator tests values from the whole of each range, so
 * the protocol must work for all of them.
 */
export const optionSpecs = {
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
  storedMessagesMax: { defaultValue: 4_096, min: 16, max: 65_536 },
  storedBytesMax: { defaultValue: 8 * 1024 * 1024, min: 16 * 1024, max: 64 * 1024 * 1024 },
  payloadBytesMax: { defaultValue: 16 * 1024, min: 1_024, max: payloadBytesLimit },
  fifoGapMs: { defaultValue: 30_000, min: 1_000, max: 60_000 },
} as const;

/**
 * Validates user-supplied options and fills in defaults. Throws an `OptionsError` that explains how to fix
 * invalid ones.
 */
export function parseOptions(given: unknown): GossipOptions {
  const { enums, rest } = splitEnumOptions(given);
  const options: GossipOptions = {
    variant: oneOf('variant', gossipVariants, enums['variant'] ?? 'plumtree'),
    fanOutAmong: oneOf('fanOutAmong', fanOutPeerSources, enums['fanOutAmong'] ?? 'links'),
    ...parseNamedOptions('gossip', optionSpecs, rest),
  };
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

/** Separates the options whose values are strings from the numeric and boolean ones. */
function splitEnumOptions(given: unknown): { enums: { readonly [name: string]: unknown }; rest: unknown } {
  if (typeof given !== 'object' || given === null || Array.isArray(given)) return { enums: {}, rest: given };
  const { variant, fanOutAmong, ...rest }: { readonly [name: string]: unknown } = { ...given };
  return { enums: { variant, fanOutAmong }, rest };
}

function oneOf<T extends string>(name: string, allowed: readonly T[], value: unknown): T {
  const found = allowed.find((one) => one === value);
  if (found === undefined) throw new OptionsError(`${name} must be one of ${allowed.join(', ')}.`);
  return found;
}
