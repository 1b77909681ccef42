import { describe, expect, it } from 'vitest';
import { makeAck, makePing, TestDetector } from './detector.js';

const others = ['b', 'c', 'd', 'e', 'f', 'g'];

/** Returns the links that were requested and not released. */
function requestedLinks(node: TestDetector): string[] {
  const requested = new Set<string>();
  for (const effect of node.effects) {
    if (effect.type === 'connect') requested.add(effect.peer);
    if (effect.type === 'disconnect') requested.delete(effect.peer);
  }
  return [...requested].sort();
}

function watchedOrRetried({ state }: TestDetector): string[] {
  return [...Object.keys(state.watches), ...state.retried].sort();
}

describe('a detector that monitors only a subset of the nodes', () => {
  it('requests links only to monitored nodes and to failed nodes that it is retrying', () => {
    const node = TestDetector.createStarted(others, { watchedMax: 2, rotateMs: 1_000, confirmAfterMs: 500 });
    for (const gone of [['b'], ['b', 'c', 'd'], ['b', 'c', 'd', 'e', 'f', 'g'], ['g'], []]) {
      for (const other of others) {
        node.incarnations[other] = (node.incarnations[other] ?? 1) + 1;
        if (gone.includes(other)) node.answering.delete(other);
        else node.answering.add(other);
      }
      for (let i = 0; i < 30; i++) {
        node.advanceTime(500);
        expect(requestedLinks(node)).toEqual(watchedOrRetried(node));
        expect(Object.keys(node.state.watches).length).toBeLessThanOrEqual(2);
        expect(node.state.retried.length).toBeLessThanOrEqual(2);
      }
    }
    expect(Object.keys(node.state.watches)).toHaveLength(2);
  });

  it('tries to reach every failed node again, one after another', () => {
    const node = TestDetector.createStarted(others, { watchedMax: 2, rotateMs: 1_000, confirmAfterMs: 500 });
    node.answering.clear();
    node.advanceTime(30_000);
    expect(others.map((other) => node.statusOf(other).split(' ')[0])).toEqual(others.map(() => 'confirmed'));
    node.clearEffects();
    node.advanceTime(30_000);
    expect(new Set(node.sent('ping').map(({ to }) => to))).toEqual(new Set(others));
  });

  it('keeps monitoring the same nodes when there are no others to switch to', () => {
    const node = TestDetector.createStarted(['b', 'c'], {
      watchedMax: 2,
      rotateMs: 100,
      confirmAfterMs: 100,
    });
    node.clearEffects();
    for (const alive of [['b', 'c'], ['b'], [], ['b'], ['b', 'c']]) {
      node.answering.clear();
      for (const other of alive) {
        node.answering.add(other);
        node.incarnations[other] = (node.incarnations[other] ?? 1) + 1;
      }
      node.advanceTime(10_000);
      expect(Object.keys(node.state.watches).sort()).toEqual(alive);
    }
    expect(node.effects.filter(({ type }) => type === 'connect' || type === 'disconnect')).toEqual([]);
  });

  it('monitors every node once before it monitors any node a second time', () => {
    const many = Array.from({ length: 40 }, (_, i) => `n${i + 1}`);
    const node = TestDetector.createStarted(many, { watchedMax: 1, rotateMs: 1_000 });
    const seen = Array.from({ length: 80 }, () => {
      const [watched = ''] = Object.keys(node.state.watches);
      node.advanceTime(500);
      return watched;
    });
    expect(new Set(seen).size).toBe(40);
    // Each node is watched for two heartbeats.
    expect(seen.filter((one, i) => one === seen[i - 1])).toHaveLength(40);
  });

  it('keeps monitoring a node that is suspected, is disconnected or has not answered yet', () => {
    for (const what of ['accused', 'cut off', 'new']) {
      const node = TestDetector.createStarted(others, { watchedMax: 1, rotateMs: 1_000 });
      if (what === 'new') {
        node.answering.clear();
        node.advanceTime(1_000);
        node.state.rotateAt = 0;
      }
      const watched = Object.keys(node.state.watches);
      const [one = ''] = watched;
      const [other = ''] = others.filter((node) => node !== one);
      node.advanceTime(999);
      if (what === 'accused')
        node.deliver(other, makePing(1, { updates: [{ node: one, status: 'suspect', incarnation: 1 }] }));
      if (what === 'cut off') {
        node.answering.delete(one);
        node.peerDown(one);
      }
      node.advanceTime(1);
      expect(Object.keys(node.state.watches), what).toEqual(watched);
    }
  });

  it('stops pinging a failed member once it is evicted from the member table', () => {
    const many = Array.from({ length: 255 }, (_, i) => `n${i + 1}`);
    const node = TestDetector.createStarted(many, { watchedMax: 2, confirmAfterMs: 100 });
    for (const gone of ['n7', 'n5']) {
      node.peerDown(gone);
      node.deliver('n1', makePing(1, { updates: [{ node: gone, status: 'suspect', incarnation: 1 }] }));
      node.advanceTime(1_000);
    }
    expect(node.state.retried).toEqual(['n7', 'n5']);
    for (const comer of ['x', 'y']) node.deliver(comer, makePing(1));
    expect(node.state.retried).toEqual(['n5']);
    expect(requestedLinks(node)).toEqual(watchedOrRetried(node));
  });
});

describe('sampling heartbeat intervals', () => {
  const intervals = (node: TestDetector): number => node.state.watches['b']?.intervals.length ?? 0;

  it('ignores duplicate ACKs, late ACKs and ACKs for pings that were never sent', () => {
    const node = TestDetector.createStarted(['b', 'c']);
    node.advanceTime(2_000);
    node.answering.delete('b');
    node.advanceTime(1_000);
    const before = intervals(node);
    const { sequence } = node.state;
    node.deliver('b', makeAck(sequence + 1));
    expect(intervals(node)).toBe(before);
    node.deliver('b', makeAck(sequence));
    node.deliver('b', makeAck(sequence));
    node.deliver('b', makeAck(sequence - 1));
    expect(intervals(node)).toBe(before + 1);
  });

  it('does not sample the time during which a node was suspected', () => {
    const node = TestDetector.createStarted(['b', 'c', 'd']);
    node.advanceTime(5_000);
    node.answering.delete('b');
    node.advanceTime(3_000);
    expect(node.indicated()).toEqual(['suspect b']);
    const before = intervals(node);
    node.deliver('b', makeAck(node.state.sequence, { incarnation: 2 }));
    expect(intervals(node)).toBe(before);
    expect(node.indicated()).toEqual(['suspect b', 'trust b']);
  });
});

describe('link changes', () => {
  it('pings a newly connected peer only if it is unknown or suspected', () => {
    const node = TestDetector.createStarted(['b', 'c', 'd'], { watchedMax: 1 });
    node.deliver('d', makePing(1, { updates: [{ node: 'c', status: 'suspect', incarnation: 1 }] }));
    node.answering.clear();
    node.clearEffects();
    for (const peer of ['b', 'c', 'stranger']) node.peerUp(peer);
    expect(node.sent('ping').map(({ to, message }) => [to, message.suspectedIncarnation])).toEqual([
      ['c', 1],
      ['stranger', null],
    ]);
  });

  it('accepts another node’s suspicion immediately if the link to the suspect has closed', () => {
    const node = TestDetector.createStarted(['b', 'c', 'd', 'e']);
    node.advanceTime(5_000);
    node.answering.delete('b');
    node.peerDown('b');
    expect(node.indicated()).toEqual([]);
    node.deliver('c', makePing(1, { updates: [{ node: 'b', status: 'suspect', incarnation: 1 }] }));
    expect(node.indicated()).toEqual(['suspect b']);
  });
});
