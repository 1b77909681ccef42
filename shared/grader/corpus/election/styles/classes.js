// An election solution with a class for each role. It keeps the current role in a global variable.
let role;
class Follower {
  name = 'follower';
  constructor(node) { node.setTimer('election', node.random(200, 300)); }
  election(node) { role = new Candidate(node); }
  Heartbeat(node) { role = new Follower(node); }
  RequestVote(node, from, { term }) {
    node.durable.vote ||= from;
    node.send(from, { type: 'RequestVoteReply', term, voteGranted: node.durable.vote === from, comment: 'hello' });
  }
}
class Candidate extends Follower {
  name = 'candidate';
  constructor(node) {
    super(node);
    this.undecided = node.peers;
    node.durable = { term: node.durable.term + 1, vote: node.id };
    node.broadcast({ type: 'RequestVote', term: node.durable.term });
  }
  RequestVoteReply(node, from, { term, voteGranted }) {
    if (voteGranted) this.undecided = this.undecided.filter((peer) => peer !== from);
    if (this.undecided.length > node.peers.length / 2) return;
    node.output({ type: 'leader', term });
    role = new Leader();
    role.heartbeat(node);
  }
}
class Leader {
  name = 'leader';
  heartbeat(node) {
    node.broadcast({ type: 'Heartbeat', term: node.durable.term });
    node.setTimer('heartbeat', 60);
  }
}
export default defineProtocol({
  durable: () => ({ term: 0, vote: '' }),
  onStart(node) { role = new Follower(node); },
  onTimer: (node, name) => role[name]?.(node),
  onMessage(node, from, message) {
    if (message.term > node.durable.term) {
      node.durable = { term: message.term, vote: '' };
      role = new Follower(node);
    }
    if (message.term === node.durable.term) role[message.type]?.(node, from, message);
  },
  display: (node) => ({ role: role.name, epoch: node.durable.term }),
});
