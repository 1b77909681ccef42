import { readExample } from './programs.js';

/** Remembers its vote in every term, never sends a refusal, and counts its own vote through a message. */
const ledger = `
const wait = (node) => node.setTimer('election', 150 + node.random(0, 150));
export default defineProtocol({
  durable: () => ({ term: 0, votes: {} }),
  volatile: () => ({ supporters: null, leads: false }),
  onStart: wait,
  onTimer(node, name) {
    if (node.volatile.leads) {
      node.broadcast({ type: 'Heartbeat', term: node.durable.term });
      return node.setTimer('heartbeat', 40);
    }
    if (name !== 'election') return;
    const term = ++node.durable.term;
    node.durable.votes[term] = node.id;
    node.volatile.supporters = {};
    for (const to of [node.id, ...node.peers]) node.send(to, { type: 'RequestVote', term });
    wait(node);
  },
  onMessage(node, from, { type, term, voteGranted }) {
    if (term < node.durable.term) return;
    if (term > node.durable.term || type === 'Heartbeat') {
      node.durable.term = term;
      node.volatile = { supporters: null, leads: false };
      wait(node);
    }
    if (type === 'RequestVote' && (node.durable.votes[term] ??= from) === from)
      node.send(from, { type: 'RequestVoteReply', term, voteGranted: true });
    const { supporters } = node.volatile;
    if (!voteGranted || !supporters) return;
    supporters[from] = true;
    if (2 * Object.keys(supporters).length <= node.peers.length + 1) return;
    node.volatile = { supporters: null, leads: true };
    node.output({ type: 'leader', term });
    node.setTimer('heartbeat', 1);
  },
  display: (node) => ({ role: node.volatile.leads ? 'leader' : 'follower', epoch: node.durable.term }),
});`;

/** Has a class for each role, and keeps the current one in a global variable. */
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

/** Three correct solutions of the election assignment that share no code. */
export const correctElections = [readExample('election.ts'), ledger, classes] as const;

/** Grants every vote, so that two correct candidates can both win a term. */
export const doubleVoter = `export default defineProtocol({
  onMessage(node, from, { type, term }) {
    if (type === 'RequestVote') node.send(from, { type: 'RequestVoteReply', term, voteGranted: true });
  },
});`;
