import type { figureExportText } from './text.js';

export const figureExport: typeof figureExportText.value = {
  title: '그림 내보내기',
  simulated: '이 장면을 시뮬레이션으로 그린 그림이며, 학생 이름은 나오지 않습니다.',
  drawing: '그림을 그리는 중…',
  failed: '그림을 그리지 못했습니다. 이 페이지를 새 탭에서 열고 다시 해 보세요.',
  invalid: '손상되었거나 다른 버전의 Quorate에서 만든 링크입니다. 그림을 다시 내보내세요.',
  save: 'PNG로 저장',
  copy: '삽입 코드 복사',
  code: '삽입 코드',
  loadsFrom: (host) => `삽입한 그림은 ${host}에서 불러오므로, 보는 사람도 이 주소에 접속할 수 있어야 합니다.`,
  needsSite: '그림을 삽입하려면 오프라인 파일이 아닌 Quorate 사이트에서 내보내세요.',
  hasCode: '링크에는 코드가 담기지 않으므로, 직접 작성한 코드의 실행은 삽입할 수 없습니다.',
};
