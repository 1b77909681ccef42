import type { waitText } from './text.js';

export const stageWait: typeof waitText.value = {
  waitingFor: (names) => `${names} 님을 기다리고 있습니다.`,
  overdue: (names) =>
    names === '' ? '평소보다 오래 걸리고 있습니다.' : `아직 ${names} 님의 노드를 기다리고 있습니다.`,
  continueWithout: (names) => `${names} 님 없이 계속`,
};
