import type { DiskContents } from './disk.js';
import type { NodeId } from './ids.js';
import type { Effect, ProcessEvent } from './process.js';
import { assert } from './util/assert.js';

/**
 * An invariant violation: the invariant's name, the node at which it was found, and an explanation with
 * concrete values.
 */
export type Violation = { readonly invariant: string; readonly node: NodeId; readonly reason: string };

/** An invariant's name and its human-readable description. */
export type Invariant = { readonly name: string; readonly description: string };

export function defineInvariants(descriptions: { readonly [name: string]: string }): readonly Invariant[] {
  return Object.entries(descriptions).map(([name, description]) => ({ name, description }));
}

export function getInvariant(invariants: readonly Invariant[], name: string): Invariant {
  const found = invariants.find((invariant) => invariant.name === name);
  assert(found !== undefined, 'an invariant with the requested name exists');
  return found;
}

/**
 * Checks invariants across all nodes of one run. It keeps its own history, and never retains or modifies a
 * node's state.
 */
export interface InvariantChecker<State, Message> {
  readonly invariants: readonly Invariant[];
  /**
   * Takes what a node has on its disk before its first start as the run's history, as when the run starts from a
   * situation. Absent if the protocol always starts empty.
   */
  assumeHistory?(node: NodeId, disk: DiskContents): void;
  /** Checks the invariants after a node's step. Returns the first violation, or null. */
  afterStep(
    node: NodeId,
    state: State,
    event: ProcessEvent<Message>,
    effects: readonly Effect<Message>[],
  ): Violation | null;
  /** Records that a node has crashed and lost its memory and its incomplete writes. */
  afterCrash(node: NodeId): void;
  /** Records that a crashed node's disk has been erased, so that what it forgets is not reported as a violation. */
  afterDiskLoss?(node: NodeId): void;
  /**
   * Marks a node as Byzantine, so that its steps and messages are no longer checked. Absent if the protocol
   * tolerates no Byzantine nodes.
   */
  markByzantine?(node: NodeId): void;
  /**
   * Checks liveness properties after all faults and client requests have ended. `remaining` lists the nodes
   * that stay up. Returns the first property that is not yet satisfied, or null. It is polled, so it must
   * have no side effects.
   */
  atQuiescence?(remaining: readonly NodeId[]): Violation | null;
}
