import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'election',
  // 노드가 다운되어도 남는 상태입니다.
  durable: () => ({ currentTerm: 0 }),
  // 노드가 다운되면 사라지는 상태입니다.
  volatile: () => ({ role: 'follower' }),

  onStart(node) {
    // 'election' 타이머를 설정하세요.
  },

  onTimer(node, name) {
    // 'election': 후보가 되어 다른 노드에 투표를 요청하세요.
    // 'heartbeat': 이 노드가 리더라면 하트비트를 보내세요.
  },

  onMessage(node, from, message) {
    // 먼저 message.term을 현재 임기(term)와 비교하세요.
    // 그다음 RequestVote, RequestVoteReply, Heartbeat를 처리하세요.
  },

  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});
