import type { roomSettingsText } from './text.js';

export const roomSettings: typeof roomSettingsText.value = {
  title: '설정',
  nextRun: '다음 실행',
  network: '네트워크',
  room: '방',
  studentsMay: '학생 권한',
  students: {
    nothing: '노드 조작 불가',
    'own-node': '자기 노드만 다운·고립(PBFT는 비잔틴 전환도)',
    everything: '모두 가능',
  },
  editPresets: '기본 단어…',
  presetTopic: '주제',
  presetList: '단어(쉼표로 구분)',
  allowTyping: '직접 입력 허용',
  end: '방 종료…',
  endWarning:
    '모든 참가자의 방이 닫히며 되돌릴 수 없습니다. 저장하지 않은 실행 기록은 사라집니다. 설문 결과는 종료 후에도 첫 화면에서 저장할 수 있습니다.',
  endYes: '종료',
  endNo: '취소',
};
