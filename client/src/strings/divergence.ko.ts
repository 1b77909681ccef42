import { appendKoreanParticle } from '../ui/text/josa.js';
import { summarizeNames } from '../ui/text/names.ko.js';
import { formatNumber } from '../ui/text/sentence.js';
import type { divergenceEn } from './divergence.en.js';

/**
 * Korean text for replicas whose state has diverged, and for replicas that are waiting to rejoin the others.
 */
export const divergenceKo: typeof divergenceEn = {
  entry: (index, who) => `${formatNumber(index)}번 엔트리부터 ${summarizeNames(who)}의 저장소가 다릅니다.`,
  batch: (sequence, who) => `순번 ${formatNumber(sequence)}에서 ${summarizeNames(who)}의 요청이 다릅니다.`,
  diverged: (sequence) => `순번 ${formatNumber(sequence)}에서 레플리카들의 요청이 서로 다릅니다.`,
  entryHere: '이 엔트리를 적용한 저장소가 다수와 다름',
  batchHere: '여기서 다른 레플리카와 다름',
  lacks: (who, sequence) =>
    `${appendKoreanParticle(who, '은/는')} 순번 ${appendKoreanParticle(formatNumber(sequence), '이/가')} 없어 다음 체크포인트나 뷰 변경을 기다립니다.`,
  youLack: (sequence) =>
    `순번 ${appendKoreanParticle(formatNumber(sequence), '이/가')} 없어 다음 체크포인트나 뷰 변경을 기다립니다.`,
  loneViewChange: (who) =>
    `${appendKoreanParticle(summarizeNames(who), '이/가')} 시작한 뷰 변경이 정족수를 채우지 못했습니다. 프라이머리가 바뀌어야 다시 합류합니다.`,
  ownLoneViewChange: (primary) =>
    `다른 노드는 아직 ${appendKoreanParticle(primary, '을/를')} 따릅니다. 다음 뷰 변경 때 다시 합류합니다.`,
  lacksShort: (sequence) => `${formatNumber(sequence)}번 없음`,
};
