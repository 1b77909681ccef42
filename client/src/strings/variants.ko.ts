import { appendKoreanParticle } from '../ui/text/josa.js';
import { formatNumber } from '../ui/text/sentence.js';
import { narrationKo } from './narration.ko.js';
import type { protocolTextOverridesEn } from './variants.en.js';

/**
 * Korean overrides of the shared UI text, for protocols with their own terms, such as PBFT's "primary" for
 * "leader".
 */
export const protocolTextOverridesKo: typeof protocolTextOverridesEn = {
  pbft: {
    narration: {
      timeline: { ...narrationKo.timeline, elected: (node) => `${node} 프라이머리` },
      elected: (node) => `${appendKoreanParticle(node, '이/가')} 프라이머리입니다.`,
      twoLeaders: (node, stale) => `새 프라이머리는 ${node}, 이전 프라이머리는 ${stale}입니다.`,
      previousLeaderSilent: (stale) =>
        `이전 프라이머리 ${appendKoreanParticle(stale, '은/는')} 응답이 없습니다.`,
      leaderInMinority: (primary, up, of) =>
        `프라이머리 ${appendKoreanParticle(primary, '은/는')} 백업 ${of - 1}개 중 ${up - 1}개와만 통신합니다.`,
      noLeader: '프라이머리가 없습니다.',
      leaderCrashed: (node) => `프라이머리 ${appendKoreanParticle(node, '이/가')} 다운되었습니다.`,
    },
    submit: {
      pendingWhy: {
        paused: '클러스터가 일시정지되었습니다.',
        'no-majority': '동작 중인 레플리카가 정족수(quorum)에 못 미칩니다.',
        'no-leader': '뷰 변경으로 새 프라이머리가 정해지면 커밋할 수 있습니다.',
      },
      noLeader: '프라이머리가 없습니다. 명령은 뷰 변경이 끝날 때까지 대기합니다.',
      leaderless: '프라이머리가 없는',
    },
    offline: { leader: (node) => `프라이머리 ${appendKoreanParticle(node, '이/가')} 오프라인이 되었습니다.` },
    groups: {
      leads: (name, view) => `프라이머리 ${name}, ${view}`,
      noLeader: (view) => (view === '' ? '아직 프라이머리 없음' : `프라이머리 없음, ${view}`),
    },
    cluster: { partitionMinority: '프라이머리를 소수 파티션에 두기' },
    milestones: { lead: '새 뷰가 시작될 때' },
    pollTopics: {
      'next-leader': {
        before: ([node = '']) => `프라이머리 ${appendKoreanParticle(node, '이/가')} 다운되었습니다.`,
        ask: () => '다음 프라이머리는 누구일까요?',
        choices: { nobody: '정해지지 않는다' },
      },
    },
  },
  'multi-paxos': {
    narration: {
      committedSoFar: '지금까지 선택된 명령',
      uncommitted: '수락됨',
      uncommittedCount: (count) => `선택 확인 전 ${formatNumber(count)}개`,
      committedLabel: '선택됨',
      allDownWhy: (count) =>
        count === 0 ? '' : `선택된 명령 ${formatNumber(count)}개는 디스크에 남아 있습니다.`,
      notCommitted: (author, command) =>
        `2단계: ${author}의 ${appendKoreanParticle(`“${command}”`, '이/가')} 제안되었습니다.`,
      notCommittedWhy: (holders, of, needed) =>
        holders < needed
          ? `수락자 ${of}개 중 ${holders}개가 수락했습니다. 정족수(quorum)는 ${needed}개입니다.`
          : `수락자 ${of}개 중 ${holders}개가 수락했지만, 리더는 아직 모릅니다.`,
      committed: (author, command) =>
        `${author}의 ${appendKoreanParticle(`“${command}”`, '이/가')} 선택되었습니다.`,
      committedWhy: () => '2단계에서 정족수가 수락했으므로 이 슬롯에 다른 값은 선택(chosen)될 수 없습니다.',
      committedOnRetry: '처음 슬롯은 다른 값이 차지했지만, 클라이언트가 재시도해 뒤 슬롯에서 선택되었습니다.',
      committedInARow: (count) => `${formatNumber(count)}건 연속 선택되었습니다.`,
      overwrittenWhy: '그 슬롯에서 선택되지 않은 값이어서 더 큰 제안 번호의 값으로 바뀌었습니다.',
    },
    submit: {
      pendingWhy: {
        paused: '클러스터가 일시정지되었습니다.',
        'no-majority': '동작 중인 노드가 정족수(quorum)에 못 미칩니다.',
        'no-leader': '리더가 1단계를 마치면 선택될 수 있습니다.',
      },
      replyPending: '선택되었지만 응답이 아직 오지 않았습니다.',
      noReply: (needed, of) => `아직 응답이 없습니다. 정족수(${of}개 중 ${needed}개)가 수락해야 선택됩니다.`,
      committed: (command) => `내 명령 ${appendKoreanParticle(command, '이/가')} 선택되었습니다.`,
      noQuorum: '정족수에 못 미쳐 명령이 선택되지 않습니다.',
    },
    groups: {
      committed: (chosen, last) =>
        `${chosen === last ? '' : `${formatNumber(last)}개 중 `}${formatNumber(chosen)}개 선택됨`,
    },
    logs: { solid: '실선: 선택됨', dashed: '점선: 수락됨', committed: '선택됨', uncommitted: '수락됨' },
    milestones: { commit: '명령이 선택될 때' },
    comparison: { committed: (command) => `“${command}” 선택됨` },
    pollTopics: {
      'which-entry-commits': {
        before: () => '두 노드가 리더로 동작하고, 각자 명령을 제안했습니다.',
        ask: () => '어느 명령이 먼저 선택될까요?',
        why: () => '정족수가 그 명령을 수락했습니다.',
      },
      'is-overwritten': {
        why: () => '그 슬롯에서 선택되지 않은 값이어서 더 큰 제안 번호의 값으로 바뀌었습니다.',
      },
      'retry-outcome': {
        why: ({ choice }) =>
          choice === 'lost'
            ? '클라이언트의 재시도가 선택되지 않았습니다.'
            : '응답을 받지 못한 클라이언트가 재시도했습니다.',
      },
      'when-committed': {
        ask: () => '언제 선택될까요?',
        choices: { now: '바로', 'after-restart': '노드가 재시작하면', never: '선택되지 않는다' },
        why: ({ choice }) =>
          ({
            now: '동작 중인 노드로 정족수가 되었습니다.',
            'after-restart': '다시 정족수가 되었습니다.',
            never: '정족수는 돌아왔지만 그 명령은 선택되지 않았습니다.',
          })[choice] ?? '',
      },
    },
  },
};
