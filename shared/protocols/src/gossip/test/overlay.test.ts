import { describe, expect, test } from 'vitest';
import { measureOverlayTopology, overlayNetworkConditions } from '../../../testing/gossip/experiment.js';
import {
  type GossipNetworkOptions,
  SimulatedGossipNetwork,
  type SimulatedGossipNode,
} from '../../../testing/gossip/gossip-network.js';
import { parseOptions } from '../options.js';

const fullyConnected = { connected: 1, asymmetric: 0 };

/** Creates a simulated network whose nodes all know each other and start at the same time. */
function createNetwork(
  nodes: number,
  options: object = {},
  more: Partial<GossipNetworkOptions> = {},
): SimulatedGossipNetwork {
  return new SimulatedGossipNetwork({
    nodes,
    seed: nodes,
    options: parseOptions(options),
    ...overlayNetworkConditions,
    joinEveryMs: 0,
    isOpen: false,
    knowsAll: true,
    ...more,
  });
}

/** Drops all messages between the two sides while leaving the links up. */
function cut(
  network: SimulatedGossipNetwork,
  left: readonly SimulatedGossipNode[],
  right: readonly SimulatedGossipNode[],
): void {
  for (const { id: a } of left) for (const { id: b } of right) network.cuts.add(`${a} ${b}`).add(`${b} ${a}`);
}

function neighboursOf(
  network: SimulatedGossipNetwork,
  { state }: SimulatedGossipNode,
): readonly SimulatedGossipNode[] {
  const active = state.kind === 'overlay' ? state.membership.active.map(({ node }) => node) : [];
  return network.nodes.filter(({ id }) => active.includes(id));
}

/** Broadcasts one message and expects every running node to deliver it within five seconds. */
function expectToReachAll(network: SimulatedGossipNetwork, from?: SimulatedGossipNode): void {
  const result = network.broadcast(from);
  network.runFor(5_000);
  expect(result.delivered).toBe(network.up.length);
}

describe('the HyParView overlay', () => {
  test.each([true, false])(
    'becomes connected within seconds when forty nodes join at once (all nodes known: %s)',
    (knowsAll) => {
      const network = createNetwork(40, {}, { knowsAll });
      network.runFor(5_000);
      expect(measureOverlayTopology(network)).toMatchObject(fullyConnected);
      expectToReachAll(network);
    },
  );

  test('admits a new node whose contact crashes during the join', () => {
    for (const afterMs of [0, 20, 60, 100, 200]) {
      const network = createNetwork(10);
      const newcomer = network.nodes[9];
      if (newcomer === undefined) expect.fail();
      network.runFor(10);
      network.crash(newcomer);
      network.runFor(10_000);
      network.restart(newcomer);
      const asked = (): SimulatedGossipNode | undefined =>
        network.up.find(({ id }) => newcomer.wants.has(id));
      for (let ms = 0; asked() === undefined && ms < 1_000; ms++) network.runFor(1);
      const contact = asked();
      if (contact === undefined) expect.fail();
      network.runFor(afterMs);
      network.crash(contact);
      network.runFor(5_000);
      expect(measureOverlayTopology(network)).toMatchObject(fullyConnected);
      expectToReachAll(network, newcomer);
    }
  });

  test('reconnects after all nodes crash and restart together', () => {
    const network = createNetwork(20);
    network.runFor(10_000);
    for (const node of network.nodes) network.crash(node);
    network.runFor(3_000);
    for (const node of network.nodes) network.restart(node);
    network.runFor(5_000);
    expect(measureOverlayTopology(network)).toMatchObject(fullyConnected);
    expectToReachAll(network);
  });

  test('merges two groups that started on opposite sides of a partition', () => {
    const network = createNetwork(24);
    cut(network, network.nodes.slice(0, 12), network.nodes.slice(12));
    network.runFor(60_000);
    const results = [network.broadcast(network.nodes[0]), network.broadcast(network.nodes[23])];
    network.runFor(5_000);
    expect(results.map(({ delivered }) => delivered)).toEqual([12, 12]);
    network.cuts.clear();
    network.runFor(60_000);
    expect(measureOverlayTopology(network)).toMatchObject(fullyConnected);
    expect(results.map(({ delivered }) => delivered)).toEqual([24, 24]);
  });

  test('finds new neighbours for a node whose active and passive views have all become unresponsive', () => {
    const network = createNetwork(40, { passiveViewMax: 8 });
    network.runFor(20_000);
    const [node] = network.nodes;
    if (node?.state.kind !== 'overlay') expect.fail();
    const { active, passive } = node.state.membership;
    const known = [...active.map((neighbour) => neighbour.node), ...passive];
    const frozen = network.nodes.filter(({ id }) => known.includes(id));
    const others = network.nodes.filter((one) => !frozen.includes(one));
    expect(frozen).toHaveLength(13);
    cut(network, frozen, network.nodes);
    network.runFor(60_000);
    const result = network.broadcast(node);
    network.runFor(5_000);
    expect(result.delivered).toBe(others.length);
    expect(neighboursOf(network, node).every((neighbour) => others.includes(neighbour))).toBe(true);
  });

  test('delivers a broadcast to all nodes after two idle hours', () => {
    const network = createNetwork(8, {
      keepaliveMs: 10_000,
      shuffleMs: 60_000,
      repairMs: 5_000,
      antiEntropyMs: 10_000,
    });
    network.runFor(2 * 3_600_000);
    expect(measureOverlayTopology(network)).toMatchObject(fullyConnected);
    const result = network.broadcast();
    network.runFor(1_000);
    expect(result.delivered).toBe(8);
  });

  test('delivers all 6,000 missed broadcasts to a node after a partition heals', () => {
    const network = createNetwork(3, { storedMessagesMax: 8_192 });
    network.runFor(5_000);
    const [first, , away] = network.nodes;
    if (away === undefined) expect.fail();
    cut(network, network.nodes.slice(0, 2), [away]);
    const results = Array.from({ length: 6_000 }, () => {
      network.runFor(1);
      return network.broadcast(first);
    });
    network.runFor(10_000);
    expect(results.every(({ delivered }) => delivered === 2)).toBe(true);
    network.cuts.clear();
    network.runFor(60_000);
    expect(results.filter(({ delivered }) => delivered !== 3)).toEqual([]);
  });
});
