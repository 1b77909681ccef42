// Raft's leader election, without a log (Ongaro and Ousterhout, 2014, §5.2).
import { defineProtocol, type Node } from 'quorate';

type Message =
  | { type: 'RequestVote'; term: number }
  | { type: 'RequestVoteReply'; term: number; voteGranted: boolean }
  | { type: 'Heartbeat'; term: number };
type Durable = { currentTerm: number; votedFor: string | null };
type Volatile = { role: 'follower' | 'candidate' | 'leader'; votes: Set<string> };
type Server = Node<Durable, Volatile, Message>;

export default defineProtocol({
  name: 'election',
  durable: (): Durable => ({ currentTerm: 0, votedFor: null }),
  volatile: (): Volatile => ({ role: 'follower', votes: new Set() }),

  onStart(node: Server) {
    resetElectionTimer(node);
  },

  onTimer(node, name) {
    if (name === 'election') startElection(node);
    else sendHeartbeats(node);
  },

  onMessage(node, from, message) {
    if (message.term > node.durable.currentTerm) {
      node.durable = { currentTerm: message.term, votedFor: null };
      becomeFollower(node);
    }
    const isCurrent = message.term === node.durable.currentTerm;
    switch (message.type) {
      case 'RequestVote':
        return vote(node, from, isCurrent);
      case 'RequestVoteReply':
        if (isCurrent && message.voteGranted) countVote(node, from);
        return;
      case 'Heartbeat':
        if (isCurrent) becomeFollower(node);
    }
  },

  display: (node) => ({ role: node.volatile.role, epoch: node.durable.currentTerm }),
});

function resetElectionTimer(node: Server) {
  // Random timeouts make it unlikely that two candidates split the vote again.
  node.setTimer('election', node.random(150, 300));
}

function becomeFollower(node: Server) {
  node.volatile.role = 'follower';
  node.clearTimer('heartbeat');
  resetElectionTimer(node);
}

function startElection(node: Server) {
  node.durable = { currentTerm: node.durable.currentTerm + 1, votedFor: node.id };
  node.volatile = { role: 'candidate', votes: new Set() };
  resetElectionTimer(node);
  node.broadcast({ type: 'RequestVote', term: node.durable.currentTerm });
  countVote(node, node.id);
}

function vote(node: Server, candidate: string, isCurrent: boolean) {
  const { currentTerm, votedFor } = node.durable;
  const voteGranted = isCurrent && (votedFor === null || votedFor === candidate);
  if (voteGranted) {
    node.durable.votedFor = candidate;
    resetElectionTimer(node);
  }
  node.send(candidate, { type: 'RequestVoteReply', term: currentTerm, voteGranted });
}

function countVote(node: Server, voter: string) {
  const { role, votes } = node.volatile;
  if (role !== 'candidate') return;
  votes.add(voter);
  if (votes.size <= (node.peers.length + 1) / 2) return;
  node.volatile.role = 'leader';
  node.output({ type: 'leader', term: node.durable.currentTerm });
  node.clearTimer('election');
  sendHeartbeats(node);
}

function sendHeartbeats(node: Server) {
  node.broadcast({ type: 'Heartbeat', term: node.durable.currentTerm });
  node.setTimer('heartbeat', 50);
}
