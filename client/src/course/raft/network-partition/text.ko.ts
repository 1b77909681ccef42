import { pickNodes } from '../../../activities/lesson/node-set.js';
import type { text } from './text.js';

export const networkPartitionLesson: typeof text.value = {
  experiment: (names) => ({
    label: '고립시킬 노드',
    formatValue: (set) => pickNodes(names, set).join(', ') || '없음',
    describe: ({ committed: [first, second] }) => {
      if (first === undefined)
        return {
          summary: '둘 다 대기',
          headline: '어느 쪽도 과반수가 아니어서 두 클라이언트 모두 기다립니다.',
        };
      return second === undefined
        ? { summary: `${first}만 커밋`, headline: `과반수 쪽 클라이언트가 보낸 ${first}만 커밋됩니다.` }
        : { summary: '둘 다 커밋', headline: '두 클라이언트 모두 과반수 쪽에 있어서 OK를 받습니다.' };
    },
  }),
  figure: {
    client: (letter) => `클라이언트 ${letter}`,
    newerTerm: '더 높은 임기',
    retry: (command) => `${command} 재시도`,
    alone: '혼자 고립됨',
    inMajority: '과반수 쪽',
    unanswered: (command) => `${command}, OK 없음`,
  },
};
