// Updates its own acceptor in place, polls its deadline, and keeps the decision only in memory.
let wanted = null;
let decision = null;
let phase = 'idle';
let ballot = 0;
let proposed = null;
let reports = {};
let votes = [];
let seen = 0;
let dueMs = 0;

const quorum = (node) => Math.floor((node.peers.length + 1) / 2) + 1;

function begin(node) {
  const disk = node.durable;
  ballot = Number(node.id.slice(1));
  while (ballot <= Math.max(disk.promised, seen)) ballot += node.peers.length + 1;
  disk.promised = ballot;
  reports = { [node.id]: disk.accepted };
  votes = [];
  phase = 'prepare';
  dueMs = node.now() + node.random(150, 300);
  node.broadcast({ type: 'Prepare', ballot });
}

function beginPhaseTwo(node) {
  const disk = node.durable;
  const [best] = Object.values(reports).filter(Boolean).sort((a, b) => b.ballot - a.ballot);
  proposed = best?.value ?? wanted;
  phase = 'accept';
  if (disk.promised <= ballot) {
    disk.accepted = { ballot, value: proposed };
    votes.push(node.id);
  }
  node.broadcast({ type: 'Accept', ballot, value: proposed });
}

function learn(node, value) {
  decision = value;
  phase = 'idle';
  node.output({ type: 'decide', value });
}

function serve(node, from, m) {
  const disk = node.durable;
  if (decision !== null) return node.send(from, { type: 'Decided', value: decision });
  if (m.ballot < disk.promised) return node.send(from, { type: 'Nack', ballot: m.ballot, promised: disk.promised });
  disk.promised = m.ballot;
  if (m.type === 'Prepare') return node.send(from, { type: 'Promise', ballot: m.ballot, accepted: disk.accepted });
  disk.accepted = { ballot: m.ballot, value: m.value };
  node.send(from, { ...m, type: 'Accepted' });
}

export default {
  durable: () => ({ promised: 0, accepted: null }),
  onStart: (node) => node.setTimer('tick', 10),
  onTimer(node) {
    if (phase !== 'idle' && node.now() >= dueMs) begin(node);
    node.setTimer('tick', 10);
  },
  onRequest(node, { value }) {
    wanted = value;
    if (decision === null && phase === 'idle') begin(node);
  },
  onMessage(node, from, m) {
    if (m.type === 'Prepare' || m.type === 'Accept') serve(node, from, m);
    if (m.type === 'Decided') learn(node, m.value);
    if (m.type === 'Nack') seen = Math.max(seen, m.promised);
    if (m.type === 'Promise' && phase === 'prepare' && m.ballot === ballot) {
      reports[from] = m.accepted;
      if (Object.keys(reports).length >= quorum(node)) beginPhaseTwo(node);
    }
    if (m.type === 'Accepted' && phase === 'accept' && m.ballot === ballot && !votes.includes(from)) {
      votes.push(from);
      if (votes.length < quorum(node)) return;
      node.broadcast({ type: 'Decided', value: proposed });
      learn(node, proposed);
    }
  },
};
