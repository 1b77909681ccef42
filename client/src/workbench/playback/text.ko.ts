import type { stepText } from './text.js';

export const step: typeof stepText.value = {
  pauseWhen: '자동 정지 조건…',
  invariantViolated: '불변식이 위반될 때',
  stopped: (what) => `일시정지: ${what}`,
  deliver: '지금 전달',
  duplicate: '두 번 전달',
  delay: (by) => `${by} 지연`,
  lose: '유실시키기',
  fire: '지금 만료',
  fireTitle: (timer) => `${timer} 지금 발생시키기`,
};
