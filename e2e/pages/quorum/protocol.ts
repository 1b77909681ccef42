/**
 * Values of a frame's first byte, which is followed by its serial number.
 * - `echo`: the peer returns the whole frame
 * - `answer`: a response
 * - `store`: the peer writes the frame to disk, then returns the header
 * - `prePrepare`, `prepare` and `commit`: see `ThreePhaseReplica`
 */
export const frameKinds = {
  echo: 1,
  answer: 3,
  store: 4,
  prePrepare: 5,
  prepare: 6,
  commit: 7,
} as const;
export const frameHeaderBytes = 5;

export type OutgoingFrame = { readonly to: string; readonly frame: Uint8Array };

/**
 * A measurement of `rounds` round trips with frames of `frameBytes`, of which `inFlight` run concurrently.
 */
export type RoundTripJob = {
  readonly peers: readonly string[];
  readonly kind: (typeof frameKinds)['echo' | 'store' | 'prePrepare'];
  readonly rounds: number;
  readonly inFlight: number;
  /** If set, the rounds start at this interval instead of back to back. */
  readonly intervalMs?: number;
  readonly frameBytes: number;
  /**
   * Number of responses needed to complete one round trip. If the frames are written to disk (kind `store`),
   * the sender's own write counts as one response.
   */
  readonly answers: number;
};

/** The duration of each round in order of completion, and the total duration, in milliseconds. */
export type RoundTripJobResult = { readonly tookMs: readonly number[]; readonly allMs: number };

/**
 * A message from the page to the echo worker. A `frame` message forwards a received network frame, just as
 * the real app forwards frames to its node worker.
 */
export type MessageToEchoWorker =
  | { readonly type: 'frame'; readonly from: string; readonly frame: Uint8Array }
  | { readonly type: 'replica'; readonly peers: readonly string[]; readonly frameBytes: number }
  | { readonly type: 'job'; readonly job: RoundTripJob }
  | { readonly type: 'flushes'; readonly count: number; readonly bytes: number };

export type MessageFromEchoWorker =
  | { readonly type: 'frames'; readonly frames: readonly OutgoingFrame[] }
  | { readonly type: 'done'; readonly result: RoundTripJobResult }
  | { readonly type: 'failed'; readonly why: string };
