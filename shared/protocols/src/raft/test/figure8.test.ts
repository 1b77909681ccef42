import { describe, expect, it } from 'vitest';
import { type InFlightRaftMessage, RaftCluster } from './index.js';

const only =
  (...ids: readonly string[]) =>
  ({ from, to }: InFlightRaftMessage) =>
    ids.includes(from) && ids.includes(to);

const isAppend = ({ message }: InFlightRaftMessage) =>
  message.type === 'appendEntries' || message.type === 'appendEntriesResponse';

/**
 * Returns a message filter that makes replication stop part-way. It delivers vote messages only among the
 * nodes in `voters`, and log entries only among the nodes in `copies`.
 */
const votesAndCopies =
  (voters: readonly string[], copies: readonly string[]) =>
  (flight: InFlightRaftMessage): boolean =>
    only(...(isAppend(flight) ? copies : voters))(flight);

/** Makes server `id` run elections until it wins exactly `term`, to match Figure 8 of the Raft paper. */
const electIn = (
  cluster: RaftCluster,
  term: number,
  id: string,
  reaches: (flight: InFlightRaftMessage) => boolean,
): void => {
  while (cluster.state(id).currentTerm < term - 1) {
    cluster.fire(id, 'election');
    cluster.settle(reaches);
  }
  cluster.elect(id, reaches);
  expect(cluster.state(id).currentTerm).toBe(term);
};

const termsOf = (cluster: RaftCluster, id: string) => cluster.state(id).log.entries.map(({ term }) => term);

describe('Figure 8: "a leader cannot determine commitment using log entries from older terms"', () => {
  /**
   * Plays Figure 8 up to (c). (a) S1 leads term 2 and replicates index 2 only to S2. (b) S5 wins term 3 with
   * S3 and S4, and appends a different entry at index 2. (c) S1 restarts, wins term 4 and resumes
   * replication, subject to the filter `copies`.
   */
  const upToC = (copies: (flight: InFlightRaftMessage) => boolean) => {
    const cluster = new RaftCluster(5, { entriesPerMessageMax: 1, inflightMessagesMax: 1 });
    electIn(cluster, 1, 's1', () => true);
    cluster.crash('s1');
    cluster.restart('s1');
    electIn(cluster, 2, 's1', votesAndCopies(cluster.ids, ['s1', 's2']));
    cluster.crash('s1');
    electIn(cluster, 3, 's5', votesAndCopies(['s3', 's4', 's5'], []));
    cluster.crash('s5');
    expect(cluster.ids.map((id) => termsOf(cluster, id))).toEqual([[1, 2], [1, 2], [1], [1], [1, 3]]);
    cluster.restart('s1');
    const reaches = (flight: InFlightRaftMessage) =>
      only('s1', 's2', 's3', 's4')(flight) && (!isAppend(flight) || copies(flight));
    electIn(cluster, 4, 's1', reaches);
    // A heartbeat detects the entries that were dropped earlier.
    cluster.fire('s1', 'heartbeat');
    cluster.settle(reaches);
    return cluster;
  };
  const old = (flight: InFlightRaftMessage) =>
    only('s1', 's2', 's3')(flight) &&
    (flight.message.type !== 'appendEntries' || flight.message.entries.every(({ term }) => term < 4));

  it('(c) does not commit the term 2 entry although a majority has it', () => {
    const cluster = upToC(old);
    expect(cluster.ids.map((id) => termsOf(cluster, id))).toEqual([[1, 2, 4], [1, 2], [1, 2], [1], [1, 3]]);
    const { role, commitIndex } = cluster.state('s1');
    expect(role).toMatchObject({ progress: { s2: { matchIndex: 2 }, s3: { matchIndex: 2 } } });
    expect(commitIndex).toBeLessThan(2);
  });

  it('(d) S5 can win term 5 and overwrite the term 2 entry on every server', () => {
    const cluster = upToC(old);
    cluster.crash('s1');
    cluster.restart('s5');
    electIn(cluster, 5, 's5', () => true);
    cluster.restart('s1');
    cluster.advanceTime(200);
    for (const id of cluster.ids) expect(termsOf(cluster, id)).toEqual([1, 3, 5]);
  });

  it('(e) a term 4 entry on a majority commits all earlier entries and prevents S5 from winning', () => {
    const cluster = upToC(only('s1', 's2', 's3'));
    expect(cluster.state('s1').commitIndex).toBe(3);
    cluster.crash('s1');
    cluster.restart('s5');
    for (let attempts = 0; attempts < 5; attempts++) {
      expect(() => cluster.elect('s5')).toThrow('s5 was not elected');
    }
    cluster.advanceTime(3_000);
    expect(termsOf(cluster, 's5').slice(0, 3)).toEqual([1, 2, 4]);
  });
});

describe('Figure 8 with random crashes and lost, delayed and reordered messages', () => {
  it.each([1, 2, 3])('keeps all invariants for 1,000 rounds and ends in agreement (seed %i)', (seed) => {
    const cluster = new RaftCluster(
      5,
      {
        inflightMessagesMax: 2,
        entriesPerMessageMax: 2,
        snapshotEveryEntries: 50,
        snapshotTrailingEntries: 5,
      },
      { seed },
    );
    for (let round = 0; round < 1_000; round++) {
      const leaders = cluster.ids.filter((id) => cluster.state(id).role.name === 'leader');
      for (const id of leaders) if (cluster.isUp(id)) cluster.propose(id, `${round}`);
      cluster.deliverOutOfOrder(10);
      cluster.advanceTime(cluster.random(0, 60), () => cluster.random(1, 10) > 2);
      const [victim] = leaders;
      if (victim !== undefined && cluster.isUp(victim) && cluster.random(1, 10) <= 2) cluster.crash(victim);
      const down = cluster.ids.filter((id) => !cluster.isUp(id));
      const [first] = down;
      if (first !== undefined && (down.length > 2 || cluster.random(1, 10) <= 3)) cluster.restart(first);
    }
    for (const id of cluster.ids) if (!cluster.isUp(id)) cluster.restart(id);
    cluster.advanceTime(3_000);
    const leader = cluster.ids.find((id) => cluster.state(id).role.name === 'leader');
    if (leader === undefined) throw new Error('a healed cluster has a leader');
    const [request] = cluster.propose(leader, 'last');
    cluster.advanceTime(500);
    expect(cluster.responses).toContainEqual(expect.objectContaining({ request, status: 'ok' }));
    for (const id of cluster.ids)
      expect(cluster.state(id).commitIndex).toBe(cluster.state(leader).commitIndex);
    expect(cluster.state(leader).commitIndex).toBeGreaterThan(100);
  });
});
