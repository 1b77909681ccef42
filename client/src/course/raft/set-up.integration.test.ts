import { expect, test } from 'vitest';
import { Stage } from '../../activities/stage/stage.js';
import { startRun } from '../../activities/stage/start.js';
import { SimulatedCluster } from '../../cluster/simulated/simulated-cluster.js';
import { startElection } from './elections.js';
import { electionTimeout, electLeader } from './set-up.js';

test.each([
  ['the wanted leader', 0, 1],
  ['another node', 1, 2],
  ['all nodes', 0, 3],
])('electLeader succeeds after the vote requests of %s were lost', async (_name, from, to) => {
  const cluster = new SimulatedCluster({ names: ['Ada', 'Minji', 'Jun'], seed: 1 });
  const stage = new Stage(cluster, cluster);
  const voters = await startRun(stage, 'raft', 3);
  await stage.hold(electionTimeout);
  await stage.setFaults(voters.flatMap((node) => stage.isolationFaults(node)));
  await startElection(stage, ...voters.slice(from, to));
  await stage.runFor(1_000);
  await stage.setFaults([]);

  await electLeader(stage, voters[0]);

  expect(stage.isLeader(voters[0])).toBe(true);
});

test('electLeader waits for a partitioned follower without firing a timer at the leader', async () => {
  const cluster = new SimulatedCluster({ names: ['Ada', 'Minji', 'Jun'], seed: 1 });
  const stage = new Stage(cluster, cluster);
  const [leader, follower] = await startRun(stage, 'raft', 3);
  await stage.hold(electionTimeout);
  await stage.setFaults(stage.isolationFaults(follower));

  await expect(electLeader(stage, leader)).rejects.toMatchObject({ code: 'timeout' });
});
