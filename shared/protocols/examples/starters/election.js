import { defineProtocol } from 'quorate';

export default defineProtocol({
  name: 'election',
  // Survives a crash.
  durable: () => ({ currentTerm: 0 }),
  // Lost in a crash.
  volatile: () => ({ role: 'follower' }),

  onStart(node) {
    // Set the 'election' timer.
  },

  onTimer(node, name) {
    // 'election': become a candidate and request votes.
    // 'heartbeat': if this node is the leader, send heartbeats.
  },

  onMessage(node, from, message) {
    // Compare message.term with the current term first.
    // Then handle RequestVote, RequestVoteReply and Heartbeat.
  },

  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});
