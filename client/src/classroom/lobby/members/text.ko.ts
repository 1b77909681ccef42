import type { membersText } from './text.js';

export const members: typeof membersText.value = {
  title: '참가자 관리',
  open: '코드만 알면 누구나 들어올 수 있습니다.',
  locked: '방이 잠겨 있어 아래 참가자만 들어올 수 있습니다.',
  lock: '방 잠그기',
  unlock: '잠금 풀기',
  select: '선택',
  recent: (minutes) => `최근 ${minutes}분 내 입장`,
  spares: (count) => `+ 예비 노드 ${count}개`,
  confirmedBy: (name) => `(새 브라우저, ${name} 님이 확인)`,
  states: { here: '접속 중', away: '접속 끊김', left: '나감', unseen: '연결된 적 없음' },
  nobody: '해당하는 참가자가 없습니다.',
  unseen: (count) => `연결된 적 없는 참가자가 ${count}명 더 있습니다.`,
  remove: (count) => (count === 0 ? '내보내기' : `선택한 ${count}명 내보내기`),
  selectFirst: '먼저 참가자를 선택하세요.',
  lockFirst: '방을 잠그지 않으면 다른 이름으로 다시 들어올 수 있습니다.',
  removed: (count) => `내보낸 참가자 (${count})`,
  waiting: (count) => `${count}명 입장 대기 중`,
  admit: (name) => `${name} 들여보내기`,
  readmit: (name) => `${name} 다시 들여보내기`,
};
