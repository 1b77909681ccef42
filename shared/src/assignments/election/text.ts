const durableHint =
  'Keep `currentTerm` and `votedFor` in `node.durable`, and do not reset them in `onStart`.';

export const election = {
  title: 'Leader election',
  summary: 'Elect at most one leader per term, and elect one whenever a majority can communicate.',
  statement: [
    'Implement Raft’s leader election (§5.2 of the Raft paper), without a log. Every node starts as a follower in term 0. Every message carries its sender’s current term. A node that receives a higher term adopts it and becomes a follower.',
    'When its `election` timer fires, a node becomes a candidate: it increments its term, votes for itself and sends `RequestVote` to its peers. They answer with `RequestVoteReply`. A node votes for at most one candidate per term, and never for a candidate of an earlier term.',
    "A candidate with the votes of a majority of all nodes becomes the leader, and calls `node.output({ type: 'leader', term })`. It sends `Heartbeat` at once, and again whenever its `heartbeat` timer fires. A node that receives a heartbeat of the current term becomes a follower and resets its `election` timer. Granting a vote also resets that timer.",
    'A message normally takes up to 15 ms. Use election timeouts of 150 to 300 ms and a heartbeat every 50 ms. Later tests lose, duplicate and delay messages, fire election timers early, partition the network and restart nodes. Once the faults stop, there must be a stable leader within 5 s.',
  ],
  hints: [
    'Start `onMessage` by comparing terms. If the message’s term is higher, adopt it, clear your vote and become a follower. Then handle the message.',
    'A timer fires once. Set `election` again when you start an election, grant a vote, receive a current heartbeat or stop being the leader. Use `node.random(150, 300)` each time.',
    'Collect voters in a `Set`, and ignore replies from other terms. The cluster has `node.peers.length + 1` nodes.',
    'A restarted node must remember its term and its vote, but not its role.',
  ],
  failover: 'The leader crashes',
  twoCandidates: 'Two candidates and a restarting voter',
  twoLeaders: (first: string, second: string, term: number) => ({
    title: 'Election safety violated',
    explanation: `${first} and ${second} are both leaders of term ${term}.`,
  }),
  doubleVote: (node: string, first: string, second: string, term: number, hasRestarted: boolean) => ({
    title: 'Two votes in one term',
    explanation: `${node} voted for ${first === node ? 'itself' : first} in term ${term}, ${hasRestarted ? 'restarted, ' : ''}and then voted for ${second === node ? 'itself' : second}, so both could become leader. ${hasRestarted ? durableHint : second === node ? 'A candidate must increment `node.durable.currentTerm` before it requests votes.' : 'Record every vote, including a candidate’s own, and clear it only when the term increases.'}`,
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
    refusal: 'It counted a reply whose `voteGranted` is false.',
    otherTerm: 'It counted a vote from another term.',
    duplicate: 'It counted the same voter twice. Messages can be duplicated.',
    tooFew:
      'A majority is more than half of all `node.peers.length + 1` nodes. Count each voter once, and start from zero in every election.',
    notLeader: 'Only an elected leader may send heartbeats. Stop them when the leader steps down.',
  },
  missingOutput: (node: string, term: number) => ({
    title: 'Missing output',
    explanation: `${node} won term ${term} and sent heartbeats, but did not call \`node.output({ type: 'leader', term })\`.`,
  }),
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
  unstable: 'No stable leader',
  noHeartbeats: (node: string, term: number) =>
    `Although there were no faults, ${node} started an election for term ${term}, because no heartbeat had reached it recently. The leader must set its \`heartbeat\` timer again each time that it fires.`,
  ignoredHeartbeat: (node: string, term: number) =>
    `${node} started an election for term ${term} just after a heartbeat. A heartbeat must reset a follower’s \`election\` timer, and the leader must not start elections.`,
};
