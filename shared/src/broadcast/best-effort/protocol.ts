import type { Protocol } from '../../core/index.js';
import { bestEffortServer } from './best-effort.js';
import { BestEffortChecker } from './invariants.js';
import { manifest } from './manifest.js';
import { type BestEffortMessage, describe, parseMessage } from './messages.js';
import { bestEffortMutator } from './mutator.js';
import { type BestEffortOptions, sampleOptions } from './options.js';
import type { BestEffortState } from './state.js';

/** The protocol definition of best-effort broadcast that the runtime and the simulator use. */
export const bestEffort: Protocol<BestEffortState, never, BestEffortMessage, BestEffortOptions> = {
  ...manifest,
  instances: { server: { ...manifest.instances.server, process: bestEffortServer } },
  parseMessage,
  // Every participant sends and delivers broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  mutator: { ...manifest.mutator, ...bestEffortMutator },
  describe,
  faultModel: {
    ...manifest.faultModel,
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (nodes, options) => new BestEffortChecker(nodes, options),
  },
};
