import { pickNodes } from '../../../activities/lesson/node-set.js';
import type { text } from './text.js';

export const threePhasesLesson: typeof text.value = {
  experiment: (names) => ({
    label: '침묵하는 노드',
    formatValue: (set) => pickNodes(names, set).join(', ') || '없음',
    describe: ({ votes, isExecuted, isTolerated }) => {
      if (isExecuted)
        return { summary: '실행됨', headline: `${votes}표가 모여 모든 정상 레플리카가 요청을 실행합니다.` };
      return isTolerated
        ? {
            summary: '제안되지 않음',
            headline: '제안이 없습니다. 재전송을 받은 백업이 프라이머리를 바꿔야 합니다.',
          }
        : { summary: '정족수 미달', headline: 'f개보다 많이 침묵해서 나머지로는 정족수가 되지 않습니다.' };
    },
  }),
  figure: {
    committers: (command) => `${command}의 COMMIT 3개`,
    reporters: '새 프라이머리가 받는 보고 3개',
    inBoth: '교집합',
    reported: (command) => `적어도 하나는 정상이므로 ${command} 보고`,
    isSame: '같은가?',
    purposes: {
      'pre-prepare': '프라이머리가 요청에 순번을 매깁니다.',
      prepare: '프라이머리가 모두에게 같은 요청을 보냈을까요?',
      commit: '정족수가 prepared 상태여야 실행합니다.',
    },
    oneIsCorrect: '비잔틴은 많아야 f개이므로 하나는 정상 응답',
    silent: '침묵',
    replies: (count, needed) => `같은 응답 ${count}개 (f + 1 = ${needed}개 필요)`,
  },
};
