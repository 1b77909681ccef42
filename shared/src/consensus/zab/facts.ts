import { type ProtocolFacts, strategiesWhereTrusted } from '../../core/index.js';
import { votersMax } from '../client/index.js';
import type { ZabMessage } from './messages.js';
import { parseOptions, type ZabOptions } from './options.js';
import { reportRules } from './report-rules.js';
import { sayings } from './sayings.js';

/** ZAB's manifest: the metadata that pages need without loading the implementation. */
export const facts = {
  name: 'zab',
  kind: 'log',
  instances: { server: { runsAt: 'servers' }, client: { runsAt: 'all' } },
  voters: {
    min: 3,
    max: votersMax,
    canChange: false,
    observe: ({ localReads }: ZabOptions) => localReads,
  },
  parseOptions,
  forgery: { strategies: strategiesWhereTrusted },
  bears: {},
  // ZAB trusts its servers, so no message is signed.
  rules: { ofReports: () => reportRules, sayings },
} satisfies ProtocolFacts<ZabMessage, ZabOptions>;
