/** English name and one-line description of each protocol, as shown in the lobby. */
export const protocolNamesEn = {
  paxos: { name: 'Paxos', text: 'consensus on a single value, in two phases' },
  'multi-paxos': {
    name: 'Multi-Paxos',
    text: 'a replicated log, with one Paxos instance per slot',
  },
  raft: { name: 'Raft', text: 'a replicated log with an elected leader' },
  zab: { name: 'ZAB', text: 'ZooKeeper’s atomic broadcast: the most up-to-date node leads' },
  pbft: { name: 'PBFT', text: 'a replicated log that tolerates f Byzantine nodes among 3f + 1' },
  'best-effort': { name: 'Best-effort broadcast', text: 'all nodes deliver, unless the sender crashes' },
  reliable: { name: 'Reliable broadcast', text: 'all correct nodes deliver, or none does' },
  gossip: { name: 'Gossip', text: 'gossip over a self-repairing spanning tree (Plumtree)' },
};
