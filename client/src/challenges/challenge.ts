import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

/** The tabs that play a role in a challenge, in the order in which its texts refer to them. */
export type ChallengeActors = readonly VirtualTab[];

/** An action that the student can take with one button. `actors` is the result of the challenge's `setUp`. */
export type ChallengeMove = {
  /** The key of the move's label in the UI strings. */
  readonly name: string;
  play(sim: SimulatedRoom, actors: ChallengeActors): Promise<unknown>;
  /** Cluster time that passes after the move, in milliseconds. */
  readonly durationMs: number;
};

/**
 * The trace event that explains why a student's attempt succeeded or failed, which the UI can replay. `nodes`
 * lists any other nodes that the explanation names.
 */
export type DecisiveEvent = { readonly event: TraceEvent; readonly nodes: readonly NodeId[] };

/**
 * The state of an attempt: `solved`, `open`, or `lost` if it can no longer be solved. `reason` is the key of
 * the explanation in the UI strings.
 */
export type ChallengeVerdict = { readonly decisiveEvent?: DecisiveEvent | undefined } & (
  | { readonly state: 'solved' | 'lost'; readonly reason: string }
  | { readonly state: 'open'; readonly reason: string | null }
);

/** A goal to reach in a simulated cluster, using a choice of at most four different moves. */
export type Challenge = {
  /** Number of tabs, including the host's, which usually only observes. */
  readonly tabs: number;
  /** An extra panel to display: which nodes hold a lease, or which messages each node has delivered. */
  readonly shows?: 'leases' | 'deliveries';
  /**
   * Brings the simulated room to the challenge's starting state and returns the actors. The caller then
   * pauses the cluster.
   */
  setUp(sim: SimulatedRoom): Promise<ChallengeActors>;
  readonly moves: readonly ChallengeMove[];
  evaluate(sim: SimulatedRoom, actors: ChallengeActors): ChallengeVerdict;
};
