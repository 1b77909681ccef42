import { appendKoreanParticle } from '../ui/text/josa.js';
import type { clockEn, leasesEn } from './clock.en.js';

/** Korean text for clock faults: a clock that runs at the wrong rate, jumps ahead or stops. */
export const clockKo: typeof clockEn = {
  open: '시계 속도…',
  choices: '시계 속도',
  slow: '절반 속도',
  fast: '두 배 속도',
  ahead: '8초 앞으로',
  back: '8초 멈춤',
  isSlow: '느린 시계',
  isFast: '빠른 시계',
  of: (name) => `${name}의 시계`,
  isAhead: (by) => `${by} 앞당겨짐`,
  isBehind: (by) => `${by} 동안 멈춤`,
  rate: (rate) => (rate < 1 ? `${Math.round(1 / rate)}배 느림` : `${rate}배 빠름`),
};

/** Korean text for the lease panel and the stale read scenario. */
export const leasesKo: typeof leasesEn = {
  button: '리스',
  title: '리스',
  held: '리스 보유: 로컬에서 읽기 처리',
  granted: '리스 부여: 다른 리더를 지지하지 않음',
  both: '리스 겹침: 오래된 읽기 가능',
  now: (name) => `${appendKoreanParticle(name, '은/는')} 아직 리스(lease)를 믿고 로컬에서 읽기를 처리합니다.`,
};
