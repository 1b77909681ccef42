import type { scenariosText } from './text.js';

export const scenarios: typeof scenariosText.value = {
  cancel: '취소',
  needsThreeNodes: '노드가 3개 이상 필요합니다.',
  needsQuorumOfFollowers: '실행 중인 투표 노드가 부족해서 새 리더를 선출할 수 없습니다.',
  needsHostOrCoHost: '다른 노드를 대신해 동작하므로 호스트와 공동 호스트만 할 수 있습니다.',
};
