import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const logReplicationLesson: typeof text.value = {
  experiment: () => ({
    label: '리더가 다운되는 시점',
    formatValue: (point) => ({ oneDisk: '사본 1개', twoDisks: '사본 2개', replied: 'OK 이후' })[point],
    describe: ({ outcome, tea }) =>
      ({
        lost: {
          summary: '유실, OK 없음',
          headline: `${josa(tea, '은/는')} 사라지지만, 이 쓰기에는 OK가 나간 적도 없습니다.`,
        },
        unconfirmed: {
          summary: '보존, OK 없음',
          headline: `${josa(tea, '은/는')} 남습니다. 아무도 몰랐지만 이미 커밋되어 있었습니다.`,
        },
        confirmed: {
          summary: '보존',
          headline: `${josa(tea, '은/는')} 남습니다. OK를 받은 쓰기는 사라지지 않습니다.`,
        },
      })[outcome],
  }),
  figure: {
    write: (value) => `${value} 쓰기`,
    stored: '저장함',
    onDisk: (value) => `디스크: ${value}`,
    commitIndex: (index) => `커밋 인덱스 ${index}`,
  },
};
