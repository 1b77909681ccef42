import type { MessageInfo } from '../../core/index.js';
import { describeClientMessage } from '../client/index.js';
import type { ZabMessage } from './messages.js';
import { zxidText } from './zxid.js';

/** Summarises a ZAB message for display, using ZooKeeper's message names. */
export function describe(message: ZabMessage): MessageInfo {
  switch (message.type) {
    case 'notification': {
      const { round, vote, state, history } = message;
      const { epoch, zxid } = history;
      const summary = { leader: vote?.leader ?? null, round, epoch, zxid: zxidText(zxid), state };
      return { kind: 'Notification', reign: 0, entries: 0, summary };
    }
    case 'followerInfo': {
      const { acceptedEpoch } = message;
      return { kind: 'FollowerInfo', reign: acceptedEpoch, entries: 0, summary: { acceptedEpoch } };
    }
    case 'leaderInfo':
      return { kind: 'LeaderInfo', reign: message.epoch, entries: 0, summary: { epoch: message.epoch } };
    case 'ackEpoch': {
      const { epoch, isPromise, currentEpoch, last } = message;
      const summary = { isPromise, currentEpoch, last: zxidText(last) };
      return { kind: 'AckEpoch', reign: epoch, entries: 0, answer: isPromise ? 'yes' : 'no', summary };
    }
    case 'synchronize': {
      const { epoch, of, keep, index } = message;
      const isWhole = zxidText(of) === zxidText(keep);
      const summary = { of: zxidText(of), keep: zxidText(keep), index };
      return { kind: isWhole ? 'Diff' : 'Trunc', reign: epoch, entries: 0, summary };
    }
    case 'snap': {
      const { epoch, zxid, index } = message;
      return { kind: 'Snap', reign: epoch, entries: 0, summary: { zxid: zxidText(zxid), index } };
    }
    case 'propose': {
      const { epoch, index, transactions } = message;
      const [first] = transactions;
      const summary = { index, zxid: first === undefined ? null : zxidText(first.zxid) };
      return { kind: 'Propose', reign: epoch, entries: transactions.length, summary };
    }
    case 'newLeader':
      return { kind: 'NewLeader', reign: message.epoch, entries: 0, summary: { index: message.index } };
    case 'ack': {
      const { epoch, follows, index, next, round } = message;
      return {
        kind: 'Ack',
        reign: epoch,
        entries: 0,
        answer: 'yes',
        summary: { follows, index, next, round },
      };
    }
    case 'commit':
      return { kind: 'Commit', reign: message.epoch, entries: 0, summary: { index: message.index } };
    case 'ping': {
      const { epoch, round, committed } = message;
      return { kind: 'Ping', reign: epoch, entries: 0, summary: { round, committed } };
    }
    case 'clientRequests':
    case 'controlRequest':
    case 'clusterServers':
    case 'clientResponses':
      return describeClientMessage(message);
  }
}
