import { appendKoreanParticle } from '../ui/text/josa.js';
import type { authFailuresEn } from './auth-failures.en.js';

/** Korean warnings about peers that failed authentication and about packets that the relay tampered with. */
export const authFailuresKo: typeof authFailuresEn = {
  server: '시그널링 서버',
  kinds: {
    'identity-mismatch': (who) => `상대가 ${appendKoreanParticle(who, '을/를')} 자처했지만 키가 다릅니다.`,
    'proof-invalid': (who) => `상대는 자신이 ${who}임을 증명하지 못했습니다.`,
    'proof-replayed': (who) => `상대가 다른 연결에 쓰인 ${who}의 신원 증명을 재사용했습니다.`,
    'fingerprint-swapped': (who) =>
      `${appendKoreanParticle(who, '과/와')}의 연결을 제3자가 가로챘을 수 있습니다.`,
    'proof-refused': (who) =>
      `${appendKoreanParticle(who, '으로/로')} 응답한 상대가 이 탭의 신원 증명을 거부했습니다.`,
  },
  tampered: {
    changed: (who) => `${appendKoreanParticle(who, '이/가')} 보낸 패킷을 서버가 변조했습니다.`,
    late: (who) =>
      `${appendKoreanParticle(who, '이/가')} 보낸 패킷을 서버가 리플레이하거나 순서를 바꿨습니다.`,
    misdirected: (who) => `서버가 다른 연결의 패킷을 ${who}의 이름으로 중계했습니다.`,
  },
  discarded: (who) =>
    `${appendKoreanParticle(who, '이/가')} 그렇게 꾸몄을 수도 있습니다. 이 패킷은 폐기했습니다.`,
  signaledBy: (by) => `시그널링은 ${appendKoreanParticle(by, '을/를')} 거쳤습니다. 연결하지 않았습니다.`,
};
