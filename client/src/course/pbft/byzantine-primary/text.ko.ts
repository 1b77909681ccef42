import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const byzantinePrimaryLesson: typeof text.value = {
  experiment: ([, ...backups]) => ({
    label: `${backups.join(', ')}에게 보낼 요청`,
    formatValue: (plan) =>
      ({
        same: '피자, 피자, 피자',
        oneTea: '피자, 녹차, 피자',
        twoTeas: '피자, 녹차, 녹차',
        oneEach: '피자, 녹차, 없음',
      })[plan],
    describe: ({ executed }) =>
      executed[0] === undefined
        ? { summary: '실행되지 않음', headline: '두 요청 모두 정족수에 못 미쳐 실행되지 않습니다.' }
        : {
            summary: `${executed.length}개가 ${executed[0]} 실행`,
            headline: `백업 ${executed.length}개가 ${josa(executed[0], '을/를')} 실행하고, 다른 요청을 실행한 백업은 없습니다.`,
          },
  }),
  figure: {
    afterTimeout: '타임아웃 후',
    afterOthers: 'f + 1개 수신 후',
    viewChangeNote: '원 안의 수는 뷰 1을 요청한 레플리카 수입니다.',
  },
};
