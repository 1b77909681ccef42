import type { Protocol, Senders } from '../../core/index.js';
import { describe } from './describe.js';
import { PaxosChecker } from './invariants.js';
import { manifest } from './manifest.js';
import { type PaxosMessage, parseMessage } from './messages.js';
import { mutator } from './mutator.js';
import { type PaxosOptions, sampleOptions } from './options.js';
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
  ...manifest,
  instances: { server: { ...manifest.instances.server, process: paxosServer } },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  mutator: { ...manifest.mutator, ...mutator },
  describe,
  faultModel: {
    ...manifest.faultModel,
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (voters, options) => new PaxosChecker(voters, options),
    evidenceNotes: ['accepted', 'chosen'],
  },
};
