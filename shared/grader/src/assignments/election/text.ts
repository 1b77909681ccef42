const durableHint =
  'Keep `currentTerm` and `votedFor` in `node.durable`, and do not reset them in `onStart`.';

export const election = {
  title: 'Leader election',
  summary: 'Elect at most one leader per term, and elect one whenever a majority can communicate.',
  statement: [
    'Implement Raft’s leader election (§5.2 of the Raft paper), without a log.',
    {
      title: 'Terms',
      items: [
        'Every node starts in term 0. It is a follower whenever it starts or restarts.',
        'Every message carries its sender’s current term.',
        'A node that receives a higher term, even in a reply, adopts it and becomes a follower.',
      ],
    },
    {
      title: 'Voting',
      items: [
        'When its `election` timer fires, a node becomes a candidate. It increments its term, votes for itself and sends `RequestVote` to its peers.',
        'A node answers `RequestVote` with `RequestVoteReply`. It votes for the first candidate that asks in a term.',
        'It never votes for a second candidate, or for a candidate of an earlier term.',
        'It may disregard `RequestVote` while it has a live leader (§6).',
      ],
    },
    {
      title: 'The leader',
      items: [
        "A candidate with the votes of a majority of all nodes becomes the leader, and calls `node.output({ type: 'leader', term })`.",
        'It sends its first `Heartbeat` within 50 ms, and another whenever its `heartbeat` timer fires, every 50 ms.',
      ],
    },
    {
      title: 'The election timer',
      items: [
        'Choose each timeout at random from 150 to 300 ms.',
        'Reset the `election` timer on a heartbeat of the current term, even as a candidate, and when you grant a vote.',
        'A leader that steps down starts the timer again with a new timeout.',
        'A refused request or an outdated message must not reset it.',
        'Timeouts of up to 800 ms also pass, and so does polling a deadline every 5 ms or more.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'A cluster has 2 to 9 nodes, and a message normally takes up to 15 ms.',
        'Messages can be lost, duplicated or delayed for any time. Links can be cut in one or both directions.',
        'Timers can fire late, and a node’s clock can jump forward.',
        'Some or all nodes can restart.',
        'Some tests play a node’s peers, and send only the listed fields.',
        'Once a majority is running without faults, there must be a leader within 5 s, and it must stay the leader.',
      ],
    },
  ],
  hints: [
    'Start `onMessage` by comparing terms. If the message’s term is higher, adopt it, clear your vote and become a follower. Then handle the message.',
    'A timer fires once. Set `election` again when you start an election, grant a vote, receive a current heartbeat or stop being the leader. Use `node.random(150, 300)` each time.',
    'Collect voters in a `Set`, and ignore replies from other terms. The cluster has `node.peers.length + 1` nodes.',
    'A restarted node must remember its term and its vote, but not its role.',
  ],
  tests: {
    'no-faults': 'No faults',
    failover: 'The leader crashes',
    'two-candidates': 'Two candidates in one term',
    'timer-resets': 'What resets the election timer',
    'stepping-down': 'Stepping down',
    'long-outage': 'A long partition',
    'absent-follower': 'A follower stays down',
    'vote-counting': 'Late, duplicated and refused votes',
    'random-votes': 'Election messages in random order',
  },
  twoLeaders: (first: string, second: string, term: number) => ({
    title: 'Election safety violated',
    explanation: `${first} and ${second} are both leaders of term ${term}.`,
  }),
  doubleVote: (node: string, first: string, second: string, term: number, hasRestarted: boolean) => ({
    title: 'Two votes in one term',
    explanation: `${node} voted for ${first === node ? 'itself' : first} in term ${term}, ${hasRestarted ? 'restarted, ' : ''}and then voted for ${second === node ? 'itself' : second}, so both could become leader. ${hasRestarted ? durableHint : second === node ? 'Sending `RequestVote` counts as a vote for itself. A new candidate must increment its term first, and a candidate that adopts a higher term must stop requesting votes.' : 'Record every vote, including a candidate’s own, and clear it only when the term increases.'}`,
  }),
  staleVote: (node: string, candidate: string, requested: number, term: number) => ({
    title: 'Vote granted in the wrong term',
    explanation: `${candidate} requested a vote in term ${requested}, and ${node} granted it in term ${term}. Adopt a higher term before voting, and refuse a lower one.`,
  }),
  forgottenTerm: (node: string, highest: number, term: number) => ({
    title: 'Term lost in a crash',
    explanation: `${node} reached term ${highest}, restarted, and then used term ${term}. Keep \`currentTerm\` in \`node.durable\`.`,
  }),
  staleTerm: (node: string, highest: number, term: number, type: string) => ({
    title: 'Outdated term used',
    explanation: `${node} sent \`${type}\` for term ${term} after it had seen term ${highest}. A node must adopt a higher term, become a follower and never return to a lower term.`,
  }),
  noMajority: (node: string, term: number, votes: number, needed: number, cause: string) => ({
    title: 'Leader without a majority',
    explanation: `${node} acted as the leader of term ${term} with ${votes} of the ${needed} votes that it needs. ${cause}`,
  }),
  noMajorityCauses: {
    notCandidate: 'It was not a candidate in that term. Ignore replies after becoming a follower.',
    refusal: 'It may have counted a reply whose `voteGranted` is false.',
    otherTerm: 'It may have counted a vote from another term.',
    duplicate: 'It may have counted the same voter twice. Messages can be duplicated.',
    tooFew:
      'A majority is more than half of all `node.peers.length + 1` nodes. Count each voter once, and start from zero in every election.',
    notLeader: 'Only an elected leader may send heartbeats. Stop them when the leader steps down.',
  },
  missingOutput: (node: string, term: number) => ({
    title: 'Missing output',
    explanation: `${node} won term ${term} and sent heartbeats, but did not call \`node.output({ type: 'leader', term })\`.`,
  }),
  refusedVote: (node: string, candidate: string, term: number, cause: string) => ({
    title: 'Vote refused without a reason',
    explanation: `${node} had no leader and had not voted in term ${term}, but did not vote for ${candidate}. ${cause}`,
  }),
  refusalCauses: {
    silent: 'It did not answer at all. Check each condition under which it ignores `RequestVote`.',
    vote: 'Check that a node clears its vote whenever its term increases.',
    log: 'The candidate’s log was up to date: an equal log is enough, and so is a shorter log with a later last term (§5.4.1). If your comparison allows both, check that `votedFor` is cleared in each new term and set only by a granted vote.',
  },
  noElection: 'No election started',
  missingTimeouts: {
    start: (node: string) =>
      `${node} started and had no leader for 5 s, but sent no \`RequestVote\`. Start as a follower, and set the \`election\` timer in \`onStart\`.`,
    silence: (node: string) =>
      `${node} had no leader for 5 s, but did not request votes in a new term. A follower or candidate must always have a pending \`election\` timer, however many elections have failed.`,
    deposed: (node: string) =>
      `${node} was the leader, received a higher term, and never started another election. Set the \`election\` timer when a leader steps down, whichever message causes that.`,
    staleHeartbeat: (node: string) =>
      `${node} started no election while an outdated leader was sending heartbeats. A heartbeat with a lower term must not reset the timer.`,
    refusedVote: (node: string) =>
      `${node} started no election while it was refusing vote requests. Reset the \`election\` timer only if you grant the vote.`,
    reply: (node: string) =>
      `${node} started no election while outdated replies were arriving. They must not reset the \`election\` timer.`,
    laggingCandidate: (node: string) =>
      `${node} started no election while a candidate whose log is behind kept raising the term. Neither a higher term nor a refused vote may reset a follower’s \`election\` timer, or a node that cannot win blocks those that can.`,
  },
  earlyElection: 'Election timer not reset',
  missingResets: {
    deposed: (node: string) =>
      `${node} started an election just after stepping down, each time that it was deposed. That disrupts the next leader. Choose a new election timeout when a leader steps down.`,
    heartbeat: (node: string) =>
      `${node} started an election just after a heartbeat of its current term. Such a heartbeat resets the \`election\` timer, even on a candidate.`,
    vote: (node: string) =>
      `${node} started an election just after it had granted a vote. Reset the \`election\` timer when you grant one.`,
    appendEntries: (node: string) =>
      `${node} started an election just after \`AppendEntries\` from the current leader. Each one resets the \`election\` timer, even if it has entries or fails the consistency check.`,
  },
  constantTimeout: 'Election timeout chosen only once',
  sampledOnce: (node: string) =>
    `${node} keeps one election timeout until it restarts. Nodes that happen to choose the same one can split the vote forever. Choose a new random timeout each time.`,
  silentLeader: (node: string) =>
    `${node} was elected, but sends no heartbeats. Set the \`heartbeat\` timer after every victory, and again each time that it fires. A leader that steps down by itself needs its \`election\` timer again.`,
  noLeader: 'No leader elected',
  noCandidate: (nodes: string) =>
    `${nodes} can communicate and have no leader, but none of them is sending \`RequestVote\`. A follower or candidate must always have a pending \`election\` timer: after starting, after the timer fires, and after stepping down.`,
  staleHeartbeat: (node: string, leader: string) =>
    `${leader} is the leader of an outdated term, but its heartbeats keep resetting the \`election\` timer of ${node}, so no election starts. A heartbeat with a lower term must not reset the timer.`,
  splitVotes: (nodes: string, term: number) =>
    `${nodes} keep becoming candidates at the same time and splitting the vote, up to term ${term}. Choose a new random election timeout each time.`,
  noVotes: (nodes: string, term: number) =>
    `${nodes} have held elections up to term ${term}, but no candidate receives a majority. Check that a node answers \`RequestVote\`, and clears its vote when its term increases.`,
  unclaimedVictory: (node: string, term: number) =>
    `${node} had the votes of a majority in term ${term}, including its own, but did not output \`leader\`. Check how it counts votes.`,
  abandoned: (node: string) => ({
    title: 'The leader gave up on a follower',
    explanation: `The leader no longer sends heartbeats to ${node}. It must keep trying however long a follower is down, because the follower may restart at any time.`,
  }),
  unstable: 'No stable leader',
  noHeartbeats: (node: string, term: number) =>
    `Although there were no faults, ${node} started an election for term ${term}, because no heartbeat had reached it recently. The leader must set its \`heartbeat\` timer again each time that it fires.`,
  ignoredHeartbeat: (node: string, term: number) =>
    `${node} started an election for term ${term} just after a heartbeat. A heartbeat must reset a follower’s \`election\` timer, with a timeout of at least 150 ms.`,
  leaderCandidate: (node: string, term: number) =>
    `${node} was the leader, and started an election for term ${term} although there were no faults. A leader must not start elections: clear its \`election\` timer when it wins, or ignore that timer while it leads.`,
};
