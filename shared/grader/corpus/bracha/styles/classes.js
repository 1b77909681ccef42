// One object per broadcast, which counts its own votes directly and is discarded after the delivery.
const active = new Map();
const finished = new Set();

class Tally {
  byValue = new Map();

  add(value, voter) {
    if (!this.byValue.has(value)) this.byValue.set(value, new Set());
    return this.byValue.get(value).add(voter).size;
  }
}

class Broadcast {
  echoes = new Tally();
  readies = new Tally();
  echoed = null;
  readied = null;

  constructor(key, origin, id, n) {
    Object.assign(this, { key, fields: { origin, id }, n, f: Math.ceil(n / 3) - 1 });
  }

  onInitial(node, from, value) {
    if (from !== this.fields.origin || this.echoed !== null) return;
    this.echoed = value;
    node.broadcast({ type: 'Echo', ...this.fields, value });
    this.onEcho(node, node.id, value);
  }

  onEcho(node, from, value) {
    if (2 * this.echoes.add(value, from) > this.n + this.f) this.sendReady(node, value);
  }

  sendReady(node, value) {
    if (this.readied !== null) return;
    this.readied = value;
    node.broadcast({ type: 'Ready', ...this.fields, value });
    this.onReady(node, node.id, value);
  }

  onReady(node, from, value) {
    const count = this.readies.add(value, from);
    if (count > this.f) this.sendReady(node, value);
    if (count <= 2 * this.f || !active.delete(this.key)) return;
    finished.add(this.key);
    node.output({ type: 'deliver', ...this.fields, value });
  }
}

function onMessage(node, from, { type, origin, id, value }) {
  const key = JSON.stringify([origin, id]);
  if (finished.has(key)) return;
  if (!active.has(key)) active.set(key, new Broadcast(key, origin, id, node.peers.length + 1));
  active.get(key)[`on${type}`](node, from, value);
}

export default {
  onMessage,
  onRequest(node, { id, value }) {
    const initial = { type: 'Initial', origin: node.id, id, value };
    node.broadcast(initial);
    onMessage(node, node.id, initial);
  },
};
