// An append-only log, with a cursor and a timer for each peer. One broadcast at a time is in flight on each link.
function sendNext(node, peer) {
  const next = node.durable.log[node.durable.cursors[peer]];
  if (next === undefined) return node.clearTimer(peer);
  node.send(peer, { type: 'Data', ...next });
  node.setTimer(peer, 60);
}

function append(node, { id, value }) {
  const { log, cursors } = node.durable;
  if (log.some((entry) => entry.id === id)) return;
  log.push({ id, value });
  node.output({ type: 'deliver', id, value });
  for (const peer of node.peers) if (cursors[peer] === log.length - 1) sendNext(node, peer);
}

export default {
  durable: () => ({ log: [], cursors: {} }),
  onStart(node) {
    for (const peer of node.peers) {
      node.durable.cursors[peer] ??= 0;
      sendNext(node, peer);
    }
  },
  onRequest: append,
  onTimer: sendNext,
  onMessage(node, from, message) {
    const { log, cursors } = node.durable;
    if (message.type === 'Data') {
      append(node, message);
      node.send(from, { type: 'Ack', id: message.id });
    } else if (log[cursors[from]]?.id === message.id) {
      cursors[from] += 1;
      sendNext(node, from);
    }
  },
};
