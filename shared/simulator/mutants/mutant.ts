import type { SimulatorStrategy } from '@quorate/runtime/faults';

/** A find-and-replace edit of one module. Any whitespace in the search text matches any other whitespace. */
export type SourceEdit = {
  /**
   * The module's path without an extension, such as `protocols/src/raft/election`. It is relative to `shared`
   * for a protocol's mutants, and to `client/src` for the room's.
   */
  readonly file: string;
  /** The text to replace. It must occur exactly once. */
  readonly find: string;
  /** The replacement, which is not type-checked. */
  readonly replace: string;
};

/** A deliberate bug, which a simulation must detect. */
export type BaseMutant = {
  readonly name: string;
  /** One sentence that states which rule this mutant breaks, and where the rule is specified. */
  readonly description: string;
  readonly edits: readonly SourceEdit[];
  /** The cluster size, unless the simulation chooses it. */
  readonly nodes?: number;
  /** The simulation must detect the mutant within this many seeds, starting from seed 1. */
  readonly maxSeeds: number;
  /** The invariants whose violation counts as detecting this mutant, most specific first. */
  readonly foundBy: readonly string[];
};

/** A deliberate bug in a protocol or in the runtime. */
export type Mutant = BaseMutant & {
  readonly nodes: number;
  /**
   * The Byzantine strategy needed to expose this bug, if any. When it is set, exactly one node uses the
   * strategy in every simulation.
   */
  readonly byzantineStrategy?: SimulatorStrategy;
};

/** A mutant of any set. */
export type ListedMutant = BaseMutant &
  Pick<Mutant, 'byzantineStrategy'> & {
    /** The name of a protocol, `detector` or `room`. */
    readonly set: string;
    /** The set and the name, such as `raft/vote-twice`. */
    readonly id: string;
  };

/** The result of simulating one seed. */
export type SeedResult = {
  readonly seed: number;
  readonly violation: { readonly invariant: string; readonly reason: string } | null;
};

/** The mutants of one protocol or component, with the name under which the simulator runs it. */
export type MutantList = { readonly protocol: string; readonly mutants: readonly Mutant[] };

/**
 * The names of the invariants that the simulator checks for every protocol. Each protocol's own checker adds
 * more.
 */
export const simulatorInvariantNames: readonly string[] = [
  'node-assertion',
  'durability',
  'administrators',
  'equal-stores',
  'progress',
  'convergence',
  'quiescence',
  'no-quorum',
  'linearizability',
  'fifo-client-order',
  'fresh-reads',
  'lease-exclusivity',
];
