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
            headline: '프라이머리가 제안하지 않습니다. 교체해야만 진행할 수 있습니다.',
          }
        : { summary: '정족수 미달', headline: '침묵하는 노드가 f개를 넘어 정족수를 채울 수 없습니다.' };
    },
  }),
  figure: {
    isSame: '같은가?',
    purposes: {
      'pre-prepare': '프라이머리가 요청에 순번을 매깁니다.',
      prepare: '프라이머리가 모두에게 같은 요청을 보냈을까요?',
      commit: 'COMMIT이 정족수만큼 모여야 실행합니다.',
      reply: '같은 응답이 f + 1개면 적어도 하나는 정상 응답입니다.',
    },
    commitMeaning: 'COMMIT은 자신이 prepared 상태라는 알림입니다.',
    reports: {
      committers: (request) => `#1 ${request}에 COMMIT을 보낸 셋`,
      reporters: '새 프라이머리에게 보고하는 셋',
      inBoth: '양쪽에 속함',
      notAsked: '보고 안 함',
      mayLie: '거짓말 가능',
      reports: (request) => `${request} 보고`,
      mayNotKnow: '모를 수 있음',
      conclusion: (request) => `최악의 경우에도 순번 1은 ${request}입니다.`,
    },
    silent: '침묵',
    replies: (count, needed) => `같은 응답 ${count}개 (f + 1 = ${needed}개 필요)`,
  },
};
