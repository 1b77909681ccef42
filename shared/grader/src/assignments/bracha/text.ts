export const bracha = {
  title: 'Bracha’s Byzantine broadcast',
  summary: 'Make all correct nodes deliver the same value or none, even if the sender equivocates.',
  statement: [
    'Of n nodes, up to `f = Math.floor((n - 1) / 3)` are Byzantine. A node that receives a `broadcast` request is its origin.',
    {
      title: 'What to implement',
      items: [
        'The origin sends `Initial` to all nodes, with its own id as `origin` and the request’s `id` and `value`.',
        'On the first `Initial` of a broadcast that really comes from its origin, send `Echo` with the same fields to all nodes.',
        'When more than (n + f) / 2 nodes have sent `Echo` for one value, or at least f + 1 have sent `Ready` for it, send `Ready` with that value to all nodes.',
        "When at least 2f + 1 nodes have sent `Ready` for one value, call `node.output({ type: 'deliver', origin, id, value })`, once per broadcast.",
      ],
    },
    {
      title: 'Rules',
      items: [
        'A broadcast is identified by `origin` and `id` together. Several can run at once.',
        'For each broadcast, send `Echo` for at most one value, and `Ready` for at most one value.',
        'As in Bracha’s paper, a node that has not echoed yet may also do so when it sends `Ready`.',
        '“All nodes” and every count include the node itself. You may send it messages or count it directly.',
      ],
    },
    {
      title: 'What must hold',
      items: [
        'Validity: every correct node delivers a correct origin’s broadcast.',
        'Integrity: no correct node delivers anything else for that origin.',
        'Agreement: if one correct node delivers a value, every correct node delivers that value, even if the origin is Byzantine.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'They use 4 to 13 nodes, and play the Byzantine ones.',
        'A Byzantine node may stay silent, or send any node any message whose fields have the listed types. It cannot forge `from`.',
        'An `id` or a `value` can be empty or contain any separator, so do not join the two into one key. A plain object is fine as a map.',
        'Messages can be delayed for any time, reordered and duplicated. They are never lost, so you need no timers.',
        'No node restarts. In a live cluster, a node that restarts or misses messages counts towards f.',
        'After the faults stop, the nodes have 10 s to deliver.',
        'The reply to the client is not checked.',
      ],
    },
  ],
  hints: [
    '`node.broadcast` does not send to the node itself. When f nodes are silent, a quorum needs every correct node, including this one.',
    'An `Echo` or `Ready` can arrive before the `Initial`, which may never arrive. Create a broadcast’s state on its first message of any type.',
    'Count distinct senders, separately for each value. A node may have to deliver a value other than the one that it echoed.',
    'Keep the flags `sentEcho`, `sentReady` and `delivered` for each broadcast. After recording any message, check all three rules in that order.',
  ],
  tests: {
    'no-faults': 'No faults',
    reordering: 'Duplicated and reordered messages',
    silence: 'Byzantine nodes stay silent',
    impersonation: 'Byzantine nodes impersonate the origin',
    partial: 'Byzantine nodes help only one node to deliver',
    equivocation: 'Byzantine nodes equivocate',
    thresholds: 'One node receives messages in any order',
    values: 'Unusual ids and values',
    'late-messages': 'Messages arrive many broadcasts later',
  },
  equivocation: (node: string, type: string, name: string, first: string, second: string) => ({
    title: 'Equivocation',
    explanation: `${node} sent \`${type}\` for ${name} with both ${first} and ${second}. A correct node sends it for only one value per broadcast.`,
  }),
  forgedInitial: (node: string, name: string, value: string) => ({
    title: 'Initial without a request',
    explanation: `${node} sent \`Initial\` for ${name} with ${value}, but received no such request. Only the origin sends it, with its own id and the request’s \`id\` and \`value\`.`,
  }),
  earlyEcho: (node: string, name: string, value: string) => ({
    title: 'Echo without an Initial',
    explanation: `${node} sent \`Echo\` for ${name} with ${value}, but had not received that \`Initial\` from the origin. Echo only an \`Initial\` whose \`origin\` equals \`from\`.`,
  }),
  earlyReady: (
    node: string,
    name: string,
    value: string,
    echoes: number,
    echoQuorum: number,
    readies: number,
    readyQuorum: number,
  ) => ({
    title: 'Ready without a quorum',
    explanation: `${node} sent \`Ready\` for ${name} with ${value} when it had ${echoes} \`Echo\` and ${readies} \`Ready\`. It needs ${echoQuorum} \`Echo\` or ${readyQuorum} \`Ready\`. Count each sender once, separately for each origin, id and value.`,
  }),
  earlyDelivery: (node: string, name: string, value: string, readies: number, quorum: number) => ({
    title: 'Delivery without a quorum',
    explanation: `${node} delivered ${value} for ${name} when it had ${readies} \`Ready\`. It needs 2f + 1 = ${quorum}. Count each sender once, separately for each origin, id and value.`,
  }),
  noDelivery: (node: string, quorum: number) =>
    `${node} has the ${quorum} \`Ready\` that it needs. Count its own, and those that arrive without a matching \`Initial\`, separately for each origin and id.`,
  noReady: (node: string, quorum: number) =>
    `${node} has the ${quorum} \`Echo\` that it needs, but did not send \`Ready\`. Count its own, and those that arrive without a matching \`Initial\`.`,
  noAmplification: (node: string, quorum: number) =>
    `${node} received \`Ready\` from f + 1 = ${quorum} nodes, but did not send its own. It must do so even if it has echoed another value or none.`,
  noEcho: (node: string) =>
    `${node} never sent \`Echo\` for it. Every node, including the origin, echoes once for each pair of \`origin\` and \`id\`.`,
  tooFewMessages: (node: string) =>
    `Too few messages reached ${node}. Send every \`Initial\`, \`Echo\` and \`Ready\` to all nodes.`,
  notSentToAll: (node: string, type: string, peer: string) =>
    `${node} did not send its \`${type}\` to ${peer}. Send it to all nodes.`,
  missingStep: (name: string, value: string, cause: string) => ({
    title: 'Missing step',
    explanation: `A step of the broadcast ${name} with the value ${value} is missing. ${cause}`,
  }),
};
