import type { ReadonlySignal } from '@preact/signals';
import type { NodeId } from '@quorate/shared/core';
import type { TraceEvent } from '@quorate/shared/trace';
import type { Stage } from '../stage/stage.js';
import type { ExampleValues } from '../text.js';

/** The nodes that a challenge's text and moves refer to, identified by their position in this list. */
export type ChallengeNodes = readonly NodeId[];

/**
 * The text of one challenge. `cast` holds the display-ready names of the nodes involved, in the order that
 * the challenge defines.
 */
export type ChallengeText = {
  readonly title: string;
  readonly goal: (cast: readonly string[]) => string;
  /** Describes the starting situation. */
  readonly now: (cast: readonly string[]) => string;
  readonly moves: { readonly [move: string]: (cast: readonly string[]) => string };
  /**
   * Explains each possible result of an attempt at the challenge. `others` holds the names of any other nodes
   * that the explanation mentions.
   */
  readonly reasons: {
    readonly [reason: string]: (cast: readonly string[], others: readonly string[]) => string;
  };
  readonly hint: (cast: readonly string[]) => string;
};

/** An action that the student can take with one button. `actors` is the result of the challenge's `setUp`. */
export type ChallengeMove<Actors extends ChallengeNodes> = {
  /** The key of the move's label in the challenge's text. */
  readonly name: string;
  /** Omitted if the move only lets time pass. */
  play?(stage: Stage, actors: Actors, values: ExampleValues): Promise<void> | void;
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
 * the explanation in the challenge's text.
 */
export type ChallengeVerdict = { readonly decisiveEvent?: AttemptDecidingEvent | undefined } & (
  | { readonly state: 'solved' | 'lost'; readonly reason: string }
  | { readonly state: 'open'; readonly reason: string | null }
);

/**
 * An exercise in which a student must reach a goal in a simulated cluster, such as causing a split vote. It
 * offers at most four different moves.
 */
export type Challenge<Actors extends ChallengeNodes = ChallengeNodes> = {
  readonly text: ReadonlySignal<ChallengeText>;
  /** Number of nodes, including the teacher's node, which comes first and is usually a non-voting client. */
  readonly nodeCount: number;
  /** What to display instead of each node's state: the leases, or the messages that each node has delivered. */
  readonly shows?: 'leases' | 'deliveries';
  /**
   * Brings the simulated cluster to the challenge's starting state. Returns the nodes that the challenge's
   * instructions and moves refer to.
   */
  setUp(stage: Stage, values: ExampleValues): Promise<Actors>;
  readonly moves: readonly ChallengeMove<Actors>[];
  evaluate(stage: Stage, actors: Actors, values: ExampleValues): ChallengeVerdict;
};
