import {
  type ClientState,
  describeClientMessage,
  fifoClientProcess,
  isForwardedRequest,
  permittedClientMessageSenders,
} from '../common/client/index.js';
import type { MessageDisplayInfo, PermittedSenderTable, Protocol } from '../core/index.js';
import type { Transaction } from './history.js';
import { zabManifest } from './manifest.js';
import { parseMessage, type ZabMessage } from './messages.js';
import type { ZabOptions } from './options.js';
import type { ZabState } from './state.js';
import { zabServer } from './zab.js';
import { formatZxid } from './zxid.js';

const senders: PermittedSenderTable<ZabMessage> = {
  ...permittedClientMessageSenders,
  notification: 'server',
  followerInfo: 'server',
  leaderInfo: 'server',
  ackEpoch: 'server',
  synchronize: 'server',
  snap: 'server',
  propose: 'server',
  newLeader: 'server',
  ack: 'server',
  commit: 'server',
  ping: 'server',
};

/** The ZAB protocol definition, as used by the runtime and the simulator. */
export const zab: Protocol<ZabState, ClientState, ZabMessage, ZabOptions> = {
  ...zabManifest,
  instances: {
    server: { ...zabManifest.instances.server, process: zabServer },
    client: { ...zabManifest.instances.client, process: fifoClientProcess },
  },
  parseMessage,
  isSentOnRequest: isForwardedRequest,
  senderOf: ({ type }) => senders[type],
  describe: describeZabMessage,
  entryIn: (write) => {
    if (write.kind !== 'append') return null;
    const { zxid, command } = write.value as Transaction;
    return { index: write.index, epoch: zxid.epoch, command };
  },
  valueIn: (message) => (message.type === 'propose' ? message.transactions.at(-1)?.command : undefined),
  criticalTimeoutMs: ({ tickMs, syncLimit }) => tickMs * syncLimit,
  faultModel: {
    ...zabManifest.faultModel,
    links: ({ tickMs, syncLimit }) => ({
      roundTripMs: (tickMs * syncLimit) / 2,
      heartbeatMs: tickMs,
      toleratesPartialConnectivity: true,
    }),
  },
  invariants: {
    ...zabManifest.invariants,
    hasFifoClientOrder: true,
    contradictions: ['history-diverged', 'committed-transaction-kept'],
    evidenceNotes: ['epoch-promised'],
  },
};

/** Summarises a ZAB message for display, using ZooKeeper's message names. */
export function describeZabMessage(message: ZabMessage): MessageDisplayInfo {
  switch (message.type) {
    case 'notification': {
      const { round, vote, state, history } = message;
      const { epoch, zxid } = history;
      const summary = { leader: vote?.leader ?? null, round, epoch, zxid: formatZxid(zxid), state };
      return { kind: 'Notification', epoch: 0, entries: 0, summary };
    }
    case 'followerInfo': {
      const { acceptedEpoch } = message;
      return { kind: 'FollowerInfo', epoch: acceptedEpoch, entries: 0, summary: { acceptedEpoch } };
    }
    case 'leaderInfo':
      return { kind: 'LeaderInfo', epoch: message.epoch, entries: 0, summary: { epoch: message.epoch } };
    case 'ackEpoch': {
      const { epoch, isPromise, currentEpoch, last } = message;
      const summary = { isPromise, currentEpoch, last: formatZxid(last) };
      return { kind: 'AckEpoch', epoch: epoch, entries: 0, answer: isPromise ? 'yes' : 'no', summary };
    }
    case 'synchronize': {
      const { epoch, of, keep, index } = message;
      const isWhole = formatZxid(of) === formatZxid(keep);
      const summary = { of: formatZxid(of), keep: formatZxid(keep), index };
      return { kind: isWhole ? 'Diff' : 'Trunc', epoch: epoch, entries: 0, summary };
    }
    case 'snap': {
      const { epoch, zxid, index } = message;
      return { kind: 'Snap', epoch: epoch, entries: 0, summary: { zxid: formatZxid(zxid), index } };
    }
    case 'propose': {
      const { epoch, index, transactions } = message;
      const [first] = transactions;
      const summary = { index, zxid: first === undefined ? null : formatZxid(first.zxid) };
      return { kind: 'Propose', epoch: epoch, entries: transactions.length, summary };
    }
    case 'newLeader':
      return { kind: 'NewLeader', epoch: message.epoch, entries: 0, summary: { index: message.index } };
    case 'ack': {
      const { epoch, follows, index, next, round } = message;
      return {
        kind: 'Ack',
        epoch: epoch,
        entries: 0,
        answer: 'yes',
        summary: { follows, index, next, round },
      };
    }
    case 'commit':
      return { kind: 'Commit', epoch: message.epoch, entries: 0, summary: { index: message.index } };
    case 'ping': {
      const { epoch, round, committed } = message;
      return { kind: 'Ping', epoch: epoch, entries: 0, summary: { round, committed } };
    }
    case 'clientRequests':
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return describeClientMessage(message);
  }
}
