import { defineProtocol } from 'quorate';

/** Sends a message to every node, including this one. */
function sendToAll(node, message) {
  node.send(node.id, message);
  node.broadcast(message);
}

export default defineProtocol({
  name: 'bracha',

  // The state of each broadcast.
  volatile: () => ({ instances: new Map() }),

  onRequest(node, { id, value }) {
    sendToAll(node, { type: 'Initial', origin: node.id, id, value });
    node.reply(id);
  },

  onMessage(node, from, message) {
    const n = node.peers.length + 1;
    const f = Math.floor((n - 1) / 3);
    // Find the state of this broadcast, and record the message in it.
    // Then check whether to send Echo, to send Ready, and to deliver.
  },
});
