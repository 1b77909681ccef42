// Never pushes. Frequent digests spread the items, which are kept in an array on disk.
function add(node, { id, value }) {
  if (node.durable.items.some((item) => item.id === id)) return;
  node.durable.items.push({ id, value });
  node.output({ type: 'deliver', id, value });
}

function pull(node) {
  const peer = node.peers[Math.floor(Math.random() * node.peers.length)];
  node.send(peer, { type: 'Digest', ids: node.durable.items.map(({ id }) => id) });
  node.setTimer('pull', 80);
}

export default {
  durable: () => ({ items: [] }),
  onStart: pull,
  onTimer: pull,
  onRequest: add,
  onMessage(node, from, message) {
    if (message.type === 'Gossip') return message.items.forEach((item) => add(node, item));
    const items = node.durable.items.filter(({ id }) => !message.ids.includes(id));
    if (items.length > 0) node.send(from, { type: 'Gossip', items: items.slice(0, 500) });
  },
};
