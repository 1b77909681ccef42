import { describe, expect, it } from 'vitest';
import {
  maxAnnouncementsPerIHave,
  maxGraftRepliesPerWindow,
  maxMissingMessages,
  maxMissingMessagesPerPeer,
} from '../limits.js';
import { toMessageId } from '../messages.js';
import {
  GossipTestNode,
  getDeliveries,
  getRecipients,
  getSentGossipMessages,
  makeGossipMessage,
  makeTestBroadcastMessage,
} from './node.js';

const first = makeTestBroadcastMessage('x', 1);
const ihave = (sequence: number, round = 1) =>
  ({ type: 'ihave', announcements: [{ origin: 'x', originIncarnation: 1, sequence, round }] }) as const;

describe('eager push', () => {
  it('delivers its own broadcast and sends it to every eager neighbour', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    const effects = node.propose(1, 'hello');
    expect(getRecipients(effects, 'gossip')).toEqual(['b', 'c']);
    expect(getDeliveries(effects)).toMatchObject([{ origin: 'a', originIncarnation: 1, sequence: 1 }]);
  });

  it('forwards a new message with an incremented hop count and delivers it exactly once', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd']);
    const effects = node.deliver('b', makeGossipMessage(first, 4));
    expect(getSentGossipMessages(effects)).toEqual([
      { to: 'c', message: makeGossipMessage(first, 5) },
      { to: 'd', message: makeGossipMessage(first, 5) },
    ]);
    expect(getDeliveries(effects)).toHaveLength(1);
    for (const from of ['b', 'c', 'd', 'stranger'])
      expect(getDeliveries(node.deliver(from, makeGossipMessage(first)))).toEqual([]);
  });

  it('answers a duplicate with PRUNE and then sends only announcements on that link', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', makeGossipMessage(first));
    expect(getSentGossipMessages(node.deliver('c', makeGossipMessage(first)))).toEqual([
      { to: 'c', message: { type: 'prune' } },
    ]);
    expect(node.state.tree).toMatchObject({ eager: ['b'], lazy: ['c'] });
    expect(
      getRecipients(node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 2))), 'gossip'),
    ).toEqual([]);
    expect(getSentGossipMessages(node.fire('lazy-push'))).toEqual([{ to: 'c', message: ihave(2) }]);
  });

  it('makes a link lazy on PRUNE, and eager again when a new message arrives on it', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', { type: 'prune' });
    expect(node.state.tree).toMatchObject({ eager: ['c'], lazy: ['b'] });
    node.deliver('b', makeGossipMessage(first));
    expect(node.state.tree).toMatchObject({ eager: ['c', 'b'], lazy: [] });
  });

  it('does not send PRUNE for a duplicate that was recovered by anti-entropy', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', makeGossipMessage(first));
    expect(getSentGossipMessages(node.deliver('c', makeGossipMessage(first, 3, true)))).toEqual([]);
    expect(node.state.tree.eager).toEqual(['b', 'c']);
  });

  it('delivers a message from a non-neighbour without changing any link', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    expect(getDeliveries(node.deliver('stranger', makeGossipMessage(first)))).toHaveLength(1);
    expect(getSentGossipMessages(node.deliver('stranger', makeGossipMessage(first)))).toEqual([]);
    expect(node.state.tree).toMatchObject({ eager: ['b'], lazy: [] });
  });

  it('forwards to every neighbour and never prunes when flooding', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd'], { variant: 'flooding' });
    expect(getRecipients(node.deliver('b', makeGossipMessage(first)), 'gossip')).toEqual(['c', 'd']);
    expect(getSentGossipMessages(node.deliver('c', makeGossipMessage(first)))).toEqual([]);
  });
});

describe('lazy push', () => {
  it('batches announcements into one IHAVE and does not announce a message to its sender', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd']);
    for (const from of ['c', 'd']) node.deliver(from, { type: 'prune' });
    node.deliver('b', makeGossipMessage(makeTestBroadcastMessage('x', 1)));
    // A message from a lazy neighbour makes its link eager, and its PRUNE makes the link lazy again.
    node.deliver('c', makeGossipMessage(makeTestBroadcastMessage('x', 2)));
    node.deliver('c', { type: 'prune' });
    const [toD, toC] = getSentGossipMessages(node.fire('lazy-push'));
    expect(toD).toMatchObject({ to: 'd', message: { announcements: [{ sequence: 1 }, { sequence: 2 }] } });
    expect(toC).toMatchObject({ to: 'c', message: { announcements: [{ sequence: 1 }] } });
  });

  it('still sends a queued IHAVE to a peer that became eager after the message was forwarded', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('c', { type: 'prune' });
    expect(getRecipients(node.propose(1, 'm'), 'gossip')).toEqual(['b']);
    node.deliver('c', makeGossipMessage(first));
    expect(node.state.tree.eager).toContain('c');
    const announcement = { origin: 'a', originIncarnation: 1, sequence: 1, round: 0 };
    expect(getSentGossipMessages(node.fire('lazy-push'))).toEqual([
      { to: 'c', message: { type: 'ihave', announcements: [announcement] } },
    ]);
  });

  it('sends no IHAVE to a peer that was sent the full message and then became lazy', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('c', { type: 'prune' });
    node.propose(1, 'm');
    node.deliver('b', { type: 'prune' });
    expect(getRecipients(node.fire('lazy-push'), 'ihave')).toEqual(['c']);
  });

  it('sends GRAFT to the first announcer after the IHAVE timeout, and then to the next', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    for (const from of ['b', 'c']) node.deliver(from, { type: 'prune' });
    expect(node.deliver('b', ihave(1))).toContainEqual({ type: 'setTimer', timer: 'missing', afterMs: 300 });
    node.deliver('c', ihave(1));
    node.nowMs += 299;
    expect(getSentGossipMessages(node.fire('missing'))).toEqual([]);
    node.nowMs += 1;
    const graft = { type: 'graft', message: toMessageId(first), round: 1 } as const;
    expect(getSentGossipMessages(node.fire('missing'))).toEqual([{ to: 'b', message: graft }]);
    expect(node.state.tree).toMatchObject({ eager: ['b'], lazy: ['c'] });
    node.nowMs += 150;
    expect(getSentGossipMessages(node.fire('missing'))).toEqual([{ to: 'c', message: graft }]);
    node.nowMs += 150;
    expect(getSentGossipMessages(node.fire('missing'))).toEqual([]);
    expect(node.state.tree.missingCount).toBe(0);
  });

  it('sends no GRAFT for a message that arrives in time', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('c', ihave(1));
    node.deliver('b', makeGossipMessage(first));
    node.nowMs += 1_000;
    expect(getSentGossipMessages(node.fire('missing'))).toEqual([]);
    node.deliver('c', ihave(1));
    expect(node.state.tree.missingCount).toBe(0);
  });

  it('answers GRAFT with the message and makes the link eager', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', makeGossipMessage(first, 2));
    node.deliver('c', { type: 'prune' });
    const effects = node.deliver('c', { type: 'graft', message: toMessageId(first), round: 3 });
    expect(getSentGossipMessages(effects)).toEqual([{ to: 'c', message: makeGossipMessage(first, 3) }]);
    expect(node.state.tree.eager).toEqual(['b', 'c']);
  });

  it('moves a tree link to a neighbour whose path is shorter by the threshold number of hops', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd']);
    for (const from of ['c', 'd']) node.deliver(from, { type: 'prune' });
    node.deliver('d', ihave(1, 8));
    node.deliver('c', ihave(1, 7));
    const effects = node.deliver('b', makeGossipMessage(first, 10));
    expect(getSentGossipMessages(effects).slice(-2)).toEqual([
      { to: 'c', message: { type: 'graft', message: null, round: 7 } },
      { to: 'b', message: { type: 'prune' } },
    ]);
    expect(node.state.tree).toMatchObject({ eager: ['c'], lazy: ['d', 'b'] });
    expect(getSentGossipMessages(node.deliver('d', { type: 'graft', message: null, round: 1 }))).toEqual([]);
    expect(node.state.tree.eager).toEqual(['c', 'd']);
  });
});

describe('missing messages', () => {
  const graftsAfter = (node: GossipTestNode, afterMs: number): readonly string[] => {
    node.nowMs += afterMs;
    return getRecipients(node.fire('missing'), 'graft');
  };

  it('sends GRAFT once to each peer that announced the message, one timeout apart, and then gives up', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c'], { ihaveTimeoutMs: 300, graftTimeoutMs: 150 });
    for (const from of ['b', 'c', 'b', 'c']) node.deliver(from, ihave(1));
    expect(graftsAfter(node, 300)).toEqual(['b']);
    expect(graftsAfter(node, 149)).toEqual([]);
    expect(graftsAfter(node, 1)).toEqual(['c']);
    node.nowMs += 150;
    expect(node.fire('missing')).toEqual([
      { type: 'note', code: 'message-abandoned', data: { origin: 'x', originIncarnation: 1, sequence: 1 } },
    ]);
  });

  it('sets a single timer, for the missing message with the earliest deadline', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', makeGossipMessage(first));
    expect(node.deliver('c', ihave(1))).toEqual([]);
    expect(node.deliver('c', ihave(2))).toEqual([{ type: 'setTimer', timer: 'missing', afterMs: 300 }]);
    node.nowMs += 100;
    expect(node.deliver('c', ihave(3))).toEqual([]);
    node.nowMs += 200;
    expect(node.fire('missing')).toEqual([
      { type: 'note', code: 'graft', data: { to: 'c', origin: 'x', originIncarnation: 1, sequence: 2 } },
      {
        to: 'c',
        type: 'send',
        message: { type: 'graft', message: toMessageId(makeTestBroadcastMessage('x', 2)), round: 1 },
      },
      { type: 'setTimer', timer: 'missing', afterMs: 100 },
    ]);
  });

  it('requests a missing message only from peers that announced it and are still neighbours', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd', 'e']);
    for (const from of ['b', 'c', 'd']) node.deliver(from, ihave(1));
    node.peerDown('c');
    node.peerDown('e');
    expect([graftsAfter(node, 300), graftsAfter(node, 150), graftsAfter(node, 150)]).toEqual([
      ['b'],
      ['d'],
      [],
    ]);
  });
});

describe('messages that leave the tree unchanged', () => {
  it('ignores PRUNE and GRAFT in flooding mode', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd']);
    for (const from of ['c', 'd']) node.deliver(from, { type: 'prune' });
    node.state.tree.floods = true;
    expect(getRecipients(node.propose(1, 'm'), 'gossip')).toEqual(['b', 'c', 'd']);
    expect(getRecipients(node.deliver('c', makeGossipMessage(first)), 'gossip')).toEqual(['b', 'd']);
    expect(node.deliver('b', makeGossipMessage(first))).toEqual([]);
    node.deliver('b', { type: 'prune' });
    expect(node.deliver('c', { type: 'graft', message: toMessageId(first), round: 1 })).toEqual([]);
    expect(node.state.tree).toMatchObject({ eager: ['b'], lazy: ['c', 'd'] });
  });

  it('keeps a link lazy when a message recovered by anti-entropy arrives on it', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('c', { type: 'prune' });
    node.deliver('c', makeGossipMessage(first, 3, true));
    expect(node.state.tree.lazy).toEqual(['c']);
  });

  it('sends nothing for a GRAFT from a non-neighbour or for a message that is not stored', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.deliver('b', makeGossipMessage(first));
    expect(node.deliver('stranger', { type: 'graft', message: toMessageId(first), round: 1 })).toEqual([]);
    expect(
      node.deliver('b', { type: 'graft', message: toMessageId(makeTestBroadcastMessage('x', 2)), round: 1 }),
    ).toEqual([]);
  });
});

describe('announcements', () => {
  it('delays announcements briefly, but sends them immediately when an IHAVE is full', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c'], { lazyPushMs: 70 });
    const timersSet = (effects: ReturnType<GossipTestNode['fire']>): number =>
      effects.filter((effect) => effect.type === 'setTimer' && effect.timer === 'lazy-push').length;
    expect(timersSet(node.propose(1, 'no lazy peers'))).toBe(0);
    node.deliver('c', { type: 'prune' });
    const effects = Array.from({ length: maxAnnouncementsPerIHave }, () => node.propose(1, 'm'));
    expect(effects[0]).toContainEqual({ type: 'setTimer', timer: 'lazy-push', afterMs: 70 });
    expect(effects.map(timersSet).reduce((sum, count) => sum + count, 0)).toBe(1);
    expect(effects.flatMap((each) => getRecipients(each, 'ihave'))).toEqual(['c']);
    expect(getRecipients(effects.at(-1) ?? [], 'ihave')).toEqual(['c']);
  });
});

describe('tree optimisation', () => {
  const optimised = (announcer: string, options = {}): boolean => {
    const node = GossipTestNode.withNeighbours(['b', 'c'], options);
    node.deliver(announcer, ihave(1, 7));
    const effects = node.deliver('b', makeGossipMessage(first, 10));
    const data = { from: 'b', to: 'c', hops: 10, fewer: 3 };
    if (effects.some(({ type }) => type === 'note'))
      expect(effects).toContainEqual({ type: 'note', code: 'tree-optimized', data });
    return getRecipients(effects, 'prune').length > 0;
  };

  it('keeps a tree link unless another neighbour offers a sufficiently shorter path', () => {
    expect(optimised('c', { optimizationThreshold: 3 })).toBe(true);
    expect(optimised('c', { optimizationThreshold: 4 })).toBe(false);
    expect(optimised('c', { optimizationThreshold: 0 })).toBe(false);
    expect(optimised('b', { optimizationThreshold: 3 })).toBe(false);
  });
});

describe('neighbour changes', () => {
  it('makes a new neighbour eager', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.deliver('b', { type: 'prune' });
    node.peerUp('c');
    node.deliver('c', { type: 'join' });
    expect(node.state.tree).toMatchObject({ eager: ['c'], lazy: ['b'] });
  });

  it('removes a departed neighbour from the tree and sends it no GRAFT', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', { type: 'prune' });
    node.deliver('b', ihave(1));
    node.deliver('c', ihave(1));
    node.peerDown('b');
    expect(node.state.tree).toMatchObject({ eager: ['c'], lazy: [] });
    node.nowMs += 300;
    expect(getRecipients(node.fire('missing'), 'graft')).toEqual(['c']);
  });

  it('makes a lazy neighbour eager when it sends JOIN again after a restart', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', { type: 'prune' });
    node.deliver('b', { type: 'join' });
    expect(node.state.tree).toMatchObject({ eager: ['c', 'b'], lazy: [] });
  });
});

describe('flood protection', () => {
  const many = (from: number, count: number) =>
    ({
      type: 'ihave',
      announcements: Array.from({ length: count }, (_, i) => ({
        origin: 'x',
        originIncarnation: 1,
        sequence: from + i,
        round: 1,
      })),
    }) as const;

  it('limits the missing messages tracked per peer and in total under an IHAVE flood', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c', 'd', 'e', 'f']);
    const flood = (from: string, start: number): number => {
      for (let i = 0; i < 4; i++) node.deliver(from, many(start + 200 * i, 200));
      return node.state.tree.missingCount;
    };
    expect(flood('b', 1)).toBe(maxMissingMessagesPerPeer);
    // Messages that other peers have also announced count against this peer's quota too.
    expect(flood('c', 1)).toBe(maxMissingMessagesPerPeer);
    expect(flood('c', 10_000)).toBe(maxMissingMessagesPerPeer);
    for (const [i, from] of ['d', 'e', 'f'].entries()) flood(from, 20_000 * (i + 1));
    expect(node.state.tree.missingCount).toBe(4 * maxMissingMessagesPerPeer);
    expect(maxMissingMessages).toBe(4 * maxMissingMessagesPerPeer);
    node.peerUp('g');
    node.deliver('b', { type: 'disconnect' });
    node.deliver('g', { type: 'join' });
    expect(flood('g', 100_000)).toBe(maxMissingMessages);
  });

  it('ignores IHAVE from a non-neighbour', () => {
    const node = GossipTestNode.withNeighbours(['b']);
    node.deliver('stranger', many(1, 256));
    expect(node.state.tree.missingCount).toBe(0);
  });

  it('rate-limits answers to GRAFT per neighbour and per second', () => {
    const node = GossipTestNode.withNeighbours(['b', 'c']);
    node.deliver('b', makeGossipMessage(first));
    const graft = { type: 'graft', message: toMessageId(first), round: 1 } as const;
    let answers = 0;
    for (let i = 0; i < 2_000; i++) answers += getSentGossipMessages(node.deliver('c', graft)).length;
    expect(answers).toBe(maxGraftRepliesPerWindow);
    expect(getSentGossipMessages(node.deliver('b', graft))).toHaveLength(1);
    node.nowMs += 1_000;
    expect(getSentGossipMessages(node.deliver('c', graft))).toHaveLength(1);
  });
});
