import { defineProtocol } from 'quorate';

/** Sends a message to every node, including this one. */
function sendToAll(node, message) {
  node.send(node.id, message);
  node.broadcast(message);
}

/** Returns one of this node's ballots that is higher than `ballot`. */
function nextBallot(node, ballot) {
  const n = node.peers.length + 1;
  return Math.ceil(ballot / n) * n + Number(node.id.slice(1));
}

export default defineProtocol({
  name: 'paxos',

  // Decide which state must survive a crash, and which may be lost.
  durable: () => ({}),
  volatile: () => ({}),

  onRequest(node, request) {
    // Remember request.value, use a new ballot, and set a timer to try again.
    sendToAll(node, { type: 'Prepare', ballot: nextBallot(node, 0) });
    node.reply(request.id);
  },

  onMessage(node, from, message) {
    // Acceptor: handle Prepare and Accept.
    // Proposer: handle Promise, Accepted and Nack.
    // Learner: handle Decided.
  },

  onTimer(node, name) {
    // Unless this node has decided, start again with a higher ballot.
  },
});
