import type * as english from './text.js';

export const units: typeof english.unitsText.value = {
  introduction: { title: '들어가며', summary: '데이터 사본에 프로토콜이 필요한 이유.' },
  broadcast: { title: '브로드캐스트', summary: '송신자가 전송 도중에 다운되면 누가 메시지를 받을까요?' },
  raft: { title: 'Raft', summary: '래프트의 리더 선출, 네트워크 파티션, 서로 다른 로그.' },
  paxos: { title: 'Paxos', summary: '팍소스에서는 누가 제안하든 값은 하나만 선택됩니다.' },
  multiPaxos: { title: 'Multi-Paxos', summary: '안정된 리더, 리스, 시계 드리프트.' },
  zab: { title: 'ZAB', summary: '주키퍼(ZooKeeper)가 장애를 복구하고 순서를 지키는 방법.' },
  pbft: { title: 'PBFT', summary: '비잔틴 노드, 그리고 3f + 1개가 필요한 이유.' },
};
