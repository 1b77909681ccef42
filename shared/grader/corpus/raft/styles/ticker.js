// In the style of MIT 6.5840: a polled deadline, a sentinel entry, fast backtracking and clients that wait by index.
import { defineProtocol } from 'quorate';

const last = (node) => node.durable.log.length - 1;
const quorum = (node) => Math.floor((node.peers.length + 1) / 2) + 1;

function postpone(node) {
  node.volatile.deadline = node.now() + node.random(150, 300);
}

function stepDown(node, term) {
  if (node.volatile.state === 'leader') postpone(node);
  node.volatile.state = 'follower';
  node.durable.term = term;
  node.durable.vote = null;
}

function campaign(node) {
  const { durable: d, volatile: v } = node;
  d.term++;
  d.vote = node.id;
  v.state = 'candidate';
  v.granted = [node.id];
  postpone(node);
  node.broadcast({ type: 'RequestVote', term: d.term, lastLogIndex: last(node), lastLogTerm: d.log.at(-1).term });
}

function replicate(node, peer) {
  const { durable: d, volatile: v } = node;
  const prev = v.next[peer] - 1;
  node.send(peer, {
    type: 'AppendEntries',
    term: d.term,
    prevLogIndex: prev,
    prevLogTerm: d.log[prev].term,
    entries: d.log.slice(prev + 1),
    leaderCommit: v.commit,
  });
}

function heartbeat(node) {
  for (const peer of node.peers) replicate(node, peer);
  node.setTimer('heartbeat', 50);
}

function apply(node) {
  const v = node.volatile;
  while (v.applied < v.commit) {
    const { term, command } = node.durable.log[++v.applied];
    node.output({ type: 'committed', index: v.applied, term, command });
    if (command?.type === 'put') v.data.set(command.key, command.value);
    const client = v.waiting[v.applied];
    if (!client) continue;
    if (client.id !== command?.id) node.reply(client.id, { ok: false });
    else if (client.type === 'put') node.reply(client.id, { ok: true });
    else node.reply(client.id, { ok: true, value: v.data.get(client.key) ?? null });
  }
}

const handlers = {
  RequestVote(node, from, m, d, v) {
    const lastTerm = d.log.at(-1).term;
    const upToDate = m.lastLogTerm > lastTerm || (m.lastLogTerm === lastTerm && m.lastLogIndex >= last(node));
    const voteGranted = m.term === d.term && (d.vote ?? from) === from && upToDate;
    if (voteGranted) d.vote = from;
    if (voteGranted) postpone(node);
    node.send(from, { type: 'RequestVoteReply', term: d.term, voteGranted });
  },
  RequestVoteReply(node, from, m, d, v) {
    if (v.state !== 'candidate' || m.term !== d.term || !m.voteGranted) return;
    if (!v.granted.includes(from)) v.granted.push(from);
    if (v.granted.length < quorum(node)) return;
    v.state = 'leader';
    for (const peer of node.peers) {
      v.next[peer] = d.log.length;
      v.match[peer] = 0;
    }
    heartbeat(node);
    node.output({ type: 'leader', term: d.term });
  },
  AppendEntries(node, from, m, d, v) {
    const reject = (conflictIndex) =>
      node.send(from, { type: 'AppendEntriesReply', term: d.term, success: false, matchIndex: 0, conflictIndex });
    if (m.term < d.term) return reject();
    v.state = 'follower';
    postpone(node);
    if (m.prevLogIndex > last(node)) return reject(d.log.length);
    const prevTerm = d.log[m.prevLogIndex].term;
    if (prevTerm !== m.prevLogTerm) return reject(d.log.findIndex((entry) => entry.term === prevTerm));
    const fresh = m.entries.findIndex((entry, i) => d.log[m.prevLogIndex + 1 + i]?.term !== entry.term);
    if (fresh >= 0) d.log.splice(m.prevLogIndex + 1 + fresh, Infinity, ...m.entries.slice(fresh));
    const end = m.prevLogIndex + m.entries.length;
    if (m.leaderCommit > v.commit) v.commit = Math.min(m.leaderCommit, end);
    node.send(from, { type: 'AppendEntriesReply', term: d.term, success: true, matchIndex: end });
  },
  AppendEntriesReply(node, from, m, d, v) {
    if (v.state !== 'leader' || m.term !== d.term) return;
    if (!m.success) {
      v.next[from] = Math.max(v.match[from] + 1, Math.min(m.conflictIndex ?? Infinity, v.next[from] - 1));
      return replicate(node, from);
    }
    v.match[from] = Math.max(v.match[from], m.matchIndex);
    v.next[from] = v.match[from] + 1;
    const n = [last(node), ...Object.values(v.match)].sort((a, b) => a - b).at(-quorum(node));
    if (n > v.commit && d.log[n].term === d.term) v.commit = n;
  },
};

export default defineProtocol({
  durable: () => ({ term: 0, vote: null, log: [{ term: 0, command: null }] }),
  volatile: () => ({ state: 'follower', commit: 0, applied: 0, next: {}, match: {}, waiting: {}, data: new Map() }),
  onStart(node) {
    postpone(node);
    node.setTimer('election', 10);
  },
  onTimer(node, name) {
    const v = node.volatile;
    if (name === 'heartbeat') return v.state === 'leader' && heartbeat(node);
    node.setTimer('election', 10);
    if (v.state !== 'leader' && node.now() >= v.deadline) campaign(node);
  },
  onMessage(node, from, m) {
    if (m.term > node.durable.term) stepDown(node, m.term);
    handlers[m.type](node, from, m, node.durable, node.volatile);
    apply(node);
  },
  onRequest(node, request) {
    if (node.volatile.state !== 'leader') return node.reply(request.id, { ok: false });
    node.durable.log.push({ term: node.durable.term, command: request });
    node.volatile.waiting[last(node)] = request;
    for (const peer of node.peers) replicate(node, peer);
  },
});
