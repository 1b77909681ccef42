// One timer counts ticks, as in etcd. Entries leave only with heartbeats and are applied on a tick. The state
// machine is durable, timeouts are 400 to 800 ms, and a node that has a leader ignores vote requests.
const lastTerm = (disk) => disk.entries.at(-1)?.term ?? 0;
const termOf = (disk, index) => disk.entries[index - 1]?.term ?? 0;

function rewind(node) {
  node.volatile.ticksLeft = node.random(16, 32);
}

function sendBatches(node, disk, mem) {
  mem.ticksLeft = 2;
  for (const [peer, { cursor }] of mem.progress)
    node.send(peer, {
      type: 'AppendEntries',
      term: disk.term,
      prevLogIndex: cursor,
      prevLogTerm: termOf(disk, cursor),
      entries: disk.entries.slice(cursor, cursor + 32),
      leaderCommit: disk.committed,
    });
}

function tick(node, disk, mem) {
  if (mem.leader === node.id)
    for (let i = disk.entries.length; i > disk.committed && termOf(disk, i) === disk.term; i--) {
      const copies = [...mem.progress.values()].filter(({ stored }) => stored >= i).length;
      if (copies >= node.peers.length / 2) disk.committed = i;
    }
  for (const { term, command } of disk.entries.slice(disk.applied, disk.committed)) {
    if (command?.type === 'put') disk.table[command.key] = command.value;
    if (command) node.reply(command.id, { ok: true, value: disk.table[command.key] ?? null });
    node.output({ type: 'committed', index: ++disk.applied, term, command });
  }
  if (--mem.ticksLeft > 0) return;
  if (mem.leader === node.id) return sendBatches(node, disk, mem);
  enterTerm(node, disk.term + 1);
  disk.ballot = node.id;
  mem.supporters = {};
  rewind(node);
  node.broadcast({ type: 'RequestVote', term: disk.term, lastLogIndex: disk.entries.length, lastLogTerm: lastTerm(disk) });
}

function enterTerm(node, term) {
  if (node.volatile.leader === node.id) rewind(node);
  Object.assign(node.durable, { term, ballot: null });
  Object.assign(node.volatile, { leader: null, supporters: null });
}

function step(node, disk, mem, from, msg) {
  if (msg.type === 'RequestVote' && mem.leader) return;
  if (msg.term > disk.term) enterTerm(node, msg.term);
  const current = msg.term === disk.term;
  switch (msg.type) {
    case 'RequestVote': {
      const behind =
        msg.lastLogTerm === lastTerm(disk) ? msg.lastLogIndex < disk.entries.length : msg.lastLogTerm < lastTerm(disk);
      if (!current || behind || (disk.ballot ??= from) !== from) return { voteGranted: false };
      rewind(node);
      return { voteGranted: true };
    }
    case 'RequestVoteReply':
      if (!current || !mem.supporters || !msg.voteGranted) return;
      mem.supporters[from] = true;
      if (Object.keys(mem.supporters).length < node.peers.length / 2) return;
      Object.assign(mem, { leader: node.id, supporters: null });
      for (const peer of node.peers) mem.progress.set(peer, { cursor: disk.entries.length, stored: 0 });
      node.output({ type: 'leader', term: disk.term });
      return sendBatches(node, disk, mem);
    case 'AppendEntries': {
      if (current) {
        Object.assign(mem, { leader: from, supporters: null });
        rewind(node);
      }
      if (!current || termOf(disk, msg.prevLogIndex) !== msg.prevLogTerm) return { success: false, matchIndex: 0 };
      const matchIndex = msg.prevLogIndex + msg.entries.length;
      if (msg.entries.length > 0 && termOf(disk, matchIndex) !== msg.entries.at(-1).term)
        disk.entries = disk.entries.slice(0, msg.prevLogIndex).concat(msg.entries);
      disk.committed = Math.max(disk.committed, Math.min(msg.leaderCommit, matchIndex));
      return { success: true, matchIndex };
    }
    case 'AppendEntriesReply': {
      if (!current || mem.leader !== node.id) return;
      const peer = mem.progress.get(from);
      if (msg.success) peer.cursor = peer.stored = msg.matchIndex;
      else peer.cursor = Math.max(0, peer.cursor - 1);
    }
  }
}

export default {
  durable: () => ({ term: 0, ballot: null, entries: [], committed: 0, applied: 0, table: {} }),
  volatile: () => ({ leader: null, supporters: null, progress: new Map() }),
  onStart(node) {
    rewind(node);
    node.setTimer('heartbeat', 25);
  },
  onTimer(node) {
    node.setTimer('heartbeat', 25);
    tick(node, node.durable, node.volatile);
  },
  onMessage(node, from, msg) {
    const answer = step(node, node.durable, node.volatile, from, msg);
    if (answer) node.send(from, { type: `${msg.type}Reply`, term: node.durable.term, ...answer });
  },
  onRequest(node, command) {
    if (node.volatile.leader === node.id) node.durable.entries.push({ term: node.durable.term, command });
    else node.reply(command.id, { ok: false });
  },
};
