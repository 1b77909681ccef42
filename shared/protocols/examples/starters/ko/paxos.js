import { defineProtocol } from 'quorate';

/** 자신을 포함한 모든 노드에 메시지를 보냅니다. */
function sendToAll(node, message) {
  node.send(node.id, message);
  node.broadcast(message);
}

/** 이 노드가 쓸 수 있는 제안 번호 중 `ballot`보다 큰 것을 반환합니다. */
function nextBallot(node, ballot) {
  const n = node.peers.length + 1;
  return Math.ceil(ballot / n) * n + Number(node.id.slice(1));
}

export default defineProtocol({
  name: 'paxos',

  // 다운되어도 남아야 하는 상태와 잃어도 되는 상태를 나누어 두세요.
  durable: () => ({}),
  volatile: () => ({}),

  onRequest(node, request) {
    // request.value를 기억하고, 새 제안 번호를 쓰고, 재시도 타이머를 거세요.
    sendToAll(node, { type: 'Prepare', ballot: nextBallot(node, 0) });
    node.reply(request.id);
  },

  onMessage(node, from, message) {
    // 수락자(acceptor): Prepare와 Accept를 처리하세요.
    // 제안자(proposer): Promise, Accepted, Nack을 처리하세요.
    // 학습자(learner): Decided를 처리하세요.
  },

  onTimer(node, name) {
    // 아직 결정하지 못했다면 더 큰 제안 번호로 다시 시작하세요.
  },
});
