import type { protocolNamesEn } from './protocol-names.en.js';

/** Korean name and one-line description of each protocol, as shown in the lobby. */
export const protocolNamesKo: typeof protocolNamesEn = {
  paxos: { name: 'Paxos', text: '두 단계를 거쳐 값 하나에 합의합니다' },
  'multi-paxos': {
    name: 'Multi-Paxos',
    text: '슬롯마다 Paxos로 값을 선택해 로그를 복제합니다',
  },
  raft: { name: 'Raft', text: '리더를 선출해 로그를 복제합니다' },
  zab: { name: 'ZAB', text: 'ZooKeeper의 원자적 브로드캐스트. 로그가 가장 최신인 노드가 리더가 됩니다' },
  pbft: { name: 'PBFT', text: '노드 3f + 1개 중 f개가 비잔틴(Byzantine)이어도 로그를 복제합니다' },
  'best-effort': { name: '최선 노력 브로드캐스트', text: '송신자가 다운되지 않으면 모든 노드에 전달됩니다' },
  reliable: { name: '신뢰성 브로드캐스트', text: '모든 정상 노드에 전달되거나 어디에도 전달되지 않습니다' },
  gossip: { name: '가십', text: '스스로 복구되는 스패닝 트리로 퍼뜨립니다(Plumtree)' },
};
