import { appendKoreanParticle } from '../../ui/text/josa.js';
import { summarizeNames } from '../../ui/text/names.ko.js';
import { formatEventField, getNodeNameFromField, getReportingNodeNames } from '../../ui/text/sentence.js';
import type { ballotNotesText } from './ballots.text.js';

export const ballotNotes: typeof ballotNotesText.value = {
  events: {
    'note:ballot-begun': (me, d) =>
      `1단계: ${appendKoreanParticle(me, '이/가')} 제안 번호 ${appendKoreanParticle(formatEventField(d, 'ballot'), '으로/로')} Prepare를 보냈습니다.`,
    'note:promised': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${formatEventField(d, 'ballot')}보다 작은 제안 번호는 거절하겠다고 ${getNodeNameFromField(d, 'to', name)}에게 약속했습니다.`,
    'note:ballot-refused': (me, d, name) =>
      `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}의 제안 번호 ${appendKoreanParticle(formatEventField(d, 'ballot'), '을/를')} 거절했습니다: 이미 ${formatEventField(d, 'promised')}번에 약속했습니다.`,
    'note:no-ballot-left': (me) =>
      `${appendKoreanParticle(me, '은/는')} 더 제안할 수 없습니다. 비잔틴 노드가 제안 번호를 최댓값까지 올렸습니다. 새로 시작하세요.`,
  },
};
