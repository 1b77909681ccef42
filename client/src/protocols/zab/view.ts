import type { Observation } from '@quorate/shared/core';
import { plainDiagram } from '../../model/layout/diagram-style.js';
import type { Member } from '../../model/membership/member.js';
import type { Narration } from '../../model/narration/narration-state.js';
import { describeVoter } from '../common/consensus.js';
import { findNodesInRole, type LeaderChange } from '../common/log/headline.js';
import { createLogView } from '../common/log/view.js';
import type { NodeStatus, ProtocolView } from '../protocol-view.js';
import { zabFigure } from './figure.js';
import { zabText } from './text.js';

/** Returns whether a node still acts as leader, although most of the running nodes no longer follow it. */
function isAbandonedLeader({ role, leader }: Observation, running: readonly Observation[]): boolean {
  return role === 'leading' && 2 * running.filter((node) => node.leader === leader).length < running.length;
}

function findLeaderChange(narration: Narration): LeaderChange<'discovery' | 'synchronization'> | null {
  const found = findNodesInRole(narration, 'prospective-leader');
  // An epoch has one prospective leader.
  const node = found?.nodes[0];
  if (found === null || node === undefined) return null;
  const phase = narration.members.get(node)?.observation?.detail['phase'];
  const step = phase === 'synchronization' ? phase : 'discovery';
  const running = [...narration.members.values()].flatMap(({ isUp, observation }) =>
    isUp ? (observation ?? []) : [],
  );
  const leaders = running.filter(({ role }) => role === 'leading');
  const isReplacing = leaders.length > 0 && leaders.every((leader) => isAbandonedLeader(leader, running));
  return { step, nodes: [node], epoch: found.epoch, overridesLeader: isReplacing ? 'always' : 'never' };
}

/** Returns a node's status. While a follower is joining its leader, the status includes the ZAB phase. */
function describeNode(member: Member): NodeStatus {
  const { role, detail } = member.node?.observation ?? {};
  const phase = detail?.['phase'];
  const isJoining = role === 'following' && (phase === 'discovery' || phase === 'synchronization');
  return {
    ...describeVoter(zabText.value, member),
    remark: isJoining ? zabText.value.phases[phase] : undefined,
  };
}

export const zabView: ProtocolView = {
  ...createLogView({
    text: zabText,
    trace: {
      leaderRole: 'leading',
      isRetry: () => true,
      mergeRules: {
        'note:looking': { kind: 'reports', keys: ['reason'] },
        'note:votes-for': { kind: 'reports', keys: ['to', 'zxid'] },
        'note:epoch-promised': { kind: 'reports', keys: ['to', 'term'] },
        'note:epoch-adopted': { kind: 'reports', keys: ['leader', 'epoch'] },
      },
    },
    figure: zabFigure,
    diagram: {
      ...plainDiagram,
      shapes: {
        Notification: 'vote',
        FollowerInfo: 'triangle',
        LeaderInfo: 'triangle',
        AckEpoch: 'triangle',
        Diff: 'flag',
        Trunc: 'flag',
        Snap: 'snapshot',
        NewLeader: 'flag',
        Propose: 'proposal',
        Ack: 'square',
        Commit: 'circle',
        ClientRequests: 'request',
        ClientResponses: 'request',
      },
      epochlessKinds: ['Notification'],
      electionKinds: [
        'Notification',
        'FollowerInfo',
        'LeaderInfo',
        'AckEpoch',
        'Diff',
        'Trunc',
        'Snap',
        'NewLeader',
      ],
      legend: [
        { label: 'Propose', kind: 'Propose', entries: 1 },
        { label: 'Ack', kind: 'Ack', answer: 'yes' },
        { label: 'Commit', kind: 'Commit' },
        { label: 'Notification', kind: 'Notification' },
        { label: 'LeaderInfo', kind: 'LeaderInfo' },
        { label: 'Diff', kind: 'Diff' },
        { label: 'Ping', kind: 'Ping' },
      ],
    },
    headline: { findLeaderChange },
  }),
  describeNode,
};
