import { nextInt } from '@quorate/protocols/core';
import * as v from 'valibot';
import { type Assignment, createTestFactory, defineAssignment } from '../harness/assignment.js';
import { defineFormat, type MessageOf, naturalNumber } from '../harness/formats.js';
import { faultStages, type RandomFaultKind, runWithFaults } from '../harness/nemesis.js';
import type { TestCluster } from '../harness/test-cluster.js';
import type { AssignmentsText } from '../languages.js';
import { ElectionChecker } from './checker.js';
import { ElectionDriver } from './driver.js';
import { ElectionRules } from './rules.js';
import type { PeerMessages } from './scripted-peers.js';
import { createElectionTests, scheduleElections } from './tests.js';
import { VoterRules } from './voter-rules.js';

const term = naturalNumber;
const formats = {
  messages: [
    defineFormat('RequestVote', { term }),
    defineFormat('RequestVoteReply', { term, voteGranted: v.boolean() }),
    defineFormat('Heartbeat', { term }),
  ],
  requests: [],
  outputs: [defineFormat('leader', { term })],
  timers: ['election', 'heartbeat'],
};
type Cluster = TestCluster<typeof formats>;

type Message = MessageOf<typeof formats>;

const peerMessages: PeerMessages<Message> = {
  requestVote: (term) => ({ type: 'RequestVote', term }),
  vote: (term, voteGranted) => ({ type: 'RequestVoteReply', term, voteGranted }),
  heartbeat: (term) => ({ type: 'Heartbeat', term }),
  refusals: [(term) => ({ type: 'RequestVoteReply', term, voteGranted: false })],
};

export function createElectionAssignment({ election: text, harness }: AssignmentsText): Assignment {
  const createDriver = (cluster: Cluster) => new ElectionDriver<Message>(cluster, text);
  const randomTest = createTestFactory(
    harness.stages,
    (cluster: Cluster, faults: readonly RandomFaultKind[]) => {
      const driver = createDriver(cluster);
      const durationMs = nextInt(cluster.random, 600, 2_400);
      scheduleElections(driver, durationMs);
      runWithFaults(cluster, faults, durationMs);
      driver.expectStableLeader();
    },
  );
  const randomTests = faultStages.slice(1).map(({ id, faults }) => randomTest(id, 36, [3, 4, 5], faults));
  return defineAssignment(text, {
    id: 'election',
    formats,
    sampleRequests: [],
    createChecker: (nodes, isLive) => new ElectionChecker(nodes, text, isLive),
    createRules: (_node, nodes) => new ElectionRules(nodes, text),
    createTestRules: () => [new VoterRules(text)],
    canResumeRules: true,
    tests: [...createElectionTests(text, peerMessages, createDriver), ...randomTests],
  });
}
