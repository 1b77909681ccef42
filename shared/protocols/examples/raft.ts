// Raft, replicating a key-value store.
//
// Read this file beside Figure 2 of "In Search of an Understandable
// Consensus Algorithm" (Ongaro and Ousterhout, 2014). It has the figure's
// four parts and uses its names. Sections (§) refer to that paper.
//
// The paper uses RPCs, whereas this file uses one-way messages. So `from`
// replaces candidateId and leaderId, and the reply to AppendEntries says
// which entries it acknowledges.
import { defineProtocol, type Node, type Request } from 'quorate';

// ---- State ----

type Command = Request<
  { type: 'put'; key: string; value: unknown } | { type: 'get'; key: string }
>;

/**
 * A null command is a no-op (§8). This implementation appends none, but
 * another leader may.
 */
type Entry = { term: number; command: Command | null };

/**
 * Persistent state. It reaches the disk before any message that depends on
 * it is sent.
 */
type Durable = {
  currentTerm: number;
  /** The candidate that this server voted for in currentTerm. */
  votedFor: string | null;
  /** Log indexes start at 1, so the entry at index i is log[i - 1]. */
  log: Entry[];
};

type Volatile = {
  role: 'follower' | 'candidate' | 'leader';
  /** Entries up to this index are known to be committed. */
  commitIndex: number;
  /** Entries up to this index have been applied to the store. */
  lastApplied: number;
  /**
   * The state machine. A restarted server rebuilds it by applying its log
   * again.
   */
  store: Map<string, unknown>;
  /** On a candidate: the servers that have voted for it. */
  votes: Set<string>;
  /**
   * On a leader: the first entry to send to each follower. It starts as a
   * guess.
   */
  nextIndex: Record<string, number>;
  /** On a leader: the last entry that each follower has acknowledged. */
  matchIndex: Record<string, number>;
};

type Message =
  | AppendEntries
  | AppendEntriesReply
  | RequestVote
  | RequestVoteReply;
type Server = Node<Durable, Volatile, Message>;

export default defineProtocol({
  name: 'raft',
  durable: (): Durable => ({ currentTerm: 0, votedFor: null, log: [] }),
  volatile: (): Volatile => ({
    role: 'follower',
    commitIndex: 0,
    lastApplied: 0,
    store: new Map(),
    votes: new Set(),
    nextIndex: {},
    matchIndex: {},
  }),
  onStart: resetElectionTimer,
  onTimer: (node, name) =>
    name === 'election' ? startElection(node) : sendHeartbeats(node),
  onMessage,
  onRequest,
  display: (node) => ({
    role: node.volatile.role,
    epoch: node.durable.currentTerm,
  }),
});

/** Returns the term of the entry at `index`, or 0 if there is no such entry. */
function termAt(node: Server, index: number): number {
  return node.durable.log[index - 1]?.term ?? 0;
}

function isMajority(node: Server, count: number): boolean {
  return count > (node.peers.length + 1) / 2;
}

// ---- AppendEntries RPC ----

type AppendEntries = {
  type: 'AppendEntries';
  term: number;
  /** The index and term of the entry just before `entries`. */
  prevLogIndex: number;
  prevLogTerm: number;
  /** Empty in a heartbeat. */
  entries: Entry[];
  leaderCommit: number;
};

type AppendEntriesReply = {
  type: 'AppendEntriesReply';
  term: number;
  success: boolean;
  /** On success, the index of the request's last entry. Otherwise 0. */
  matchIndex: number;
};

function onAppendEntries(node: Server, leader: string, request: AppendEntries) {
  const term = node.durable.currentTerm;
  if (request.term === term) {
    // This term has a leader, so a candidate gives up and a follower keeps
    // waiting (§5.2).
    becomeFollower(node);
    resetElectionTimer(node);
  }
  const success = appendEntries(node, request);
  const matchIndex = success
    ? request.prevLogIndex + request.entries.length
    : 0;
  node.send(leader, { type: 'AppendEntriesReply', term, success, matchIndex });
}

/**
 * The receiver's five rules. Updates the log and commitIndex, and returns
 * whether it accepted the request.
 */
function appendEntries(node: Server, request: AppendEntries): boolean {
  const { currentTerm, log } = node.durable;

  // 1. Reject a leader of an earlier term (§5.1).
  if (request.term < currentTerm) return false;

  // 2. The consistency check: both logs must have the same entry just
  // before the new ones (§5.3).
  if (termAt(node, request.prevLogIndex) !== request.prevLogTerm) return false;

  let index = request.prevLogIndex;
  for (const entry of request.entries) {
    index += 1;
    // 3. Truncate only at a conflict. A delayed request must not remove
    // entries that arrived after it (§5.3).
    if (index <= log.length && termAt(node, index) !== entry.term)
      log.length = index - 1;
    // 4. Append the entries that are missing.
    if (index > log.length) log.push(entry);
  }

  // 5. Follow the leader's commit index, but only as far as this request
  // shows that the logs match.
  const committed = Math.min(request.leaderCommit, index);
  node.volatile.commitIndex = Math.max(node.volatile.commitIndex, committed);
  return true;
}

// ---- RequestVote RPC ----

type RequestVote = {
  type: 'RequestVote';
  term: number;
  lastLogIndex: number;
  lastLogTerm: number;
};
type RequestVoteReply = {
  type: 'RequestVoteReply';
  term: number;
  voteGranted: boolean;
};

function onRequestVote(node: Server, candidate: string, request: RequestVote) {
  const voteGranted = grantVote(node, candidate, request);
  if (voteGranted) resetElectionTimer(node);
  node.send(candidate, {
    type: 'RequestVoteReply',
    term: node.durable.currentTerm,
    voteGranted,
  });
}

/**
 * The receiver's two rules. Returns whether the candidate gets this
 * server's vote, and if so records it.
 */
function grantVote(
  node: Server,
  candidate: string,
  request: RequestVote,
): boolean {
  const { currentTerm, votedFor, log } = node.durable;

  // 1. Reject a candidate of an earlier term (§5.1).
  if (request.term < currentTerm) return false;

  // 2. Vote for one candidate per term (§5.2), and only if its log is not
  // behind this one (§5.4.1).
  if (votedFor !== null && votedFor !== candidate) return false;
  const lastLogTerm = termAt(node, log.length);
  if (request.lastLogTerm < lastLogTerm) return false;
  if (request.lastLogTerm === lastLogTerm && request.lastLogIndex < log.length)
    return false;

  node.durable.votedFor = candidate;
  return true;
}

// ---- Rules for servers: all servers ----

function onMessage(node: Server, from: string, message: Message) {
  // Any message from a later term ends the current one (§5.1).
  if (message.term > node.durable.currentTerm) {
    node.durable.currentTerm = message.term;
    node.durable.votedFor = null;
    becomeFollower(node);
  }

  if (message.type === 'AppendEntries') onAppendEntries(node, from, message);
  else if (message.type === 'RequestVote') onRequestVote(node, from, message);
  // A reply from an earlier term says nothing about this one.
  else if (message.term < node.durable.currentTerm) return;
  else if (message.type === 'AppendEntriesReply')
    onAppendEntriesReply(node, from, message);
  else if (message.voteGranted) countVote(node, from);

  applyCommitted(node);
}

/** Limits a handler's outputs when a restarted server has a long log. */
const maxEntriesPerApply = 200;

/** Applies committed entries to the state machine, in log order (§5.3). */
function applyCommitted(node: Server) {
  const { lastApplied, commitIndex, store } = node.volatile;
  const end = Math.min(commitIndex, lastApplied + maxEntriesPerApply);
  for (const { term, command } of node.durable.log.slice(lastApplied, end)) {
    node.volatile.lastApplied += 1;
    node.output({
      type: 'committed',
      index: node.volatile.lastApplied,
      term,
      command,
    });
    if (command === null) continue;
    if (command.type === 'put') store.set(command.key, command.value);
    // This has an effect only on the server at which the client is waiting.
    node.reply(command.id, { ok: true, value: store.get(command.key) ?? null });
  }
}

// ---- Rules for servers: followers (§5.2) ----

function becomeFollower(node: Server) {
  if (node.volatile.role === 'leader') {
    node.clearTimer('heartbeat');
    resetElectionTimer(node);
  }
  node.volatile.role = 'follower';
}

/**
 * Random timeouts make it unlikely that two candidates split the vote
 * again.
 */
function resetElectionTimer(node: Server) {
  node.setTimer('election', node.random(150, 300));
}

// ---- Rules for servers: candidates (§5.2) ----

/** Runs when the election timer of a follower or a candidate fires. */
function startElection(node: Server) {
  node.volatile.role = 'candidate';
  node.volatile.votes = new Set();
  node.durable.currentTerm += 1;
  node.durable.votedFor = node.id;
  resetElectionTimer(node);

  const lastLogIndex = node.durable.log.length;
  const lastLogTerm = termAt(node, lastLogIndex);
  node.broadcast({
    type: 'RequestVote',
    term: node.durable.currentTerm,
    lastLogIndex,
    lastLogTerm,
  });
  countVote(node, node.id);
}

function countVote(node: Server, voter: string) {
  const { role, votes } = node.volatile;
  if (role !== 'candidate') return;
  // A set counts a duplicated reply only once.
  votes.add(voter);
  if (isMajority(node, votes.size)) becomeLeader(node);
}

// ---- Rules for servers: leaders ----

/** Keeps a message below the size limit when a follower is far behind. */
const maxEntriesPerMessage = 20;

function becomeLeader(node: Server) {
  node.volatile.role = 'leader';
  node.output({ type: 'leader', term: node.durable.currentTerm });
  for (const peer of node.peers) {
    node.volatile.nextIndex[peer] = node.durable.log.length + 1;
    node.volatile.matchIndex[peer] = 0;
  }
  node.clearTimer('election');
  sendHeartbeats(node);
}

/**
 * Heartbeats prevent elections (§5.2). They also retransmit any entries
 * that a follower still lacks.
 */
function sendHeartbeats(node: Server) {
  for (const peer of node.peers) sendAppendEntries(node, peer);
  node.setTimer('heartbeat', 75);
}

/**
 * Appends a client's command. Reads also go through the log, because a
 * deposed leader's store is stale (§8).
 */
function onRequest(node: Server, command: Command) {
  if (node.volatile.role !== 'leader')
    return node.reply(command.id, { ok: false });
  node.durable.log.push({ term: node.durable.currentTerm, command });
  sendHeartbeats(node);
  // A leader without followers is a majority by itself.
  advanceCommitIndex(node);
  applyCommitted(node);
}

function sendAppendEntries(node: Server, follower: string) {
  const prevLogIndex = node.volatile.nextIndex[follower] - 1;
  node.send(follower, {
    type: 'AppendEntries',
    term: node.durable.currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(node, prevLogIndex),
    entries: node.durable.log.slice(
      prevLogIndex,
      prevLogIndex + maxEntriesPerMessage,
    ),
    leaderCommit: node.volatile.commitIndex,
  });
}

function onAppendEntriesReply(
  node: Server,
  follower: string,
  reply: AppendEntriesReply,
) {
  const { role, nextIndex, matchIndex } = node.volatile;
  if (role !== 'leader') return;
  if (reply.success) {
    // Replies can arrive out of order, and matchIndex must never decrease.
    matchIndex[follower] = Math.max(matchIndex[follower], reply.matchIndex);
    nextIndex[follower] = matchIndex[follower] + 1;
    advanceCommitIndex(node);
  } else if (nextIndex[follower] > matchIndex[follower] + 1) {
    // The consistency check failed, so try again one entry earlier (§5.3).
    nextIndex[follower] -= 1;
    sendAppendEntries(node, follower);
  }
}

/**
 * The leader's last rule. Raises commitIndex as far as the followers'
 * matchIndex allows (§5.3, §5.4.2).
 */
function advanceCommitIndex(node: Server) {
  const { commitIndex, matchIndex } = node.volatile;
  for (let index = commitIndex + 1; index <= node.durable.log.length; index++) {
    // An earlier term's entry can be overwritten even after a majority has
    // stored it (Figure 8). It is committed only together with a later
    // entry of the current term.
    if (termAt(node, index) !== node.durable.currentTerm) continue;
    const replicas =
      1 + node.peers.filter((peer) => matchIndex[peer] >= index).length;
    if (isMajority(node, replicas)) node.volatile.commitIndex = index;
  }
}
