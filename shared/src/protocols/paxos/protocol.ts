import type { PermittedSenderTable, Protocol } from '../../core/index.js';
import { describePaxosMessage } from './describe.js';
import { manifest } from './manifest.js';
import { type PaxosMessage, parseMessage } from './messages.js';
import { type PaxosOptions, samplePaxosOptions } from './options.js';
import { paxosServer } from './paxos.js';
import type { PaxosState } from './state.js';
import { PaxosInvariantChecker } from './verification/invariants.js';
import { paxosByzantineMutator } from './verification/mutator.js';

const senders: PermittedSenderTable<PaxosMessage> = {
  ask: 'participant',
  propose: 'participant',
  prepare: 'server',
  promise: 'server',
  accept: 'server',
  accepted: 'server',
  refused: 'server',
  chosen: 'server',
};

/** The single-decree Paxos protocol definition, as used by the runtime and the simulator. */
export const paxos: Protocol<PaxosState, never, PaxosMessage, PaxosOptions> = {
  ...manifest,
  instances: { server: { ...manifest.instances.server, process: paxosServer } },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  mutator: paxosByzantineMutator,
  describe: describePaxosMessage,
  valueIn: (message) => ('value' in message ? message.value.payload : undefined),
  criticalTimeoutMs: ({ retryMs }) => retryMs,
  faultModel: {
    ...manifest.faultModel,
    sampleOptions: samplePaxosOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (voters, options) => new PaxosInvariantChecker(voters, options),
    evidenceNotes: ['accepted', 'chosen'],
  },
  // The count covers both phases, and assumes that each acceptor notifies every learner.
  cost: { messagesPerCommand: (n) => (n - 1) * (n + 3), delays: [4, 4], quietOptions: {} },
};
