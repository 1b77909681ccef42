import type { costsText } from './text.js';

/** Korean text for the panel that compares the cost of one command across protocols. */
export const costs: typeof costsText.value = {
  button: '비용',
  title: '명령당 비용',
  hint: '명령을 하나씩 보냅니다. 하트비트는 빼고 셉니다.',
  count: (commands) => `${commands}회 측정`,
  counting: (done, of) => `${of}회 중 ${done}회…`,
  incomplete: '노드가 이벤트를 다 보고하지 못했습니다. 속도를 낮추고 다시 측정하세요.',
  disturbed:
    '다른 엔트리가 끼어들었으니 다시 측정하세요. 접속 현황이나 락을 쓰고 있으면 세션이 계속 갱신되므로, 새로 시작해서 먼저 측정하세요.',
  empty: '아직 측정하지 않았습니다.',
  perCommand: '명령당 비용',
  of: (protocol, nodes) => `${protocol}, 노드 ${nodes}개`,
  elsewhere: '다른 노드 경유',
  simulated: '시뮬레이션',
  messages: '메시지',
  bytes: '바이트',
  writes: '디스크 쓰기',
  bytesHint: '실제 방에서는 노드 ID가 더 길어 바이트 수가 더 많습니다.',
  delays: '통신 단계',
  delaysHint: '차례로 주고받아야 하는 메시지의 최대 단계 수(message delays)',
};
