import { describe, expect, test } from 'vitest';
import { Lab, type LabNode, type LabOptions } from './bench/lab.js';
import { conditions, shapeOf } from './bench/trial.js';
import { parseOptions } from './options.js';

const whole = { connected: 1, asymmetric: 0 };

/**
 * Creates a network whose nodes all know each other, like the voters of a run, and start at the same time.
 */
function labOf(nodes: number, options: object = {}, more: Partial<LabOptions> = {}): Lab {
  return new Lab({
    nodes,
    seed: nodes,
    options: parseOptions(options),
    ...conditions,
    joinEveryMs: 0,
    isOpen: false,
    knowsAll: true,
    ...more,
  });
}

/** Drops all messages between the two sides while leaving the links up. */
function cut(lab: Lab, left: readonly LabNode[], right: readonly LabNode[]): void {
  for (const { id: a } of left) for (const { id: b } of right) lab.cuts.add(`${a} ${b}`).add(`${b} ${a}`);
}

function neighboursOf(lab: Lab, { state }: LabNode): readonly LabNode[] {
  const active = state.kind === 'overlay' ? state.membership.active.map(({ node }) => node) : [];
  return lab.nodes.filter(({ id }) => active.includes(id));
}

/** Broadcasts one message and expects every running node to deliver it within five seconds. */
function expectToReachAll(lab: Lab, from?: LabNode): void {
  const spread = lab.broadcast(from);
  lab.runFor(5_000);
  expect(spread.delivered).toBe(lab.up.length);
}

describe('the HyParView overlay', () => {
  test.each([true, false])(
    'becomes connected within seconds when forty nodes join at once (all nodes known: %s)',
    (knowsAll) => {
      const lab = labOf(40, {}, { knowsAll });
      lab.runFor(5_000);
      expect(shapeOf(lab)).toMatchObject(whole);
      expectToReachAll(lab);
    },
  );

  test('admits a new node whose contact crashes during the join', () => {
    for (const afterMs of [0, 20, 60, 100, 200]) {
      const lab = labOf(10);
      const newcomer = lab.nodes[9];
      if (newcomer === undefined) expect.fail();
      lab.runFor(10);
      lab.crash(newcomer);
      lab.runFor(10_000);
      lab.restart(newcomer);
      const asked = (): LabNode | undefined => lab.up.find(({ id }) => newcomer.wants.has(id));
      for (let ms = 0; asked() === undefined && ms < 1_000; ms++) lab.runFor(1);
      const contact = asked();
      if (contact === undefined) expect.fail();
      lab.runFor(afterMs);
      lab.crash(contact);
      lab.runFor(5_000);
      expect(shapeOf(lab)).toMatchObject(whole);
      expectToReachAll(lab, newcomer);
    }
  });

  test('reconnects after all nodes crash and restart together', () => {
    const lab = labOf(20);
    lab.runFor(10_000);
    for (const node of lab.nodes) lab.crash(node);
    lab.runFor(3_000);
    for (const node of lab.nodes) lab.restart(node);
    lab.runFor(5_000);
    expect(shapeOf(lab)).toMatchObject(whole);
    expectToReachAll(lab);
  });

  test('merges two groups that started on opposite sides of a partition', () => {
    const lab = labOf(24);
    cut(lab, lab.nodes.slice(0, 12), lab.nodes.slice(12));
    lab.runFor(60_000);
    const said = [lab.broadcast(lab.nodes[0]), lab.broadcast(lab.nodes[23])];
    lab.runFor(5_000);
    expect(said.map(({ delivered }) => delivered)).toEqual([12, 12]);
    lab.cuts.clear();
    lab.runFor(60_000);
    expect(shapeOf(lab)).toMatchObject(whole);
    expect(said.map(({ delivered }) => delivered)).toEqual([24, 24]);
  });

  test('finds new neighbours for a node whose active and passive views have all become unresponsive', () => {
    const lab = labOf(40, { passiveViewMax: 8 });
    lab.runFor(20_000);
    const [node] = lab.nodes;
    if (node?.state.kind !== 'overlay') expect.fail();
    const { active, passive } = node.state.membership;
    const known = [...active.map((neighbour) => neighbour.node), ...passive];
    const frozen = lab.nodes.filter(({ id }) => known.includes(id));
    const others = lab.nodes.filter((one) => !frozen.includes(one));
    expect(frozen).toHaveLength(13);
    cut(lab, frozen, lab.nodes);
    lab.runFor(60_000);
    const spread = lab.broadcast(node);
    lab.runFor(5_000);
    expect(spread.delivered).toBe(others.length);
    expect(neighboursOf(lab, node).every((neighbour) => others.includes(neighbour))).toBe(true);
  });

  test('delivers a broadcast to all nodes after two idle hours', () => {
    const lab = labOf(8, { keepaliveMs: 10_000, shuffleMs: 60_000, repairMs: 5_000, antiEntropyMs: 10_000 });
    lab.runFor(2 * 3_600_000);
    expect(shapeOf(lab)).toMatchObject(whole);
    const spread = lab.broadcast();
    lab.runFor(1_000);
    expect(spread.delivered).toBe(8);
  });

  test('delivers all 6,000 missed broadcasts to a node after a partition heals', () => {
    const lab = labOf(3, { storedMessagesMax: 8_192 });
    lab.runFor(5_000);
    const [first, , away] = lab.nodes;
    if (away === undefined) expect.fail();
    cut(lab, lab.nodes.slice(0, 2), [away]);
    const said = Array.from({ length: 6_000 }, () => {
      lab.runFor(1);
      return lab.broadcast(first);
    });
    lab.runFor(10_000);
    expect(said.every(({ delivered }) => delivered === 2)).toBe(true);
    lab.cuts.clear();
    lab.runFor(60_000);
    expect(said.filter(({ delivered }) => delivered !== 3)).toEqual([]);
  });
});
