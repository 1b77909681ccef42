import type { shortcutText } from './text.js';

export const shortcuts: typeof shortcutText.value = {
  title: '단축키',
  togglePause: '일시정지, 재개',
  toggleProjector: '프로젝터 화면 켜기, 끄기',
  roomCode: '방 코드와 QR 코드',
  switchTheme: '어둡게, 밝게',
  close: '닫기',
  thisList: '이 목록',
};
