export const gossip = {
  title: 'Gossip on a budget',
  summary: 'Spread broadcasts to 25 nodes quickly, with at most 20 messages per broadcast.',
  statement: [
    {
      title: 'Spreading items',
      items: [
        'A client sends a `broadcast` request to any node. Its `id` and `value` form an item.',
        "Every node, including that one, delivers each item exactly once with `node.output({ type: 'deliver', id, value })`.",
        'Items travel, unchanged, only in `Gossip` messages. One message may carry up to 500 of them.',
        'You decide when to push items, and to which peers.',
      ],
    },
    {
      title: 'Anti-entropy',
      items: [
        'Anti-entropy repairs what the pushes miss, and lets different implementations work together.',
        'At least once per second, send a random peer a `Digest` with the ids of all your items, even if you have none.',
        'If you have items that a `Digest` does not list, send them back in a `Gossip`, however old they are.',
        'A peer may lack as many as 600 items. You may split a long answer, or send 100 items and leave the rest for the next `Digest`.',
      ],
    },
    {
      title: 'What the tests do',
      items: [
        'They use 5 or 25 nodes.',
        'A value is any string, even an empty one. Two items may have the same value.',
        'Messages can be lost, delayed for minutes, duplicated and reordered. The network can be partitioned.',
        'Fewer than half of the nodes can crash, and none restarts. In a live cluster, a restarted node may deliver items again.',
        'Within 30 s after the faults stop, every running node must deliver each item that a running node has delivered or was asked to broadcast.',
        'The order of deliveries and the reply to the client are not checked.',
      ],
    },
    {
      title: 'The budget',
      items: [
        'The last test has 25 nodes and no faults, and every message takes 50 ms. After 2 s, random nodes receive 100 requests, one every 20 ms.',
        'Messages: at most 20 per broadcast. All messages between nodes count, from the first request until the last delivery, but for at least 3 s.',
        'To meet that limit, batch: collect new items for a short time, and send them together in one `Gossip`.',
        'Latency: at most 1,000 ms on average, from a request until the last node delivers it.',
        'Your scores appear beside those of Quorate’s built-in gossip protocol (HyParView and Plumtree) under the same conditions. It forwards each item at once in a message of its own, so it exceeds the message budget.',
      ],
    },
  ],
  hints: [
    'Write delivery and anti-entropy first. They pass every test except the last.',
    'Reaching 24 peers takes at least 24 messages, unless several items share a message. Collect new items in a batch, and send it when a timer fires.',
    'Setting a timer again postpones it. Set the batch timer only when the first item enters the batch, and never send an empty batch.',
    'Try pushing each batch to 3 random peers after 120 ms, with a `Digest` every 500 ms. Then improve your scores, for example by pushing along a tree.',
  ],
  tests: {
    'anti-entropy': 'A node answers digests',
    'peer-choice': 'A node sends digests to every peer',
    'catch-up': 'A peer lacks 600 items',
    crashes: 'Nodes crash permanently',
    budget: '25 nodes on a budget',
  },
  messagesScore: 'Messages per broadcast',
  latencyScore: 'Mean latency (ms)',
  notRepaired: (source: string, node: string) =>
    `It never reached ${node}. Pushes can miss a node, so ${node} must keep sending a \`Digest\` to random peers, and peers such as ${source} must answer with all missing items.`,
  unanswered: (node: string, peer: string, id: string) => ({
    title: 'Digest not answered',
    explanation: `${node} received a \`Digest\` from ${peer} that does not list ${id}, but did not send that item back. Keep every item, and answer with those whose ids are not listed.`,
  }),
  notDelivered: (node: string, id: string) => ({
    title: 'Item not delivered',
    explanation: `${node} received the item ${id}, but never delivered it. Deliver every item whose id is new, whatever its value and its position in the \`Gossip\`.`,
  }),
  noDigest: (node: string) => ({
    title: 'No anti-entropy',
    explanation: `${node} has not sent a peer a \`Digest\` for more than 1 s. Set the timer in \`onStart\` and whenever it fires, even if there are no items. Setting it at other times postpones it.`,
  }),
  unknownId: (node: string, id: string) => ({
    title: 'Wrong digest',
    explanation: `${node}’s \`Digest\` lists ${id}, but ${node} has received no item with that id. Peers will not send an item that is listed.`,
  }),
  omittedId: (node: string, id: string) => ({
    title: 'Incomplete digest',
    explanation: `${node} has received the item ${id}, but its \`Digest\` does not list it. Keep every item, and list all their ids.`,
  }),
  neverAsked: (node: string, peer: string, seconds: number) => ({
    title: 'Peer never chosen',
    explanation: `${node} sent ${peer} no \`Digest\` in ${seconds} s, so it would miss an item that only ${peer} has. Pick a new random peer each time, from all of \`node.peers\`.`,
  }),
  overBudget: (node: string, max: number, elapsedMs: number, gossips: number, digests: number) => ({
    title: 'Message budget exceeded',
    explanation: `A message from ${node} exceeded the cluster’s budget of ${max}, ${elapsedMs} ms after the first request (${gossips} \`Gossip\`, ${digests} \`Digest\`). Push only new items, in batches, to a few peers, and do not send digests too often.`,
  }),
  tooSlow: (meanMs: number, maxMs: number, origin: string, last: string, slowestMs: number) => ({
    title: 'Latency budget exceeded',
    explanation: `The mean latency is ${meanMs} ms, and the limit is ${maxMs} ms. The slowest item took ${slowestMs} ms from ${origin} to ${last}. Relay new items sooner or over fewer hops, and check that they do not keep postponing the batch timer.`,
  }),
};
