import type { text } from './text.js';

export const reliableBroadcastLesson: typeof text.value = {
  experiment: ([sender]) => ({
    label: `${sender}의 다운 전에 보낸 사본`,
    formatValue: (copies) => `${copies}개`,
    describe: ({ delivered, copies }) => ({
      summary: `3개 중 ${delivered}개에 전달`,
      headline:
        delivered === 0
          ? `다운된 ${sender}에게만 전달되었으므로 일치성은 지켜집니다.`
          : `직접 ${copies}개, 중계로 ${delivered - copies}개, 모두 ${delivered}개 노드에 전달되었습니다.`,
    }),
  }),
};
