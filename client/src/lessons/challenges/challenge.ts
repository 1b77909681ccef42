import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { SimulatedRoom } from '../../cluster/simulated-room/simulated-room.js';
import type { VirtualTab } from '../../cluster/simulated-room/virtual-tab.js';

/**
 * The simulated nodes that a challenge's instructions and moves refer to, identified by their position in
 * this list.
 */
export type ChallengeNodes = readonly VirtualTab[];

/** An action that the student can take with one button. `actors` is the result of the challenge's `setUp`. */
export type ChallengeMove = {
  /** The key of the move's label in the UI strings. */
  readonly name: string;
  play(sim: SimulatedRoom, actors: ChallengeNodes): Promise<unknown>;
  /** Cluster time that passes after the move, in milliseconds. */
  readonly durationMs: number;
};

/**
 * The trace event that explains why a student's attempt succeeded or failed. `nodes` lists the nodes to name
 * in the explanation.
 */
export type AttemptDecidingEvent = { readonly event: TraceEvent; readonly nodes: readonly NodeId[] };

/**
 * The state of an attempt: `solved`, `open`, or `lost` if it can no longer be solved. `reason` is the key of
 * the explanation in the UI strings.
 */
export type ChallengeVerdict = { readonly decisiveEvent?: AttemptDecidingEvent | undefined } & (
  | { readonly state: 'solved' | 'lost'; readonly reason: string }
  | { readonly state: 'open'; readonly reason: string | null }
);

/**
 * An exercise in which a student must reach a goal in a simulated cluster, such as causing a split vote. It
 * offers at most four different moves.
 */
export type Challenge = {
  /** Number of tabs, including the host's, which usually only observes. */
  readonly tabs: number;
  /** An extra panel to display: which nodes hold a lease, or which messages each node has delivered. */
  readonly shows?: 'leases' | 'deliveries';
  /**
   * Brings the simulated cluster to the challenge's starting state. Returns the nodes that the challenge's
   * instructions and moves refer to.
   */
  setUp(sim: SimulatedRoom): Promise<ChallengeNodes>;
  readonly moves: readonly ChallengeMove[];
  evaluate(sim: SimulatedRoom, actors: ChallengeNodes): ChallengeVerdict;
};
