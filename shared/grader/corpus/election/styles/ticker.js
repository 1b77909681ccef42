// One timer polls a deadline, for both elections and heartbeats.
let role = 'follower';
let deadline = 0;
let voters = [];

function wait() {
  deadline = Date.now() + 150 + Math.random() * 150;
}

function beat(node) {
  node.broadcast({ type: 'Heartbeat', term: node.durable.term });
  deadline = Date.now() + 50;
}

export default {
  durable: () => ({ term: 0, votes: {} }),
  onStart(node) {
    wait();
    node.setTimer('election', 10);
  },
  onTimer(node) {
    node.setTimer('election', 10);
    if (Date.now() < deadline) return;
    if (role === 'leader') return beat(node);
    const term = ++node.durable.term;
    node.durable.votes = { [term]: node.id };
    role = 'candidate';
    voters = [node.id];
    wait();
    node.broadcast({ type: 'RequestVote', term });
  },
  onMessage(node, from, { type, term, voteGranted }) {
    const disk = node.durable;
    if (term > disk.term) {
      if (role === 'leader') wait();
      disk.term = term;
      role = 'follower';
    }
    if (type === 'RequestVote') {
      const grants = term === disk.term && (disk.votes[term] ??= from) === from;
      if (grants) wait();
      return node.send(from, { type: 'RequestVoteReply', term: disk.term, voteGranted: grants });
    }
    if (term < disk.term) return;
    if (type === 'Heartbeat') {
      role = 'follower';
      return wait();
    }
    if (role !== 'candidate' || !voteGranted || voters.includes(from)) return;
    if (voters.push(from) * 2 <= node.peers.length + 1) return;
    role = 'leader';
    beat(node);
    node.output({ type: 'leader', term });
  },
};
