import { defineText } from '../../ui/text/language.js';

export type GlossaryEntry = { readonly term: string; readonly definition: string };

/** The terms that lessons link to, by id. */
export const glossaryText = defineText('glossary', {
  // General
  replica: {
    term: 'Replica',
    definition: 'A server that keeps a copy of the data. In PBFT, it is the primary or a backup.',
  },
  consensus: {
    term: 'Consensus',
    definition:
      'The problem of making nodes decide on one of the proposed values, with agreement, validity and termination, although some nodes may fail.',
  },
  validity: { term: 'Validity', definition: 'The property that a decided value is one that was proposed.' },
  termination: {
    term: 'Termination',
    definition: 'The property that every node that does not fail eventually decides.',
  },
  flp: {
    term: 'FLP impossibility',
    definition:
      'Fischer, Lynch and Paterson (1985): without bounds on message delays and node speeds, every deterministic protocol that keeps agreement and validity has a run that never decides, if even one node may crash. This holds although no message is lost. Other runs can still decide. Despite its random timeouts, Raft too needs timely messages to finish.',
  },
  correctNode: { term: 'Correct node', definition: 'A node that follows the protocol and does not crash.' },
  majority: {
    term: 'Majority',
    definition: 'More than half of the voters. Any two majorities share at least one node.',
  },
  quorum: {
    term: 'Quorum',
    definition: 'A set of nodes that is large enough to make a decision. Any two quorums overlap.',
  },
  leader: { term: 'Leader', definition: 'The node that decides the order of commands.' },
  follower: { term: 'Follower', definition: 'A node that copies the leader’s log.' },
  heartbeat: { term: 'Heartbeat', definition: 'A periodic message that shows that its sender is running.' },
  logEntry: {
    term: 'Log entry',
    definition: 'One command at one index of the log, the ordered list that every node replicates.',
  },
  commit: {
    term: 'Commit',
    definition: 'The point after which an entry can no longer be lost, so that nodes may apply it.',
  },
  stateMachine: {
    term: 'State machine',
    definition: 'The data to which a node applies committed commands in log order.',
  },
  partition: {
    term: 'Network partition',
    definition: 'A fault in which groups of running nodes cannot reach each other.',
  },
  agreement: {
    term: 'Agreement',
    definition:
      'The property that no two correct nodes decide differently. Raft and Paxos extend it to nodes that later crash. In a broadcast: if one correct node delivers a message, all correct nodes do.',
  },

  // Broadcast
  deliver: { term: 'Deliver', definition: 'To pass a received message to the application.' },
  bestEffortBroadcast: {
    term: 'Best-effort broadcast',
    definition: 'A broadcast that every correct node delivers, provided that the sender is correct.',
  },
  reliableBroadcast: {
    term: 'Reliable broadcast',
    definition:
      'A broadcast that all correct nodes deliver or none does, even if the sender crashes. If the sender is correct, all of them deliver it.',
  },
  atomicBroadcast: {
    term: 'Atomic broadcast',
    definition: 'Reliable broadcast with total order. It is also called total-order broadcast.',
  },
  totalOrder: {
    term: 'Total order',
    definition: 'The property that all correct nodes deliver messages in the same order.',
  },
  failureDetector: {
    term: 'Failure detector',
    definition: 'The part of a node that reports which other nodes it suspects of having crashed.',
  },
  eventuallyPerfect: {
    term: 'Eventually perfect failure detector (◇P)',
    definition:
      'A detector that eventually suspects every crashed node (completeness), and eventually stops suspecting correct nodes (accuracy). Timeouts that grow after each mistake achieve this if delays are eventually bounded.',
  },
  gossip: {
    term: 'Gossip',
    definition:
      'Broadcast in which each node forwards a message to a few others. Also called epidemic broadcast.',
  },
  fanOut: { term: 'Fan-out', definition: 'The number of nodes to which each node forwards a message.' },
  antiEntropy: {
    term: 'Anti-entropy',
    definition:
      'A periodic exchange in which two nodes compare their messages, and send each other the missing ones.',
  },
  fifoOrder: {
    term: 'FIFO order',
    definition:
      'First in, first out: every node delivers the messages of one sender in the order in which they were sent.',
  },
  causalOrder: {
    term: 'Causal order',
    definition:
      'A node delivers a message only after every message that the sender had sent or delivered before it.',
  },
  spanningTree: {
    term: 'Spanning tree',
    definition: 'A set of links that connects all nodes, with exactly one path between any two.',
  },

  // Raft
  term: {
    term: 'Term',
    definition: 'Raft’s number for a period with at most one leader. Every election starts a new term.',
  },
  candidate: {
    term: 'Candidate',
    definition: 'A node that is requesting votes in order to become the leader.',
  },
  electionTimeout: {
    term: 'Election timeout',
    definition:
      'How long a follower waits for the leader before it becomes a candidate. The ring around a node shows the time left.',
  },
  electionRestriction: {
    term: 'Election restriction',
    definition:
      'A node votes only for a candidate whose log is at least as up to date as its own: the candidate’s last entry has a higher term, or the same term and at least as high an index.',
  },
  splitVote: {
    term: 'Split vote',
    definition: 'An election in which the votes are divided so that no candidate has a majority.',
  },
  appendEntries: {
    term: 'AppendEntries',
    definition:
      'The message with which a Raft leader replicates entries. Without entries, it is a heartbeat.',
  },
  commitIndex: {
    term: 'Commit index',
    definition: 'The highest log index that a node knows to be committed.',
  },
  noOp: {
    term: 'No-op entry',
    definition: 'A log entry without a command. Applying it changes nothing.',
  },
  clientSession: {
    term: 'Client session',
    definition:
      'The state machine’s record of one client, with the results of that client’s recent commands.',
  },
  persistentState: {
    term: 'Persistent state',
    definition: 'What a node writes to disk before it responds to a message, so that it survives a crash.',
  },
  idempotent: {
    term: 'Idempotent',
    definition: 'Having the same effect whether it is handled once or several times.',
  },

  // Paxos and Multi-Paxos
  proposer: { term: 'Proposer', definition: 'A node that tries to get a value chosen.' },
  acceptor: {
    term: 'Acceptor',
    definition:
      'A node that votes on proposals. It stores its promise and its last accepted proposal on disk.',
  },
  learner: { term: 'Learner', definition: 'A node that finds out which value was chosen.' },
  proposalNumber: {
    term: 'Proposal number (ballot)',
    definition:
      'The number of one attempt to get a value chosen. No two proposers share a number: with five nodes, the first uses 1, 6, 11 and the second 2, 7, 12.',
  },
  promise: {
    term: 'Promise',
    definition:
      'An acceptor’s reply to a Prepare. The acceptor will reject lower proposal numbers from then on, and reports the last proposal that it accepted.',
  },
  chosen: {
    term: 'Chosen',
    definition:
      'A value is chosen once a majority of the acceptors has accepted it under one proposal number.',
  },
  livelock: {
    term: 'Livelock',
    definition:
      'A state in which nodes keep working but make no progress. In Paxos, it is also called duelling proposers.',
  },
  backoff: {
    term: 'Backoff',
    definition: 'Waiting before a retry, usually for a random time whose range grows with each failure.',
  },
  slot: { term: 'Slot', definition: 'One position in the log. Multi-Paxos chooses one value for each slot.' },
  roundTrip: {
    term: 'Round trip',
    definition:
      'A request and its reply. Requests that are sent to several nodes at once count as one round trip.',
  },
  lease: {
    term: 'Lease',
    definition: 'A leader’s time-limited right to answer reads without contacting other nodes.',
  },
  clockDrift: {
    term: 'Clock drift',
    definition:
      'A difference between the rates of clocks. The resulting difference between their readings is clock skew.',
  },
  staleRead: {
    term: 'Stale read',
    definition: 'A read that misses a write that completed before the read began.',
  },

  // ZAB
  epoch: { term: 'Epoch', definition: 'ZAB’s number for a period with at most one leader.' },
  znode: {
    term: 'Znode',
    definition: 'A key in ZooKeeper’s tree. It has a path, a value and any number of children.',
  },
  zxid: {
    term: 'Zxid',
    definition:
      'A transaction’s id, shown as (epoch, counter). Zxids are ordered by epoch and then by counter.',
  },
  history: {
    term: 'History',
    definition: 'ZAB’s name for a node’s log: the transactions that it has accepted, in zxid order.',
  },
  pipelining: {
    term: 'Pipelining',
    definition: 'Sending the next proposal without waiting for earlier ones to be acknowledged.',
  },
  primaryOrder: {
    term: 'Primary order',
    definition:
      'ZAB’s guarantee that each leader’s transactions are delivered in the order in which it proposed them, without gaps, and after those of earlier epochs. Its last proposals may never be delivered.',
  },
  prospectiveLeader: {
    term: 'Prospective leader',
    definition: 'A node that has been elected, but has not yet completed discovery and synchronization.',
  },
  discovery: {
    term: 'Discovery',
    definition:
      'ZAB’s first phase, in which a quorum accepts a new epoch and reports its histories. ZooKeeper calls the paper’s CEPOCH, NEWEPOCH and ACK-E messages FOLLOWERINFO, LEADERINFO and ACKEPOCH.',
  },
  synchronization: {
    term: 'Synchronization',
    definition: 'ZAB’s second phase, in which a quorum adopts the history with which the new epoch begins.',
  },
  diff: {
    term: 'DIFF',
    definition: 'The message that precedes the transactions that a follower is missing.',
  },
  trunc: {
    term: 'TRUNC',
    definition: 'The message that makes a follower delete its transactions after a given zxid.',
  },

  // PBFT
  byzantine: {
    term: 'Byzantine node',
    definition:
      'A node that deviates from the protocol in any way, for example by sending conflicting messages.',
  },
  primary: {
    term: 'Primary',
    definition: 'PBFT’s leader: the replica that assigns sequence numbers to requests.',
  },
  backup: {
    term: 'Backup',
    definition: 'Any replica other than the primary. It checks the primary’s order and votes on it.',
  },
  view: {
    term: 'View',
    definition: 'PBFT’s number for a period with one primary. The first is view 0.',
  },
  sequenceNumber: {
    term: 'Sequence number',
    definition: 'The position of a request, or of a batch of requests, in the order of execution.',
  },
  prepared: {
    term: 'Prepared',
    definition:
      'The state of a replica that has a PRE-PREPARE and 2f matching PREPAREs from different backups. With at most f Byzantine nodes, no other request can be prepared for that sequence number in that view.',
  },
  viewChange: {
    term: 'View change',
    definition:
      'PBFT’s procedure for replacing the primary. The new view keeps every request that may have committed.',
  },
  equivocation: { term: 'Equivocation', definition: 'Sending conflicting messages to different nodes.' },
  collusion: { term: 'Collusion', definition: 'An attack that several Byzantine nodes coordinate.' },
});
