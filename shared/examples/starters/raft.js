import { defineProtocol } from 'quorate';

// Follow Figure 2 of the Raft paper. Your leader election is a good
// starting point.
export default defineProtocol({
  name: 'raft',
  durable: () => ({ currentTerm: 0, votedFor: null, log: [] }),
  volatile: () => ({
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    store: new Map(),
  }),

  onStart(node) {
    // Set the 'election' timer.
  },

  onTimer(node, name) {
    // 'election': become a candidate and request votes.
    // 'heartbeat': if this node is the leader, send AppendEntries to every
    // peer.
  },

  onMessage(node, from, message) {
    // Handle RequestVote, AppendEntries and their replies.
    // Then apply any newly committed entries.
  },

  onRequest(node, request) {
    // The leader appends { term, command: request } to its log instead.
    node.reply(request.id, { ok: false });
  },

  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});
