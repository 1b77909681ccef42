import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'ping',

  onRequest(node, request) {
    node.send(request.to, { type: 'Ping', id: request.id });
  },

  onMessage(node, from, message) {
    // Answer a Ping with a Pong.
    // When a Pong arrives, reply to the client.
  },
});
