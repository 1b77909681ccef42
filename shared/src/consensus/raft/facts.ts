import { type ProtocolFacts, strategiesWhereTrusted } from '../../core/index.js';
import { votersMax } from '../client/index.js';
import { leaseRules } from '../log/index.js';
import type { RaftMessage } from './messages.js';
import { parseOptions, type RaftOptions } from './options.js';
import { reportRules } from './report-rules.js';
import { sayings } from './sayings.js';

/** Raft's manifest: the metadata that pages need without loading the implementation. */
export const facts = {
  name: 'raft',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    // Two voters tolerate no crash. The room still allows a single tab to run Raft alone.
    min: 3,
    max: votersMax,
    canChange: true,
    changeAskedBy: (message) => (message.type === 'controlRequest' ? message.client : null),
  },
  parseOptions,
  forgery: { strategies: strategiesWhereTrusted },
  bears: {},
  // Raft trusts its servers, so no message is signed.
  rules: { ofReports: (options) => [...reportRules, ...leaseRules(options)], sayings },
} satisfies ProtocolFacts<RaftMessage, RaftOptions>;
