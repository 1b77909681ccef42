import type { manualText } from './text.js';

export const manualPlay: typeof manualText.value = {
  requests: { 0: '피자', 1: '녹차' },
  nothing: '없음',
  messageFrom: (phase, name) => `${name}의 ${phase}`,
  to: (name) => `${name}에게`,
  earlier: (phase, request) => `보낸 ${phase}: ${request}`,
  byzantine: (names) => `비잔틴: ${names}`,
  picture: '정상 레플리카가 받은 메시지',
  fromTo: '송신 ↓ 수신 →',
  executed: '실행',
};
