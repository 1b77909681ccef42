import { getProcessNamesForNode } from '@quorate/protocols/core';
import { type HarnessNode, layeredToyProtocol, RuntimeHarness } from '@quorate/simulator/testing/runtime';
import { describe, expect, it } from 'vitest';

const names = getProcessNamesForNode(layeredToyProtocol, true);

/**
 * Creates a harness of the given size whose first node runs a test protocol made of several layered
 * processes.
 */
function stackedNode(
  nodes: number,
  instances: readonly string[] = names,
): { harness: RuntimeHarness; node: HarnessNode } {
  const harness = new RuntimeHarness({ nodes });
  const node = harness.n1;
  node.boot();
  harness.startRun(node, { protocol: layeredToyProtocol, instances });
  harness.run(20);
  return { harness, node };
}

const suspected = (node: HarnessNode, instance = 'server'): string[] =>
  node.steps.flatMap(({ instance: name, event }) =>
    name === instance && (event.type === 'suspect' || event.type === 'trust')
      ? [`${event.type} ${event.node}`]
      : [],
  );

describe('a protocol that consists of several processes', () => {
  it('voters and non-voters run different sets of processes', () => {
    expect(getProcessNamesForNode(layeredToyProtocol, false)).toEqual(['broadcast', 'client']);
    expect(getProcessNamesForNode(layeredToyProtocol, true)).toEqual([
      'detector',
      'broadcast',
      'server',
      'client',
    ]);
  });

  it('the runtime throws if the protocol does not define a requested process or one that it depends on', () => {
    const { server } = layeredToyProtocol.instances;
    const protocol = { ...layeredToyProtocol, instances: { server } };
    const harness = new RuntimeHarness({ nodes: 1 });
    harness.n1.boot();
    expect(() => harness.startRun(harness.n1, { protocol })).toThrow('has the instance detector');
    expect(() => harness.startRun(harness.n1, { instances: ['oracle'] })).toThrow('has an instance oracle');
  });

  it('a message that is invalid for its target process is reported as the sender’s protocol violation', () => {
    const { node } = stackedNode(1);
    node.injectMessage('n2', { type: 'echo', left: 1 }, 'detector');
    expect(node.violations).toEqual(['n2: no message for a detector']);
  });
});

describe('failure detector output', () => {
  it('reaches the process that uses the detector as `suspect` and `trust` events', () => {
    const { node } = stackedNode(2);
    node.steps = [];
    node.runtime.peerDown('n2');
    node.runtime.peerUp('n2');
    expect(suspected(node)).toEqual(['suspect n2', 'trust n2']);
  });

  it('does not reach processes that do not use the detector', () => {
    const { node } = stackedNode(3);
    expect(suspected(node)).not.toEqual([]);
    expect(suspected(node, 'client')).toEqual([]);
    expect(node.indications).toEqual([]);
  });

  it('is queued while the process that uses the detector is still opening its disk', () => {
    const { node } = stackedNode(3);
    const started = node.steps.findIndex(
      ({ instance, event }) => instance === 'server' && event.type === 'start',
    );
    const indicated = node.steps.findIndex(({ effects }) => effects.some(({ type }) => type === 'indicate'));
    expect(indicated).toBeLessThan(started);
    expect(node.steps.find(({ instance }) => instance === 'server')?.event.type).toBe('start');
    expect(suspected(node)).toEqual(['suspect n2', 'suspect n3', 'trust n2', 'trust n3']);
  });

  it('crashes the node if it is not a valid `suspect` or `trust` output', () => {
    const { node } = stackedNode(2);
    node.injectMessage('n2', { type: 'say', text: 'guess' }, 'detector');
    expect(node.failures).toEqual([expect.stringContaining('a failure detector outputs only')]);
  });
});

it('a delivered broadcast goes to the runtime’s `onIndicate` callback', () => {
  const { node } = stackedNode(1, ['broadcast']);
  node.injectMessage('n2', { type: 'say', text: 'a' }, 'broadcast');
  expect(node.indications).toEqual(['a']);
});

it('a message to a local process that has not started yet is delivered once that process starts', () => {
  const hello = {
    type: 'send',
    to: 'n1',
    instance: 'server',
    message: { type: 'say', text: 'hello' },
  } as const;
  const harness = new RuntimeHarness({ nodes: 1, toy: { on: { start: [hello] } } });
  const node = harness.n1;
  node.boot();
  harness.startRun(node, { instances: ['client', 'server'] });
  harness.run(20);
  expect(node.server?.running).toBe(true);
  expect(node.texts()).toEqual(['hello', 'hello']);
  expect(node.eventsOfType('deliver')).toHaveLength(2);
});
