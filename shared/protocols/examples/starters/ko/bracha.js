import { defineProtocol } from 'quorate';

/** 자신을 포함한 모든 노드에 메시지를 보냅니다. */
function sendToAll(node, message) {
  node.send(node.id, message);
  node.broadcast(message);
}

export default defineProtocol({
  name: 'bracha',

  // 브로드캐스트마다 상태를 따로 둡니다.
  volatile: () => ({ instances: new Map() }),

  onRequest(node, { id, value }) {
    sendToAll(node, { type: 'Initial', origin: node.id, id, value });
    node.reply(id);
  },

  onMessage(node, from, message) {
    const n = node.peers.length + 1;
    const f = Math.floor((n - 1) / 3);
    // 이 브로드캐스트의 상태를 찾아, 받은 메시지를 기록하세요.
    // 그다음 Echo를 보낼지, Ready를 보낼지, 값을 전달할지 확인하세요.
  },
});
