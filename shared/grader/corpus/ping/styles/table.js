// Keeps a table of waiting requests, repeats their pings, and answers a ping to its own node directly.
const waiting = new Map();

export default {
  onRequest(node, { id, to }) {
    if (to === node.id) return node.reply(id, 'pong');
    waiting.set(id, to);
    node.send(to, { type: 'Ping', id });
    node.setTimer('repeat', 2000);
  },
  onTimer(node) {
    for (const [id, to] of waiting) node.send(to, { type: 'Ping', id });
    if (waiting.size > 0) node.setTimer('repeat', 2000);
  },
  onMessage(node, from, { type, id }) {
    if (type === 'Ping') return node.send(from, { type: 'Pong', id });
    if (waiting.get(id) !== from) return;
    waiting.delete(id);
    node.reply(id, 'pong');
  },
};
