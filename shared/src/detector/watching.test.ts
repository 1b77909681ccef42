import { describe, expect, it } from 'vitest';
import { ack, ping, TestDetector } from './testing/index.js';

const others = ['b', 'c', 'd', 'e', 'f', 'g'];

/** Returns the links that were requested and not released. */
function wished(node: TestDetector): string[] {
  const wishes = new Set<string>();
  for (const effect of node.effects) {
    if (effect.type === 'connect') wishes.add(effect.peer);
    if (effect.type === 'disconnect') wishes.delete(effect.peer);
  }
  return [...wishes].sort();
}

function looksAt({ state }: TestDetector): string[] {
  return [...Object.keys(state.watches), ...state.retried].sort();
}

describe('watching a subset of the nodes', () => {
  it('requests links only to the watched and retried nodes', () => {
    const node = TestDetector.begun(others, { watchedMax: 2, rotateMs: 1_000, confirmAfterMs: 500 });
    for (const gone of [['b'], ['b', 'c', 'd'], ['b', 'c', 'd', 'e', 'f', 'g'], ['g'], []]) {
      for (const other of others) {
        node.incarnations[other] = (node.incarnations[other] ?? 1) + 1;
        if (gone.includes(other)) node.answering.delete(other);
        else node.answering.add(other);
      }
      for (let i = 0; i < 30; i++) {
        node.pass(500);
        expect(wished(node)).toEqual(looksAt(node));
        expect(Object.keys(node.state.watches).length).toBeLessThanOrEqual(2);
        expect(node.state.retried.length).toBeLessThanOrEqual(2);
      }
    }
    expect(Object.keys(node.state.watches)).toHaveLength(2);
  });

  it('retries every failed node in turn', () => {
    const node = TestDetector.begun(others, { watchedMax: 2, rotateMs: 1_000, confirmAfterMs: 500 });
    node.answering.clear();
    node.pass(30_000);
    expect(others.map((other) => node.verdict(other).split(' ')[0])).toEqual(others.map(() => 'confirmed'));
    node.forget();
    node.pass(30_000);
    expect(new Set(node.sent('ping').map(({ to }) => to))).toEqual(new Set(others));
  });

  it('does not rotate when there are no other nodes to watch or retry', () => {
    const node = TestDetector.begun(['b', 'c'], { watchedMax: 2, rotateMs: 100, confirmAfterMs: 100 });
    node.forget();
    for (const alive of [['b', 'c'], ['b'], [], ['b'], ['b', 'c']]) {
      node.answering.clear();
      for (const other of alive) {
        node.answering.add(other);
        node.incarnations[other] = (node.incarnations[other] ?? 1) + 1;
      }
      node.pass(10_000);
      expect(Object.keys(node.state.watches).sort()).toEqual(alive);
    }
    expect(node.effects.filter(({ type }) => type === 'connect' || type === 'disconnect')).toEqual([]);
  });

  it('replaces one node per rotation and watches every node before repeating any', () => {
    const many = Array.from({ length: 40 }, (_, i) => `n${i + 1}`);
    const node = TestDetector.begun(many, { watchedMax: 1, rotateMs: 1_000 });
    const seen = Array.from({ length: 80 }, () => {
      const [watched = ''] = Object.keys(node.state.watches);
      node.pass(500);
      return watched;
    });
    expect(new Set(seen).size).toBe(40);
    // Each node is watched for two heartbeats.
    expect(seen.filter((one, i) => one === seen[i - 1])).toHaveLength(40);
  });

  it('does not rotate out a node that is suspected, disconnected or has not answered yet', () => {
    for (const what of ['accused', 'cut off', 'new']) {
      const node = TestDetector.begun(others, { watchedMax: 1, rotateMs: 1_000 });
      if (what === 'new') {
        node.answering.clear();
        node.pass(1_000);
        node.state.rotateAt = 0;
      }
      const watched = Object.keys(node.state.watches);
      const [one = ''] = watched;
      const [other = ''] = others.filter((node) => node !== one);
      node.pass(999);
      if (what === 'accused')
        node.hear(other, ping(1, { updates: [{ node: one, status: 'suspect', incarnation: 1 }] }));
      if (what === 'cut off') {
        node.answering.delete(one);
        node.event({ type: 'peerDown', peer: one });
      }
      node.pass(1);
      expect(Object.keys(node.state.watches), what).toEqual(watched);
    }
  });

  it('stops retrying a member once it is evicted', () => {
    const many = Array.from({ length: 255 }, (_, i) => `n${i + 1}`);
    const node = TestDetector.begun(many, { watchedMax: 2, confirmAfterMs: 100 });
    for (const gone of ['n7', 'n5']) {
      node.event({ type: 'peerDown', peer: gone });
      node.hear('n1', ping(1, { updates: [{ node: gone, status: 'suspect', incarnation: 1 }] }));
      node.pass(1_000);
    }
    expect(node.state.retried).toEqual(['n7', 'n5']);
    for (const comer of ['x', 'y']) node.hear(comer, ping(1));
    expect(node.state.retried).toEqual(['n5']);
    expect(wished(node)).toEqual(looksAt(node));
  });
});

describe('sampling heartbeat intervals', () => {
  const intervals = (node: TestDetector): number => node.state.watches['b']?.intervals.length ?? 0;

  it('ignores duplicate ACKs, late ACKs and ACKs for pings that were never sent', () => {
    const node = TestDetector.begun(['b', 'c']);
    node.pass(2_000);
    node.answering.delete('b');
    node.pass(1_000);
    const before = intervals(node);
    const { sequence } = node.state;
    node.hear('b', ack(sequence + 1));
    expect(intervals(node)).toBe(before);
    node.hear('b', ack(sequence));
    node.hear('b', ack(sequence));
    node.hear('b', ack(sequence - 1));
    expect(intervals(node)).toBe(before + 1);
  });

  it('does not sample the time during which a node was suspected', () => {
    const node = TestDetector.begun(['b', 'c', 'd']);
    node.pass(5_000);
    node.answering.delete('b');
    node.pass(3_000);
    expect(node.indicated()).toEqual(['suspect b']);
    const before = intervals(node);
    node.hear('b', ack(node.state.sequence, { incarnation: 2 }));
    expect(intervals(node)).toBe(before);
    expect(node.indicated()).toEqual(['suspect b', 'trust b']);
  });
});

describe('link changes', () => {
  it('pings a newly connected peer only if it is unknown or suspected', () => {
    const node = TestDetector.begun(['b', 'c', 'd'], { watchedMax: 1 });
    node.hear('d', ping(1, { updates: [{ node: 'c', status: 'suspect', incarnation: 1 }] }));
    node.answering.clear();
    node.forget();
    for (const peer of ['b', 'c', 'stranger']) node.event({ type: 'peerUp', peer });
    expect(node.sent('ping').map(({ to, message }) => [to, message.accuses])).toEqual([
      ['c', 1],
      ['stranger', null],
    ]);
  });

  it('accepts another node’s suspicion immediately if the link to the suspect has closed', () => {
    const node = TestDetector.begun(['b', 'c', 'd', 'e']);
    node.pass(5_000);
    node.answering.delete('b');
    node.event({ type: 'peerDown', peer: 'b' });
    expect(node.indicated()).toEqual([]);
    node.hear('c', ping(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.indicated()).toEqual(['suspect b']);
  });
});
