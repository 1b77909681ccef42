import type { text } from './text.js';

export const manualPlayPanel: typeof text.value = {
  label: '직접 조종',
  introduction:
    '비잔틴 레플리카가 보낼 메시지를 하나씩 골라, 정상 레플리카 둘이 서로 다른 요청을 실행하게 만들어 보세요. 레플리카 4개로 새로 시작합니다.',
  open: '비잔틴 노드 직접 조종…',
  again: '새로 시작하기:',
  roles: { primary: '프라이머리 조종', backup: '백업 조종', both: '둘 다 조종' },
  needsFour: '노드가 4개 이상 필요합니다.',
  send: (phase) => `${phase} 모두 보내기`,
  releaseTimers: '타이머 재개',
};
