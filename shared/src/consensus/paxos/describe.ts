import type { MessageInfo } from '../../core/index.js';
import type { PaxosMessage, Proposal } from './messages.js';

/** Summarises a Paxos message for display. */
export function describe(message: PaxosMessage): MessageInfo {
  switch (message.type) {
    case 'prepare':
      return { kind: 'Prepare', reign: message.ballot, entries: 0, summary: { ballot: message.ballot } };
    case 'promise': {
      const { ballot: reign, accepted } = message;
      const summary = {
        ballot: reign,
        accepted: accepted?.ballot ?? 0,
        ...(accepted === null ? {} : { by: accepted.value.by }),
      };
      return { kind: 'Promise', reign, entries: accepted === null ? 0 : 1, answer: 'yes', summary };
    }
    case 'refused':
      return {
        kind: 'Refused',
        reign: message.ballot,
        entries: 0,
        answer: 'no',
        summary: { ballot: message.ballot, promised: message.promised },
      };
    case 'accept':
      return { kind: 'Accept', ...carried(message) };
    case 'accepted':
      return { kind: 'Accepted', ...carried(message), answer: 'yes' };
    case 'chosen':
      return { kind: 'Chosen', ...carried(message) };
    case 'ask':
      return { kind: 'Ask', reign: 0, entries: 0, summary: {} };
    case 'propose':
      return { kind: 'Propose', reign: 0, entries: 1, summary: { by: message.value.by } };
  }
}

function carried({ ballot: reign, value: { by, payload: bytes } }: Proposal): Omit<MessageInfo, 'kind'> {
  return { reign, entries: 1, summary: { ballot: reign, by, bytes: bytes.length } };
}
