import type { text } from './text.js';

export const zabBroadcastLesson: typeof text.value = {
  experiment: () => ({
    label: '느린 팔로워',
    formatValue: (count) => `4개 중 ${count}개`,
    describe: ({ isCommitted, copies }) =>
      isCommitted
        ? { summary: '커밋됨', headline: `5개 중 ${copies}개는 정족수이므로 쓰기가 커밋됩니다.` }
        : {
            summary: '클라이언트 대기',
            headline: `5개 중 ${copies}개는 정족수가 아니어서 클라이언트가 기다립니다.`,
          },
  }),
};
