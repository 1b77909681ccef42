// An election solution that derives a node's role from the votes it has received, instead of storing it.
const countVotes = (node) => Object.keys(node.volatile.votes).length;
const isLeader = (node) => 2 * countVotes(node) > node.peers.length + 1;
const resetTimeout = (node) => node.setTimer('election', node.random(150, 300));
function stepDown(node) {
  if (isLeader(node)) resetTimeout(node);
  node.clearTimer('heartbeat');
  node.volatile.votes = {};
}
function sendHeartbeats(node) {
  node.broadcast({ type: 'Heartbeat', term: node.durable.term });
  node.setTimer('heartbeat', 50);
}
function addVote(node, voter) {
  if (isLeader(node)) return;
  node.volatile.votes[voter] = true;
  if (!isLeader(node)) return;
  node.clearTimer('election');
  node.output({ type: 'leader', term: node.durable.term });
  sendHeartbeats(node);
}
export default defineProtocol({
  name: 'derived-role',
  durable: () => ({ term: 0 }),
  volatile: () => ({ votes: {} }),
  onStart: resetTimeout,
  onTimer(node) {
    if (isLeader(node)) return sendHeartbeats(node);
    node.durable = { term: node.durable.term + 1, choice: node.id };
    node.volatile.votes = {};
    resetTimeout(node);
    node.broadcast({ type: 'RequestVote', term: node.durable.term });
    addVote(node, node.id);
  },
  onMessage(node, from, { type, term, voteGranted }) {
    if (term > node.durable.term) {
      node.durable = { term };
      stepDown(node);
    }
    const isCurrent = term === node.durable.term;
    if (type === 'RequestVote') {
      if (isCurrent) node.durable.choice ??= from;
      const grants = isCurrent && node.durable.choice === from;
      if (grants) resetTimeout(node);
      node.send(from, { type: 'RequestVoteReply', term: node.durable.term, voteGranted: grants });
    } else if (isCurrent && type === 'Heartbeat') {
      stepDown(node);
      resetTimeout(node);
    } else if (isCurrent && voteGranted && countVotes(node) > 0) {
      addVote(node, from);
    }
  },
  display: (node) => ({
    role: isLeader(node) ? 'leader' : countVotes(node) > 0 ? 'candidate' : 'follower',
    epoch: node.durable.term,
  }),
});
