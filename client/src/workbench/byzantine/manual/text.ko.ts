import { appendKoreanParticle } from '../../../ui/text/josa.js';
import type { manualText } from './text.js';

export const manualPlay: typeof manualText.value = {
  requests: { 0: '피자', 1: '녹차' },
  nothing: '없음',
  send: '보내기',
  messageFrom: (phase, name) => `${name}의 ${phase}`,
  to: (name) => `${name}에게`,
  earlier: (phase, request) => `보낸 ${phase}: ${request}`,
  received: (name) => `${appendKoreanParticle(name, '이/가')} 받은 메시지`,
  noPrePrepare: 'PRE-PREPARE가 없어 투표할 수 없습니다.',
  notPrepared: (count) =>
    `준비 안 됨: 받은 PRE-PREPARE와 일치하는 PREPARE가 2개 필요한데 자신의 것까지 ${count}개입니다.`,
  prepared: (count) => `준비됨. 실행하려면 일치하는 COMMIT이 3개 필요한데 자신의 것까지 ${count}개입니다.`,
  executedRequest: (request) => `${appendKoreanParticle(request, '을/를')} 커밋하고 실행했습니다.`,
  restarted: '노드가 재시작해서 그 전에 받은 메시지는 빠져 있을 수 있습니다.',
  byzantine: (names) => `비잔틴: ${names}`,
  picture: '정상 레플리카가 받은 메시지',
  fromTo: '송신 ↓ 수신 →',
  executed: '실행',
};
