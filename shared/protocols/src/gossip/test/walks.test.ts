import { describe, expect, it } from 'vitest';
import { GossipTestNode, getSentGossipMessages } from './node.js';

describe('FORWARDJOIN', () => {
  it('ends the walk and connects to the new node when no other neighbour is available', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    const walk = { type: 'forwardJoin', newNode: 'n', timeToLive: 3 } as const;
    expect(node.deliver('b', walk)).toEqual([{ type: 'connect', peer: 'n' }]);
    expect(node.state.membership.passive).toEqual([]);
  });

  it('ignores a FORWARDJOIN about the receiving node itself', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (const timeToLive of [0, 3])
      expect(node.deliver('b', { type: 'forwardJoin', newNode: 'a', timeToLive })).toEqual([]);
  });

  it('caps the time to live at the configured walk length', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c'], { activeWalkLength: 4 });
    const [only] = getSentGossipMessages(
      node.deliver('b', { type: 'forwardJoin', newNode: 'n', timeToLive: 16 }),
    );
    expect(only).toEqual({ to: 'c', message: { type: 'forwardJoin', newNode: 'n', timeToLive: 3 } });
  });
});

describe('SHUFFLE', () => {
  it('runs periodically with jitter, but sends nothing while the node has no neighbours', () => {
    const node = new GossipTestNode({ shuffleMs: 4_000 });
    const [timer, ...others] = node.fire('shuffle');
    expect(others).toEqual([]);
    const afterMs = timer?.type === 'setTimer' && timer.timer === 'shuffle' ? timer.afterMs : 0;
    expect(Math.abs(afterMs - 4_000)).toBeLessThanOrEqual(1_000);
  });

  it('ignores the reply to an earlier shuffle', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (let i = 0; i < 2; i++) node.fire('shuffle');
    const reply = { type: 'shuffleReply', path: ['a'], nodes: ['x'] } as const;
    node.deliver('b', { ...reply, shuffle: 1 });
    expect(node.state.membership.passive).toEqual([]);
    node.deliver('b', { ...reply, shuffle: 2 });
    expect(node.state.membership.passive).toEqual(['x']);
  });

  it('ends its random walk when all neighbours have been visited, and the reply travels back along the same path', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const shuffle = {
      type: 'shuffle',
      shuffle: 7,
      timeToLive: 5,
      path: ['o', 'c', 'p', 'b'],
      nodes: ['o'],
    } as const;
    expect(getSentGossipMessages(node.deliver('b', shuffle))).toEqual([
      { to: 'b', message: { type: 'shuffleReply', shuffle: 7, path: shuffle.path, nodes: [] } },
    ]);
    const reply = { type: 'shuffleReply', shuffle: 7, path: ['o', 'c', 'p', 'a'], nodes: ['x'] } as const;
    expect(getSentGossipMessages(node.deliver('b', reply))).toEqual([
      { to: 'p', message: { ...reply, path: ['o', 'c', 'p'] } },
    ]);
    expect(node.deliver('b', { ...reply, path: ['a', 'c'] })).toEqual([]);
  });
});

describe('node start-up', () => {
  it('sets the keepalive, shuffle and repair timers, and puts the contact nodes into the passive view', () => {
    const node = new GossipTestNode({}, ['a', 'b', 'c']);
    const timers = node.started.flatMap((effect) => (effect.type === 'setTimer' ? [effect.timer] : []));
    expect(timers).toEqual(['keepalive', 'shuffle', 'repair']);
    const repair = node.started.find((effect) => effect.type === 'setTimer' && effect.timer === 'repair');
    expect(repair?.type === 'setTimer' && repair.afterMs).toBeLessThanOrEqual(50);
    expect(node.state.membership.passive.toSorted()).toEqual(['b', 'c']);
  });
});
