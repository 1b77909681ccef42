import * as v from 'valibot';

/**
 * Upper bound on a reported clock offset: one century, which is beyond any real offset and can still be
 * formatted.
 */
const maxClockOffsetMs = 100 * 365 * 86_400_000;

/**
 * The results of the network check on one phone. A result of `untried` means that the other device could not
 * take part in that test.
 */
export const NetworkCheckResultsSchema = v.object({
  /** The transport used to reach the signaling server. */
  server: v.picklist(['websocket', 'polling']),
  /** Whether a data channel to the host works without TURN. */
  direct: v.picklist(['ok', 'failed', 'no-webrtc', 'untried']),
  /**
   * Whether a direct data channel to another phone works. A network may isolate phones from each other while
   * letting them reach a wired laptop.
   */
  neighbour: v.picklist(['ok', 'failed', 'untried']),
  /** Whether a data channel to the host works with TURN candidates only. */
  turn: v.picklist(['ok', 'failed', 'no-webrtc', 'untried', 'not-set-up']),
  /** Whether a packet makes a round trip to the host through the signaling server's relay. */
  relay: v.picklist(['ok', 'failed', 'off']),
  disk: v.picklist(['ok', 'failed']),
  /** How far the phone's clock is ahead of the host's, at least, in ms. Negative if it is behind. */
  clockAheadMs: v.pipe(v.number(), v.minValue(-maxClockOffsetMs), v.maxValue(maxClockOffsetMs)),
  /** Whether the Screen Wake Lock API can keep the screen on. */
  screen: v.picklist(['ok', 'refused', 'missing', 'needs-https']),
});

export type NetworkCheckResults = v.InferOutput<typeof NetworkCheckResultsSchema>;

/** The results so far. A missing field means that its probe is still running. */
export type PartialNetworkCheckResults = {
  readonly [Key in keyof NetworkCheckResults]?: NetworkCheckResults[Key] | undefined;
};

export function areCheckResultsComplete(found: PartialNetworkCheckResults): found is NetworkCheckResults {
  return v.is(NetworkCheckResultsSchema, found);
}

/**
 * One round trip for comparing clocks: the local send time, the host's time in the reply, and the local
 * receive time.
 */
export type ClockSample = { readonly askedMs: number; readonly hostMs: number; readonly answeredMs: number };

/**
 * Returns the smallest clock offset that is consistent with the samples, so that network latency is never
 * mistaken for an offset.
 */
export function estimateClockOffsetMs(samples: readonly ClockSample[]): number {
  const ahead = Math.max(0, ...samples.map(({ askedMs, hostMs }) => askedMs - hostMs));
  const behind = Math.min(0, ...samples.map(({ answeredMs, hostMs }) => answeredMs - hostMs));
  return Math.max(-maxClockOffsetMs, Math.min(maxClockOffsetMs, ahead + behind));
}
