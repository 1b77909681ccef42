// Pushes along a fixed tree from one ticker, splits long messages, and visits its peers in shuffled rounds.
const store = {};
const outboxes = new Map();
let round = [];
let digestDueMs = 0;

const indexOf = (id) => Number(id.slice(1)) - 1;
const isParent = (a, b) => indexOf(a) === Math.floor((indexOf(b) - 1) / 5);

function sendItems(node, to, ids) {
  for (let i = 0; i < ids.length; i += 50)
    node.send(to, { type: 'Gossip', items: ids.slice(i, i + 50).map((id) => ({ id, value: store[id] })) });
}

function learn(node, from, items) {
  for (const { id, value } of items) {
    if (id in store) continue;
    store[id] = value;
    node.output({ type: 'deliver', id, value });
    for (const [peer, outbox] of outboxes) if (peer !== from) outbox.push(id);
  }
}

export default {
  onStart(node) {
    for (const peer of node.peers) if (isParent(peer, node.id) || isParent(node.id, peer)) outboxes.set(peer, []);
    node.setTimer('tick', node.random(1, 100));
  },
  onTimer(node) {
    node.setTimer('tick', 100);
    for (const [peer, outbox] of outboxes) sendItems(node, peer, outbox.splice(0));
    if (node.now() < digestDueMs) return;
    digestDueMs = node.now() + 1000;
    if (round.length === 0) round = [...node.peers];
    const [peer] = round.splice(node.random(0, round.length - 1), 1);
    node.send(peer, { type: 'Digest', ids: Object.keys(store) });
  },
  onRequest: (node, request) => learn(node, null, [request]),
  onMessage(node, from, message) {
    if (message.type === 'Gossip') return learn(node, from, message.items);
    const missing = Object.keys(store).filter((id) => !message.ids.includes(id));
    sendItems(node, from, missing);
  },
};
