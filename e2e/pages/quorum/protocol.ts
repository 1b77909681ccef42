/**
 * Values of a frame's first byte, which is followed by its serial number.
 * - `echo`: the peer returns the whole frame
 * - `acknowledge`: the peer returns only the header
 * - `answer`: a response
 * - `store`: the peer writes the frame to disk, then returns the header
 */
export const frameKinds = { echo: 1, acknowledge: 2, answer: 3, store: 4 } as const;
export const headerBytes = 5;

export type OutFrame = { readonly to: string; readonly frame: Uint8Array };

/**
 * A measurement of `rounds` round trips with frames of `frameBytes`, of which `inFlight` run concurrently.
 */
export type RoundTripJob = {
  readonly peers: readonly string[];
  readonly kind: Exclude<(typeof frameKinds)[keyof typeof frameKinds], typeof frameKinds.answer>;
  readonly rounds: number;
  readonly inFlight: number;
  readonly frameBytes: number;
  /** Number of responses that complete a round. With `store`, the sender's own write counts as one. */
  readonly answers: number;
};

/** The duration of each round in order of completion, and the total duration, in milliseconds. */
export type JobResult = { readonly tookMs: readonly number[]; readonly allMs: number };

/** A message from the page to the worker. `frame` is forwarded in the same way as to the node worker. */
export type ToWorker =
  | { readonly type: 'frame'; readonly from: string; readonly frame: Uint8Array }
  | { readonly type: 'job'; readonly job: RoundTripJob }
  | { readonly type: 'flushes'; readonly count: number; readonly bytes: number };

export type FromWorker =
  | { readonly type: 'frames'; readonly frames: readonly OutFrame[] }
  | { readonly type: 'done'; readonly result: JobResult }
  | { readonly type: 'failed'; readonly why: string };
