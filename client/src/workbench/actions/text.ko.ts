import type { shortcutText } from './text.js';

export const shortcuts: typeof shortcutText.value = {
  title: '단축키',
  togglePause: '일시정지, 재개',
  adjacentNode: '이전, 다음 노드',
  stepBack: '이전 이벤트로',
  goToNow: '현재로',
  toggleProjector: '프로젝터 화면 켜기, 끄기',
  roomCode: '방 코드와 QR 코드',
  switchTheme: '어둡게, 밝게',
  close: '닫기',
  thisList: '이 목록',
};
