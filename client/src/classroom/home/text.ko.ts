import type { errorPageText, homeText, joiningText } from './text.js';

export const home: typeof homeText.value = {
  title: '직접 고장 내며 배우는 분산 합의',
  intro:
    '혼자서 또는 친구와 함께, 브라우저 탭으로 Raft, Paxos, PBFT 클러스터를 돌립니다. 탭을 닫아 노드를 다운시키거나 비잔틴 노드로 만들어 보세요.',
  hostButton: '수업 열기',
  hostAs: (name) => `방을 엽니다. 내 이름은 “${name}”이며, 방에서 바꿀 수 있습니다.`,
  defaultHostName: '선생님',
  startCluster: '클러스터 시작',
  startSimulated: '시뮬레이션 클러스터 시작',
  learnAlone: '혼자 공부하기',
  name: '이름',
  joinTitle: '방에 들어가기',
  code: '방 코드 또는 링크',
  codeHint: 'maple-otter-42',
  joinButton: '들어가기',
  watchButton: '관람만 하기',
  rejoinTitle: '다시 들어가기',
  rejoinText: '이 브라우저에 디스크와 함께 저장된 노드입니다.',
  rejoinButton: (name, room) => `${room}의 ${name}`,
  needName: '먼저 이름을 입력하세요.',
  forTeachers: '선생님용:',
  check: '네트워크 점검',
  docs: '문서',
  urls: { docs: 'docs/ko/', hosting: 'docs/ko/#수업-열기' },
  staticSite:
    '이 사이트에는 서버가 없어 클러스터를 시뮬레이션합니다. 함께 하는 수업은 선생님의 노트북에서 열리니, 수업의 QR 코드로 들어가세요.',
  about: 'Quorate 알아보기',
  notLoaded: '이 부분을 불러오지 못했습니다. 새로고침해 보세요.',
};

export const joining: typeof joiningText.value = {
  title: '들어가는 중',
  leave: '취소',
  joined: '방에 들어왔습니다.',
  slow: '평소보다 오래 걸려 계속 기다리는 중입니다… 변화가 없으면 다른 탭을 닫고 새로고침하세요.',
  lostHostKey: '내가 호스트라면 이 브라우저에 호스트 키가 없는 것입니다.',
  obstacles: {
    unreachable: {
      title: '들어가는 중',
      text: '서버가 응답하지 않아 다시 시도하는 중입니다… 네트워크 연결과 서버가 켜져 있는지 확인하세요.',
    },
    'room-locked': {
      title: '방이 잠겨 있습니다',
      text: '호스트에게 들여보내 달라고 하세요. 이 페이지를 열어 두면 자동으로 들어갑니다.',
    },
    'host-away': {
      title: '호스트를 기다리는 중',
      text: '초대한 사람의 탭이 열려 있고 화면이 켜져 있어야 입장할 수 있습니다. 이 페이지를 열어 두면 자동으로 들어갑니다.',
    },
    'other-host': {
      title: '호스트 키가 다릅니다',
      text: '서버가 연결해 준 방의 호스트가 링크의 호스트와 다릅니다. 호스트에게 링크를 다시 받으세요. 올바른 방이 나타나면 자동으로 들어갑니다.',
    },
  },
};

export const errorPage: typeof errorPageText.value = {
  title: '문제가 발생했습니다',
  closedTitles: {
    ended: '종료된 방입니다',
    removed: '호스트가 이 탭을 내보냈습니다',
    superseded: '다른 탭에서 이어서 참여 중입니다',
    'seat-moved': '자리가 다른 브라우저에 있습니다',
    'unknown-room': '방을 찾을 수 없습니다',
  },
  continueHere: '여기서 계속하기',
  addNode: '노드 하나 더 추가',
  home: '첫 화면으로',
  retry: '다시 시도',
  openNew: '새 방 열기',
  endedAt: (time) =>
    `${time}에 종료되었습니다. 이 페이지가 열려 있는 동안, 다시 들어오는 탭에 이 사실을 알립니다.`,
  typed: (code) => `입력한 코드: “${code}”. 코드는 maple-otter-42처럼 단어 두 개와 숫자입니다.`,
};
