import {
  type ClientState,
  describeClientMessage,
  isForwardedRequest,
  leaderBasedClientProcess,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import { leaseReadTraceCode } from '../common/log/index.js';
import type { MessageDisplayInfo, PermittedSenderTable, Protocol } from '../core/index.js';
import { canReadByLease, getLeaseClockAssumptions } from './extensions/lease.js';
import { multiPaxosManifest } from './manifest.js';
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
  ...multiPaxosManifest,
  instances: {
    server: { ...multiPaxosManifest.instances.server, process: multiPaxosServer },
    client: { ...multiPaxosManifest.instances.client, process: leaderBasedClientProcess },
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
  },
  invariants: {
    ...multiPaxosManifest.invariants,
    holdsLease: (state, now) => state.role.name === 'leading' && canReadByLease(state, state.role.lease, now),
    evidenceNotes: [leaseReadTraceCode],
  },
};

/** Summarises a Multi-Paxos message for display. */
function describeMultiPaxosMessage(message: MultiPaxosMessage): MessageDisplayInfo {
  switch (message.type) {
    case 'prepare':
      return { kind: 'Prepare', epoch: message.ballot, entries: 0, summary: { after: message.after } };
    case 'promise': {
      const { ballot: epoch, chosenIndex, accepted } = message;
      return { kind: 'Promise', epoch, entries: accepted.length, answer: 'yes', summary: { chosenIndex } };
    }
    case 'refused':
      return {
        kind: 'Refused',
        epoch: message.ballot,
        entries: 0,
        answer: 'no',
        summary: { promised: message.promised },
      };
    case 'accept': {
      const { ballot: epoch, slot, values, chosenIndex } = message;
      return { kind: 'Accept', epoch, entries: values.length, summary: { slot, chosenIndex } };
    }
    case 'accepted': {
      const { ballot: epoch, slot, count } = message;
      return { kind: 'Accepted', epoch, entries: 0, answer: 'yes', summary: { slot, count } };
    }
    case 'heartbeat': {
      const { ballot: epoch, chosenIndex, round } = message;
      return { kind: 'Heartbeat', epoch, entries: 0, summary: { chosenIndex, round } };
    }
    case 'heartbeatAck':
      return {
        kind: 'HeartbeatAck',
        epoch: message.ballot,
        entries: 0,
        answer: 'yes',
        summary: { round: message.round },
      };
    case 'fetch':
      return { kind: 'Fetch', epoch: 0, entries: 0, summary: { from: message.from } };
    case 'learn': {
      const { from, chosen, chosenIndex } = message;
      return { kind: 'Learn', epoch: 0, entries: chosen.length, summary: { from, chosenIndex } };
    }
    case 'snapshot':
      return { kind: 'Snapshot', epoch: message.ballot, entries: 0, summary: { index: message.index } };
    case 'clientRequests':
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return describeClientMessage(message);
  }
}
