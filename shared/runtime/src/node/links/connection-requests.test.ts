import type { NodeId } from '@quorate/protocols/core';
import type { VirtualNode } from '@quorate/simulator/cluster/node.js';
import { VirtualCluster } from '@quorate/simulator/cluster/virtual-cluster.js';
import {
  type HarnessNode,
  harnessRunId,
  RuntimeHarness,
  type ToyEffect,
  toyProtocol,
} from '@quorate/simulator/testing/runtime';
import { withoutVerification } from '@quorate/simulator/verification.js';
import { describe, expect, it } from 'vitest';
import type { Scheduler } from '../../util/index.js';
import { maxRequestedLinks } from '../limits.js';

const connect = (peer: NodeId): ToyEffect => ({ type: 'connect', peer });
const disconnect = (peer: NodeId): ToyEffect => ({ type: 'disconnect', peer });
const failed = (node: HarnessNode, instance = 'server'): NodeId[] =>
  node.eventsOfType('connectFailed', instance).map(({ peer }) => peer);

describe('connection requests', () => {
  it('sends the `connectFailed` event only to the process that requested the link', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n2.crash();
    harness.n1.performEffects([connect('n2')]);
    expect(failed(harness.n1)).toEqual([]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual(['n2']);
    expect(failed(harness.n1, 'client')).toEqual([]);
  });

  it('reports no failure if the link comes up or is already up', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    harness.n1.performEffects([connect('n2')]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual([]);
  });

  it('reports a connection failure if the link exists but injected faults cut both of its directions', () => {
    const harness = new RuntimeHarness({ nodes: 2 }).start();
    const cut = (from: string, to: string) => ({ kind: 'cut', from, to }) as const;
    harness.n1.setFaults(cut('n1', 'n2'));
    harness.n1.performEffects([connect('n2')]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual([]);
    harness.n1.setFaults(cut('n1', 'n2'), cut('n2', 'n1'));
    harness.n1.performEffects([connect('n2')]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual(['n2']);
  });

  it('reports no failure for a request that was withdrawn', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([connect('p'), disconnect('p')]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual([]);
  });

  it('reports only one failure when a pending request is repeated', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects([connect('p'), connect('p')]);
    harness.run(10);
    harness.n1.performEffects([connect('p')]);
    harness.run(10);
    expect(failed(harness.n1)).toEqual(['p', 'p']);
  });

  it('keeps a link that one process releases while another process still needs it', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    node.performEffects([connect('p')]);
    node.performEffects([connect('p')], 'client');
    expect([...node.requestedLinks]).toEqual([`${harnessRunId}/server p`, `${harnessRunId}/client p`]);
    node.performEffects([disconnect('p'), disconnect('q')]);
    expect([...node.requestedLinks]).toEqual([`${harnessRunId}/client p`]);
  });

  it.each([
    ['a stop', (node: HarnessNode) => node.runtime.stopRun(harnessRunId)],
    ['a crash', (node: HarnessNode) => node.crash()],
    ['a failed assertion', (node: HarnessNode) => node.injectMessage('n2', { type: 'break', rule: 'x' })],
  ])("releases all of a run's links on %s", (_what, end) => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    const node = harness.n1;
    harness.startRun(node, { run: 'run2' });
    harness.run(20);
    node.performEffects([connect('p'), connect('q')]);
    node.performEffects([connect('p')], 'client');
    node.injectMessage('puppeteer', { type: 'do', effects: [connect('p')] }, 'server', 'run2');
    expect(node.requestedLinks.size).toBe(4);
    end(node);
    expect([...node.requestedLinks]).toEqual(node.isUp ? ['run2/server p'] : []);
    harness.run(50);
    expect(failed(node)).toEqual(node.isUp ? ['p'] : []);
  });

  it('fails the node if an instance requests too many links', () => {
    const harness = new RuntimeHarness({ nodes: 1 }).start();
    harness.n1.performEffects(Array.from({ length: maxRequestedLinks + 1 }, (_, i) => connect(`p${i}`)));
    expect(harness.n1.failures).toEqual([expect.stringContaining('few links')]);
    expect(harness.n1.requestedLinks.size).toBe(0);
  });
});

describe('links in the simulator', () => {
  /** Creates a virtual node whose server requests a link to `p` on start, and records its link events. */
  function virtualNode(): { scheduler: Scheduler; node: VirtualNode; linkEvents: string[] } {
    const linkEvents: string[] = [];
    const cluster = new VirtualCluster({
      run: 'run',
      protocol: withoutVerification(toyProtocol),
      protocolOptions: { on: { start: [connect('p')] } },
      nodes: ['n1'],
      voters: ['n1'],
      seed: 1,
      createNetwork: () => ({ send: () => undefined }),
      flushMs: () => 1,
      onStep: ({ instance, event }) => {
        if (instance === 'server' && 'peer' in event) linkEvents.push(`${event.type} ${event.peer}`);
      },
      onViolation: ({ reason }) => expect.fail(reason),
    });
    const [{ scheduler }, node] = [cluster, cluster.node('n1')];
    node.start();
    return { scheduler, node, linkEvents };
  }

  it('emits a `connectFailed` event after a timeout if the peer does not exist', () => {
    const { scheduler, linkEvents } = virtualNode();
    scheduler.advanceTo(5_000);
    expect(linkEvents).toEqual(['connectFailed p']);
  });

  it('reports no failure if the link comes up in time', () => {
    const { scheduler, node, linkEvents } = virtualNode();
    scheduler.advanceTo(100);
    node.link('p', true);
    scheduler.advanceTo(5_000);
    expect(linkEvents).toEqual(['peerUp p']);
  });

  it('does not answer a connection request that the node made before it restarted', () => {
    const { scheduler, node, linkEvents } = virtualNode();
    scheduler.advanceTo(100);
    node.crash();
    node.start();
    scheduler.advanceTo(1_050);
    expect(linkEvents).toEqual([]);
    scheduler.advanceTo(5_000);
    expect(linkEvents).toEqual(['connectFailed p']);
  });
});
