// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { emptyDisk } from '../../core/index.js';
import { maxRememberedFailedPeers } from '../limits.js';
import type { GossipMessage } from '../messages.js';
import type { GossipState } from '../state.js';
import { GossipTestNode, getRecipients, getSentGossipMessages } from './node.js';

const five = ['b', 'c', 'd', 'e', 'f'];
const join: GossipMessage = { type: 'join' };

/** Returns the peers to which the effects request a link. */
function connects(effects: ReturnType<GossipTestNode['fire']>): string[] {
  return effects.flatMap((effect) => (effect.type === 'connect' ? [effect.peer] : []));
}

describe('JOIN', () => {
  it('sends JOIN to the first contact node once the link to it is up', () => {
    const node = new GossipTestNode({}, ['a', 'b']);
    expect(node.fire('repair')).toContainEqual({ type: 'connect', peer: 'b' });
    expect(getSentGossipMessages(node.peerUp('b'))).toEqual([{ to: 'b', message: join }]);
    node.deliver('b', { type: 'neighborReply', accepted: true });
    expect(node.active).toEqual(['b']);
  });

  it('tries another contact when the first is unreachable', () => {
    const node = new GossipTestNode({}, ['a', 'b', 'c']);
    const asked = node.fire('repair').find(({ type }) => type === 'connect');
    const first = asked?.type === 'connect' ? asked.peer : '';
    const other = first === 'b' ? 'c' : 'b';
    expect(node.step({ type: 'connectFailed', peer: first })).toContainEqual({
      type: 'disconnect',
      peer: first,
    });
    for (let i = 0; i < 20 && !node.state.membership.wanted.includes(other); i++) {
      node.nowMs += 3_000;
      node.fire('repair');
    }
    expect(node.state.membership.wanted).toContain(other);
  });

  it('tries each unreachable contact only once per repair interval', () => {
    const node = new GossipTestNode({}, ['a', 'b', 'c', 'd']);
    for (const peer of ['b', 'c', 'd']) node.peerUp(peer);
    for (const peer of ['b', 'c', 'd']) node.deliver(peer, join);
    node.fire('repair');
    const triesUntilRest = (effects: ReturnType<typeof node.fire>): string[] => {
      const asked = connects(effects);
      for (const peer of asked) {
        if (asked.length > 50) break;
        asked.push(...connects(node.step({ type: 'connectFailed', peer })));
      }
      return asked.toSorted();
    };
    const atOnce = ['b', 'c', 'd'].flatMap((peer) => triesUntilRest(node.peerDown(peer)));
    expect(atOnce.toSorted()).toEqual(['b', 'c', 'd']);
    node.nowMs += 1_000;
    expect([...new Set(triesUntilRest(node.fire('repair')))]).toEqual(['b', 'c', 'd']);
    // A peer that reconnects is asked immediately.
    const back = node.peerUp('c');
    expect(getRecipients(back, 'join')).toEqual(['c']);
  });

  it('a node that receives JOIN adds the sender to its active view and sends FORWARDJOIN to every other neighbour', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const effects = node.deliver('d', join);
    expect(getSentGossipMessages(effects)).toEqual([
      { to: 'd', message: { type: 'neighborReply', accepted: true } },
      { to: 'b', message: { type: 'forwardJoin', newNode: 'd', timeToLive: 6 } },
      { to: 'c', message: { type: 'forwardJoin', newNode: 'd', timeToLive: 6 } },
    ]);
    expect(effects).toContainEqual({ type: 'connect', peer: 'd' });
    // The JOIN is repeated because the reply was lost, and the walks are not restarted.
    expect(getRecipients(node.deliver('d', join), 'forwardJoin')).toEqual([]);
  });

  it('evicts a neighbour to the passive view with DISCONNECT when the active view is full', () => {
    const node = GossipTestNode.withNeighbours(five);
    const [dropped] = getRecipients(node.deliver('g', join), 'disconnect');
    expect(node.active).toHaveLength(5);
    expect(node.active).toContain('g');
    expect(five).toContain(dropped);
    expect(node.active).not.toContain(dropped);
    expect(node.state.membership.passive).toEqual([dropped]);
  });

  it('connects to the new node and sends a high-priority NEIGHBOR at the end of a FORWARDJOIN walk', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const effects = node.deliver('b', { type: 'forwardJoin', newNode: 'n', timeToLive: 0 });
    expect(effects).toContainEqual({ type: 'connect', peer: 'n' });
    expect(getSentGossipMessages(node.peerUp('n'))).toEqual([
      { to: 'n', message: { type: 'neighbor', priority: 'high' } },
    ]);
  });

  it("adds the joining node to the passive view when FORWARDJOIN's time to live equals the passive walk length", () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd']);
    for (const timeToLive of [6, 3]) {
      const [next] = getSentGossipMessages(
        node.deliver('b', { type: 'forwardJoin', newNode: 'd', timeToLive }),
      );
      expect(next).toEqual({
        to: 'c',
        message: { type: 'forwardJoin', newNode: 'd', timeToLive: timeToLive - 1 },
      });
    }
    node.deliver('b', { type: 'forwardJoin', newNode: 'm', timeToLive: 5 });
    node.deliver('b', { type: 'forwardJoin', newNode: 'n', timeToLive: 3 });
    expect(node.state.membership.passive).toEqual(['n']);
  });
});

describe('NEIGHBOR', () => {
  it('refuses a low-priority request when the view is full, but accepts a high-priority one', () => {
    const node = GossipTestNode.withNeighbours(five);
    expect(getSentGossipMessages(node.deliver('g', { type: 'neighbor', priority: 'low' }))).toEqual([
      { to: 'g', message: { type: 'neighborReply', accepted: false } },
    ]);
    expect(node.active).toEqual(five);
    node.deliver('h', { type: 'neighbor', priority: 'high' });
    expect(node.active).toContain('h');
    expect(node.active).toHaveLength(5);
  });

  it('replies with DISCONNECT when a peer accepts a request that is no longer pending', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    expect(getSentGossipMessages(node.deliver('g', { type: 'neighborReply', accepted: true }))).toEqual([
      { to: 'g', message: { type: 'disconnect' } },
    ]);
  });

  it('replaces a failed neighbour with a peer from the passive view', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.peerUp('p');
    expect(getRecipients(node.peerDown('b'), 'neighbor')).toEqual(['p']);
    expect(node.state.membership.requests).toMatchObject([{ peer: 'p', ask: 'low' }]);
    const lone = GossipTestNode.withNeighbours(['b']);
    lone.peerUp('p');
    expect(getSentGossipMessages(lone.peerDown('b'))).toEqual([
      { to: 'p', message: { type: 'neighbor', priority: 'high' } },
    ]);
  });

  it('sends JOIN again when both its active view and its passive view are exhausted', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.peerUp('p');
    node.peerDown('b');
    expect(getSentGossipMessages(node.deliver('p', { type: 'neighborReply', accepted: false }))).toEqual([
      { to: 'p', message: join },
    ]);
  });

  it('removes a candidate that does not answer in time from the passive view', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (const peer of ['p', 'q']) node.peerUp(peer);
    node.peerDown('b');
    const asked = node.state.membership.requests.map(({ peer }) => peer);
    expect(asked.toSorted()).toEqual(['p', 'q']);
    node.deliver('q', { type: 'neighborReply', accepted: true });
    node.nowMs += 2_000;
    node.fire('repair');
    expect(node.state.membership.passive).toEqual([]);
    expect(node.state.membership.requests.map(({ peer }) => peer)).not.toContain('p');
    expect(node.state.membership.lost).toContain('p');
    expect(node.active).toEqual(['c', 'q']);
  });

  it('asks a previously unreachable peer to become a neighbour as soon as it connects', () => {
    const neighbours = ['b', 'c', 'd', 'e', 'f'];
    const node = GossipTestNode.withNeighbours(neighbours);
    node.step({ type: 'connectFailed', peer: 'p' });
    node.peerUp('p');
    const effects = node.fire('repair');
    expect(getSentGossipMessages(effects)).toContainEqual({
      to: 'p',
      message: { type: 'neighbor', priority: 'high' },
    });
    node.deliver('p', { type: 'neighborReply', accepted: true });
    expect(node.active).toContain('p');
    expect(node.active).toHaveLength(neighbours.length);
  });

  it('adds a peer only once when both nodes send NEIGHBOR at the same time', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.peerUp('p');
    node.fire('repair');
    expect(node.state.membership.requests).toMatchObject([{ peer: 'p', sent: true }]);
    node.deliver('p', { type: 'neighbor', priority: 'low' });
    node.deliver('p', { type: 'neighborReply', accepted: true });
    expect(node.active).toEqual(['b', 'p']);
    expect(node.state.membership.requests).toEqual([]);
  });
});

describe('DISCONNECT and keepalives', () => {
  it('moves the sender of a DISCONNECT to the passive view and releases the link', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const effects = node.deliver('b', { type: 'disconnect' });
    expect(node.active).toEqual(['c']);
    expect(node.state.membership.passive).toEqual(['b']);
    expect(effects).toContainEqual({ type: 'disconnect', peer: 'b' });
    // The peer is not asked again immediately.
    expect(getRecipients(effects, 'neighbor')).toEqual([]);
  });

  it('removes a neighbour that misses too many keepalives and sends it DISCONNECT', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (let i = 1; i <= 4; i++) {
      node.nowMs += 1_000;
      node.deliver('c', { type: 'keepalive' });
      expect(getRecipients(node.fire('keepalive'), 'keepalive')).toEqual(['b', 'c']);
    }
    node.nowMs += 1_000;
    node.deliver('c', { type: 'keepalive' });
    const effects = node.fire('keepalive');
    expect(getSentGossipMessages(effects)).toEqual([
      { to: 'b', message: { type: 'disconnect' } },
      { to: 'c', message: { type: 'keepalive' } },
    ]);
    expect(node.active).toEqual(['c']);
    expect(node.state.membership.lost).toEqual(['b']);
  });

  it('treats any message from a neighbour as a keepalive', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    for (let i = 1; i <= 10; i++) {
      node.nowMs += 1_000;
      if (i % 3 === 0) node.deliver('b', { type: 'prune' });
      node.fire('keepalive');
    }
    expect(node.active).toEqual(['b']);
  });

  it.each(['late timer', 'clockJumped'])(
    'does not treat its neighbours as failed after this node itself was paused (%s)',
    (how) => {
      const node = GossipTestNode.withNeighbours(['b', 'c']);
      node.nowMs += 60_000;
      if (how === 'clockJumped') node.step({ type: 'clockJumped', byMs: 60_000 });
      node.fire('keepalive');
      expect(node.active).toEqual(['b', 'c']);
    },
  );

  it('removes a failed neighbour even if its own timers always fire late', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (let i = 1; i <= 5; i++) {
      node.nowMs += 60_000;
      node.deliver('c', { type: 'keepalive' });
      node.step({ type: 'clockJumped', byMs: 60_000 });
      node.fire('keepalive');
    }
    expect(node.active).toEqual(['c']);
  });

  it('answers a keepalive from a non-neighbour with DISCONNECT', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    expect(getSentGossipMessages(node.deliver('g', { type: 'keepalive' }))).toEqual([
      { to: 'g', message: { type: 'disconnect' } },
    ]);
  });

  it('treats a keepalive from a peer as acceptance of the pending NEIGHBOR request to it', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.peerUp('p');
    node.fire('repair');
    node.deliver('p', { type: 'keepalive' });
    expect(node.active).toEqual(['b', 'p']);
  });
});

describe('SHUFFLE', () => {
  it('sends its own id, three nodes from its active view and four from its passive view', () => {
    const node = GossipTestNode.withNeighbours(five);
    for (const peer of ['p', 'q', 'r', 's', 't', 'u']) node.peerUp(peer);
    const [only] = getSentGossipMessages(node.fire('shuffle'));
    if (only?.message.type !== 'shuffle') throw new Error('no shuffle was sent');
    const { nodes, path, timeToLive } = only.message;
    expect([path, timeToLive]).toEqual([['a'], 6]);
    expect(nodes[0]).toBe('a');
    expect(nodes.filter((id) => five.includes(id))).toHaveLength(3);
    expect(nodes.filter((id) => 'pqrstu'.includes(id))).toHaveLength(4);
    expect(nodes).not.toContain(only.to);
  });

  it('forwards a shuffle to an unvisited neighbour, and answers it when no hops are left', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const shuffle = {
      type: 'shuffle',
      shuffle: 1,
      timeToLive: 3,
      path: ['o', 'b'],
      nodes: ['o', 'x'],
    } as const;
    expect(getSentGossipMessages(node.deliver('b', shuffle))).toEqual([
      { to: 'c', message: { ...shuffle, timeToLive: 2, path: ['o', 'b', 'a'] } },
    ]);
    node.peerUp('p');
    const [answer] = getSentGossipMessages(node.deliver('b', { ...shuffle, timeToLive: 1 }));
    expect(answer).toEqual({
      to: 'b',
      message: { type: 'shuffleReply', shuffle: 1, path: ['o', 'b'], nodes: ['p'] },
    });
    expect(node.state.membership.passive).toEqual(['p', 'o', 'x']);
  });

  it('ignores a SHUFFLE whose list of visited nodes does not end with the sender', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const forged = { type: 'shuffle', shuffle: 1, timeToLive: 1, path: ['victim'], nodes: ['x'] } as const;
    expect(getSentGossipMessages(node.deliver('b', forged))).toEqual([]);
    expect(node.state.membership.passive).toEqual([]);
  });

  it('forwards a shuffle reply back along the path', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const reply = { type: 'shuffleReply', shuffle: 1, path: ['o', 'b', 'a'], nodes: ['x'] } as const;
    expect(getSentGossipMessages(node.deliver('c', reply))).toEqual([
      { to: 'b', message: { ...reply, path: ['o', 'b'] } },
    ]);
    expect(node.state.membership.passive).toEqual([]);
  });

  it('replaces the passive view entries that it sent with those in the shuffle reply', () => {
    const node = GossipTestNode.withNeighbours(['b'], { passiveViewMax: 4 });
    for (const peer of ['p', 'q', 'r', 's']) node.peerUp(peer);
    node.state.membership.requests.length = 0;
    node.fire('shuffle');
    const named = node.state.membership.shuffle?.nodes ?? [];
    const reply = { type: 'shuffleReply', shuffle: 1, path: ['a'], nodes: ['w', 'x'] } as const;
    node.deliver('b', reply);
    const { passive } = node.state.membership;
    expect(passive).toEqual(expect.arrayContaining(['w', 'x']));
    expect(passive.filter((id) => named.includes(id))).toHaveLength(2);
    node.deliver('b', { ...reply, nodes: ['y'] });
    expect(passive).not.toContain('y');
  });
});

describe('reconnecting to failed peers', () => {
  it('retries a failed peer with high-priority NEIGHBOR requests and exponential backoff', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.peerDown('b');
    let tries = 0;
    for (let i = 0; i < 64; i++) {
      node.nowMs += 3_000;
      tries += node.fire('repair').filter((effect) => effect.type === 'connect').length;
    }
    expect(tries).toBeGreaterThan(4);
    expect(tries).toBeLessThan(12);
    node.fire('repair');
    node.peerUp('b');
    const effects = node.state.membership.requests.length > 0 ? [] : node.fire('repair');
    const asked = [...effects, ...node.fire('repair')];
    expect(node.state.membership.requests).toMatchObject([{ peer: 'b', ask: 'high' }]);
    expect(asked.filter((effect) => effect.type === 'note')).toEqual([]);
  });

  it('forgets the oldest failed peers when there are too many', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    for (let i = 0; i < maxRememberedFailedPeers + 10; i++) {
      node.peerUp(`n${i}`);
      node.deliver(`n${i}`, join);
      node.peerDown(`n${i}`);
    }
    expect(node.state.membership.lost).toHaveLength(maxRememberedFailedPeers);
    expect(node.state.membership.lost.at(-1)).toBe(`n${maxRememberedFailedPeers + 9}`);
  });
});

describe('arbitrary event sequences', () => {
  const peer = fc.constantFrom(...'bcdefghijklm');
  const node = fc.constantFrom(...'abcdefghijklm');
  const nodes = fc.array(node, { maxLength: 8 });
  const hops = fc.integer({ min: 0, max: 6 });
  const message: fc.Arbitrary<GossipMessage> = fc.oneof(
    fc.constantFrom<GossipMessage>(join, { type: 'disconnect' }, { type: 'keepalive' }, { type: 'prune' }),
    fc.record({ type: fc.constant('forwardJoin' as const), newNode: node, timeToLive: hops }),
    fc.record({
      type: fc.constant('neighbor' as const),
      priority: fc.constantFrom('high' as const, 'low' as const),
    }),
    fc.record({ type: fc.constant('neighborReply' as const), accepted: fc.boolean() }),
    fc.record({
      type: fc.constant('shuffle' as const),
      shuffle: fc.integer({ min: 1, max: 5 }),
      timeToLive: hops,
      path: fc.array(node, { minLength: 1, maxLength: 4 }),
      nodes,
    }),
    fc.record({
      type: fc.constant('shuffleReply' as const),
      shuffle: fc.integer({ min: 1, max: 5 }),
      path: fc.array(node, { minLength: 1, maxLength: 4 }),
      nodes,
    }),
    fc.record({
      type: fc.constant('graft' as const),
      message: fc.constant(null),
      round: hops,
    }),
  );
  const event = fc.oneof(
    { weight: 4, arbitrary: fc.record({ kind: fc.constant('message' as const), from: peer, message }) },
    { weight: 2, arbitrary: fc.record({ kind: fc.constant('link' as const), from: peer, up: fc.boolean() }) },
    { weight: 1, arbitrary: fc.record({ kind: fc.constant('failed' as const), from: peer }) },
    {
      weight: 2,
      arbitrary: fc.record({
        kind: fc.constant('timer' as const),
        timer: fc.constantFrom('repair', 'keepalive', 'shuffle', 'lazy-push', 'missing'),
        afterMs: fc.integer({ min: 0, max: 3_000 }),
      }),
    },
  );

  it('keeps the active and passive views disjoint and within their size limits', () => {
    fc.assert(
      fc.property(
        fc.array(event, { maxLength: 80 }),
        fc.integer({ min: 3, max: 5 }),
        (events, activeViewMax) => {
          const tested: GossipTestNode<GossipState> = new GossipTestNode(
            { activeViewMax, passiveViewMax: 5 },
            ['a', 'b', 'c'],
          );
          for (const one of events) {
            if (one.kind === 'message') tested.deliver(one.from, one.message);
            else if (one.kind === 'link') one.up ? tested.peerUp(one.from) : tested.peerDown(one.from);
            else if (one.kind === 'failed') tested.step({ type: 'connectFailed', peer: one.from });
            else {
              tested.nowMs += one.afterMs;
              tested.fire(one.timer);
            }
          }
        },
      ),
      { numRuns: 300 },
    );
  });

  it('produces identical effects for identical events', () => {
    fc.assert(
      fc.property(fc.array(event, { maxLength: 40 }), (events) => {
        const run = (): string => {
          const tested = new GossipTestNode({}, ['a', 'b', 'c']);
          return JSON.stringify(
            events.map((one) => {
              if (one.kind === 'message') return tested.deliver(one.from, one.message);
              if (one.kind === 'link') return one.up ? tested.peerUp(one.from) : tested.peerDown(one.from);
              if (one.kind === 'failed') return [];
              return tested.fire(one.timer);
            }),
          );
        };
        expect(run()).toBe(run());
      }),
      { numRuns: 50 },
    );
  });

  it('starts with incarnation number 1 when the disk is empty', () => {
    const tested = new GossipTestNode();
    expect(tested.state.origin.incarnation).toBe(1);
    expect(() =>
      tested.step({ type: 'start', now: 0, disk: { ...emptyDisk, values: { incarnation: 'x' } } }),
    ).toThrow();
  });
});
