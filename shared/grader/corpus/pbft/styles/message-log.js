// Logs every message, and evaluates the paper's predicates on a ticker. Deadlines are polled, and the primary has
// them too. It ignores relayed messages, and sends its own to itself.
const T = 500;

class Replica {
  view = 0;
  active = true;
  proposals = [];
  votes = {};
  accepted = {};
  certificates = {};
  decided = {};
  last = 0;
  next = 1;
  done = {};
  pending = {};
  viewChanges = [];
  timeout = T;
  deadline = null;
  dirty = false;

  constructor(node) {
    this.node = node;
    this.n = node.peers.length + 1;
    this.f = Math.floor((this.n - 1) / 3);
    this.q = Math.ceil((this.n + this.f + 1) / 2);
  }

  primary(view = this.view) {
    return 'n' + ((view % this.n) + 1);
  }

  cast(body) {
    const m = this.node.sign(body);
    for (const to of [...this.node.peers, this.node.id]) this.node.send(to, m);
    return m;
  }

  validProposal(p) {
    const { node } = this;
    if (!node.verify(p) || p.signer !== this.primary(p.view) || p.seq < 1 || p.seq > 50) return false;
    return p.digest === node.digest(p.request) && (!p.request || node.verify(p.request));
  }

  validViewChange(m) {
    for (const { prePrepare: p, prepares } of m.prepared) {
      if (p.view >= m.view || !this.validProposal(p) || prepares.length < this.q - 1) return false;
      const seen = [p.signer];
      for (const v of prepares) {
        if (seen.includes(v.signer) || !this.node.verify(v)) return false;
        if (v.view !== p.view || v.seq !== p.seq || v.digest !== p.digest) return false;
        seen.push(v.signer);
      }
    }
    return true;
  }

  select(view, viewChanges) {
    const best = [];
    for (const m of viewChanges)
      for (const { prePrepare: p } of m.prepared)
        if (!best[p.seq - 1] || best[p.seq - 1].view < p.view) best[p.seq - 1] = p;
    return Array.from(best, (p, i) => {
      const request = p ? p.request : null;
      return { request, digest: this.node.digest(request), seq: i + 1, view, type: 'PrePrepare' };
    });
  }

  receive(m) {
    const { node } = this;
    this.dirty = true;
    if (m.type === 'Request') {
      if (!this.done[node.digest(m)]) this.pending[node.digest(m)] ??= { request: m, due: node.now() + this.timeout };
    } else if (m.type === 'PrePrepare') {
      if (this.validProposal(m)) this.proposals.push(m);
    } else if (m.type === 'ViewChange') {
      const known = this.viewChanges.some((o) => o.signer === m.signer && o.view === m.view);
      if (!known && this.validViewChange(m)) this.viewChanges.push(m);
    } else if (m.type === 'NewView') {
      if (m.view < this.view + this.active || m.signer !== this.primary(m.view)) return;
      const V = m.viewChanges;
      if (V.length < this.q || new Set(V.map((o) => o.signer)).size < V.length) return;
      if (!V.every((o) => o.view === m.view && node.verify(o) && this.validViewChange(o))) return;
      const bodies = m.prePrepares.map(({ signer, signature, ...body }) => body);
      if (node.digest(bodies) !== node.digest(this.select(m.view, V))) return;
      if (m.prePrepares.every((p) => this.validProposal(p))) this.enter(m);
    } else if (m.type === 'Commit' || m.signer !== this.primary(m.view)) {
      (this.votes[[m.type, m.view, m.seq, m.digest]] ??= {})[m.signer] = m;
    }
  }

  enter({ view, prePrepares }) {
    Object.assign(this, { view, active: true, deadline: null, accepted: {}, next: prePrepares.length + 1 });
    this.proposals.unshift(...prePrepares);
    for (const entry of Object.values(this.pending)) entry.due = this.node.now() + this.timeout;
  }

  move(view) {
    Object.assign(this, { view, active: false, deadline: null, timeout: this.timeout * 2 });
    this.cast({ type: 'ViewChange', view, prepared: Object.values(this.certificates).reverse() });
  }

  order() {
    const { node, view } = this;
    const isPrimary = this.primary() === node.id;
    for (const p of this.proposals) {
      if (p.view !== view || this.accepted[p.seq]) continue;
      this.accepted[p.seq] = p;
      if (!isPrimary) this.cast({ type: 'Prepare', view, seq: p.seq, digest: p.digest });
    }
    const accepted = Object.values(this.accepted);
    for (const [digest, { request }] of Object.entries(this.pending))
      if (isPrimary && this.next <= 50 && !accepted.some((p) => p.digest === digest))
        this.cast({ type: 'PrePrepare', view, seq: this.next++, digest, request });
    for (const p of accepted) {
      const votes = (type) => Object.values(this.votes[[type, view, p.seq, p.digest]] ?? {});
      if (votes('Prepare').length < this.q - 1) continue;
      if (this.certificates[p.seq]?.prePrepare !== p) this.cast({ type: 'Commit', view, seq: p.seq, digest: p.digest });
      this.certificates[p.seq] = { prepares: votes('Prepare'), prePrepare: p };
      if (votes('Commit').length >= this.q) this.decided[p.seq] = p;
    }
    while (this.decided[this.last + 1]) {
      const { seq, digest, request } = this.decided[++this.last];
      const isNew = request !== null && !this.done[digest];
      node.output({ type: 'executed', seq, operation: isNew ? request.operation : null });
      if (isNew) this.timeout = T;
      this.done[digest] = true;
      delete this.pending[digest];
    }
  }

  changeView() {
    const highest = {};
    for (const m of this.viewChanges) highest[m.signer] = Math.max(highest[m.signer] ?? 0, m.view);
    const views = Object.values(highest).sort((a, b) => b - a);
    if (views[this.f] > this.view) this.move(views[this.f]);
    if (this.active) return;
    const { node, view } = this;
    if (views[this.q - 1] >= view) this.deadline ??= node.now() + this.timeout;
    const viewChanges = this.viewChanges.filter((m) => m.view === view);
    if (this.primary() !== node.id || viewChanges.length < this.q) return;
    const prePrepares = this.select(view, viewChanges).map((body) => node.sign(body));
    this.enter(this.cast({ type: 'NewView', view, viewChanges, prePrepares }));
  }

  tick() {
    if (this.dirty) {
      this.changeView();
      if (this.active) this.order();
    }
    this.dirty = false;
    const deadlines = this.active ? Object.values(this.pending).map(({ due }) => due) : [this.deadline ?? Infinity];
    if (Math.min(...deadlines) <= this.node.now()) this.move(this.view + 1);
    this.node.setTimer('tick', 20);
  }
}

let replica;

export default defineProtocol({
  onStart(node) {
    replica = new Replica(node);
    replica.tick();
  },
  onTimer: () => replica.tick(),
  onRequest: (node, { id, operation }) => replica.cast({ type: 'Request', id, operation }),
  onMessage(node, from, m) {
    if (from === m.signer && node.verify(m)) replica.receive(m);
  },
});
