import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'gossip',

  // 이 노드가 전달한 항목입니다. 키는 항목의 id입니다.
  volatile: () => ({ known: new Map() }),

  onStart(node) {
    node.setTimer('pull', 500);
  },

  onRequest(node, { id, value }) {
    node.volatile.known.set(id, { id, value });
    node.output({ type: 'deliver', id, value });
    // 이러면 브로드캐스트마다 메시지가 24개 들어 예산을 넘습니다.
    node.broadcast({ type: 'Gossip', items: [{ id, value }] });
    node.reply(id);
  },

  onMessage(node, from, message) {
    // Gossip: 처음 보는 항목을 전달하세요.
    // Digest: 상대의 목록에 없는 항목을 보내 주세요.
  },

  onTimer(node, name) {
    // 무작위로 고른 노드에 Digest를 보내고, 타이머를 다시 설정하세요.
  },
});
