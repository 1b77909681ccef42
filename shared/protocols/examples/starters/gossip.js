import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'gossip',

  // The items that this node has delivered, by id.
  volatile: () => ({ known: new Map() }),

  onStart(node) {
    node.setTimer('pull', 500);
  },

  onRequest(node, { id, value }) {
    node.volatile.known.set(id, { id, value });
    node.output({ type: 'deliver', id, value });
    // This costs 24 messages per broadcast, which is over the budget.
    node.broadcast({ type: 'Gossip', items: [{ id, value }] });
    node.reply(id);
  },

  onMessage(node, from, message) {
    // Gossip: deliver the items that are new.
    // Digest: send back the items that it does not list.
  },

  onTimer(node, name) {
    // Send a Digest to a random peer, and set the timer again.
  },
});
