export const raft = {
  title: 'Raft',
  summary: 'Replicate a linearizable key-value store, following Figure 2 of the Raft paper.',
  statement: [
    {
      title: 'Elections',
      items: [
        'Elections work as in the leader election assignment, with the same `leader` output. Use only the timers `election` and `heartbeat`.',
        'Vote only for a candidate whose log is at least as up to date as your own.',
        'Choose each election timeout at random from 150 to 300 ms.',
        'A follower resets its election timer only when it grants a vote or receives `AppendEntries` from the current leader, even one that it rejects.',
        'A higher term alone must not reset the timer, except on a leader or candidate that steps down.',
      ],
    },
    {
      title: '`AppendEntries`',
      items: [
        'It also serves as the heartbeat, every 50 ms.',
        'Answer each one in the handler that receives it, even an outdated one.',
        'On success, `matchIndex` is `prevLogIndex + entries.length`. Otherwise it is 0.',
        'Log indexes start at 1. Index 0 has term 0.',
        'Delete entries only if they conflict with the leader’s.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'A cluster has 2 to 9 nodes, and a whole log fits in one message.',
        'Once a majority is running without faults, new requests must succeed and the running nodes must catch up. They have 5 s, plus 0.2 s for each entry in the log.',
      ],
    },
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
      statement: [
        {
          title: 'Entries',
          items: [
            'The leader appends a client’s whole request, including its `id`, as an entry’s `command`.',
            'It may also append no-ops, whose command is `null`. Every node must accept them.',
            'Every node outputs `committed` for each entry that it applies, in index order. After a restart, it may start again from index 1.',
          ],
        },
        {
          title: 'Replies',
          items: [
            'Once a `put` has been applied, reply `{ ok: true }`.',
            'For a `get`, reply `{ ok: true, value }`, with `null` for a missing key.',
            'A node that is not the leader replies `{ ok: false }`.',
            'A deposed leader may leave its waiting requests unanswered, or reply `{ ok: false }` although they may still commit.',
            'Every other request needs an answer. Clients never retry one.',
          ],
        },
        {
          title: 'The store',
          items: [
            'A key is a string. A value is a string or a number, including `""` and `0`. A plain object is fine as the store.',
            'A `get` may bypass the log if it stays linearizable, even when messages are late and clocks jump.',
            'In that case, at least half of the nodes, counting the leader, must confirm its leadership after the `get` arrives. A lease is not enough.',
          ],
        },
      ],
    },
    safety: {
      title: 'Survive faults',
      goal: 'Keep every committed entry through lost messages, partitions, crashes and changes of leader. That takes the repair of followers’ logs (§5.3), the election restriction (§5.4.1) and the rule for entries of earlier terms (§5.4.2).',
    },
  },
  tests: {
    requests: 'Requests without faults',
    'keys-and-values': 'Unusual keys and values',
    'log-comparison': 'Which log is more up to date',
    'log-timers': 'The election timer when logs differ',
    follower: 'Partial, delayed and conflicting AppendEntries',
    retransmission: 'Retransmission without new requests',
    'bare-majority': 'A bare majority',
    'lagging-candidate': 'A candidate whose log is behind',
    'stale-leader': 'A partitioned leader',
    'stale-reads': 'Reads during a change of leader',
    'second-term': 'A leader that is elected again',
    'long-log': 'A long log',
    'leader-changes': 'Many changes of leader',
    'figure-8': 'An earlier term’s entry (Figure 8)',
  },
  missed: {
    election: (node: string) => `The test could not make ${node} the leader.`,
    write: (node: string) => `${node} did not complete the write that the test needs.`,
    replication: (leader: string, follower: string) =>
      `${leader} did not replicate an entry to ${follower} when the test needed it.`,
  },
  noReply: (node: string, leader: string) => ({
    title: 'AppendEntries not answered',
    explanation: `${node} did not answer \`AppendEntries\` from ${leader}. Answer each one in the handler that receives it, including heartbeats and those that you reject.`,
  }),
  electionRestriction: (node: string, candidate: string, own: string, other: string) => ({
    title: 'Election restriction violated',
    explanation: `${node}, whose log should end at ${own}, voted for ${candidate}, whose log ends at ${other}. ${candidate} could then overwrite committed entries. Either its log or its comparison is wrong. If its log ends elsewhere, check that a conflict deletes all later entries, and that neither a delayed \`AppendEntries\` nor a restart deletes any. Otherwise, compare the last terms first and then the lengths (§5.4.1).`,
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
    restart:
      'It restarted in between. Keep the log in `node.durable`, and do not shorten it in `onStart`: uncommitted entries must survive too.',
    staleAppend:
      'It received a shorter `AppendEntries` in between, perhaps a delayed one. Truncate the log only at a conflicting entry.',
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
  sentUnknownEntry: (node: string, position: string) => ({
    title: 'Unknown log entry sent',
    explanation: `${node} sent \`AppendEntries\` that refers to ${position}, but it should have no such entry. Check that each election resets both \`nextIndex\` and \`matchIndex\`, that \`nextIndex\` stays within the log, and that only a leader appends requests.`,
  }),
  changedEntry: (node: string, stored: string, storedCommand: string, used: string, usedCommand: string) => ({
    title: 'Log entry changed',
    explanation: `${node} had stored \`${storedCommand}\` at ${stored}, but now reports \`${usedCommand}\` at ${used}. Check that conflicting entries are replaced, and that every other entry keeps its index, term and command.`,
  }),
  oldTermCommit: (node: string, term: number, position: string) => ({
    title: 'Entry of an earlier term committed',
    explanation: `${node}, the leader of term ${term}, committed ${position} because a majority stores it. Another leader could still overwrite it (Figure 8). Count replicas only for entries of the current term.`,
  }),
  minorityCommit: (node: string, index: number, replicas: number, needed: number, cause: string) => ({
    title: 'Entry committed without a majority',
    explanation: `${node} committed index ${index} with ${replicas} of the ${needed} replicas that it needs. ${cause}`,
  }),
  minorityCauses: {
    lateReply: 'A reply from an earlier term would complete the majority. Ignore such replies.',
    notReset:
      'What it recorded in an earlier term would complete the majority. Reset `matchIndex` after each election.',
    stringOrder:
      'If you sort `matchIndex`, pass a comparator: `sort()` compares strings, so 10 comes before 9.',
    half: 'That is exactly half of the cluster, and a majority is more than half. If your threshold is right, check that `matchIndex` comes from the reply.',
    unknown:
      'Count each of the `node.peers.length + 1` nodes once. Start `matchIndex` at 0, and take it only from a successful reply.',
  },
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
  committedTwice: (node: string, id: string, first: number, second: number) => ({
    title: 'Request committed twice',
    explanation: `${node} committed the request ${id} at index ${second}, although it is already at index ${first}. Append each request once.`,
  }),
  alteredCommand: (node: string, requested: string, committed: string) => ({
    title: 'Request altered',
    explanation: `The client sent \`${requested}\`, but ${node} committed \`${committed}\`. Append the request unchanged.`,
  }),
  earlyReply: (node: string, id: string) => ({
    title: 'Uncommitted write acknowledged',
    explanation: `${node} replied to the client that the \`put\` ${id} had succeeded, but has not output it as \`committed\`. Reply when you apply the entry with that \`id\`. A new leader may put another entry at its index.`,
  }),
  wrongReply: (node: string, result: string) => ({
    title: 'Wrong format',
    explanation: `${node} replied \`${result}\`. Reply \`{ ok: true, value }\` or \`{ ok: false }\`.`,
  }),
  notLinearizable: (node: string, id: string, key: string, value: string, latest: string, cause: string) => ({
    title: 'Linearizability violated',
    explanation: `${node} answered the request ${id} for \`${key}\` with \`${value}\`, which was not the latest value at any time during the request. The latest is \`${latest}\`. ${cause}`,
  }),
  unconfirmedRead: (node: string, id: string) => ({
    title: 'Read without confirmed leadership',
    explanation: `${node} answered the \`get\` ${id} before even half of the nodes had confirmed its leadership, so another leader could have overwritten the value. Send reads through the log, or have a majority answer messages that were sent after the \`get\` arrived (§8). A lease is unsafe, because clocks can jump.`,
  }),
  readCauses: {
    newLeader:
      'The `get` arrived before this leader had applied an entry of its own term, so its store may have been behind. If reads bypass the log, first commit an entry of the current term, and only then look up the value (§8).',
    uncommitted:
      'That value belongs to a `put` that no node has output as `committed`. Read only from entries that have been applied.',
    stale:
      'Its store may have been behind. Send reads through the log. With ReadIndex (§8), first commit an entry of the current term, and then have a majority answer messages that were sent after the `get` arrived. A lease is unsafe, because clocks can jump.',
    deposed:
      'It was not the leader throughout. Match replies to entries by `id`, because a new leader may put another entry at the same index.',
    restart:
      'It restarted, and has not output its earlier entries again. Check that the store and `lastApplied` are both durable or both volatile, and that the store never drops a key.',
    falsy: '`0` and `""` are values too. Use `??` instead of `||`.',
    missing: 'Always include `value`, with `null` for a missing key.',
    store:
      'Check that every node stores each committed `put`, and nothing else, with its key and value unchanged, and keeps it until it is overwritten.',
  },
  noProgress: 'Request not completed',
  notCommitted: (node: string) =>
    `${node} is the leader and there are no faults, but it does not output new requests as \`committed\`. Check that it resends entries from \`nextIndex\` with its heartbeats, decreases \`nextIndex\` after a rejection, counts itself towards the majority, and sorts indexes as numbers.`,
  notAnswered: (node: string, type: string, hasLeftovers: boolean) =>
    `${node} is the leader and there are no faults, but it does not answer a \`${type}\` with \`{ ok: true }\`. Call \`node.reply\` with the command’s \`id\` when you apply it. A request must not depend on other requests to complete.${hasLeftovers ? ' It also has unanswered requests from before this election. Check that they do not block new ones.' : ''}`,
  notRefused: (node: string, id: string) =>
    `${node} received the request ${id} while it was not the leader, and never answered. Reply \`{ ok: false }\`.`,
  notApplied: (node: string, applied: number, committed: number) => ({
    title: 'Committed entries not applied',
    explanation: `${node} stores ${committed} committed entries, but has applied ${applied}. Use \`leaderCommit\` in heartbeats too, and output no-ops like other entries.`,
  }),
  behind: (node: string, applied: number, committed: number) => ({
    title: 'A node does not catch up',
    explanation: `${node} has applied ${applied} of ${committed} committed entries, although there are no faults. Check that the leader decreases \`nextIndex\` after a rejection, and that followers use \`leaderCommit\` in heartbeats too.`,
  }),
};

export type RaftText = typeof raft;
