// An example of a course's own assignment. Copy it, and change it to suit your course.
export default {
  id: 'maximum',
  title: 'Maximum',
  summary: 'Every node learns the largest number that any node was offered.',
  statement: [
    'A client may `offer` a positive number to any node.',
    {
      title: 'Rules',
      items: [
        'Whenever a node learns of a larger number than it knew, it outputs `max`.',
        'Never output a number that nobody offered.',
        'Once the faults stop, every node must output the largest number within 3 s.',
      ],
    },
  ],
  hints: ['A message can be lost, so repeat it with a timer.', 'Keep the number in `node.durable`.'],
  stages: [
    { id: 'spread', title: 'Spread the number', goal: 'Send each offer to the other nodes. Nothing fails.' },
    { id: 'faults', title: 'Survive faults', goal: 'Handle lost messages, partitions and crashes.' },
  ],

  requests: { offer: { value: 'integer' } },
  messages: { Max: { value: 'integer' } },
  outputs: { max: { value: 'integer' } },

  starter: `import { defineProtocol } from 'quorate';

export default defineProtocol({
  onRequest(node, request) {
    node.output({ type: 'max', value: request.value });
    node.reply(request.id, 'ok');
  },
  onMessage(node, from, message) {
    // Handle a Max.
  },
});
`,

  createChecker() {
    const offered = new Set();
    const reported = new Map();
    return {
      // Safety: returns a violation, or null.
      afterStep({ node, input, actions }) {
        if (input.kind === 'request') offered.add(input.request.value);
        for (const { output, line } of actions.filter(({ kind }) => kind === 'output')) {
          if (!offered.has(output.value))
            return { title: 'Validity violated', explanation: `${node} invented ${output.value}.`, line };
          reported.set(node, output.value);
        }
        return null;
      },
      // Liveness: returns what has yet to happen, or null.
      findPending(running) {
        const largest = Math.max(0, ...offered);
        const node = running.find((id) => (reported.get(id) ?? 0) < largest);
        if (node === undefined) return null;
        return { title: 'No convergence', explanation: `${node} has not settled on ${largest}.` };
      },
    };
  },

  tests: [
    {
      id: 'one-offer',
      title: 'One offer',
      stage: 'spread',
      runs: 3,
      nodeCounts: [3],
      run(cluster) {
        cluster.start();
        cluster.request('n1', { type: 'offer', value: cluster.random(1, 100) });
        cluster.expectProgress(3000);
      },
    },
    {
      id: 'all-faults',
      title: 'Lost messages, partitions and crashes',
      stage: 'faults',
      runs: 30,
      nodeCounts: [3, 5],
      run(cluster) {
        for (const node of cluster.nodes) {
          const offer = { type: 'offer', value: cluster.random(1, 100) };
          cluster.scheduleOptional(cluster.random(1, 900), () => cluster.request(node, offer));
        }
        cluster.runWithFaults(['messages', 'partitions', 'crashes'], 1000);
        cluster.expectProgress(3000);
      },
    },
  ],
};
