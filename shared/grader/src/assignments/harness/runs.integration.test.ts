// @module-tag seeded

import { setImmediate } from 'node:timers/promises';
import { setFlagsFromString } from 'node:v8';
import { runInNewContext } from 'node:vm';
import { describe, expect, it } from 'vitest';
import { loadEngine } from '../../../testing/programs.js';
import {
  type AssignmentTest,
  assignmentsText,
  decodeReplayFragment,
  defineFormat,
  encodeReplayFragment,
  type RunSpec,
  runWithFaults,
  Tester,
  type TestOptions,
} from '../index.js';
import { createTester } from '../test/assignment-suite.js';
import { first, receives, starts } from './cause.js';
import type { TestCluster } from './test-cluster.js';

const violation = {
  title: 'Violated',
  explanation: '',
  nodes: [],
  causes: [first('noReaction', 'n2', starts)],
} as const;
const heartbeats = `const beat = (node) => { node.broadcast({ type: 'Beat' }); node.setTimer('beat', 100); };
  export default { onStart: beat, onTimer: beat, onMessage() {} };`;
/** Two nodes pass one message back and forth. */
const rally = `onStart(node) { if (node.id === 'n1') node.broadcast({ type: 'Beat' }); },
  onMessage(node, from) { node.volatile.count += 1; node.send(from, { type: 'Beat' }); },
  volatile: () => ({ count: 0 })`;
const emptyTest: AssignmentTest = { id: 'test', title: '', runs: 1, nodeCounts: [3], run: () => undefined };

/** Runs a test of an assignment that requires nothing. */
async function runTest(parts: Partial<AssignmentTest>, options: TestOptions = {}, source = heartbeats) {
  const specs: RunSpec[] = [];
  const run = (cluster: TestCluster) => {
    specs.push(cluster.recorder.spec);
    parts.run?.(cluster);
  };
  const test = { ...emptyTest, ...parts, run };
  const tester = await Tester.create({
    engine: await loadEngine(),
    source,
    text: assignmentsText.en.harness,
    assignment: {
      id: 'beats',
      title: '',
      summary: '',
      statement: [],
      hints: [],
      sampleRequests: [],
      formats: { messages: [defineFormat('Beat', {})], requests: [], outputs: [], timers: null },
      tests: [test],
      createChecker: () => ({ afterStep: () => null, findPending: () => violation }),
    },
  });
  return { result: await tester.runTest(test, options), specs, tester };
}

describe('a run that misses its situation', () => {
  it('is retried with another seed', async () => {
    const { result, specs } = await runTest({ run: (cluster) => cluster.assume(cluster.isRetry, 'Missed.') });
    expect(result.verdict).toBe('passed');
    expect(new Set(specs.map(({ seed }) => seed)).size).toBe(2);
  });

  it('makes the test inconclusive if every run of its cluster size misses', async () => {
    const { result } = await runTest({
      runs: 4,
      nodeCounts: [1, 2],
      run: (cluster) => cluster.assume(cluster.nodes.length === 2, 'Missed.'),
    });
    expect(result).toMatchObject({ verdict: 'inconclusive', missed: 'Missed.', failure: null });
  });

  it('does not hide the failure of a later run', async () => {
    const { result } = await runTest({
      runs: 3,
      run(cluster) {
        cluster.assume(cluster.recorder.spec.seed === 3, 'Missed.');
        cluster.expectProgress(0);
      },
    });
    expect(result).toMatchObject({ verdict: 'failed', runs: 3, failure: { kind: 'liveness' } });
  });
});

it.each([
  ['a timer', 200, 'true'],
  ['a polled deadline', 10, 'node.now() >= 200'],
  ['a count of ticks', 10, '++ticks === 20'],
])('expires %s, at once in a first run and in real time in a retry', async (_, intervalMs, isDue) => {
  const source = `let ticks = 0;
    const wait = (node) => node.setTimer('tick', ${intervalMs});
    export default { onStart: wait, onTimer(node) { if (${isDue}) node.broadcast({ type: 'Beat' }); else wait(node); } };`;
  const timeouts: string[] = [];
  const run = (cluster: TestCluster) => {
    const count = timeouts.length;
    cluster.onStep(({ node, timeMs, actions }) => {
      if (actions[0]?.kind === 'send') timeouts.push(`${node} at ${timeMs}`);
    });
    cluster.holdTimers(['tick']);
    cluster.start();
    expect(cluster.timeOut('n2', 100, () => timeouts.length > count)).toBe(false);
    expect(cluster.timeOut('n2', 200, () => timeouts.length > count)).toBe(true);
    cluster.assume(cluster.isRetry, 'Missed.');
  };
  await runTest({ run }, {}, source);
  expect(timeouts).toEqual(['n2 at 0', 'n2 at 200']);
});

it('runs the kept schedules with private seeds too, and never reduces the number of runs', async () => {
  const kept = [{ seed: 267, nodeCount: 3 }];
  const listSeeds = async (options: TestOptions) =>
    (await runTest({ kept }, options)).specs.map(({ seed }) => seed);
  expect(await listSeeds({ multiplier: 2 })).toEqual([267, 1, 2]);
  const secret = await listSeeds({ seed: 'pizza' });
  expect(secret[0]).toBe(267);
  expect(await listSeeds({ seed: 'pizza' })).toEqual(secret);
  expect(await listSeeds({ seed: 'bulgogi' })).not.toEqual(secret);
  await expect(listSeeds({ multiplier: 0.5 })).rejects.toThrow('at least 1');
});

it.each([undefined, 'pizza'])('covers every case of a test with the seed phrase %s', async (seed) => {
  const { specs } = await runTest({ runs: 5, cases: 5 }, { seed });
  expect(specs.map((spec) => spec.seed % 5)).toEqual([1, 2, 3, 4, 0]);
});

it('leaves every node running and every link working after the random faults', async () => {
  const run = (cluster: TestCluster) => {
    runWithFaults(cluster, ['messages', 'partitions', 'crashes'], 300);
    const { faultCount } = cluster.recorder;
    const links = new Set<string>();
    cluster.runFor(450);
    cluster.onStep(({ node, input }) => links.add(`${input.kind === 'message' ? input.from : node}>${node}`));
    cluster.runFor(120);
    expect([links.size, cluster.recorder.faultCount]).toEqual([cluster.nodes.length ** 2, faultCount]);
  };
  expect((await runTest({ runs: 30, nodeCounts: [1, 2, 4], run })).result.verdict).toBe('passed');
});

it('shrinks a failure under random faults, and replays it from a link', async () => {
  const run = (cluster: TestCluster) => {
    runWithFaults(cluster, ['messages', 'partitions', 'crashes'], 800);
    if (cluster.recorder.faultCount > 0) cluster.check(violation);
  };
  const { result, tester } = await runTest({ runs: 5, run });
  const { failure } = result;
  if (failure === null) throw new Error('the test passed');
  expect(failure).toMatchObject({ kind: 'safety', spec: { only: [expect.any(String)] } });
  const link = decodeReplayFragment(
    encodeReplayFragment({ assignment: 'beats', source: '', spec: failure.spec }),
  );
  expect(link && (await tester.replay(link.spec)).failure).toEqual(failure);
});

it('records the events around a cause that is far from the end of a long run', async () => {
  const cause = first('noReaction', 'n2', { ...receives({ type: 'Beat' }), fromMs: 20_000 });
  const run = (cluster: TestCluster) => {
    cluster.start();
    cluster.expectProgress(60_000, () => ({ ...violation, causes: [cause] }));
  };
  const { failure } = (await runTest({ run })).result;
  expect(failure?.events[failure.cause?.index ?? -1]).toMatchObject({
    node: 'n2',
    timeMs: expect.closeTo(20_000, -2),
  });
  expect(failure?.omittedEventCount).toBeGreaterThan(0);
  expect(failure?.omittedLaterCount).toBeGreaterThan(0);
});

it('says so if no step matches the cause of a failure', async () => {
  const run = (cluster: TestCluster) => {
    cluster.start();
    cluster.check({ ...violation, causes: [first('noReaction', 'n2', receives({ type: 'Other' }))] });
  };
  expect((await runTest({ run })).result.failure?.cause).toEqual({ index: 2, reason: 'unknown' });
});

it('stops a flood of messages in which no time passes', async () => {
  const source = `const flood = (node) => { for (let i = 0; i < 900; i++) node.send(node.id, { type: 'Beat' }); };
    export default { onStart: flood, onMessage: flood };`;
  const { result } = await runTest(
    { nodeCounts: [1], run: (cluster) => runWithFaults(cluster, [], 1) },
    {},
    source,
  );
  expect(result.failure?.violation.title).toBe('Message flood');
});

it.each([
  {
    mistake: 'a loop of messages that is logged',
    onMessage: `console.log({ from, history: Array(20).fill(node.peers) });
      if (node.now() >= 1_000) node.send(from, { type: 'Beat', padding: 'x'.repeat(1_000) });`,
    title: 'Message flood',
    selected: { reason: 'messageLoop', timeMs: expect.closeTo(1_000, -2), line: 4 },
  },
  {
    mistake: 'a slow handler',
    onMessage: 'for (let i = 0; i < 4_000; i++) bytes.copyWithin(0, 64);',
    title: 'Too much computation',
    selected: { reason: 'mostWork', input: { kind: 'message' }, line: undefined },
  },
])(
  'selects the cause of $mistake, and replays it as it was graded',
  async ({ onMessage, title, selected }) => {
    const source = `const bytes = new Uint8Array(64_000);
    const beat = (node) => { node.broadcast({ type: 'Beat' }); node.setTimer('beat', 100); };
    export default { onStart: beat, onTimer: beat, onMessage(node, from) { ${onMessage} } };`;
    const endings = new Set<number>();
    const run = (cluster: TestCluster) => {
      cluster.start();
      try {
        cluster.runFor(60_000);
      } finally {
        if (cluster.recorder.spec.only !== null) endings.add(cluster.recorder.eventCount);
      }
    };
    const { failure } = (await runTest({ nodeCounts: [2], run }, {}, source)).result;
    const { cause, events = [], violation } = failure ?? {};
    expect(violation?.title).toBe(title);
    expect({ ...events[cause?.index ?? -1], ...cause, line: violation?.line }).toMatchObject(selected);
    expect(endings.size).toBe(1);
  },
);

it('keeps only each node’s last step of a long chain of messages', async () => {
  const clusters: TestCluster[] = [];
  const references: WeakRef<object>[] = [];
  const run = (cluster: TestCluster) => {
    clusters.push(cluster);
    cluster.onStep((step) => references.push(new WeakRef(step)));
    cluster.start();
    cluster.runUntil(60_000, () => cluster.recorder.eventCount === 500);
  };
  await runTest({ nodeCounts: [2], run }, {}, `export default { ${rally} };`);
  // The target of a WeakRef is kept until the end of the current task.
  await setImmediate();
  setFlagsFromString('--expose-gc');
  runInNewContext('gc()');
  expect(references.filter((reference) => reference.deref()).length).toBeLessThanOrEqual(2);
  expect(clusters.map(({ recorder }) => recorder.eventCount)).toEqual([500]);
});

it.each([0, 100, 800])(
  'reports an exception in `display` that first occurs after %i messages, with the events before it',
  async (count) => {
    const source = `export default { ${rally},
    display(node) { if (node.volatile.count >= ${count}) throw new Error('Broken'); return {}; } };`;
    const run = (cluster: TestCluster) => {
      cluster.start();
      cluster.runUntil(60_000, () => cluster.recorder.eventCount === 4_000);
    };
    const { tester } = await runTest({ nodeCounts: [2], run }, {}, source);
    const { failure } = await tester.replay({ test: 'test', seed: 1, nodeCount: 2, only: null });
    const eventCount = 2 * count + 1;
    expect(failure?.violation.explanation).toContain('Broken');
    expect(failure?.events.length).toBe(Math.min(eventCount, 1_500));
    expect(failure?.omittedEventCount).toBe(Math.max(eventCount - 1_500, 0));
  },
);

it('reports an exception as an error rather than a safety violation', async () => {
  const { findFailure } = await createTester('ping', 'export default { onStart() { throw 1; } };');
  expect((await findFailure())?.kind).toBe('error');
});
