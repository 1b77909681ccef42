import {
  formatEventField,
  formatRangeFromFields,
  getNodeNameFromField,
  getNodeNamesFromField,
} from '../../../ui/text/event-sentences.js';
import { appendKoreanParticle } from '../../../ui/text/josa.js';
import { formatEntryRange, summarizeNames } from '../../../ui/text/lists.ko.js';
import type { logFamilyText } from './text.js';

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
    'executed-again': (me, d) =>
      `인덱스 ${formatEventField(d, 'index')}에 있는 ${me}의 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '은/는')} 중복인데도 다시 실행합니다.`,
    'note:submitted': (me, d) =>
      `${me} 노드의 클라이언트가 ${appendKoreanParticle(`“${formatEventField(d, 'value')}”`, '을/를')} 보냈습니다.`,
    'note:committed': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} ${appendKoreanParticle(formatRangeFromFields(d, 'first', 'last', formatEntryRange), '을/를')} 커밋했습니다. 정족수(${summarizeNames(getNodeNamesFromField(d, 'holders', name))})가 저장했기 때문입니다.`,
    'note:read-held': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 자신이 아직 리더임을 정족수가 확인해 줄 때까지 ${getNodeNameFromField(d, 'client', name)}의 읽기를 보류합니다.`,
    'note:read-confirmed': (me, d, name) =>
      `${appendKoreanParticle(me, '이/가')} 아직 리더임을 정족수가 확인했으므로 ${getNodeNameFromField(d, 'client', name)}의 읽기에 응답합니다.`,
    'note:read-by-lease': (me, d, name) => {
      const client = getNodeNameFromField(d, 'client', name);
      return `${appendKoreanParticle(me, '이/가')} 리스를 믿고, 정족수에 묻지 않은 채 ${client === me ? '자기 클라이언트' : client}의 읽기에 응답했습니다(${formatEventField(d, 'index')}번 엔트리 기준).`;
    },
  },
};
