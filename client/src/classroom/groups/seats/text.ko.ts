import type { seatsText } from './text.js';

export const seats: typeof seatsText.value = {
  question: '이 방에 들어온 적이 있나요?',
  intro: '이 브라우저에는 아직 자리가 없습니다. 아래에 내 자리가 있으면 되찾으세요.',
  claim: (name) => `${name}입니다`,
  isNew: '처음 왔습니다',
  stillOpen: (name) =>
    `${name}의 탭이 아직 연결되어 있습니다. 여기서 계속하려면 그 탭을 닫고 잠시 기다리세요.`,
  askTablemate: '같은 그룹 사람이나 호스트에게 이 코드를 보여 주고 확인을 받으세요.',
  askHost: '방이 잠겨 있습니다. 호스트에게 이 코드를 보여 주고 확인을 받으세요.',
  request: (name, code) =>
    `${name} 님이 다른 브라우저로 돌아왔나요? 그 화면에 ${code} 코드가 보일 때만 확인하세요.`,
  namesake: (newcomer, absent) =>
    `${newcomer} 님이 탭을 닫은 ${absent} 님과 같은 학생인가요? 확인하면 새 탭이 이전 탭을 대신합니다.`,
  confirm: '확인',
  decline: '거절',
  emptyDisk:
    '자리는 되찾았지만 디스크는 없습니다. 투표 기록을 잃은 노드는 로그를 비우고 새로 시작해야 투표할 수 있습니다.',
  full: '클러스터가 가득 찼습니다',
  fullDetail: (max) =>
    `최대 ${max}명까지 들어갈 수 있습니다. 이 페이지를 열어 두면 자리가 나는 대로 들어갑니다.`,
  waiting: '확인을 기다리는 중',
};
