import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'reliable-broadcast',

  // This state survives a crash. Use arrays and plain objects.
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
    // Data: acknowledge it. If it is new, deliver it and relay it.
    // Ack: stop retransmitting that broadcast to that peer.
  },

  onTimer(node, name) {
    // Retransmit every Data that has not been acknowledged, and set the
    // timer again.
  },
});
