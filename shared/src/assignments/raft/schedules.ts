/*
 * Schedules that random faults rarely produce. They only inject faults and never assert, so a correct program
 * passes even if it does not reach the intended situation.
 */
import { type RaftDriver, replicationMs } from './driver.js';

function startWithLeader(driver: RaftDriver): void {
  driver.cluster.holdTimers(['election']);
  driver.cluster.start();
  driver.elect('n1');
}

/**
 * Tests the election restriction: n3 misses a committed entry and then becomes a candidate. Afterwards all
 * nodes crash, and only n2 and n3 restart.
 */
export function runLaggingCandidate(driver: RaftDriver): void {
  const { cluster } = driver;
  startWithLeader(driver);
  driver.write('n1');
  cluster.network.partition(['n3']);
  driver.write('n1');
  cluster.network.heal();
  driver.elect('n3');
  for (const node of cluster.nodes) cluster.crash(node);
  cluster.start(['n2', 'n3']);
  driver.elect('n2');
}

/**
 * Tests a stale AppendEntries: the one with the first entry reaches n2 after n2 has acknowledged the second
 * entry.
 */
export function runStaleAppend(driver: RaftDriver): void {
  const { cluster } = driver;
  let isHolding = false;
  startWithLeader(driver);
  cluster.network.route = ({ to, message }) => {
    if (isHolding || to !== 'n2' || message.type !== 'AppendEntries' || message.entries.length === 0)
      return 'deliver';
    isHolding = true;
    return 'hold';
  };
  driver.write('n1');
  driver.write('n1');
  cluster.network.clearFaults();
  cluster.runFor(replicationMs);
}

/**
 * Tests a stale leader: n1 keeps receiving requests after n2 has replaced it, so n1's log ends up longer than
 * n2's but with an older last term.
 */
export function runStaleLeader(driver: RaftDriver): void {
  const { cluster } = driver;
  startWithLeader(driver);
  driver.write('n1');
  // With five nodes, n1 keeps a follower, whose replies do not prove that it is still the leader.
  cluster.network.partition(['n1', ...cluster.nodes.slice(4)]);
  for (let i = 0; i < 3; i++) driver.request('n1', 'put');
  driver.elect('n2');
  driver.write('n2');
  driver.request('n1', 'get');
  cluster.runFor(replicationMs);
  cluster.crash('n2');
  cluster.network.heal();
  cluster.runFor(replicationMs);
  driver.elect('n1');
  driver.elect('n3');
}

/**
 * Tests stale replies: n2's acknowledgements reach n1 in a later term, when n1 is leader again and has
 * different entries at those indexes.
 */
export function runStaleReply(driver: RaftDriver): void {
  const { cluster } = driver;
  const { network } = cluster;
  startWithLeader(driver);
  driver.write('n1');
  network.partition(['n1', 'n2']);
  network.route = ({ from }) => (from === 'n2' ? 'hold' : 'deliver');
  for (let i = 0; i < 4; i++) driver.request('n1', 'put');
  cluster.runFor(replicationMs);
  driver.elect('n3');
  network.partition(['n2']);
  driver.write('n3');
  driver.elect('n1');
  network.partition(['n1', 'n3']);
  driver.write('n1');
  network.release();
  cluster.runFor(replicationMs);
}

/**
 * Tests that a follower commits only entries that match the leader's log. The test acts as the leader n1 and
 * sends only part of its log, so `leaderCommit` covers an index at which n2 still has another leader's entry.
 */
export function runPartialAppend({ cluster }: RaftDriver): void {
  const append = (
    from: string,
    term: number,
    prevLogIndex: number,
    entryTerms: number[],
    leaderCommit: number,
  ) => {
    const entries = entryTerms.map((entryTerm) => ({ term: entryTerm, command: null }));
    const prevLogTerm = Math.min(prevLogIndex, 1);
    cluster.sendAs(from, 'n2', {
      type: 'AppendEntries',
      term,
      prevLogIndex,
      prevLogTerm,
      entries,
      leaderCommit,
    });
    cluster.runFor(40);
  };
  // Two of five nodes store the entry that is replaced, so it was never committed.
  for (const node of cluster.nodes) if (node !== 'n2') cluster.scripted.set(node, () => undefined);
  cluster.holdTimers(['election']);
  cluster.start();
  append('n3', 1, 0, [1, 1, 1], 0);
  append('n1', 2, 0, [1], 2);
  append('n1', 2, 1, [2], 2);
  cluster.fireTimer('n2', 'election');
}

/**
 * Reproduces Figure 8 (a) to (d) of the Raft paper, in which an entry stored on a majority is overwritten.
 */
export function runFigure8(driver: RaftDriver): void {
  const { cluster } = driver;
  const { network } = cluster;
  startWithLeader(driver);
  driver.write('n1');
  // (a) n1 replicates an entry to n2 only.
  network.partition(['n1', 'n2']);
  driver.write('n1');
  // (b) n5 is elected by n3 and n4, and appends another entry at that index.
  cluster.crash('n1');
  network.route = ({ message }) => (message.type === 'AppendEntries' ? 'drop' : 'deliver');
  driver.elect('n5');
  driver.request('n5', 'put');
  // (c) n1 is elected again, and its old entry reaches a majority.
  cluster.crash('n5');
  network.clearFaults();
  network.partition(['n4', 'n5']);
  cluster.start(['n1']);
  driver.elect('n1');
  cluster.runFor(2 * replicationMs);
  // (d) n5 is elected again, and overwrites that entry.
  cluster.crash('n1');
  network.heal();
  cluster.start(['n5']);
  driver.elect('n5');
  driver.write('n5');
  cluster.start();
}
