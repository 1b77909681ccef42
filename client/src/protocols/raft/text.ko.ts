import { getOwn } from '@quorate/protocols/core';
import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
  getReasonText,
  getRejectionReasonText,
  getReportingNodeNames,
} from '../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../ui/text/josa.js';
import { formatEntryRange, summarizeNames } from '../../ui/text/lists.ko.js';
import type { raftText } from './text.js';

const voteRejections: { readonly [reason: string]: (to: string) => string } = {
  'older-term': (to) => `${to}의 요청은 이전 임기에 보낸 것입니다`,
  'already-voted': () => '이번 임기에 이미 투표했습니다',
  'leader-active': () => '현재 리더가 아직 동작 중입니다',
  'log-older': (to) => `${to}의 로그가 더 낮은 임기에서 끝납니다`,
  'log-shorter': (to) => `${to}의 로그가 더 짧습니다`,
};

const steppedDown: { readonly [reason: string]: string } = {
  'higher-term': '더 높은 임기의 메시지를 받았습니다',
  'no-quorum': '응답하는 노드가 정족수 미만입니다(CheckQuorum)',
  'clock-jumped': '시계가 건너뛰어 그사이 새 리더가 나왔을 수 있습니다',
  removed: '더 이상 투표 노드가 아닙니다',
};

const roles: { readonly [role: string]: string } = {
  leader: '리더',
  candidate: '후보',
  'pre-candidate': '예비 후보',
};

export const raft: typeof raftText.value = {
  name: 'Raft',
  description: '리더를 선출해 로그를 복제합니다',
  survives: '절반 미만의 다운은 견디고 거짓말은 못 견딥니다',
  indices: { lastIndex: '마지막 인덱스', commitIndex: '커밋 인덱스', appliedIndex: '적용 인덱스' },
  roles: {
    follower: '팔로워',
    'pre-candidate': '예비 후보',
    candidate: '후보',
    leader: '리더',
  },
  timers: {
    commit: '커밋 알림',
  },
  fields: {
    votedFor: '투표한 후보',
  },
  wording: {
    epoch: '임기',
    epochLabel: (epoch) => `임기 ${epoch}`,
  },
  invariants: {
    'election-safety': {
      name: '선거 안전성(Election Safety)',
      description: '한 임기에 리더는 최대 하나입니다.',
    },
    'leader-append-only': {
      name: '리더 추가 전용(Leader Append-Only)',
      description: '리더는 자기 로그의 엔트리를 덮어쓰거나 지우지 않습니다.',
    },
    'log-matching': {
      name: '로그 일치(Log Matching)',
      description: '두 로그에 인덱스와 임기가 같은 엔트리가 있으면, 그 엔트리까지의 내용이 모두 같습니다.',
    },
    'leader-completeness': {
      name: '리더 완전성(Leader Completeness)',
      description: '커밋된 엔트리는 이후 임기의 모든 리더가 갖고 있습니다.',
    },
    'one-vote-per-term': {
      name: '임기당 한 표',
      description: '노드는 한 임기에 최대 한 후보에게 투표합니다.',
    },
    'state-machine-safety': {
      name: '상태 머신 안전성(State Machine Safety)',
      description: '같은 인덱스에서는 어느 노드든 같은 명령을 적용합니다.',
    },
    'term-monotonic': { name: '임기 단조 증가', description: '노드는 이전 임기로 돌아가지 않습니다.' },
  },
  events: {
    'role:leader': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 임기 ${formatEventField(d, 'epoch')}의 리더가 되었습니다.`,
    'role:candidate': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 임기 ${formatEventField(d, 'epoch')}의 후보가 되어 RequestVote를 보냈습니다.`,
    'role:pre-candidate': (me) =>
      `${appendKoreanParticle(me, '이/가')} 타임아웃되어 사전 투표(PreVote)를 시작했습니다.`,
    'role:follower': (_, d, name) =>
      `${appendKoreanParticle(summarizeNames(getNodeNamesFromField(d, 'nodes', name)), '은/는')} 임기 ${formatEventField(d, 'epoch')}에서 ${appendKoreanParticle(name(formatEventField(d, 'leader')), '을/를')} 따릅니다.`,
    'note:vote-granted': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 임기 ${formatEventField(d, 'term')}에서 ${getNodeNameFromField(d, 'to', name)}에게 투표했습니다.`,
    'note:vote-refused': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '은/는')} ${getNodeNameFromField(d, 'to', name)}에게 투표하지 않았습니다: ${getRejectionReasonText(voteRejections, d, name)}.`,
    'note:pre-vote-granted': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 임기 ${formatEventField(d, 'term')}의 사전 투표에서 ${getNodeNameFromField(d, 'to', name)}에게 찬성했습니다.`,
    'note:pre-vote-refused': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}의 사전 투표를 거절했습니다: ${getRejectionReasonText(voteRejections, d, name)}.`,
    'note:pre-vote-not-won': (me, d) =>
      `${appendKoreanParticle(me, '은/는')} 사전 투표에서 정족수를 채우지 못해(찬성 ${formatEventField(d, 'yes')}, 반대 ${formatEventField(d, 'no')}) 임기 ${formatEventField(d, 'term')}에 머뭅니다.`,
    'note:election-not-won': (me, d) =>
      `${appendKoreanParticle(me, '은/는')} 임기 ${formatEventField(d, 'term')}의 선거에서 떨어졌습니다(찬성 ${formatEventField(d, 'yes')}, 반대 ${formatEventField(d, 'no')}).`,
    'note:stepped-down': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} ${getOwn(roles, formatEventField(d, 'was')) ?? formatEventField(d, 'was')}에서 물러났습니다: ${getReasonText(steppedDown, d)}.`,
    'note:term-raised': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 메시지를 받고 임기를 ${appendKoreanParticle(formatEventField(d, 'term'), '으로/로')} 올렸습니다.`,
    'note:read-unconfirmed': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 아직 리더인지 확인하지 않은 채 ${getNodeNameFromField(d, 'client', name)}의 읽기에 응답했습니다(${formatEventField(d, 'index')}번 엔트리 기준).`,
    'note:second-leader': (me, d, name) =>
      `임기 ${formatEventField(d, 'term')}의 리더는 ${me}인데 ${getNodeNameFromField(d, 'from', name)}도 리더라고 주장합니다.`,
    'note:log-truncated': (me, d) =>
      `${appendKoreanParticle(me, '이/가')} 리더의 로그와 충돌하는 ${appendKoreanParticle(formatRangeFromFields(d, 'from', 'to', formatEntryRange), '을/를')} 삭제했습니다.`,
    'note:append-rejected': (me, d, name) =>
      `${getNodeNameFromField(d, 'from', name)}의 로그가 ${formatEventField(d, 'prevLogIndex')}번 엔트리에서 일치하지 않아 ${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'nextIndex')}번부터 AppendEntries를 다시 보냅니다.`,
    'note:snapshot-sent': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${formatEventField(d, 'nextIndex')}번 엔트리를 이미 압축해서 ${getNodeNameFromField(d, 'to', name)}에게 스냅샷을 대신 보냅니다(InstallSnapshot).`,
    'note:learners-added': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(summarizeNames(getNodeNamesFromField(d, 'learners', name)), '을/를')} 투표권 없이 추가했습니다. 먼저 로그를 따라잡아야 합니다.`,
    'note:learner-ahead': (me, d, name) =>
      `돌아온 ${getNodeNameFromField(d, 'from', name)}의 임기(${formatEventField(d, 'term')})가 더 높아서 ${appendKoreanParticle(me, '이/가')} 바로 선거를 시작합니다.`,
    'note:learner-caught-up': (me, d, name) =>
      `${appendKoreanParticle(getNodeNameFromField(d, 'node', name), '이/가')} ${me}의 로그를 따라잡아 투표 노드가 될 수 있습니다.`,
    'note:learner-too-slow': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getNodeNamesFromField(d, 'nodes', name)), '이/가')} 제때 따라잡지 못해 ${appendKoreanParticle(me, '이/가')} 멤버 변경을 취소했습니다.`,
    'note:joint-entered': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 공동 합의(joint consensus)를 시작했습니다: 이전 구성(${summarizeNames(getNodeNamesFromField(d, 'voters', name))})과 새 구성(${summarizeNames(getNodeNamesFromField(d, 'incoming', name))})의 과반수가 모두 필요합니다.`,
    'note:configuration-entered': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 새 구성으로 전환했습니다. 투표 노드: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
    'note:configuration-rolled-back': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 멤버 변경을 롤백했습니다. 투표 노드: ${summarizeNames(getNodeNamesFromField(d, 'voters', name))}.`,
    'note:transfer-began': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'to', name)}에게 리더 역할을 넘기는 중입니다. 그동안은 명령을 받지 않습니다.`,
    'note:transfer-aborted': (me, d, name) =>
      `${appendKoreanParticle(getNodeNameFromField(d, 'to', name), '이/가')} 제때 리더가 되지 못해 ${appendKoreanParticle(me, '이/가')} 리더로 남습니다.`,
    'note:no-term-left': (me) =>
      `${appendKoreanParticle(me, '은/는')} 후보가 될 수 없습니다. 비잔틴 노드가 임기를 최댓값까지 올렸습니다. 새로 시작하세요.`,
    'note:timeout-now': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 TimeoutNow를 받아 바로 선거를 시작합니다.`,
    'note:snapshot-stale': (me, d, name) =>
      `${appendKoreanParticle(me, '은/는')} ${appendKoreanParticle(getNodeNameFromField(d, 'from', name), '이/가')} 보낸 스냅샷의 내용을 이미 모두 갖고 있습니다.`,
  },
};
