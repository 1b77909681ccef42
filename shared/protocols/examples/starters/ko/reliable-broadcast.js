import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'reliable-broadcast',

  // 노드가 다운되어도 남는 상태입니다. 배열과 일반 객체만 쓰세요.
  durable: () => ({ delivered: [] }),

  onStart(node) {
    node.setTimer('retransmit', 100);
  },

  onRequest(node, { id, value }) {
    node.output({ type: 'deliver', id, value });
    node.broadcast({ type: 'Data', id, value });
    node.reply(id);
  },

  onMessage(node, from, message) {
    // Data: Ack로 답하세요. 처음 보는 것이면 전달하고 중계하세요.
    // Ack: 그 노드에는 이 브로드캐스트를 더 재전송하지 마세요.
  },

  onTimer(node, name) {
    // 아직 Ack를 받지 못한 Data를 모두 재전송하고,
    // 타이머를 다시 설정하세요.
  },
});
