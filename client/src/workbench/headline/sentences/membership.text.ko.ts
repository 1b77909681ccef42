import { hasChangedQuorum } from '@quorate/protocols/core';
import { summarizeNames } from '../../../ui/text/lists.ko.js';
import type { membershipSentences as english } from './membership.text.js';
import { subject, topic } from './particles.js';
import type { SentenceContext } from './sentences.js';

/** A changed quorum also fixes the members under Raft. */
const nameFixed = ({ status, text }: SentenceContext): string =>
  hasChangedQuorum(status.options) ? '이 클러스터' : text.name;

export const membershipSentences: typeof english.value = {
  joined: ({ nodes }, { isOwn }) =>
    isOwn ? '클러스터에 들어왔습니다.' : `${summarizeNames(nodes)} 님이 들어왔습니다.`,
  rejoined: ({ nodes }, { isOwn }) =>
    `${isOwn ? '' : `${summarizeNames(nodes)} 님이 `}디스크 없이 새 노드로 돌아왔습니다.`,
  leaving: ({ nodes }, { isOwn }) => `${isOwn ? '' : `${summarizeNames(nodes)} 님이 `}나가는 중입니다.`,
  departed: ({ names }) => `${summarizeNames(names)} 님이 나갔습니다.`,
  excluded: ({ names }) => `${summarizeNames(names)} 님 없이 계속합니다.`,
  'change-lacks-quorum': '정족수가 모자라 구성을 바꿀 수 없습니다.',
  'change-awaits-return': ({ nodes }) =>
    `${summarizeNames(nodes)} 님을 기다리거나, 그 노드를 눌러서 뺀 뒤 계속하세요.`,
  'change-awaits-restart': '멤버 변경도 로그에 커밋해야 하므로, 다운된 노드가 돌아와야 합니다.',
  'change-lacks-leader': '구성을 바꾸려면 리더가 필요합니다.',
  'change-paused': '클러스터를 재개하면 구성이 바뀝니다.',
  'newcomer-unreachable': '리더가 아직 새 노드와 연결되지 않았습니다.',
  'starting-spares': '예비 노드가 먼저 시작되어야 합니다.',
  'changing-voters': '리더가 구성을 바꾸는 중입니다.',
  'sending-log': ({ node }, { isOwn }) => `${subject(isOwn ? '내 노드' : node)} 로그를 보내는 중입니다.`,
  'votes-once-caught-up':
    '새 노드는 로그를 따라잡은 뒤에 투표권을 받습니다. 그래야 커밋이 늦어지지 않습니다.',
  'both-must-agree': '이전 구성과 새 구성이 모두 동의해야 합니다.',
  'joint-consensus': '공동 합의(joint consensus): 변경이 커밋될 때까지 양쪽의 과반수가 필요합니다.',
  'new-voters': ({ nodes, count }, { isOwn }) =>
    `${isOwn ? '내 노드가' : `${summarizeNames(nodes)} 님이`} ${count === 0 ? '' : '예비 노드 대신 '}투표권을 얻었습니다.`,
  'log-kept': '로그의 좁은 회색 엔트리가 이 변경의 기록입니다. 명령은 그대로 남습니다.',
  'restarts-soon': (_, context) => `${topic(nameFixed(context))} 멤버를 바꿀 수 없어 곧 새로 시작합니다.`,
  'restarted-empty': (_, context) =>
    `${topic(nameFixed(context))} 멤버를 바꿀 수 없어 빈 로그로 새로 시작했습니다.`,
  'earlier-values-gone': (_, context) =>
    `${topic(nameFixed(context))} 멤버를 바꿀 수 없어 새로 시작했습니다. 사라진 것은 그 전의 값뿐입니다.`,
  'situation-restarts-soon': '남은 노드가 너무 적어 곧 상황을 처음부터 다시 시작합니다.',
  'situation-restarted': '지금 있는 사람들로 상황을 처음부터 다시 시작했습니다.',
  'commands-lost': '투표 노드가 한꺼번에 너무 많이 나가서, 그 전의 명령은 사라졌습니다.',
};
