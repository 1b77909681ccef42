import type { commonText } from './common.text.js';

export const common: typeof commonText.value = {
  you: '이 탭',
  replacedNode: (name) => `옛 ${name}`,
  watcher: '프로젝터',
  host: '호스트',
  close: '닫기',
  dismiss: '확인',
  all: '전체',
  remove: '해제',
  onlyHost: (host) => `호스트인 ${host}만 할 수 있습니다.`,
  theHost: '호스트',
  notRunning: '실행 중인 프로토콜이 없습니다.',
  notWatching: '관람 화면에서는 명령을 보낼 수 없습니다.',
  isPast: '과거 시점을 보고 있습니다. 먼저 현재로 돌아가세요.',
  crashed: '이 탭의 노드가 다운되었습니다.',
  ms: (ms) => (ms >= 1000 ? `${(ms / 1000).toFixed(1)}초` : `${Math.round(ms)}ms`),
  copied: '복사했습니다',
  notCopied: '브라우저가 복사를 차단했습니다. 위의 내용을 선택해서 직접 복사하세요.',
  defaultPresets: {
    topic: '점심은 무엇으로 할까요?',
    values: ['피자', '녹차', '국밥'],
    allowFreeText: false,
  },
  working: '잠시만요…',
};
