import {
  type ClientState,
  isForwardedRequest,
  leaderBasedClientProcess,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import { canReadByLease, getLeaseClockAssumptions, leaseReadTraceCode } from '../common/log/index.js';
import type { PermittedSenderTable, Protocol } from '../core/index.js';
import { describeMultiPaxosMessage } from './describe.js';
import { manifest } from './manifest.js';
import { type MultiPaxosMessage, type Proposal, parseMessage, type SlotProposal } from './messages.js';
import { multiPaxosServer } from './multi-paxos.js';
import type { MultiPaxosOptions } from './options.js';
import { isSlotStorageKey, type MultiPaxosState } from './state.js';

const senders: PermittedSenderTable<MultiPaxosMessage> = {
  ...permittedClientMessageSenders,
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
    client: { ...manifest.instances.client, process: leaderBasedClientProcess },
  },
  parseMessage,
  isSentOnRequest: isForwardedRequest,
  senderOf: ({ type }) => senders[type],
  describe: describeMultiPaxosMessage,
  entryIn: (write) => {
    if (write.kind === 'append') {
      const { ballot, value } = write.value as Proposal;
      return { index: write.index, epoch: ballot, command: value ?? 'no-op' };
    }
    if (write.kind !== 'set' || !isSlotStorageKey(write.key)) return null;
    const { slot: index, ballot: epoch, value: command } = write.value as SlotProposal;
    return { index, epoch, command: command ?? 'no-op' };
  },
  valueIn: (message) => (message.type === 'accept' ? (message.values.at(-1) ?? 'no-op') : undefined),
  criticalTimeoutMs: ({ electionTimeoutMinMs }) => electionTimeoutMinMs,
  faultModel: {
    clocks: getLeaseClockAssumptions,
    links: ({ electionTimeoutMinMs, heartbeatMs }) => ({
      roundTripMs: electionTimeoutMinMs / 2,
      heartbeatMs,
    }),
    smallLimits: { snapshotEverySlots: 32, snapshotTrailingSlots: 16 },
  },
  invariants: {
    ...manifest.invariants,
    holdsLease: (state, now) => state.role.name === 'leading' && canReadByLease(state, state.role.lease, now),
    evidenceNotes: [leaseReadTraceCode],
  },
  cost: {
    messagesPerCommand: (n) => 2 * (n - 1),
    delays: [2, 4],
    quietOptions: { heartbeatMs: 10_000, electionTimeoutMinMs: 30_000, electionTimeoutMaxMs: 60_000 },
  },
};
