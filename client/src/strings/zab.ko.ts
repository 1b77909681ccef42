import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import {
  formatEventField,
  getNodeNameFromField,
  getReasonText,
  getReportingNodeNames,
} from '../ui/text/sentence.js';
import type { zabNotesEn } from './zab.en.js';

const reasons: { readonly [reason: string]: string } = {
  started: '방금 시작함',
  'leader-silent': '리더 타임아웃',
  'leader-gone': '리더가 사라짐',
  'leader-looking': '리더가 물러남',
  'candidate-gone': '선출된 노드가 리더가 되지 못함',
  'epoch-refused': '더 높은 에포크에 이미 약속함',
  'no-quorum': '응답 정족수 미달',
  'behind-followers': '팔로워의 히스토리가 더 최신임',
  'later-epoch': '다른 노드가 더 높은 에포크에 약속함',
};

/** Korean sentences for the explanatory notes that ZAB adds to the trace, keyed by the note's code. */
export const zabNotesKo: typeof zabNotesEn = {
  looking: (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 리더 선출을 시작했습니다: ${getReasonText(reasons, d)}.`,
  'votes-for': (me, d, name) =>
    `선출: ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${getNodeNameFromField(d, 'to', name)}에게 투표했습니다(에포크 ${formatEventField(d, 'epoch')}, 마지막 zxid ${formatEventField(d, 'zxid')}).`,
  'prospective-leader-elected': (me) =>
    `${appendKoreanParticle(me, '이/가')} 예비 리더로 선출되어 디스커버리(discovery)를 시작합니다.`,
  'epoch-promised': (me, d, name) =>
    `디스커버리: ${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} ${formatEventField(d, 'term')}보다 낮은 에포크는 거절하겠다고 ${getNodeNameFromField(d, 'to', name)}에게 약속했습니다.`,
  'epoch-refused': (me, d, name) =>
    `디스커버리: ${appendKoreanParticle(me, '이/가')} ${getNodeNameFromField(d, 'from', name)}의 에포크 ${appendKoreanParticle(formatEventField(d, 'epoch'), '을/를')} 거절했습니다. 이미 에포크 ${formatEventField(d, 'accepted')}에 약속했습니다.`,
  synchronizes: (me, d, name) => {
    const to = getNodeNameFromField(d, 'to', name);
    const lacks = formatEventField(d, 'lacks');
    switch (formatEventField(d, 'mode')) {
      case 'TRUNC':
        return `동기화(TRUNC): ${appendKoreanParticle(to, '은/는')} zxid ${formatEventField(d, 'keep')} 다음부터 삭제해야 합니다. ${me}에게 없는 트랜잭션입니다.${lacks === '0' ? '' : ` 새로 ${lacks}개를 받습니다.`}`;
      case 'SNAP':
        return `동기화(SNAP): ${appendKoreanParticle(to, '이/가')} 너무 뒤처져 ${appendKoreanParticle(me, '이/가')} 스냅샷을 보냅니다.`;
      default:
        return lacks === '0'
          ? `동기화(DIFF): ${to}의 히스토리는 이미 ${appendKoreanParticle(me, '과/와')} 같습니다.`
          : `동기화(DIFF): ${appendKoreanParticle(to, '은/는')} zxid ${formatEventField(d, 'keep')}까지 ${appendKoreanParticle(me, '과/와')} 같고, 트랜잭션 ${lacks}개를 받습니다.`;
    }
  },
  'history-truncated': (me, d) => {
    const [from, to, last] = [
      formatEventField(d, 'from'),
      formatEventField(d, 'to'),
      formatEventField(d, 'last'),
    ];
    const dropped = from === to ? `${to}번` : `${from}–${to}번`;
    return `${appendKoreanParticle(me, '이/가')} 커밋되지 않은 ${dropped} 엔트리를 삭제했습니다(마지막 zxid ${last}).`;
  },
  'epoch-adopted': (me, d, name) =>
    `${appendKoreanParticle(summarizeNames(getReportingNodeNames(me, d, name)), '이/가')} 에포크 ${formatEventField(d, 'epoch')}에서 ${appendKoreanParticle(getNodeNameFromField(d, 'leader', name), '을/를')} 따릅니다.`,
  established: (me, d) =>
    `${appendKoreanParticle(me, '이/가')} 에포크 ${formatEventField(d, 'epoch')}의 리더가 되었습니다: 정족수 이상이 동기화를 마쳐 브로드캐스트 단계를 시작합니다.`,
};
