import type { ByzantineStrategy } from '../src/faults/index.js';

/** A find-and-replace edit of one module. Any whitespace in the search text matches any other whitespace. */
export type SourceEdit = {
  /** The module's path under `shared/src`, without an extension, such as `protocols/raft/election`. */
  readonly file: string;
  /** The text to replace. It must occur exactly once. */
  readonly find: string;
  /** The replacement. It must be JavaScript, because the edit is applied to the compiled module. */
  readonly replace: string;
};

/** A deliberate bug in a protocol or in the runtime, which the simulator must detect. */
export type Mutant = {
  readonly name: string;
  /** One sentence that states which protocol rule this mutant breaks, and where the rule is specified. */
  readonly description: string;
  readonly edits: readonly SourceEdit[];
  readonly nodes: number;
  /**
   * The Byzantine strategy needed to expose this bug, if any. When it is set, exactly one node uses the
   * strategy in every simulation.
   */
  readonly byzantineStrategy?: ByzantineStrategy;
  /** The simulator must detect the mutant within this many seeds, starting from seed 1. */
  readonly maxSeeds: number;
  /** The invariants whose violation counts as detecting this mutant, most specific first. */
  readonly foundBy: readonly string[];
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
  'quiescence',
  'no-quorum',
  'linearizability',
  'sequential-consistency',
  'fresh-reads',
  'lease-exclusivity',
  'watch-before-read',
  'watch-once',
  'ephemeral-retention',
  'session-liveness',
];
