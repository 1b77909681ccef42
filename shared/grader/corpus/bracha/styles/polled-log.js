// Logs messages on disk, evaluates the rules from a ticker, and ignores a peer once it is provably Byzantine.
const dirty = new Set();
const banned = new Set();

function evaluate(node, { origin, id, log, done }) {
  const n = node.peers.length + 1;
  const f = Math.floor((n - 1) / 3);
  const find = (type, threshold) => {
    const votes = log.filter((entry) => entry.type === type);
    return votes.find(({ value }) => votes.filter((vote) => vote.value === value).length >= threshold);
  };
  const emit = (type, evidence) => {
    if (evidence === undefined || done.includes(type)) return;
    done.push(type);
    const message = { type, origin, id, value: evidence.value };
    if (type === 'deliver') return node.output(message);
    for (const to of [node.id, ...node.peers]) node.send(to, message);
  };
  emit('Echo', find('Initial', 1));
  emit('Ready', find('Echo', Math.ceil((n + f + 1) / 2)) ?? find('Ready', f + 1));
  emit('deliver', find('Ready', 2 * f + 1));
}

export default {
  durable: () => ({}),
  onStart: (node) => node.setTimer('tick', 20),
  onTimer(node) {
    for (const key of dirty) evaluate(node, node.durable[key]);
    dirty.clear();
    node.setTimer('tick', 20);
  },
  onRequest(node, { id, value }) {
    for (const to of [node.id, ...node.peers]) node.send(to, { type: 'Initial', origin: node.id, id, value });
  },
  onMessage(node, from, { type, origin, id, value }) {
    const key = `${origin}:${id}`;
    const { log } = (node.durable[key] ??= { origin, id, log: [], done: [] });
    const earlier = log.find((entry) => entry.type === type && entry.from === from);
    if ((type === 'Initial' && from !== origin) || (earlier && earlier.value !== value)) banned.add(from);
    if (earlier || banned.has(from)) return;
    log.push({ type, from, value });
    dirty.add(key);
  },
};
