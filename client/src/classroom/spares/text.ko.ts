import type { sparesText } from './text.js';

export const spares: typeof sparesText.value = {
  title: '예비 노드',
  intro:
    '사람이 들어올 때까지 내 탭 안에서 실행되는 노드입니다. 별도 탭으로 옮긴 뒤 그 탭을 닫으면 노드가 다운됩니다.',
  move: '별도 탭으로 옮기기',
  moveNamed: (name) => `${name} 노드를 별도 탭으로`,
  unused: '지금은 쓰이지 않는 예비 노드입니다. 탭을 닫아도 됩니다.',
};
