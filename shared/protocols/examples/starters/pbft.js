import { defineProtocol } from 'quorate';

// Follow §4.2, §4.4 and §4.5.2 of the PBFT paper. This one file grows from
// stage to stage, and each comment says which stage needs that part.
export default defineProtocol({
  name: 'pbft',
  volatile: () => ({ view: 0, log: new Map(), lastExecuted: 0 }),

  onRequest(node, { id, operation }) {
    multicast(node, { type: 'Request', id, operation });
  },

  onMessage(node, from, message) {
    // Stage 1: check the signature with node.verify.
    switch (message.type) {
      case 'Request':
        // Stage 1: the primary assigns a sequence number.
        // Stage 3: a backup waits for the request to be executed.
        break;
      case 'PrePrepare':
        // Stage 1: a backup accepts it and sends Prepare.
        // Stage 2: the primary may be Byzantine.
        break;
      case 'Prepare':
      case 'Commit':
        // Stage 1: count the vote, then send Commit or execute if possible.
        break;
      case 'ViewChange':
        // Stage 3: validate and count it.
        break;
      case 'NewView':
        // Stage 3: validate it and enter the view.
        break;
    }
  },

  onTimer(node, name) {
    // Stage 3: move to the next view.
  },

  display: (node) => ({
    role: node.id === primaryOf(node, node.volatile.view) ? 'leader' : 'backup',
    epoch: node.volatile.view,
  }),
});

/** Signs a message and sends it to every replica, including this one. */
function multicast(node, body) {
  const message = node.sign(body);
  node.broadcast(message);
  node.send(node.id, message);
}

function primaryOf(node, view) {
  return `n${(view % (node.peers.length + 1)) + 1}`;
}
