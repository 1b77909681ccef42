// A class for each role, with a no-op per term, pipelining, ReadIndex and CheckQuorum.
import { defineProtocol } from 'quorate';

let node;
let role: Follower;
let commitIndex = 0;
const store = new Map<string, string | number>();

const termAt = (index: number) => (index === 0 ? 0 : node.durable.log[index - 1]?.term);
const isQuorum = (count: number) => 2 * count > node.peers.length + 1;
const send = (to: string, type: string, fields: object) => node.send(to, { type, term: node.durable.term, ...fields });
const restartTimeout = () => node.setTimer('election', 150 + Math.random() * 150);

function commit(index: number) {
  while (commitIndex < index) {
    const entry = node.durable.log[commitIndex++];
    node.output({ type: 'committed', index: commitIndex, ...entry });
    if (entry.command?.type !== 'put') continue;
    store.set(entry.command.key, entry.command.value);
    node.reply(entry.command.id, { ok: true });
  }
}

class Follower {
  resign() {
    role = new Follower();
  }
  election() {
    role = new Candidate();
  }
  request({ id }) {
    node.reply(id, { ok: false });
  }
  RequestVote(from: string, { lastLogIndex, lastLogTerm }) {
    const { log, vote } = node.durable;
    const voteGranted = !vote && (lastLogTerm - termAt(log.length) || lastLogIndex - log.length) >= 0;
    if (voteGranted) {
      node.durable.vote = from;
      restartTimeout();
    }
    send(from, 'RequestVoteReply', { voteGranted });
  }
  AppendEntries(from: string, { prevLogIndex, prevLogTerm, entries, leaderCommit, round }) {
    this.resign();
    restartTimeout();
    const { log } = node.durable;
    if (termAt(prevLogIndex) !== prevLogTerm) {
      const hint = Math.min(log.length, prevLogIndex - 1);
      return send(from, 'AppendEntriesReply', { success: false, matchIndex: 0, hint, round });
    }
    entries.forEach((entry, i) => {
      if (termAt(prevLogIndex + i + 1) !== entry.term) log.splice(prevLogIndex + i, log.length, entry);
    });
    const matchIndex = prevLogIndex + entries.length;
    commit(Math.min(leaderCommit, matchIndex));
    send(from, 'AppendEntriesReply', { success: true, matchIndex, round });
  }
}

class Candidate extends Follower {
  private voters = new Set([node.id]);

  constructor() {
    super();
    node.durable.term += 1;
    node.durable.vote = node.id;
    restartTimeout();
    this.heartbeat();
  }
  // Repeats the vote requests.
  heartbeat() {
    const lastLogIndex = node.durable.log.length;
    for (const peer of node.peers)
      if (!this.voters.has(peer)) send(peer, 'RequestVote', { lastLogIndex, lastLogTerm: termAt(lastLogIndex) });
    node.setTimer('heartbeat', 100);
  }
  RequestVoteReply(from: string, { voteGranted }) {
    if (voteGranted && isQuorum(this.voters.add(from).size)) role = new Leader();
  }
}

class Leader extends Follower {
  private followers = node.peers.map((id) => ({ id, sent: node.durable.log.length, match: 0, round: 0 }));
  private active = new Set();
  private round = 0;
  private reads = [];

  constructor() {
    super();
    node.output({ type: 'leader', term: node.durable.term });
    node.durable.log.push({ term: node.durable.term, command: null });
    node.setTimer('election', 300);
    this.heartbeat();
  }
  resign() {
    for (const { id } of this.reads) node.reply(id, { ok: false });
    for (const { command } of node.durable.log.slice(commitIndex)) if (command) node.reply(command.id, { ok: false });
    restartTimeout();
    super.resign();
  }
  election() {
    if (!isQuorum(this.active.size + 1)) return this.resign();
    this.active.clear();
    node.setTimer('election', 300);
  }
  heartbeat() {
    this.round += 1;
    for (const follower of this.followers) this.replicate(follower);
    node.setTimer('heartbeat', 50);
  }
  request(request) {
    if (request.type === 'get') this.reads.push({ ...request, round: this.round + 1 });
    else node.durable.log.push({ term: node.durable.term, command: request });
    this.heartbeat();
  }
  AppendEntriesReply(from: string, reply) {
    const follower = this.followers.find(({ id }) => id === from);
    this.active.add(from);
    follower.round = Math.max(follower.round, reply.round ?? 0);
    if (reply.success) follower.match = Math.max(follower.match, reply.matchIndex);
    else follower.sent = Math.max(follower.match, reply.hint ?? 0);
    const { match } = follower;
    if (termAt(match) === node.durable.term && this.agree((other) => other.match >= match)) commit(match);
    if (follower.sent < node.durable.log.length) this.replicate(follower);
    this.serveReads();
  }
  private agree(test) {
    return isQuorum(1 + this.followers.filter(test).length);
  }
  private serveReads() {
    if (termAt(commitIndex) !== node.durable.term) return;
    while (this.reads.length > 0 && this.agree(({ round }) => round >= this.reads[0].round)) {
      const { id, key } = this.reads.shift();
      node.reply(id, { ok: true, value: store.get(key) ?? null });
    }
  }
  private replicate(follower) {
    const { id, sent } = follower;
    const entries = node.durable.log.slice(sent, sent + 64);
    follower.sent += entries.length;
    const fields = { prevLogIndex: sent, prevLogTerm: termAt(sent), entries, leaderCommit: commitIndex };
    send(id, 'AppendEntries', { ...fields, round: this.round });
  }
}

export default defineProtocol({
  durable: () => ({ term: 0, vote: '', log: [] }),
  onStart(self) {
    node = self;
    role = new Follower();
    restartTimeout();
  },
  onTimer: (_, name) => role[name]?.(),
  onRequest: (_, request) => role.request(request),
  onMessage(_, from, message) {
    if (message.term > node.durable.term) {
      Object.assign(node.durable, { term: message.term, vote: '' });
      role.resign();
    }
    if (message.term === node.durable.term) role[message.type]?.(from, message);
    else if (message.type === 'AppendEntries') send(from, 'AppendEntriesReply', { success: false, matchIndex: 0 });
    else if (message.type === 'RequestVote') send(from, 'RequestVoteReply', { voteGranted: false });
  },
});
