import type { clockEn, leasesEn } from './clock.en.js';
import { josa } from './josa.js';

export const clockKo: typeof clockEn = {
  open: '시계…',
  choices: '이 노드의 시계',
  slow: '절반 속도',
  fast: '두 배 속도',
  ahead: '8초 앞으로',
  back: '8초 멈춤',
  isSlow: '느린 시계',
  isFast: '빠른 시계',
  of: (name) => `${name}의 시계`,
  isAhead: (by) => `${by} 앞으로 감`,
  isBehind: (by) => `${by} 동안 멈췄음`,
  rate: (rate) => (rate < 1 ? `${Math.round(1 / rate)}배 느림` : `${rate}배 빠름`),
};

export const leasesKo: typeof leasesEn = {
  title: '리스',
  held: '혼자 읽기에 답해도 된다고 믿음',
  granted: '다른 노드가 리더가 되도록 돕지 않음',
  both: '둘이 겹침: 오래된 값을 읽을 수 있음',
  drift: '리더의 시계를 느리게',
  driftTitle: '리더의 시계를 늦추고 네트워크에서 분리한 뒤, 과반수 쪽에서 값을 바꿉니다',
  lunch: '점심',
  before: '피자',
  after: '불고기',
  now: (name) => `${josa(name, '은/는')} 아직 읽기에 혼자 답합니다.`,
};
