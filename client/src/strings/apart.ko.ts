import type { apartEn } from './apart.en.js';
import { josa } from './josa.js';
import { and } from './names.ko.js';
import { num } from './sentence.js';

/** The same in Korean. */
export const apartKo: typeof apartEn = {
  entry: (index, who) => `${num(index)}번 항목 다음부터 ${and(who)}의 저장소가 다릅니다.`,
  batch: (sequence, who) => `${num(sequence)}번에서 ${and(who)}의 요청이 다릅니다.`,
  diverged: (sequence) => `순번 ${num(sequence)}에서 레플리카들의 요청이 서로 다릅니다.`,
  entryHere: '이 항목 다음의 저장소가 대다수와 다름',
  batchHere: '여기서 다른 레플리카와 다름',
  lacks: (who, sequence) =>
    `${josa(who, '은/는')} ${num(sequence)}번이 없어 다음 체크포인트나 뷰를 기다립니다.`,
  youLack: (sequence) => `${num(sequence)}번이 없어 다음 체크포인트나 뷰를 기다립니다.`,
  leftAlone: (who) =>
    `${josa(and(who), '은/는')} 혼자 프라이머리를 떠나 돌아갈 수 없습니다. 프라이머리가 바뀌면 다시 함께합니다.`,
  youLeftAlone: (primary) =>
    `다른 노드는 ${josa(primary, '과/와')} 계속합니다. 프라이머리가 바뀌면 당신도 다시 함께합니다.`,
  lacksShort: (sequence) => `${num(sequence)}번 없음`,
};
