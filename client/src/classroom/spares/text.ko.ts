import type { sparesText } from './text.js';

export const spares: typeof sparesText.value = {
  title: '예비 노드',
  intro:
    '사람이 들어올 때까지 내 탭 안에서 실행되는 노드입니다. 별도 탭으로 옮긴 뒤 그 탭을 닫으면 노드가 다운됩니다.',
  move: '별도 탭으로 옮기기',
  moveNamed: (name) => `${name} 노드를 별도 탭으로`,
  ownTab: (name) => `${name} 노드가 이 탭에서 재시작했습니다. 탭을 닫으면 다운됩니다.`,
  hint: '노드를 모두 별도 탭으로 옮긴 뒤 리더의 탭을 닫아 보세요.',
  phoneHint: '이제 ‘초대’를 눌러 보세요. 친구의 휴대폰도 노드가 됩니다.',
  lost: (names, holder) => `${names} 노드는 ${holder} 님의 탭에서 실행되다가 함께 다운됐습니다.`,
  reopen: (holder) => `${holder} 탭 다시 열기`,
  unused: '지금은 쓰이지 않는 예비 노드입니다. 탭을 닫아도 됩니다.',
};
