import type { text } from './text.js';

export const leasesLesson: typeof text.value = {
  experiment: ([leader]) => ({
    label: `${leader}의 시계`,
    formatValue: (percent) => (percent === 0 ? '정확함' : `${percent}% 느림`),
    describe: ({ isViolation, isWithinBound }) =>
      isViolation
        ? {
            summary: '오래된 읽기',
            headline: `읽는 시점에도 ${leader}의 리스가 끝나지 않아 예전 값이 나옵니다.`,
          }
        : {
            summary: '응답 없음',
            headline: isWithinBound
              ? `${leader}의 리스가 먼저 끝나서 응답하지 않습니다.`
              : '한도를 넘었지만, 읽기 요청이 오기 전에 리스가 끝나 응답하지 않습니다.',
          },
  }),
  figure: {
    reader: '읽는 클라이언트',
    writer: '쓰는 클라이언트',
    grant: '승인',
    newLeader: '새 리더',
    read: '읽기',
    write: (value) => `쓰기\n${value}`,
    stale: (value) => `${value}\n오래된 값`,
    ownLease: '리스',
    readsAlone: '읽기에 혼자 응답',
    refusesOthers: '다른 리더는 거부',
    expired: (name) => `${name} 만료`,
    elapsed: (name, ms, totalMs) => `${name} ${ms}/${totalMs}ms 경과`,
    lease: (name, slowPercent) => `${name}의 리스${slowPercent > 0 ? `, 시계 ${slowPercent}% 느림` : ''}`,
    grantOf: (name) => `${name}의 승인`,
    leads: (name) => `${name}의 승인 기간과 리더 기간`,
    overlap: '위험 구간',
  },
};
