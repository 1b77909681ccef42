import { type ProtocolFacts, strategiesWhereTrusted } from '../../core/index.js';
import { votersMax } from '../client/index.js';
import { leaseRules } from '../log/index.js';
import type { MultiPaxosMessage } from './messages.js';
import { type MultiPaxosOptions, parseOptions } from './options.js';
import { reportRules } from './report-rules.js';
import { sayings } from './sayings.js';

/** The manifest of Multi-Paxos: the metadata that pages need without loading the implementation. */
export const facts = {
  name: 'multi-paxos',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: { min: 3, max: votersMax, canChange: false },
  parseOptions,
  forgery: { strategies: strategiesWhereTrusted },
  bears: {},
  // Multi-Paxos trusts its nodes, so no message is signed.
  rules: { ofReports: (options) => [...reportRules, ...leaseRules(options)], sayings },
} satisfies ProtocolFacts<MultiPaxosMessage, MultiPaxosOptions>;
