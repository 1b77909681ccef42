import { describe, expect, it } from 'vitest';
import { createClusterWithLeader, type InFlightRaftMessage, RaftCluster } from './index.js';

const numberOf = (node: string): number => Number(node.slice(1));

describe('elections with partial connectivity', () => {
  it.each<[string, (flight: InFlightRaftMessage) => boolean]>([
    ['a chain', ({ from, to }) => Math.abs(numberOf(from) - numberOf(to)) === 1],
    ['a hub', ({ from, to }) => from === 's3' || to === 's3'],
  ])('five nodes connected as %s elect a stable leader', (_what, reaches) => {
    const cluster = new RaftCluster(5, { preVote: true, checkQuorum: true });
    cluster.advanceTime(3_000, reaches);
    const leader = cluster.leader() ?? '';
    const { currentTerm } = cluster.state(leader);
    const [request] = cluster.propose(leader, 'x');
    cluster.advanceTime(3_000, reaches);
    expect(cluster.statusesOf(request)).toEqual(['ok']);
    expect(cluster.state(leader)).toMatchObject({ role: { name: 'leader' }, currentTerm });
  });

  it('a leader keeps its role in a chain topology while it can reach a majority', () => {
    const cluster = new RaftCluster(5, { preVote: true, checkQuorum: true });
    cluster.elect('s2');
    const { currentTerm } = cluster.state('s2');
    cluster.advanceTime(3_000, ({ from, to }) => Math.abs(numberOf(from) - numberOf(to)) === 1);
    expect(cluster.state('s2')).toMatchObject({ role: { name: 'leader' }, currentTerm });
  });

  it('a follower that restarts repeatedly does not disrupt the leader', () => {
    const cluster = createClusterWithLeader(3, { preVote: true, checkQuorum: true });
    const { currentTerm } = cluster.state('s1');
    for (let i = 0; i < 20; i++) {
      cluster.crash('s3');
      cluster.advanceTime(cluster.random(0, 200));
      cluster.restart('s3');
      cluster.advanceTime(cluster.random(0, 400));
    }
    expect(cluster.state('s1')).toMatchObject({ role: { name: 'leader' }, currentTerm });
  });
});
