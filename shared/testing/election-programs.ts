import { readExample } from './programs.js';

/** An election solution that derives a node's role from the votes it has received, instead of storing it. */
const derivedRole = `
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
});`;

/** An election solution with a class for each role. It keeps the current role in a global variable. */
const classes = `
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
});`;

/** Three correct solutions of the election assignment that were written independently. */
export const correctElectionPrograms = [readExample('election.ts'), derivedRole, classes] as const;

/** A faulty election program that grants every vote, so that two correct candidates can win the same term. */
export const doubleVoter = `export default defineProtocol({
  onMessage(node, from, { type, term }) {
    if (type === 'RequestVote') node.send(from, { type: 'RequestVoteReply', term, voteGranted: true });
  },
});`;
