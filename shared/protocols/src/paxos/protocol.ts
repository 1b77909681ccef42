import type { MessageDisplayInfo, PermittedSenderTable, Protocol } from '../core/index.js';
import { paxosManifest } from './manifest.js';
import { type PaxosMessage, type Proposal, parseMessage } from './messages.js';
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
  ...paxosManifest,
  instances: { server: { ...paxosManifest.instances.server, process: paxosServer } },
  parseMessage,
  senderOf: ({ type }) => senders[type],
  describe: describePaxosMessage,
  valueIn: (message) => ('value' in message ? message.value.payload : undefined),
  criticalTimeoutMs: ({ retryMs }) => retryMs,
  invariants: {
    ...paxosManifest.invariants,
    evidenceNotes: ['promised', 'accepted', 'chosen'],
  },
};

/** Summarises a Paxos message for display. */
function describePaxosMessage(message: PaxosMessage): MessageDisplayInfo {
  switch (message.type) {
    case 'prepare':
      return { kind: 'Prepare', epoch: message.ballot, entries: 0, summary: { ballot: message.ballot } };
    case 'promise': {
      const { ballot: epoch, accepted } = message;
      const summary = {
        ballot: epoch,
        accepted: accepted?.ballot ?? 0,
        ...(accepted === null ? {} : { by: accepted.value.by }),
      };
      return { kind: 'Promise', epoch, entries: accepted === null ? 0 : 1, answer: 'yes', summary };
    }
    case 'refused':
      return {
        kind: 'Refused',
        epoch: message.ballot,
        entries: 0,
        answer: 'no',
        summary: { ballot: message.ballot, promised: message.promised },
      };
    case 'accept':
      return { kind: 'Accept', ...describeProposal(message) };
    case 'accepted':
      return { kind: 'Accepted', ...describeProposal(message), answer: 'yes' };
    case 'chosen':
      return { kind: 'Chosen', ...describeProposal(message) };
    case 'ask':
      return { kind: 'Ask', epoch: 0, entries: 0, summary: {} };
    case 'propose':
      return { kind: 'Propose', epoch: 0, entries: 1, summary: { by: message.value.by } };
  }
}

function describeProposal({
  ballot: epoch,
  value: { by, payload: bytes },
}: Proposal): Omit<MessageDisplayInfo, 'kind'> {
  return { epoch, entries: 1, summary: { ballot: epoch, by, bytes: bytes.length } };
}
