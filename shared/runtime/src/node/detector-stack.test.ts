import { type AnyProtocol, getProcessNamesForNode } from '@quorate/protocols/core';
import {
  createFailureDetectorLayer,
  detectorInstanceName,
  parseDetectorMessage,
  parseDetectorOptions,
} from '@quorate/protocols/detector';
import {
  type HarnessNode,
  RuntimeHarness,
  type ToyMessage,
  type ToyOptions,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { expect, it } from 'vitest';

/** The toy protocol layered on the failure detector, showing how a protocol uses it. */
const stack: AnyProtocol = {
  ...toyProtocol,
  parseMessage: (body, to) =>
    to === detectorInstanceName ? parseDetectorMessage(body) : toyProtocol.parseMessage(body, to),
  instances: {
    ...toyProtocol.instances,
    detector: createFailureDetectorLayer<ToyMessage, ToyOptions>(() =>
      parseDetectorOptions({ heartbeatMs: 100 }),
    ),
    server: { ...toyProtocol.instances.server, detectors: [detectorInstanceName] },
  },
};

function startStack(): RuntimeHarness {
  const harness = new RuntimeHarness({ nodes: 3 }).start(
    { protocol: stack, instances: getProcessNamesForNode(stack, true) },
    1_000,
  );
  return harness;
}

function suspected(node: HarnessNode): string[] {
  return node.steps.flatMap(({ instance, event }) =>
    instance === 'server' && (event.type === 'suspect' || event.type === 'trust')
      ? [`${event.type} ${event.node}`]
      : [],
  );
}

/** Advances time until the condition holds, for at most ten seconds. */
function waitUntil(harness: RuntimeHarness, condition: () => boolean): void {
  for (let i = 0; i < 100 && !condition(); i++) harness.run(100);
}

it('a protocol gets `suspect` from the failure detector when a peer crashes, and `trust` when it restarts', () => {
  const harness = startStack();
  const [watcher, other, victim] = [harness.n1, harness.n2, harness.n3];
  expect(suspected(watcher)).toEqual([]);
  victim.crash();
  waitUntil(harness, () => suspected(watcher).length > 0 && suspected(other).length > 0);
  expect(suspected(watcher)).toEqual(['suspect n3']);
  expect(suspected(other)).toEqual(['suspect n3']);
  expect(watcher.indications).toEqual([]);
  victim.boot();
  harness.startRun(victim, { protocol: stack, instances: getProcessNamesForNode(stack, true) });
  waitUntil(harness, () => suspected(watcher).length > 1 && suspected(other).length > 1);
  expect(suspected(watcher)).toEqual(['suspect n3', 'trust n3']);
  expect(suspected(other)).toEqual(['suspect n3', 'trust n3']);
});

it('the failure detector suspects no running node when the cluster runs in slow motion', () => {
  const harness = startStack();
  harness.setSpeed(1 / 40, false);
  harness.run(120_000);
  for (const node of harness.nodes) expect(suspected(node)).toEqual([]);
  expect(harness.nodes.flatMap(({ failures, violations }) => [...failures, ...violations])).toEqual([]);
});
