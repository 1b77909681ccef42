import { describe, expect, it } from 'vitest';
import { maxJoinAttempts } from '../limits.js';
import type { GossipMessage } from '../messages.js';
import { createLinkedNode, GossipTestNode, getRecipients, getSentGossipMessages } from './node.js';

const join: GossipMessage = { type: 'join' };
const no: GossipMessage = { type: 'neighborReply', accepted: false };
const peers = (count: number): string[] => Array.from({ length: count }, (_, i) => `p${i}`);

/** Refuses every NEIGHBOR request until the node stops sending them. Returns the number of requests. */
function refuseAll(node: GossipTestNode, effects: ReturnType<GossipTestNode['fire']>): number {
  const asked = [...getRecipients(effects, 'neighbor')];
  for (const peer of asked) asked.push(...getRecipients(node.deliver(peer, no), 'neighbor'));
  return asked.length;
}

describe('active view repair', () => {
  it('runs periodically, with random jitter in its interval', () => {
    const node = createLinkedNode('b', [], { repairMs: 2_000 });
    const timers = node.fire('repair').filter(({ type }) => type === 'setTimer');
    expect(timers).toMatchObject([{ timer: 'repair' }]);
    const [timer] = timers;
    const afterMs = timer?.type === 'setTimer' ? timer.afterMs : 0;
    expect(Math.abs(afterMs - 2_000)).toBeLessThanOrEqual(500);
  });

  it('sends only as many NEIGHBOR requests as are needed to fill the active view', () => {
    const node = createLinkedNode('bcd', peers(9));
    expect(getRecipients(node.fire('repair'), 'neighbor')).toHaveLength(2);
    expect(getRecipients(node.fire('repair'), 'neighbor')).toEqual([]);
  });

  it('stops after five refusals and backs off exponentially while attempts fail', () => {
    const node = createLinkedNode('b', peers(20));
    const rounds = Array.from({ length: 64 }, (_, i) => [i + 1, refuseAll(node, node.fire('repair'))]);
    // Four requests at first, and one more after each of the first four refusals.
    expect(rounds.filter(([, asked]) => asked !== 0)).toEqual(
      [1, 2, 4, 8, 16, 32, 48, 64].map((round) => [round, 8]),
    );
    node.deliver('c', join);
    expect(refuseAll(node, node.fire('repair'))).toBe(0);
    expect(node.state.membership.fillEvery).toBe(1);
  });

  it('skips the backoff when the node has no neighbours', () => {
    const node = createLinkedNode('b', ['p']);
    node.peerDown('b');
    node.state.membership.requests.length = 0;
    node.state.membership.fillIn = 9;
    expect(getRecipients(node.fire('repair'), 'neighbor')).toEqual(['p']);
  });
});

describe('a node that has never had a neighbour', () => {
  it('sends NEIGHBOR requests to other peers while its JOIN goes unanswered', () => {
    const node = new GossipTestNode({}, ['a', 'b', 'c', 'd']);
    for (const peer of ['c', 'd']) node.peerUp(peer);
    const { requests } = node.state.membership;
    expect(requests).toMatchObject([{ peer: 'c', ask: 'join', sent: true }]);
    const effects = node.fire('repair');
    expect(getRecipients(effects, 'join')).toEqual([]);
    expect(getSentGossipMessages(effects)).toEqual([
      { to: 'd', message: { type: 'neighbor', priority: 'high' } },
    ]);
  });

  it('prefers already connected peers to the initially configured contact nodes', () => {
    for (const seed of ['x', 'y', 'z']) {
      const node = new GossipTestNode({}, ['a', ...peers(9)]);
      expect(getRecipients(node.peerUp(seed), 'join')).toEqual([seed]);
    }
  });

  it('limits the number of contacts tried per repair interval', () => {
    const node = new GossipTestNode({}, ['a', ...peers(50)]);
    const asked = new Set<string>();
    let effects = node.fire('repair');
    for (;;) {
      const next = effects.flatMap((effect) => (effect.type === 'connect' ? [effect.peer] : []));
      const [peer] = next;
      if (peer === undefined) break;
      asked.add(peer);
      effects = node.step({ type: 'connectFailed', peer });
    }
    expect(asked.size).toBe(maxJoinAttempts);
  });
});

describe('reconnecting to failed peers', () => {
  it('retries failed peers in round-robin order, skipping those with an outstanding request', () => {
    const node = createLinkedNode('bcdef', []);
    for (const peer of ['b', 'c', 'd']) node.peerDown(peer);
    const asked = (): readonly string[] => {
      node.state.membership.probeIn = 1;
      return node.fire('repair').flatMap((effect) => (effect.type === 'connect' ? [effect.peer] : []));
    };
    expect([asked(), asked(), asked(), asked()]).toEqual([['b'], ['c'], ['d'], []]);
    node.nowMs += 2_000;
    // All three requests have timed out, so the first peer is probed again.
    expect(asked()).toEqual(['b']);
  });
});
