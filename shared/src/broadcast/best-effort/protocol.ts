import type { Protocol } from '../../core/index.js';
import { bestEffortServer } from './best-effort.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { BestEffortChecker } from './invariants.js';
import { type BestEffortMessage, describe, parseMessage } from './messages.js';
import { type BestEffortOptions, drawOptions } from './options.js';
import type { BestEffortState } from './state.js';

/** The protocol definition of best-effort broadcast that the runtime and the simulator use. */
export const bestEffort: Protocol<BestEffortState, never, BestEffortMessage, BestEffortOptions> = {
  ...facts,
  instances: { server: { ...facts.instances.server, process: bestEffortServer } },
  parseMessage,
  // Every participant sends and delivers broadcasts, whether or not it is a voter.
  senderOf: () => 'participant',
  forgery: { ...facts.forgery, ...forgery },
  describe,
  bears: {
    ...facts.bears,
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (nodes, options) => new BestEffortChecker(nodes, options),
  },
};
