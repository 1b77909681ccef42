import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { labels, text } from './text.js';

export const logRepairLabels: typeof labels.value = {
  append: (commands, index, term) =>
    `${index}번(t${term}) 뒤에 ${commands === '' ? '추가할 것 없음' : `${commands} 추가`}`,
  missing: (index) => `거절: ${index}번 없음`,
  otherTerm: (index, term) => `거절: ${index}번은 t${term}`,
  accepted: '수락',
  state: (commands) => `상태: ${commands || '비어 있음'}`,
};

export const logRepairLesson: typeof text.value = {
  experiment: ([first = '', , third = '']) => ({
    label: '일관성 검사',
    describe: ({ isViolation }) =>
      isViolation
        ? {
            summary: '상태 불일치',
            headline: `${josa(first, '이/가')} 잘못된 2번 엔트리를 적용해 ${josa(third, '과/와')} 상태가 달라집니다.`,
          }
        : {
            summary: '상태 일치',
            headline: `${josa(first, '이/가')} 2번 엔트리를 교체해 ${josa(third, '과/와')} 상태가 같아집니다.`,
          },
  }),
};
