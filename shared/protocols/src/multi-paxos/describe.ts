import { describeClientMessage } from '../common/client/index.js';
import type { MessageDisplayInfo } from '../core/index.js';
import type { MultiPaxosMessage } from './messages.js';

/** Summarises a Multi-Paxos message for display. */
export function describeMultiPaxosMessage(message: MultiPaxosMessage): MessageDisplayInfo {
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
