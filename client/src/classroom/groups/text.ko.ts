import type { groupsText } from './text.js';

export const groups: typeof groupsText.value = {
  kinds: { lab: '그룹 실습', lesson: '레슨', protocol: '자유 실험' },
  round: (number) => `${number}라운드`,
  step: (number) => `장면 ${number}`,
  allGroups: '전체 그룹',
  pauseAll: '모두 일시정지',
  resumeAll: '모두 재개',
  lookUp: '앞을 봐 주세요.',
  compare: '결과 비교',
  more: '더 보기',
  moveStudents: '학생 옮기기…',
  moveAll: '진도 맞추기',
  moveAllIntro: '모든 그룹이 하던 것을 멈추고, 여기서 고른 곳부터 진행합니다.',
  end: '활동 끝내기',
  endWarning: '모두 로비로 돌아가며, 진행 상황과 결과는 지워집니다.',
  chooseNext: '다음 활동 고르기',
  restart: '새로 시작',
  restartTitle: '디스크를 비우고 장애를 없앤 뒤, 이 그룹만 새로 시작합니다',
  notRunning: '클러스터가 실행 중이 아닙니다',
  latecomers: '참여 주소',
};
