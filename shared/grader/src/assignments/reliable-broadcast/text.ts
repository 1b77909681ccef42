export const reliableBroadcast = {
  title: 'Reliable broadcast',
  summary: 'Deliver each broadcast exactly once at every node, even if its sender crashes halfway.',
  statement: [
    {
      title: 'What to implement',
      items: [
        'A client sends a `broadcast` request to any node. Send the broadcast to a peer as `Data`.',
        "Every node, including the first, delivers it with the request’s `id` and `value`: `node.output({ type: 'deliver', id, value })`.",
        'Answer every `Data` from a peer, even a duplicate, with an `Ack` that has the same `id`.',
        'Retransmit the `Data` until you know that the peer has it, however long that takes. Use intervals between 20 ms and 1 s.',
        'Once every node has every broadcast, the messages must stop.',
      ],
    },
    {
      title: 'What must hold',
      items: [
        'Validity: if the node that received the request does not crash, every running node delivers the broadcast.',
        'Agreement: if one running node has delivered it, every running node does.',
        'No duplication: a node delivers each id at most once, even across restarts.',
        'Integrity: a node sends and delivers only broadcasts that it has received.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'They use 2 to 11 nodes and up to 300 broadcasts, 70 of them at once.',
        'A value is any string, even an empty one. Two broadcasts may have the same value.',
        'Messages normally take up to 15 ms, but can be lost, delayed for minutes, duplicated and reordered. The network can be partitioned.',
        'Any node can crash and restart with only `node.durable`. Fewer than half of the nodes crash permanently.',
        'After the faults stop, the nodes have 10 s to finish.',
        'The order of deliveries and the reply to the client are not checked.',
      ],
    },
  ],
  hints: [
    'Treat a request and a `Data` alike: if the id is new, record it and deliver it.',
    'The sender may crash when only one node has its `Data`. So every node must relay a broadcast when it first receives it, as reliably as the sender does.',
    'Keep a list of `{ to, id, value }` for the copies that have not been acknowledged. One repeating timer retransmits them all. An `Ack` removes the entry with that peer and that id.',
    'Keep that list and the delivered ids in `node.durable`. A crash cancels timers, so set the timer in `onStart`.',
  ],
  tests: {
    'one-missed': 'Each node misses one broadcast',
    'long-partition': 'A long partition',
    backlog: 'One node misses many broadcasts',
    'backlog-loss': 'Many broadcasts while one node is down',
    'late-duplicates': 'Duplicates arrive much later',
    'bare-majority': 'Only a majority is running',
    values: 'Unusual values survive a restart',
    'sender-crash': 'The sender crashes halfway',
    'relay-restart': 'The only node with a copy restarts',
  },
  causes: {
    notSent: (source: string, node: string) =>
      `${source} never sent it to ${node}. Every node must relay each new id to its peers, even if the value is not new, because any other sender may crash.`,
    lost: (source: string, node: string) =>
      `The \`Data\` from ${source} was lost. Keep retransmitting it until ${node} itself has acknowledged that id.`,
    restarted: (source: string, node: string) =>
      `${source} has not sent it to ${node} since restarting. Keep unacknowledged broadcasts in \`node.durable\`, and resume retransmission in \`onStart\`.`,
  },
  noAck: (node: string, from: string, id: string) => ({
    title: 'Missing acknowledgement',
    explanation: `${node} received the \`Data\` ${id} from ${from}, but did not answer it with an \`Ack\`. Acknowledge duplicates too, because an earlier \`Ack\` may have been lost.`,
  }),
  endless: (node: string, to: string, type: string, id: string) => ({
    title: 'Messages never stop',
    explanation: `${node} is still sending the \`${type}\` ${id} to ${to}, long after every node has delivered it. Stop retransmitting when the \`Ack\` arrives, relay only the first copy, and do not answer an \`Ack\`.`,
  }),
  flood: (node: string, id: string) => ({
    title: 'Message flood',
    explanation: `${node} keeps relaying ${id}, so each copy causes further copies. Relay a broadcast only when its id is new.`,
  }),
  tooFrequent: (node: string, id: string) => ({
    title: 'Retransmission too frequent',
    explanation: `${node} sent the \`Data\` ${id} to one peer more than 50 times in a second. Wait at least 20 ms between retransmissions.`,
  }),
  noRetransmission: (node: string, to: string, id: string) => ({
    title: 'Missing retransmission',
    explanation: `The \`Data\` ${id} has not reached ${to}, and ${node} has not sent it again for more than 1 s. Keep retransmitting it until ${to} itself has acknowledged that id. A timer fires only once, and setting it again postpones it.`,
  }),
  notRelayed: (node: string) => `The broadcast did not reach ${node} before its senders crashed.`,
};
