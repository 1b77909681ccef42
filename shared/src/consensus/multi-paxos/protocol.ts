import type { Protocol, Senders } from '../../core/index.js';
import { type ClientState, clientSenders, leaderClient } from '../client/index.js';
import { canReadByLease, leaseClockAssumptions, leaseReadNote } from '../log/index.js';
import { describe } from './describe.js';
import { MultiPaxosChecker } from './invariants.js';
import { manifest } from './manifest.js';
import { type MultiPaxosMessage, parseMessage, type SlotProposal } from './messages.js';
import { multiPaxosServer } from './multi-paxos.js';
import { mutator } from './mutator.js';
import { type MultiPaxosOptions, sampleOptions } from './options.js';
import { isSlotKey, type MultiPaxosState } from './state.js';

const senders: Senders<MultiPaxosMessage> = {
  ...clientSenders,
  prepare: 'server',
  promise: 'server',
  refused: 'server',
  accept: 'server',
  accepted: 'server',
  heartbeat: 'server',
  heartbeatAck: 'server',
  fetch: 'server',
  learn: 'server',
  snapshot: 'server',
};

/** The Multi-Paxos protocol definition, as used by the runtime and the simulator. */
export const multiPaxos: Protocol<MultiPaxosState, ClientState, MultiPaxosMessage, MultiPaxosOptions> = {
  ...manifest,
  instances: {
    server: { ...manifest.instances.server, process: multiPaxosServer },
    client: { ...manifest.instances.client, process: leaderClient },
  },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  mutator: { ...manifest.mutator, ...mutator },
  describe,
  entryIn: (write) => {
    if (write.kind !== 'set' || !isSlotKey(write.key)) return null;
    const { slot: index, ballot: epoch, value: command } = write.value as SlotProposal;
    return command === null ? null : { index, epoch, command };
  },
  faultModel: {
    clocks: leaseClockAssumptions,
    links: ({ electionTimeoutMinMs, heartbeatMs }) => ({
      roundTripMs: electionTimeoutMinMs / 2,
      heartbeatMs,
    }),
    sampleOptions,
  },
  invariants: {
    ...manifest.invariants,
    createChecker: (voters, options) => new MultiPaxosChecker(voters, options),
    holdsLease: (state, now) => state.role.name === 'leading' && canReadByLease(state, state.role.lease, now),
    evidenceNotes: [leaseReadNote],
  },
};
