import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
} from '../../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../../ui/text/josa.js';
import { summarizeNames } from '../../../ui/text/names.ko.js';
import { formatEntryRange } from '../../../ui/text/ranges.ko.js';
import { formatNumber } from '../../../ui/text/sentence.js';
import type { logFamilyText, logText } from './text.js';

export const logFamily: typeof logFamilyText.value = {
  fields: {
    durableIndex: '디스크에 쓴 인덱스',
    snapshotIndex: '스냅샷 인덱스',
    pendingRequests: '대기 중인 요청',
  },
  roles: {
    client: '클라이언트',
  },
  timers: {
    election: '선거 타임아웃',
    heartbeat: '다음 하트비트',
    retry: '재시도',
  },
  events: {
    retried: (me, d) =>
      `${me}의 클라이언트가 결과를 받지 못해 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 재시도했습니다(인덱스 ${formatEventField(d, 'index')}).`,
    deduplicated: (me, d) =>
      `인덱스 ${formatEventField(d, 'index')}에 있는 ${me}의 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '은/는')} 중복이어서 다시 실행하지 않습니다.`,
    'note:committed': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(formatRangeFromFields(d, 'first', 'last', formatEntryRange), '을/를')} 커밋했습니다: 정족수만큼 복제되었습니다(${summarizeNames(getNodeNamesFromField(d, 'holders', name))}).`,
    'note:read-by-lease': (me, d, name) => {
      const client = getNodeNameFromField(d, 'client', name);
      return `${appendKoreanParticle(me, '이/가')} 정족수 확인 없이 리스로 ${client === me ? '자기 클라이언트' : client}의 읽기에 응답했습니다(${formatEventField(d, 'index')}번 엔트리 기준).`;
    },
  },
};

export const log: typeof logText.value = {
  headline: {
    atStaleLeader: (leader) => `이전 리더인 ${leader ?? '내 노드'}에서 멈춰 있습니다.`,
    twoLeadersWhy: (stale, older, newer) =>
      `${appendKoreanParticle(stale, '은/는')} 아직 ${older}에 머물러 있어 ${appendKoreanParticle(newer, '을/를')} 모릅니다.`,
    allDown: '모든 노드가 다운되었습니다.',
    retried: '클라이언트가 같은 명령을 새 엔트리로 재시도했습니다.',
    retriedWhy: (index) =>
      `결과를 받지 못해 같은 명령을 다시 보냈습니다. 새 엔트리의 인덱스는 ${formatNumber(index)}입니다.`,
    deduplicatedWhy: (original, duplicate) =>
      `인덱스 ${formatNumber(original)}, ${formatNumber(duplicate)}에 두 번 있지만 세션이 중복을 걸러 한 번만 실행됩니다.`,
    voting: (missing) =>
      missing > 0 ? `PREPARE가 ${missing}개 더 필요합니다.` : 'prepare가 끝나 COMMIT을 주고받습니다.',
  },
};
