// One timer per broadcast, with exponential backoff. Acknowledgements are volatile, so a restart resends everything.
const flights = new Map();

class Flight {
  delayMs = 20;

  constructor(id, value, peers) {
    this.data = { type: 'Data', id, value };
    this.waiting = new Set(peers);
    flights.set(id, this);
  }

  transmit(node) {
    if (this.waiting.size === 0) return flights.delete(this.data.id);
    for (const peer of this.waiting) node.send(peer, this.data);
    node.setTimer(this.data.id, this.delayMs);
    this.delayMs = Math.min(1000, this.delayMs * 2);
  }
}

function learn(node, id, value, from) {
  if (id in node.durable.log) return;
  node.durable.log[id] = value;
  node.output({ type: 'deliver', id, value });
  new Flight(id, value, node.peers.filter((peer) => peer !== from)).transmit(node);
}

export default {
  durable: () => ({ log: {} }),
  onStart(node) {
    for (const [id, value] of Object.entries(node.durable.log)) new Flight(id, value, node.peers).transmit(node);
  },
  onRequest: (node, { id, value }) => learn(node, id, value, null),
  onTimer: (node, id) => flights.get(id)?.transmit(node),
  onMessage(node, from, { type, id, value }) {
    if (type === 'Ack') return flights.get(id)?.waiting.delete(from);
    node.send(from, { type: 'Ack', id });
    learn(node, id, value, from);
  },
};
