import type { Protocol, Senders } from '../../core/index.js';
import { type ClientState, clientSenders, leaderClient } from '../client/index.js';
import { canReadByLease, leaseBound, readByLease } from '../log/index.js';
import { describe } from './describe.js';
import { facts } from './facts.js';
import { forgery } from './forge.js';
import { MultiPaxosChecker } from './invariants.js';
import { type MultiPaxosMessage, parseMessage, type SlotProposal } from './messages.js';
import { multiPaxosServer } from './multi-paxos.js';
import { drawOptions, type MultiPaxosOptions } from './options.js';
import { isSlotKey, type MultiPaxosState } from './state.js';

const senders: Senders<MultiPaxosMessage> = {
  ...clientSenders,
  prepare: 'server',
  promise: 'server',
  refused: 'server',
  accept: 'server',
  accepted: 'server',
  heartbeat: 'server',
  heard: 'server',
  fetch: 'server',
  learn: 'server',
  snapshot: 'server',
};

/** The Multi-Paxos protocol definition, as used by the runtime and the simulator. */
export const multiPaxos: Protocol<MultiPaxosState, ClientState, MultiPaxosMessage, MultiPaxosOptions> = {
  ...facts,
  instances: {
    server: { ...facts.instances.server, process: multiPaxosServer },
    client: { ...facts.instances.client, process: leaderClient },
  },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  forgery: { ...facts.forgery, ...forgery },
  describe,
  entryIn: (write) => {
    if (write.kind !== 'set' || !isSlotKey(write.key)) return null;
    const { slot: index, ballot: reign, value: command } = write.value as SlotProposal;
    return command === null ? null : { index, reign, command };
  },
  bears: {
    clocks: leaseBound,
    links: ({ electionTimeoutMinMs, heartbeatMs }) => ({
      roundTripMs: electionTimeoutMinMs / 2,
      heartbeatMs,
    }),
    drawOptions,
  },
  rules: {
    ...facts.rules,
    createChecker: (voters, options) => new MultiPaxosChecker(voters, options),
    holdsLease: (state, now) => state.role.name === 'leading' && canReadByLease(state, state.role.lease, now),
    provingNotes: [readByLease],
  },
};
