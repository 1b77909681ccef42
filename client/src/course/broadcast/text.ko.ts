import type { broadcastFigureText } from './text.js';

export const broadcastFigure: typeof broadcastFigureText.value = {
  sender: '송신자',
  senderCrashed: '송신자 다운',
  delivered: '전달됨',
  missed: '전달 안 됨',
  noRelay: '중계하지 않음',
  resent: '재전송',
  relay: (value) => `${value} 중계`,
  duplicate: '중복',
  suspects: (name) => `${name} 의심`,
  order: '순서',
  others: (count, total) => `그 밖의 탭: ${total}개 중 ${count}개에 전달됨`,
};
