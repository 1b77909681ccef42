// Keeps everything on disk, retransmits within a ballot, resumes it after a restart, and backs off. It sends no Nack.
const everyone = (node) => [node.id, ...node.peers];

function transmit(node) {
  const { message, voters } = node.durable.round;
  for (const id of everyone(node)) if (!voters.includes(id)) node.send(id, message);
  node.setTimer('resend', 70);
}

function resume(node) {
  if (node.durable.round === null) return;
  transmit(node);
  const limitMs = Math.min(3000, 200 * 2 ** node.volatile.failures++);
  node.setTimer('abandon', node.random(limitMs / 2, limitMs));
}

function startRound(node, value) {
  const disk = node.durable;
  const n = everyone(node).length;
  disk.count = Math.max(disk.count + 1, Math.ceil(disk.promised / n));
  const message = { type: 'Prepare', ballot: disk.count * n + Number(node.id.slice(1)) };
  disk.round = { message, voters: [], best: { ballot: 0, value } };
  resume(node);
}

function vote(node, from, type, ballot) {
  const { round } = node.durable;
  if (round?.message.type !== type || round.message.ballot !== ballot || round.voters.includes(from)) return false;
  round.voters.push(from);
  return true;
}

const hasQuorum = (node) => 2 * node.durable.round.voters.length > everyone(node).length;

const handlers = {
  Prepare(node, from, { ballot }) {
    if (ballot < node.durable.promised) return;
    node.durable.promised = ballot;
    node.send(from, { type: 'Promise', ballot, accepted: node.durable.history.at(-1) ?? null });
  },
  Accept(node, from, { ballot, value }) {
    if (ballot < node.durable.promised) return;
    node.durable.promised = ballot;
    node.durable.history.push({ ballot, value });
    node.send(from, { type: 'Accepted', ballot, value });
  },
  Promise(node, from, { ballot, accepted }) {
    if (!vote(node, from, 'Prepare', ballot)) return;
    const { round } = node.durable;
    if (accepted?.ballot > round.best.ballot) round.best = accepted;
    if (!hasQuorum(node)) return;
    round.message = { type: 'Accept', ballot, value: round.best.value };
    round.voters = [];
    transmit(node);
  },
  Accepted(node, from, { ballot, value }) {
    if (vote(node, from, 'Accept', ballot) && hasQuorum(node))
      for (const id of everyone(node)) node.send(id, { type: 'Decided', value });
  },
  Decided(node, from, { value }) {
    node.durable.round = null;
    node.durable.isDone = true;
    node.output({ type: 'decide', value });
  },
};

export default {
  durable: () => ({ promised: 0, history: [], count: 0, round: null, isDone: false }),
  volatile: () => ({ failures: 0 }),
  onStart: resume,
  onRequest(node, { value }) {
    if (node.durable.round === null && !node.durable.isDone) startRound(node, value);
  },
  onTimer(node, name) {
    if (node.durable.round === null) return;
    if (name === 'resend') transmit(node);
    else startRound(node, node.durable.round.best.value);
  },
  onMessage: (node, from, message) => handlers[message.type]?.(node, from, message),
};
