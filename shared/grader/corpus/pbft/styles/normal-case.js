// Stage 1 only: trusts the primary, and knows no view but 0.
const slots = {};
const ordered = new Set();
let lastExecuted = 0;

function multicast(node, body) {
  for (const to of [node.id, ...node.peers]) node.send(to, node.sign(body));
}

export default defineProtocol({
  onRequest: (node, request) => multicast(node, { ...request, type: 'Request' }),
  onMessage(node, from, m) {
    if (!node.verify(m)) return;
    if (m.type === 'Request') {
      const digest = node.digest(m);
      if (node.id !== 'n1' || ordered.has(digest) || ordered.size === 50) return;
      return multicast(node, { type: 'PrePrepare', view: 0, seq: ordered.add(digest).size, digest, request: m });
    }
    if (m.view !== 0) return;
    const slot = (slots[m.seq] ??= { Prepare: {}, Commit: {} });
    const vote = (type) => multicast(node, { type, view: 0, seq: m.seq, digest: slot.proposal.digest });
    if (m.type === 'PrePrepare') {
      if (m.signer !== 'n1') return;
      slot.proposal = m;
      if (node.id !== 'n1') vote('Prepare');
    } else slot[m.type][m.signer] ??= m.digest;
    const q = Math.floor((node.peers.length + 1 + Math.floor(node.peers.length / 3)) / 2) + 1;
    const count = (type) => Object.values(slot[type]).filter((digest) => digest === slot.proposal?.digest).length;
    if (!slot.prepared && count('Prepare') >= q - 1) {
      slot.prepared = true;
      vote('Commit');
    }
    slot.committed = slot.prepared && count('Commit') >= q;
    while (slots[lastExecuted + 1]?.committed) {
      const { seq, request, digest } = slots[++lastExecuted].proposal;
      node.output({ type: 'executed', seq, operation: request.operation });
    }
  },
});
