import type { text } from './text.js';

export const interruptedProposalScenario: typeof text.value = {
  label: '2단계 도중 제안자 다운시키기',
  title: '내 노드가 값을 제안하고, 다른 노드 하나가 수락하면 다운됩니다. 노드는 딱 정족수만큼 남습니다',
  value: '빨강',
  alreadyProposed: '이미 제안된 값이 있습니다. 새로 시작하세요.',
  needsFive: '이 탭을 포함해 투표 노드가 5개나 7개여야 합니다.',
};
