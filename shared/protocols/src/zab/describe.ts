import { describeClientMessage } from '../common/client/index.js';
import type { MessageDisplayInfo } from '../core/index.js';
import type { ZabMessage } from './messages.js';
import { formatZxid } from './zxid.js';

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
