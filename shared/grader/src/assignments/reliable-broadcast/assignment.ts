import { BroadcastChecker, type BroadcastOptions, BroadcastRules } from '../common/broadcast.js';
import { type Assignment, createTestFactory, defineAssignment } from '../harness/assignment.js';
import type { MessageOf } from '../harness/formats.js';
import { faultStages } from '../harness/nemesis.js';
import type { AssignmentsText } from '../languages.js';
import { type BroadcastCluster, formats } from './formats.js';
import { LinkMonitor } from './link-monitor.js';
import {
  broadcastAwkwardValues,
  broadcastWithBareMajority,
  buildBacklog,
  crashSenders,
  delayDuplicates,
  isolateOneNode,
  loseOneBroadcast,
  loseWithinBacklog,
  runRandomly,
} from './schedules.js';

type Script = (cluster: BroadcastCluster, monitor: LinkMonitor) => void;

export function createReliableBroadcastAssignment({
  reliableBroadcast: text,
  broadcast,
  harness,
}: AssignmentsText): Assignment {
  const options: BroadcastOptions<MessageOf<typeof formats>> = {
    text: broadcast,
    advice: text.causes,
    isDurable: true,
    listItems: (message) => (message.type === 'Data' ? [message] : []),
    describeCarrier: (id) => ({ type: 'Data', id }),
  };
  const titles = { ...harness.stages, ...text.tests };
  const test = createTestFactory(titles, (cluster: BroadcastCluster, script: Script) => {
    const monitor = new LinkMonitor(cluster, text);
    script(cluster, monitor);
    monitor.expectQuiescence();
  });
  const stages = faultStages.map(({ id, faults }) =>
    test(id, 4 + 8 * faults.length, [2, 3, 4, 5], (cluster) => runRandomly(cluster, faults)),
  );
  return defineAssignment(text, {
    id: 'reliable-broadcast',
    formats,
    sampleRequests: [{ type: 'broadcast', value: 'pizza' }],
    createChecker: (_nodes, isLive) => new BroadcastChecker(options, isLive),
    createRules: (node, _nodes, isLive) => new BroadcastRules(node, options, isLive),
    tests: [
      ...stages.slice(0, 1),
      test('one-missed', 10, [2, 3, 4, 5, 11], loseOneBroadcast),
      ...stages.slice(1, -1),
      test('long-partition', 2, [2, 3], isolateOneNode),
      test('backlog', 1, [3], buildBacklog),
      test('backlog-loss', 1, [3], loseWithinBacklog),
      test('late-duplicates', 1, [2], delayDuplicates),
      test('bare-majority', 6, [3, 4, 7], broadcastWithBareMajority),
      test('sender-crash', 21, [3, 5, 7], (cluster, monitor) =>
        crashSenders(cluster, monitor, text, { restarts: false }),
      ),
      test('relay-restart', 30, [3, 5], (cluster, monitor) =>
        crashSenders(cluster, monitor, text, { restarts: true }),
      ),
      test('values', 1, [3], broadcastAwkwardValues),
      ...stages.slice(-1),
    ],
  });
}
