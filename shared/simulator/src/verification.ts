import type { InvariantChecker, NodeId, RandomState } from '@quorate/protocols/core';
import type { RunnableProtocol } from '@quorate/runtime/faults';

/** What the simulator needs in order to test a protocol, besides the protocol itself. */
export interface Verification<State, Message, Options> {
  createChecker(voters: readonly NodeId[], options: Options): InvariantChecker<State, Message>;
  /**
   * Samples random options for a simulation. Small batches, small windows and frequent snapshots exercise
   * rare code paths.
   */
  sampleOptions(random: RandomState): Options;
  /** Returns whether a new leader may learn what is committed only through a further request. Defaults to false. */
  needsRequestToConverge?(options: Options): boolean;
}

export type SimulatedProtocol = RunnableProtocol & Verification<unknown, unknown, unknown>;

/**
 * Returns a protocol that is simulated with its default options and has no invariants of its own. The checks that
 * apply to every protocol still run.
 */
export function withoutVerification(protocol: RunnableProtocol): SimulatedProtocol {
  return {
    ...protocol,
    createChecker: () => ({ invariants: [], afterStep: () => null, afterCrash: () => undefined }),
    sampleOptions: () => protocol.parseOptions({}),
  };
}
