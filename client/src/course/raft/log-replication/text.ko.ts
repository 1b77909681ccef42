import { appendKoreanParticle as josa } from '../../../ui/text/josa.js';
import type { text } from './text.js';

export const logReplicationLesson: typeof text.value = {
  experiment: () => ({
    label: '리더가 다운되는 시점',
    formatValue: (point) =>
      ({ oneDisk: '리더만 저장', twoDisks: '두 노드가 저장', replied: 'OK 응답 후' })[point],
    describe: ({ outcome, tea }) =>
      ({
        lost: {
          summary: '유실, OK 없음',
          headline: `${josa(tea, '은/는')} 사라집니다. 클라이언트도 OK를 받은 적이 없습니다.`,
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
    appended: '로그에 추가',
    stored: '저장 완료',
    onDisk: (value) => `디스크: ${value}`,
    commitIndex: (index) => `커밋 인덱스 ${index}`,
  },
};
