import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'ping',

  onRequest(node, request) {
    node.send(request.to, { type: 'Ping', id: request.id });
  },

  onMessage(node, from, message) {
    // Ping을 받으면 Pong으로 답하세요.
    // Pong이 도착하면 클라이언트에 응답하세요.
  },
});
