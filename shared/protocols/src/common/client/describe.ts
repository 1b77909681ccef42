import type { MessageDisplayInfo } from '../../core/index.js';
import type { ClientMessage } from './messages.js';

/** Summarises a client message for display. */
export function describeClientMessage(message: ClientMessage): MessageDisplayInfo {
  switch (message.type) {
    case 'clientRequests': {
      const { hops, requests } = message;
      const summary = { requests: requests.length, hops };
      return { kind: 'ClientRequests', epoch: 0, entries: requests.length, summary };
    }
    case 'controlRequest': {
      const { action, hops } = message;
      const asked = action.kind === 'reconfigure' ? action.voters.join(' ') : action.to;
      return {
        kind: 'ControlRequest',
        epoch: 0,
        entries: 0,
        summary: { action: action.kind, asked, hops },
      };
    }
    case 'clusterServers': {
      const { configuration, servers } = message;
      const summary = { index: configuration.index, servers: servers.join(' ') };
      return { kind: 'ClusterServers', epoch: 0, entries: 0, summary };
    }
    case 'clientResponses': {
      const ok = message.responses.filter(({ status }) => status === 'ok').length;
      const summary = { ok, others: message.responses.length - ok, leader: message.leader };
      return { kind: 'ClientResponses', epoch: 0, entries: 0, answer: ok > 0 ? 'yes' : 'no', summary };
    }
  }
}
