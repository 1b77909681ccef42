import { describe, expect, it } from 'vitest';
import {
  measureOverlayTopology,
  overlayNetworkConditions,
  runOverlayExperiment,
} from '../../../testing/gossip/experiment.js';
import { SimulatedGossipNetwork, type SimulatedGossipNode } from '../../../testing/gossip/gossip-network.js';
import { parseOptions } from '../options.js';

/**
 * Creates a simulated gossip network and runs it until its overlay is stable. It uses the default options,
 * which include anti-entropy.
 */
function overlay(nodes: number, seed: number, options = {}): SimulatedGossipNetwork {
  const network = new SimulatedGossipNetwork({
    nodes,
    seed,
    options: parseOptions(options),
    ...overlayNetworkConditions,
    joinEveryMs: 20,
    isOpen: false,
  });
  network.runFor(nodes * 20 + 20_000);
  return network;
}

function neighboursOf({ state }: SimulatedGossipNode): readonly string[] {
  return state.kind === 'overlay' ? state.membership.active.map(({ node }) => node) : [];
}

describe('a stable overlay', () => {
  it.each([10, 100])('with %i nodes delivers every broadcast to all nodes over a spanning tree', (nodes) => {
    const { shape, stable, stableFlooding } = runOverlayExperiment({ nodes, seed: 1, failing: 0.3 });
    expect(shape).toMatchObject({ connected: 1, spanned: 1, asymmetric: 0 });
    // A spanning tree has one link fewer than it has nodes. Allow a few extra links.
    expect(shape.treeLinks).toBeGreaterThanOrEqual(1);
    expect(shape.treeLinks).toBeLessThan(1.05);
    expect(stable.reliabilityMin).toBe(1);
    expect(stable.redundancy).toBeLessThan(0.1);
    expect(stableFlooding.reliabilityMin).toBe(1);
    expect(stableFlooding.redundancy).toBeGreaterThan(1);
  });

  it('gives identical results for the same seed and different results for another', () => {
    const run = (seed: number): string =>
      JSON.stringify(runOverlayExperiment({ nodes: 10, seed, failing: 0.5 }));
    expect(run(1)).toBe(run(1));
    expect(run(1)).not.toBe(run(2));
  });
});

describe('mass failure', () => {
  it.each([0.3, 0.5, 0.8])(
    'repairs the views and the tree after a fraction of %f of the nodes fails',
    (failing) => {
      const { healed, healedShape } = runOverlayExperiment({ nodes: 100, seed: 1, failing });
      expect(healedShape).toMatchObject({ connected: 1, spanned: 1, asymmetric: 0 });
      expect(healed.reliabilityMin).toBe(1);
      expect(healed.redundancy).toBeLessThan(0.1);
    },
  );

  it('eventually delivers broadcasts sent during the failure of half the nodes, through anti-entropy', () => {
    const network = overlay(60, 3);
    network.failFraction(0.5);
    const spreads = Array.from({ length: 5 }, () => {
      const spread = network.broadcast();
      network.runFor(100);
      return spread;
    });
    expect(Math.min(...spreads.map(({ delivered }) => delivered))).toBeLessThan(30);
    network.runFor(30_000);
    expect(spreads.map(({ delivered }) => delivered)).toEqual([30, 30, 30, 30, 30]);
  });
});

describe('a one-way link failure', () => {
  it('is detected by the end that receives nothing, after which both ends drop the link', () => {
    const network = overlay(20, 4);
    const [a] = network.nodes;
    const b = a === undefined ? undefined : neighboursOf(a)[0];
    const other = network.nodes.find(({ id }) => id === b);
    if (a === undefined || other === undefined) throw new Error('the first node has no neighbour');
    network.cuts.add(`${a.id} ${other.id}`);
    const isOver = (): boolean => !neighboursOf(a).includes(other.id) && !neighboursOf(other).includes(a.id);
    for (let ms = 0; ms < 6_000 && !isOver(); ms += 100) network.runFor(100);
    expect(isOver()).toBe(true);
    expect(measureOverlayTopology(network)).toMatchObject({ connected: 1 });
    const spread = network.broadcast();
    network.runFor(5_000);
    expect(spread.delivered).toBe(20);
  });
});

describe('a network partition', () => {
  it('heals into one overlay even when no node has room for another neighbour', () => {
    const network = overlay(24, 5);
    const side = ({ id }: SimulatedGossipNode): boolean => Number(id.slice(1)) % 2 === 0;
    for (const from of network.nodes) {
      for (const to of network.nodes) if (side(from) !== side(to)) network.cuts.add(`${from.id} ${to.id}`);
    }
    network.runFor(60_000);
    const isWithin = network.nodes.every((node) =>
      neighboursOf(node).every((id) => Number(id.slice(1)) % 2 === (side(node) ? 0 : 1)),
    );
    expect(isWithin).toBe(true);
    const spreads = Array.from({ length: 8 }, () => {
      const spread = network.broadcast();
      network.runFor(1_000);
      return spread;
    });
    expect(spreads.every(({ delivered }) => delivered <= 12)).toBe(true);
    network.cuts.clear();
    network.runFor(60_000);
    expect(measureOverlayTopology(network)).toMatchObject({ connected: 1, asymmetric: 0 });
    expect(spreads.map(({ delivered }) => delivered)).toEqual(spreads.map(() => 24));
  });
});
