import { defineProtocol } from 'quorate';

// Follow Figure 2 of the Raft paper. This one file grows from stage to
// stage, and each comment says which stage needs that part.
export default defineProtocol({
  name: 'raft',
  // Log indexes start at 1, so the entry at index i is log[i - 1].
  durable: () => ({ currentTerm: 0, votedFor: null, log: [] }),
  volatile: () => ({
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    store: new Map(),
  }),

  onStart(node) {
    // Stage 1: set the 'election' timer.
  },

  onTimer(node, name) {
    // Stage 1: on 'election', become a candidate and request votes. On
    // 'heartbeat', a leader sends AppendEntries to every peer.
    // Stage 2: include the entries that each peer lacks.
  },

  onMessage(node, from, message) {
    // Stage 1: compare the message's term with this node's.
    switch (message.type) {
      case 'RequestVote':
        // Stage 1: decide whether to vote, and reply.
        // Stage 3: add the election restriction (§5.4.1).
        break;
      case 'RequestVoteReply':
        // Stage 1: count the vote.
        break;
      case 'AppendEntries':
        // Stage 1: follow the leader, and reply.
        // Stage 2: check the log, store the entries and update commitIndex.
        // Stage 3: handle conflicting entries and delayed requests (§5.3).
        break;
      case 'AppendEntriesReply':
        // Stage 2: record the follower's progress, and commit.
        // Stage 3: handle rejections and entries of earlier terms (§5.4.2).
        break;
    }
    // Stage 2: apply newly committed entries, and reply to their clients.
  },

  onRequest(node, request) {
    // Stage 2: a leader appends { term, command: request } to its log instead.
    node.reply(request.id, { ok: false });
  },

  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});
