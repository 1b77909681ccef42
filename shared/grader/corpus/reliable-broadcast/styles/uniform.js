// Uniform reliable broadcast: delivers once a majority has a copy. A ticker polls the retransmission deadlines.
function addHolder(node, entry, holder) {
  if (!entry.holders.includes(holder)) entry.holders.push(holder);
  if (entry.isDelivered || 2 * entry.holders.length <= node.peers.length + 1) return;
  entry.isDelivered = true;
  node.output({ type: 'deliver', id: entry.id, value: entry.value });
}

function store(node, { id, value }) {
  const entry = { id, value, holders: [node.id], isDelivered: false };
  node.durable.entries.push(entry);
  return entry;
}

export default {
  durable: () => ({ entries: [] }),
  volatile: () => ({ dueMs: {} }),
  onStart: (node) => node.setTimer('tick', 10),
  onRequest: store,
  onTimer(node) {
    for (const { id, value, holders } of node.durable.entries) {
      if (holders.length > node.peers.length || node.now() < (node.volatile.dueMs[id] ?? 0)) continue;
      node.volatile.dueMs[id] = node.now() + 200;
      for (const peer of node.peers) if (!holders.includes(peer)) node.send(peer, { type: 'Data', id, value });
    }
    node.setTimer('tick', 10);
  },
  onMessage(node, from, message) {
    let entry = node.durable.entries.find(({ id }) => id === message.id);
    if (message.type === 'Data') {
      entry ??= store(node, message);
      node.send(from, { type: 'Ack', id: message.id });
    }
    if (entry) addHolder(node, entry, from);
  },
};
