export const raft = {
  title: 'Raft',
  summary: 'Replicate a linearizable key-value store, following Figure 2 of the Raft paper.',
  statement: [
    'Elections work as in the leader election assignment, with only the timers `election` and `heartbeat`, and the same `leader` output. `AppendEntries` serves as the heartbeat, and a node votes only for a candidate whose log is at least as up to date as its own. Log indexes start at 1. Index 0 has term 0.',
    'Answer every `AppendEntries` in the handler that receives it. On success, `matchIndex` is `prevLogIndex + entries.length`; otherwise it is 0. Delete entries only if they conflict with the leader’s.',
    'The leader appends a client’s whole request, including its `id`, as an entry’s `command`. It may also append no-ops, whose command is `null`. Every node outputs `committed` for each entry that it applies, in index order. After a restart, it may start again from index 1.',
    'Once a `put` has been applied, reply `{ ok: true }`. For a `get`, reply `{ ok: true, value }`, with `null` for a missing key. A `get` may bypass the log if it stays linearizable. A node that is not the leader replies `{ ok: false }`. A request may go unanswered if the leader changes, and clients never retry one. Once the faults stop, new requests must succeed and all nodes must catch up within 5 s.',
  ],
  hints: [
    'Every sentence of Figure 2 matters. When a test fails, find the rule in the figure and compare it with your code.',
    'Voting: compare the terms of the last entries first. The lengths of the logs matter only if those terms are equal.',
    'Appending: a delayed `AppendEntries` can arrive after a newer one. Compare its entries with the log one by one, and truncate only where the terms differ.',
    'Committing: count the leader itself, and count replicas only for entries of the current term (Figure 8).',
    'A partitioned leader does not know that it has been replaced. The simplest correct `get` goes through the log like a `put`.',
  ],
  stages: {
    election: {
      title: 'Elect a leader',
      goal: 'Elect a leader, and keep it in office with empty `AppendEntries` (§5.2). There are no client requests yet, so every log stays empty.',
    },
    replication: {
      title: 'Replicate the log',
      goal: 'Append client requests to the log, replicate and commit them, and reply (§5.3). Nothing fails while clients send requests.',
    },
    safety: {
      title: 'Survive faults',
      goal: 'Keep every committed entry through lost messages, partitions, crashes and changes of leader (§5.3, §5.4).',
    },
  },
  tests: {
    elections: 'Elections without client requests',
    'lagging-candidate': 'A candidate whose log is behind',
    'stale-append': 'A delayed AppendEntries',
    'stale-leader': 'A partitioned leader',
    'stale-reply': 'A reply from an earlier term',
    'partial-append': 'A leader that sends one entry at a time',
    'figure-8': 'An earlier term’s entry (Figure 8)',
  },
  electionRestriction: (node: string, candidate: string, own: string, other: string) => ({
    title: 'Election restriction violated',
    explanation: `${node}, whose log should end at ${own}, voted for ${candidate}, whose log ends at ${other}. ${candidate} could then overwrite committed entries. Compare the last terms first and then the lengths (§5.4.1).`,
  }),
  position: (index: number, term: number) => `index ${index} (term ${term})`,
  staleLeader: (node: string, leader: string, requested: number, term: number) => ({
    title: 'AppendEntries accepted in the wrong term',
    explanation: `${node} was in term ${term}, but accepted \`AppendEntries\` for term ${requested} from ${leader}. Reject a lower term, and adopt a higher one first.`,
  }),
  consistencyCheck: (node: string, position: string) => ({
    title: 'Log Matching violated',
    explanation: `${node} accepted entries that follow ${position}, although its log has no such entry. Check both \`prevLogIndex\` and \`prevLogTerm\` (§5.3).`,
  }),
  wrongMatchIndex: (node: string, sent: number, expected: number) => ({
    title: 'Wrong matchIndex',
    explanation: `${node} replied with \`matchIndex\` ${sent}, but the request shows that the logs match up to index ${expected}. Use \`prevLogIndex + entries.length\`.`,
  }),
  lostEntry: (node: string, position: string, type: string, cause: string) => ({
    title: 'Log entry lost',
    explanation: `${node} had stored the entry at ${position}, but its \`${type}\` shows that it does not have it. ${cause}`,
  }),
  lossCauses: {
    restart: 'It restarted in between. Keep the log in `node.durable`.',
    staleAppend:
      'It received an older, shorter `AppendEntries` in between. Truncate the log only at a conflicting entry.',
    unknown:
      'Check that indexes start at 1, that conflicting entries are replaced, and that no entry is appended twice.',
  },
  rejectedEmptyPrefix: (node: string) => ({
    title: 'Valid AppendEntries rejected',
    explanation: `${node} rejected the current leader’s \`AppendEntries\` with \`prevLogIndex\` 0, which matches every log.`,
  }),
  inventedEntry: (node: string, position: string) => ({
    title: 'Wrong last log entry',
    explanation: `${node} requested votes for a log that ends at ${position}, but it should have no such entry. Check \`lastLogIndex\` and \`lastLogTerm\`, and that a conflict also deletes all later entries.`,
  }),
  oldTermCommit: (node: string, term: number, position: string) => ({
    title: 'Entry of an earlier term committed',
    explanation: `${node}, the leader of term ${term}, committed ${position} because a majority stores it. Another leader could still overwrite it (Figure 8). Count replicas only for entries of the current term.`,
  }),
  minorityCommit: (node: string, index: number, replicas: number, needed: number) => ({
    title: 'Entry committed without a majority',
    explanation: `${node} committed index ${index} with ${replicas} of the ${needed} replicas that it needs. Take \`matchIndex\` from the reply, ignore replies from earlier terms, and reset it after each election.`,
  }),
  followerCommit: (node: string, index: number, allowed: number) => ({
    title: 'Uncommitted entry applied',
    explanation: `${node} applied index ${index}, but its log is known to be committed only up to index ${allowed}. Use the smaller of \`leaderCommit\` and \`prevLogIndex + entries.length\`, and only after the consistency check.`,
  }),
  applyOrder: (node: string, index: number, expected: number) => ({
    title: 'Entries applied out of order',
    explanation: `${node} output index ${index} when index ${expected} was next. Output each entry once, in order, including reads and no-ops.`,
  }),
  divergence: (index: number, first: string, firstEntry: string, second: string, secondEntry: string) => ({
    title: 'State Machine Safety violated',
    explanation: `At index ${index}, ${first} committed \`${firstEntry}\` and ${second} committed \`${secondEntry}\`. Check that conflicting entries are replaced, and that no entry is appended twice.`,
  }),
  earlyReply: (node: string, id: string) => ({
    title: 'Uncommitted write acknowledged',
    explanation: `${node} told the client that the \`put\` ${id} had succeeded, but has not output it as \`committed\`. Reply when you apply the entry with that \`id\`. A new leader may put another entry at its index.`,
  }),
  wrongReply: (node: string, result: string) => ({
    title: 'Wrong format',
    explanation: `${node} replied \`${result}\`. Reply \`{ ok: true, value }\` or \`{ ok: false }\`.`,
  }),
  notLinearizable: (node: string, id: string, key: string, value: string) => ({
    title: 'Linearizability violated',
    explanation: `${node} answered the request ${id} for \`${key}\` with \`${value}\`, which was not the latest value at any time during the request. A node’s own store can be stale, so send reads through the log. With ReadIndex (§8), first commit an entry of the current term, and confirm leadership with a majority.`,
  }),
  noProgress: 'Request not completed',
  notCommitted: (node: string) =>
    `${node} is the leader and there are no faults, but it does not output new writes as \`committed\`. Check that it sends entries from \`nextIndex\`, decreases \`nextIndex\` after a rejection, and counts itself towards the majority.`,
  notAnswered: (node: string, type: string) =>
    `${node} is the leader and there are no faults, but it does not answer a \`${type}\` with \`{ ok: true }\`. Call \`node.reply\` with the command’s \`id\` when you apply it.`,
  behind: (node: string, applied: number, committed: number) => ({
    title: 'A node does not catch up',
    explanation: `${node} has applied ${applied} of ${committed} committed entries, although there are no faults. Check that the leader decreases \`nextIndex\` after a rejection, and that followers use \`leaderCommit\` in heartbeats too.`,
  }),
};

export type RaftText = typeof raft;
