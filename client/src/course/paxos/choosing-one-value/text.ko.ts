import { pickNodes } from '../../../activities/lesson/node-set.js';
import type { text } from './text.js';

export const choosingOneValueLesson: typeof text.value = {
  experiment: (names) => ({
    label: '다운시킬 노드',
    formatValue: (set) => pickNodes(names, set).join(', ') || '없음',
    describe: ({ count, isChosen, hasMajority }) => ({
      summary: isChosen ? '선택됨' : '선택되지 않음',
      headline:
        count === 0 && hasMajority
          ? '선택된 값은 없지만 다른 제안자가 이어 갈 수 있습니다.'
          : `수락자 3개 중 ${count}개가 수락해서 ${isChosen ? '값이 선택되었습니다' : '아직 선택된 값이 없습니다'}.`,
    }),
  }),
};
