import type { Protocol, Senders } from '../../core/index.js';
import { describe } from './describe.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { PaxosChecker } from './invariants.js';
import { type PaxosMessage, parseMessage } from './messages.js';
import { drawOptions, type PaxosOptions } from './options.js';
import { paxosServer } from './paxos.js';
import type { PaxosState } from './state.js';

const senders: Senders<PaxosMessage> = {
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
  ...facts,
  instances: { server: { ...facts.instances.server, process: paxosServer } },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  forgery: { ...facts.forgery, ...forgery },
  describe,
  bears: {
    ...facts.bears,
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (voters, options) => new PaxosChecker(voters, options),
    provingNotes: ['accepted', 'chosen'],
  },
};
