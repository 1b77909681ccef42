import { pickNodes } from '../../../activities/lesson/node-set.js';
import type { text } from './text.js';

export const leaderElectionLesson: typeof text.value = {
  experiment: (names) => ({
    label: '다운시킬 노드',
    formatValue: (set) => pickNodes(names, set).join(', ') || '없음',
    describe: ({ outcome, term }) =>
      ({
        unchanged: { summary: '리더 유지', headline: '하트비트가 계속 오므로 선거는 열리지 않습니다.' },
        replaced: { summary: '리더 교체', headline: `남은 두 노드가 임기 ${term}의 리더를 뽑습니다.` },
        alone: {
          summary: '과반수 없는 리더',
          headline: '리더는 그대로지만 과반수가 없어 아무것도 커밋하지 못합니다.',
        },
        leaderless: {
          summary: '리더 없음',
          headline: '당선에는 3표 중 2표가 필요한데, 투표할 노드가 모자랍니다.',
        },
      })[outcome],
  }),
};
