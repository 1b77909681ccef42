import type { PermittedSenderTable, Protocol } from '../core/index.js';
import { describePaxosMessage } from './describe.js';
import { manifest } from './manifest.js';
import { type PaxosMessage, parseMessage } from './messages.js';
import type { PaxosOptions } from './options.js';
import { paxosServer } from './paxos.js';
import type { PaxosState } from './state.js';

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
  describe: describePaxosMessage,
  valueIn: (message) => ('value' in message ? message.value.payload : undefined),
  criticalTimeoutMs: ({ retryMs }) => retryMs,
  invariants: {
    ...manifest.invariants,
    evidenceNotes: ['accepted', 'chosen'],
  },
  // The count covers both phases, and assumes that each acceptor notifies every learner.
  cost: { messagesPerCommand: (n) => (n - 1) * (n + 3), delays: [4, 4], quietOptions: {} },
};
