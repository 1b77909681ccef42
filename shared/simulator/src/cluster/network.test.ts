import { seedRandom } from '@quorate/protocols/core';
import { Scheduler } from '@quorate/runtime/util';
import { describe, expect, test } from 'vitest';
import { type NetworkConditions, perfectNetwork, VirtualNetwork } from './network.js';

/** Creates a three-node network that records delivered and lost frames. Each frame is one byte. */
function cluster(conditions: Partial<NetworkConditions> = {}) {
  const scheduler = new Scheduler();
  const arrived: { from: string; to: string; frame: number; atMs: number }[] = [];
  const lost: string[] = [];
  const down = new Set<string>();
  const network = new VirtualNetwork({
    scheduler,
    random: seedRandom(5, 'network'),
    nodes: ['a', 'b', 'c'],
    deliver: (from, to, frame) => {
      if (down.has(to)) return false;
      arrived.push({ from, to, frame: frame[0] ?? -1, atMs: scheduler.nowMs });
      return true;
    },
    onCutsChange: () => undefined,
    onLoss: (from, to, frame, why) => void lost.push(`${from}>${to} ${frame[0]}: ${why}`),
  });
  network.conditions = { ...perfectNetwork, ...conditions };
  const at = (atMs: number, act: () => void): void => void scheduler.schedule(atMs, act);
  const send = (frame: number, from = 'a', to = 'b'): void => network.send(from, to, Uint8Array.of(frame));
  const run = (): number[] => {
    while (scheduler.runNext(Number.POSITIVE_INFINITY));
    return arrived.map(({ frame }) => frame);
  };
  return { network, arrived, lost, down, at, send, run };
}

const many = 200;

describe('VirtualNetwork', () => {
  test('delivers each frame once, after a delay', () => {
    const { send, arrived, run } = cluster();
    send(1);
    expect(run()).toEqual([1]);
    expect(arrived[0]?.atMs).toBeGreaterThan(0);
  });

  test('drops and duplicates frames as configured and reports each loss', () => {
    const { send, run, lost } = cluster({ lossChance: 0.25, duplicateChance: 0.25 });
    for (let frame = 0; frame < many; frame++) send(frame);
    const arrived = run();
    const once = new Set(arrived);
    expect(once.size + lost.length).toBe(many);
    expect(lost.length).toBeGreaterThan(0);
    expect(arrived.length).toBeGreaterThan(once.size);
  });

  test('lets later frames overtake a frame that is delayed for unusually long', () => {
    const { send, run } = cluster({ straggleChance: 0.2 });
    for (let frame = 0; frame < many; frame++) send(frame);
    const arrived = run();
    expect(arrived.toSorted((a, b) => a - b)).not.toEqual(arrived);
  });

  test('keeps frames in order on ordered links', () => {
    const { send, run } = cluster({ straggleChance: 0.2, isOrdered: true });
    for (let frame = 0; frame < many; frame++) send(frame);
    expect(run()).toEqual(Array.from({ length: many }, (_, frame) => frame));
  });

  test('gives links different loss rates', () => {
    const { send, lost, run } = cluster({ lossChance: 0.3 });
    for (const from of ['a', 'b', 'c']) {
      for (const to of ['a', 'b', 'c']) for (let i = 0; i < many; i++) if (from !== to) send(1, from, to);
    }
    run();
    const counts = ['a>b', 'a>c', 'b>a', 'b>c', 'c>a', 'c>b'].map(
      (link) => lost.filter((line) => line.startsWith(link)).length,
    );
    expect(Math.max(...counts)).toBeGreaterThan(2 * Math.min(...counts));
  });

  test('drops frames in transit on a cut link, in that direction only', () => {
    const { network, send, run, lost } = cluster();
    send(1);
    send(2, 'b', 'a');
    network.cut('a', 'b');
    expect(run()).toEqual([2]);
    expect(lost).toEqual(['a>b 1: cut']);
  });

  test('restores a link that was cut several times only when every cut has been removed', () => {
    const { network, send, run } = cluster();
    network.cut('a', 'b');
    network.cut('a', 'b');
    network.uncut('a', 'b');
    expect(network.isCut('a', 'b')).toBe(true);
    network.uncut('a', 'b');
    expect(network.isCut('a', 'b')).toBe(false);
    send(1);
    expect(run()).toEqual([1]);
  });

  test('buffers frames on a stalled (clogged) link and then delivers them at once, in order', () => {
    const { network, send, arrived, at, run } = cluster();
    network.clog('a', 'b');
    at(0, () => send(1));
    at(10, () => send(2));
    at(10, () => send(3, 'b', 'a'));
    at(20, () => send(4));
    at(500, () => network.unclog('a', 'b'));
    expect(run()).toEqual([3, 1, 2, 4]);
    expect(arrived.filter(({ to }) => to === 'b').map(({ atMs }) => atMs)).toEqual([500, 500, 500]);
  });

  test('drops frames when the buffer of a stalled (clogged) link is full', () => {
    const { network, send, at, run, lost } = cluster();
    network.clog('a', 'b');
    for (let i = 0; i < 10_005; i++) send(1);
    at(500, () => network.unclog('a', 'b'));
    expect(run()).toHaveLength(10_000);
    expect(lost).toEqual(Array<string>(5).fill('a>b 1: overflow'));
  });

  test('reports a frame to a node that is down as lost', () => {
    const { down, send, run, lost } = cluster();
    down.add('b');
    send(1);
    expect(run()).toEqual([]);
    expect(lost).toEqual(['a>b 1: no-link']);
  });

  test('removes all faults on heal and delivers the buffered frames', () => {
    const { network, send, at, run, lost } = cluster({ lossChance: 1 });
    network.cut('b', 'c');
    send(1);
    network.conditions = perfectNetwork;
    network.clog('a', 'b');
    send(2);
    at(5, () => network.heal());
    at(6, () => send(3, 'b', 'c'));
    expect(run()).toEqual([2, 3]);
    expect(lost).toEqual(['a>b 1: drop']);
  });
});
