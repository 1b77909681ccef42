import { byzantineQuorum, liarsTolerated, type ProtocolFacts } from '../../core/index.js';
import { exclusive } from './exclusive.js';
import { type PbftMessage, votersMax } from './messages.js';
import { type PbftOptions, parseOptions } from './options.js';
import { reportRules } from './report-rules.js';

/** PBFT's manifest: the metadata that the UI needs without loading the protocol's implementation. */
export const facts = {
  name: 'pbft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Three replicas tolerate no Byzantine node, which is also worth demonstrating.
    min: 3,
    max: votersMax,
    canChange: false,
  },
  parseOptions,
  // Every Byzantine strategy applies to PBFT.
  forgery: {},
  signed: { exclusive },
  bears: {
    // The remaining replicas must still form a quorum.
    crashes: (voters) => voters - byzantineQuorum(voters),
    // With the read-only optimisation every result needs a quorum of replies, which Byzantine replicas can
    // prevent by sending wrong results.
    liars: (voters, { readOnlyOptimisation }) => (readOnlyOptimisation ? 0 : liarsTolerated(voters)),
  },
  rules: { ofReports: () => reportRules },
} satisfies ProtocolFacts<PbftMessage, PbftOptions>;
