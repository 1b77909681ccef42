export const paxos = {
  title: 'Single-decree Paxos',
  summary: 'Make the nodes agree on one value, although proposers compete and nodes crash.',
  statement: [
    'Every node is a proposer, an acceptor and a learner. Clients send `propose` requests to any nodes, at any time.',
    {
      title: 'Ballots and majorities',
      items: [
        'A ballot is what the lessons call a proposal number. It is a positive integer. With n nodes, `n1` owns 1, 1 + n, 1 + 2n and so on, `n2` owns 2, 2 + n and so on, and likewise for the others.',
        'A majority is more than half of all n nodes.',
        'A node’s own acceptor counts. It follows the same rules whether you send it messages or call it directly.',
      ],
    },
    {
      title: 'Phase 1',
      items: [
        'The proposer sends `Prepare` to all acceptors, with one of its own ballots that is higher than any it has used.',
        'Unless an acceptor has promised a higher ballot, it promises this one and replies with `Promise`.',
        'The field `accepted` is the proposal with the highest ballot that the acceptor has accepted, or `null`.',
      ],
    },
    {
      title: 'Phase 2',
      items: [
        'Once a majority has promised this ballot, the proposer sends `Accept` to all acceptors.',
        'The value is that of the proposal with the highest ballot in those promises, or the client’s if they report none. A ballot never has two values.',
        'Unless an acceptor has promised a higher ballot, it promises this one, accepts the proposal and replies with `Accepted`.',
      ],
    },
    {
      title: 'Deciding',
      items: [
        'Once a majority has accepted one ballot, its value is chosen. The proposer decides it and sends `Decided` to its peers, which decide it too.',
        "A node decides with `node.output({ type: 'decide', value })`, and may repeat that output.",
        'A node that has decided must still answer `Prepare` and `Accept`, either as before or with `Decided`.',
      ],
    },
    {
      title: 'Retrying',
      items: [
        'An acceptor that rejects a `ballot` may answer with `Nack`, which the lessons draw as “Refused”. Its field `promised` is the highest ballot that the acceptor has promised.',
        'A proposer that has not decided starts again with a higher ballot after a random timeout, such as 150 to 300 ms. It does so whether or not a `Nack` arrives.',
      ],
    },
    {
      title: 'What must hold',
      items: [
        'Agreement: all decisions have the same value.',
        'Validity: a client proposed that value.',
        'Termination: a node that receives a request decides, unless it crashes or has decided before. Without faults, every node decides.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'They use 2 to 7 nodes. A value is any string, even an empty one.',
        'Messages normally take up to 15 ms, but can be lost, delayed, duplicated and reordered. The network can be partitioned.',
        'Any node can crash and restart with only `node.durable`.',
        'Faults can last for minutes. After they stop, a majority is running and has 30 s to decide.',
        'The reply to the client is not checked.',
      ],
    },
  ],
  hints: [
    'Write the acceptor first. It needs only `promised` and `accepted`. If the proposer also sends its messages to its own node, that node’s acceptor needs no special case.',
    'Keep the state of the current ballot in one object, and replace it for each new ballot. Ignore replies with any other ballot, and count senders in a `Set`.',
    'Send `Accept` when the promises first reach a majority. A later promise or request must not change the value.',
    'Three things must survive a crash: the promised ballot, the accepted proposal, and the last ballot that the proposer used.',
  ],
  tests: {
    'one-proposer': 'One proposer',
    acceptor: 'An acceptor receives ballots out of order',
    proposer: 'A proposer receives stale and duplicated replies',
    'two-proposers': 'Two proposers without faults',
    'long-outage': 'A long outage',
    'late-recovery': 'An outage that ends just after a retry',
    competition: 'Competing proposers',
    'proposer-crash': 'A proposer crashes halfway',
    'acceptor-restart': 'An acceptor restarts',
    'proposer-restart': 'A proposer restarts',
  },
  disagreement: (first: string, firstValue: string, second: string, secondValue: string) => ({
    title: 'Agreement violated',
    explanation: `${first} decided ${firstValue}, but ${second} decided ${secondValue}. Check how a proposer counts itself: its own acceptor must check and save each ballot, and report its accepted proposal, like any other.`,
  }),
  invalidValue: (node: string, value: string) => ({
    title: 'Validity violated',
    explanation: `${node} used the value ${value}, which it never received in a request or a message.`,
  }),
  foreignBallot: (node: string, ballot: number, owner: string) => ({
    title: 'Ballot of another node',
    explanation: `${node} used ballot ${ballot}, which belongs to ${owner}. Node k of n may use only k, k + n, k + 2n and so on.`,
  }),
  unknownProposal: (node: string, ballot: number, value: string) => ({
    title: 'Unknown proposal',
    explanation: `${node} reported that it accepted ${value} in ballot ${ballot}, but it never received that \`Accept\`. Store the accepted ballot with its value, separately from the promised ballot.`,
  }),
  omittedProposal: (node: string, accepted: number, promised: number, hasRestarted: boolean) => ({
    title: 'Accepted proposal not reported',
    explanation: `${node} accepted ballot ${accepted}, but its \`Promise\` for ballot ${promised} reports an older proposal or none. ${
      hasRestarted
        ? 'It restarted in between. Keep the accepted proposal and the promised ballot in `node.durable`.'
        : 'Always report the highest accepted proposal. Reject an `Accept` below the promised ballot, even the node’s own, and raise that ballot when accepting.'
    }`,
  }),
  brokenPromise: (node: string, promised: number, accepted: number, hasRestarted: boolean) => ({
    title: 'Promise violated',
    explanation: `${node} promised ballot ${promised}, and then accepted the lower ballot ${accepted}. ${
      hasRestarted
        ? 'It restarted in between. Keep the promised ballot in `node.durable`.'
        : 'Reject every `Prepare` and `Accept` below the promised ballot.'
    }`,
  }),
  twoValues: (node: string, ballot: number, first: string, second: string) => ({
    title: 'Two values in one ballot',
    explanation: `${node} sent \`Accept\` for ballot ${ballot} with both ${first} and ${second}. A late promise or request must not change the value, and a ballot must not be used again, even after a restart.`,
  }),
  earlyAccept: (node: string, ballot: number, voters: string, majority: number) => ({
    title: 'Accept without a majority',
    explanation: `${node} sent \`Accept\` for ballot ${ballot} with promises from at most ${voters}, but a majority is ${majority} nodes. Exactly half is not enough. Count each acceptor once, and only for this ballot.`,
  }),
  wrongValue: (node: string, ballot: number, value: string, acceptors: string) => ({
    title: 'Accepted proposal ignored',
    explanation: `${node} proposed ${value} in ballot ${ballot}, although ${acceptors} reported another value, which may have been chosen. Use the value with the highest \`accepted.ballot\` among the promises.`,
  }),
  notChosen: (node: string, value: string, voters: string, majority: number) => ({
    title: 'Decision without a majority',
    explanation: `${node} treated ${value} as chosen when at most ${voters} had confirmed it in one ballot, but a majority is ${majority} nodes. Count each acceptor’s \`Accepted\` once, only for that ballot, and decide that ballot’s value.`,
  }),
  ownPromise: (node: string, promised: number, accepted: number) => ({
    title: 'Proposed value not justified',
    explanation: `${node} needed its own promise for a majority in ballot ${promised}, but did not propose the value that it accepted in ballot ${accepted}, or a newer one. Choose the value with the highest ballot, comparing ballots as numbers and including the node’s own proposal. Count each promise once, and only for this ballot. If it accepted ballot ${accepted} after sending this \`Prepare\`, check that it saves its own promise.`,
  }),
  ownAcceptance: (node: string, accepted: number, promised: number, isProposer: boolean) => ({
    title: 'Decision without a majority',
    explanation: `${node} treated a value as chosen, but no single ballot has a majority for it. Ballot ${accepted} is one vote short, because ${node}’s \`Promise\` for ballot ${promised} says that it has not accepted that ballot itself. Count each acceptor once and each ballot separately, even if ballots have the same value.${
      isProposer
        ? ' The node’s own vote counts only if it has promised no higher ballot, and keeps the proposal in `node.durable`, even after deciding.'
        : ''
    }`,
  }),
  reusedBallot: (node: string, ballot: number, used: number) => ({
    title: 'Ballot not new',
    explanation: `${node} proposed a value in ballot ${used}, restarted, and then sent \`Prepare\` for ballot ${ballot}. A ballot that is used again can get two values. Keep the last ballot in \`node.durable\`, and always choose a higher one.`,
  }),
  wrongNack: (node: string, ballot: number, promised: number) => ({
    title: 'Wrong rejection',
    explanation: `${node} rejected ballot ${ballot}, but its \`Nack\` says that it has promised only ballot ${promised}. Reject a ballot only after promising a higher one, and report that one as \`promised\`.`,
  }),
  notGranted: (node: string, type: string, ballot: number, reply: string) => ({
    title: 'Missing reply',
    explanation: `${node} did not answer the \`${type}\` for ballot ${ballot} with \`${reply}\`, although it had seen no higher ballot. An acceptor must answer even if it has missed earlier messages, accepted another value or decided.`,
  }),
  fixedTimeout: {
    title: 'Timeout is not random',
    explanation:
      'All proposers retried at exactly the same times, so they could interrupt each other forever. Choose each timeout with `node.random`.',
  },
  termination: 'Termination violated',
  noPrepare: (node: string) => `${node} received a request, but neither sent \`Prepare\` nor decided.`,
  noMajority: (node: string, type: string, ballot: number, reply: string) =>
    `${node} never decided. Its last \`${type}\`, for ballot ${ballot}, did not get \`${reply}\` from a majority. Acceptors must answer, even after deciding, and a proposer must keep retrying with higher ballots after a random timeout of at most a few seconds.`,
  longTimeout: (node: string, ballot: number, seconds: number) =>
    `${node} did not decide in time. It set a timeout of ${seconds} s for ballot ${ballot}, but has only 30 s after the faults stop. Limit the timeout to a few seconds, however many ballots have failed.`,
  ignoredMajority: (node: string, type: string, ballot: number, reply: string) =>
    `${node} never decided, although enough peers answered its \`${type}\` for ballot ${ballot} with \`${reply}\`. Continue as soon as a majority has answered, counting the node’s own acceptor, and otherwise retry after a timeout.`,
  ignoredDecided: (node: string) => `${node} received \`Decided\`, but never output \`decide\`.`,
  notAnnounced: (proposer: string, node: string) =>
    `${proposer} decided, but ${node} never did. Send \`Decided\` to every peer.`,
};
