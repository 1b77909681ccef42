import type { programsText } from './text.js';

export const programs: typeof programsText.value = {
  offerTitle: '내 코드 제출',
  offerAbout:
    '호스트가 코드를 읽어 보고 모든 투표 노드에서 실행할 수 있습니다. 실행하면 방의 모든 참가자에게 코드가 전달됩니다.',
  noDrafts: '이 브라우저에 저장된 코드가 없습니다. 먼저 편집기에서 작성하세요.',
  offer: (assignment) => `${assignment} 제출`,
  offered: (assignment) => `${assignment} 코드를 호스트에게 보냈습니다.`,
  openEditor: '편집기 열기',
  edit: '코드 편집',
  assignment: '과제',
  runsOwn: '투표 노드마다 각자 작성한 코드를 실행합니다.',
  runsOffer: (name) => `모든 투표 노드가 ${name}의 코드를 실행합니다.`,
  noOffers: '한 구현을 모든 노드에서 실행하려면 작성자가 메뉴에서 ‘내 코드 제출’을 선택해야 합니다.',
  useOwn: '각자의 코드 사용',
  read: (name) => `${name}의 코드 읽기`,
  codeOf: (name) => `${name}의 코드`,
  accept: '이 코드 사용',
  target: '요청을 받을 노드',
  requestTo: (name, id) => `${name}(${id})에 요청`,
  request: 'JSON 형식의 요청',
  sent: '보냈습니다.',
  reply: (value) => `응답: ${value}`,
  replied: '노드가 응답했습니다. 내용은 이벤트 패널에 있습니다.',
  noReply: '노드가 응답하지 않았습니다.',
  crashed: '노드가 다운되었습니다.',
  badRequest: '예시와 같은 필드를 가진 JSON으로 작성하세요.',
};
