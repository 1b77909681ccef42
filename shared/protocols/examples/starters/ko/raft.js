import { defineProtocol } from 'quorate';

// Raft 논문의 Figure 2를 따라 구현하세요. 단계가 바뀌어도 이 파일에
// 이어서 작성합니다. 각 부분이 몇 단계에 필요한지는 주석에 적혀 있습니다.
export default defineProtocol({
  name: 'raft',
  // 로그 인덱스는 1부터 시작하므로 인덱스 i의 엔트리는 log[i - 1]입니다.
  durable: () => ({ currentTerm: 0, votedFor: null, log: [] }),
  volatile: () => ({
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    store: new Map(),
  }),

  onStart(node) {
    // 1단계: 'election' 타이머를 설정하세요.
  },

  onTimer(node, name) {
    // 1단계: 'election'이면 후보가 되어 투표를 요청하세요.
    // 'heartbeat'이면 리더가 다른 모든 노드에 AppendEntries를 보냅니다.
    // 2단계: 각 노드에 아직 없는 엔트리를 함께 보내세요.
  },

  onMessage(node, from, message) {
    // 1단계: 메시지의 임기(term)를 이 노드의 임기와 비교하세요.
    switch (message.type) {
      case 'RequestVote':
        // 1단계: 표를 줄지 정하고 응답하세요.
        // 3단계: 로그가 뒤처진 후보에게는 표를 주지 마세요(§5.4.1).
        break;
      case 'RequestVoteReply':
        // 1단계: 받은 표를 세세요.
        break;
      case 'AppendEntries':
        // 1단계: 보낸 노드를 리더로 따르고 응답하세요.
        // 2단계: 로그를 검사하고, 엔트리를 저장하고, commitIndex를 갱신하세요.
        // 3단계: 충돌하는 엔트리와 늦게 도착한 요청을 처리하세요(§5.3).
        break;
      case 'AppendEntriesReply':
        // 2단계: 팔로워가 어디까지 저장했는지 기록하고 커밋하세요.
        // 3단계: 거절 응답과 이전 임기의 엔트리를 처리하세요(§5.4.2).
        break;
    }
    // 2단계: 새로 커밋된 엔트리를 적용하고, 요청한 클라이언트에 응답하세요.
  },

  onRequest(node, request) {
    // 2단계: 리더는 거절하지 말고 { term, command: request }를 로그에 넣으세요.
    node.reply(request.id, { ok: false });
  },

  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});
