import { nextInt, shuffled } from '@quorate/protocols/core';
import { getMajority, listSends } from '../common/rules.js';
import { allowWork, longOutageMs } from '../common/workload.js';
import { createTestFactory } from '../harness/assignment.js';
import { last } from '../harness/cause.js';
import { sendsHeartbeat } from './checker.js';
import type { ElectionDriver } from './driver.js';
import {
  runLongOutage,
  runRandomVotes,
  runSteppingDown,
  runTimerResets,
  runTwoCandidates,
  runVoteCounting,
} from './one-node.js';
import { type ElectionText, isFromLeader, type TermMessage } from './rules.js';
import { type PeerMessages, ScriptedPeers } from './scripted-peers.js';

/** Returns the tests that the election and Raft assignments share. */
export function createElectionTests<Message extends TermMessage, Cluster>(
  text: ElectionText,
  messages: PeerMessages<Message>,
  createDriver: (cluster: Cluster) => ElectionDriver<Message>,
) {
  const test = createTestFactory(
    text.tests,
    (cluster: Cluster, script: (driver: ElectionDriver<Message>) => void) => script(createDriver(cluster)),
  );
  const onOneNode = (script: (peers: ScriptedPeers<Message>) => void) => (driver: ElectionDriver<Message>) =>
    script(new ScriptedPeers(driver, messages));
  return [
    test('no-faults', 4, [2, 3, 4, 5], runStableLeader),
    test('failover', 8, [3, 4, 5, 7], runFailover),
    test('two-candidates', 1, [5], onOneNode(runTwoCandidates)),
    test('vote-counting', 8, [2, 3, 4, 5, 6, 7, 8, 9], onOneNode(runVoteCounting)),
    test('timer-resets', 1, [5], onOneNode(runTimerResets)),
    test('stepping-down', 2, [3, 5], onOneNode(runSteppingDown)),
    test('long-outage', 1, [5], onOneNode(runLongOutage)),
    test('absent-follower', 1, [3], runAbsentFollower),
    test('random-votes', 24, [3, 4, 5], onOneNode(runRandomVotes)),
  ];
}

/** Makes nodes time out early and in pairs, so that candidates compete for the same term. */
export function scheduleElections<Message extends TermMessage>(
  driver: ElectionDriver<Message>,
  durationMs: number,
): void {
  const { cluster } = driver;
  const { random, nodes } = cluster;
  for (let i = nextInt(random, 1, 4); i > 0; i--) {
    const timeMs = nextInt(random, 1, durationMs - 10);
    for (const node of shuffled(random, nodes).slice(0, 2))
      cluster.scheduleOptional(timeMs + nextInt(random, 0, 5), () => driver.timeOut(node));
  }
}

function runStableLeader<Message extends TermMessage>(driver: ElectionDriver<Message>): void {
  const { cluster } = driver;
  cluster.start();
  driver.expectStableLeader(cluster.nodes.length === 2 ? 20_000 : 1_500);
}

/**
 * Crashes one leader after another until a bare majority of the nodes is left. Then partitions those nodes
 * briefly, so that their first elections fail. Finally restarts all nodes at once.
 */
function runFailover<Message extends TermMessage>(driver: ElectionDriver<Message>): void {
  const { cluster } = driver;
  cluster.start();
  while (cluster.running.length > getMajority(cluster.nodes)) {
    const leader = driver.expectLeader();
    cluster.runFor(100);
    cluster.crash(leader);
  }
  cluster.scheduleOptional(0, () => cluster.network.partition(cluster.running.slice(0, 1)));
  cluster.runFor(700);
  cluster.network.heal();
  driver.expectStableLeader();
  for (const node of cluster.nodes) cluster.crash(node);
  cluster.start();
  driver.expectLeader();
}

/** Keeps one follower down for a long time, after which the leader must still send it heartbeats. */
function runAbsentFollower<Message extends TermMessage>(driver: ElectionDriver<Message>): void {
  const { cluster, electionText } = driver;
  cluster.start();
  const leader = driver.expectLeader();
  const absent = cluster.nodes.find((node) => node !== leader) ?? leader;
  cluster.crash(absent);
  cluster.runUntil(longOutageMs, allowWork(cluster, 3_000));
  let isContacted = false;
  cluster.onStep(({ actions }) => {
    isContacted ||= listSends(actions).some(({ to, message }) => to === absent && isFromLeader(message));
  });
  driver.expectStableLeader();
  cluster.expectProgress(5_000, () =>
    isContacted
      ? null
      : {
          ...electionText.abandoned(absent),
          nodes: [absent],
          causes: [last('noRepeat', null, sendsHeartbeat(absent))],
        },
  );
  cluster.start();
}
