import { describe, expect, it } from 'vitest';
import { maxNeighbourRefusals, maxNeighbourRequests } from '../limits.js';
import type { GossipMessage } from '../messages.js';
import { createLinkedNode, getRecipients, getSentGossipMessages } from './node.js';

const yes: GossipMessage = { type: 'neighborReply', accepted: true };
const no: GossipMessage = { type: 'neighborReply', accepted: false };
const disconnect: GossipMessage = { type: 'disconnect' };
const low: GossipMessage = { type: 'neighbor', priority: 'low' };
const high: GossipMessage = { type: 'neighbor', priority: 'high' };
const lastHop = (newNode: string): GossipMessage => ({ type: 'forwardJoin', newNode, timeToLive: 0 });
const peers = (count: number): string[] => Array.from({ length: count }, (_, i) => `p${i}`);

describe('sending NEIGHBOR requests', () => {
  it('sends no request to a peer that is already a neighbour or has a request outstanding', () => {
    const node = createLinkedNode('bc', []);
    expect(node.deliver('b', lastHop('c'))).toEqual([]);
    expect(node.deliver('b', lastHop('n'))).toEqual([{ type: 'connect', peer: 'n' }]);
    expect(node.deliver('b', lastHop('n'))).toEqual([]);
  });

  it('keeps at most eight requests outstanding and sends one more after each reply', () => {
    const node = createLinkedNode('b', peers(20), { activeViewMax: 32 });
    expect(getRecipients(node.fire('repair'), 'neighbor')).toHaveLength(maxNeighbourRequests);
    const [first = '', second = ''] = node.state.membership.requests.map(({ peer }) => peer);
    expect(getRecipients(node.deliver(first, yes), 'neighbor')).toHaveLength(1);
    expect(getRecipients(node.deliver(second, no), 'neighbor')).toHaveLength(1);
    expect(node.active).toEqual(['b', first]);
    expect(node.state.membership.requests).toHaveLength(maxNeighbourRequests);
  });

  it("restarts a request's timeout when the link to the peer opens", () => {
    const node = createLinkedNode('b', [], { neighborTimeoutMs: 2_000 });
    node.deliver('b', lastHop('n'));
    const failed = { type: 'note', code: 'candidate-failed', data: { node: 'n' } };
    const repairAfter = (afterMs: number): unknown => {
      node.nowMs += afterMs;
      return node.fire('repair');
    };
    expect(repairAfter(1_999)).not.toContainEqual(failed);
    expect(getSentGossipMessages(node.peerUp('n'))).toEqual([{ to: 'n', message: high }]);
    expect(repairAfter(1_999)).not.toContainEqual(failed);
    expect(repairAfter(1)).toContainEqual(failed);
    expect(node.state.membership.lost).toEqual(['n']);
  });

  it('releases the link to a peer when the request to that peer fails', () => {
    const node = createLinkedNode('b', []);
    for (const peer of ['o', 'n', 'm']) node.deliver('b', lastHop(peer));
    const effects = node.step({ type: 'connectFailed', peer: 'm' });
    expect(effects).toEqual([
      { type: 'disconnect', peer: 'm' },
      { type: 'note', code: 'candidate-failed', data: { node: 'm' } },
    ]);
    expect(getRecipients(node.peerUp('n'), 'neighbor')).toEqual(['n']);
    // The peer that accepts already has a link.
    expect(node.deliver('n', yes)).toEqual([]);
    expect(node.active).toEqual(['b', 'n']);
  });

  it('treats DISCONNECT as a refusal only if the NEIGHBOR request has already been sent', () => {
    const node = createLinkedNode('b', []);
    for (const peer of ['m', 'n']) node.deliver('b', lastHop(peer));
    node.peerUp('m');
    node.deliver('n', disconnect);
    expect(node.state.membership.requests.map(({ peer }) => peer)).toEqual(['m', 'n']);
    node.deliver('m', disconnect);
    expect(node.state.membership.requests.map(({ peer }) => peer)).toEqual(['n']);
    expect(node.state.membership).toMatchObject({ passive: ['m'], refused: ['m'], lost: [] });
  });

  it('asks the next peer in the passive view after a refusal or a DISCONNECT', () => {
    for (const answer of [no, disconnect]) {
      const node = createLinkedNode('bcde', peers(3));
      const [asked = ''] = getRecipients(node.fire('repair'), 'neighbor');
      const [next] = getRecipients(node.deliver(asked, answer), 'neighbor');
      expect(peers(3).filter((peer) => peer !== asked)).toContain(next);
    }
  });

  it('sends DISCONNECT to a peer that accepts a low-priority request after the active view has filled up', () => {
    const node = createLinkedNode('bcde', ['p']);
    expect(getSentGossipMessages(node.fire('repair'))).toEqual([{ to: 'p', message: low }]);
    node.deliver('f', { type: 'join' });
    expect(getSentGossipMessages(node.deliver('p', yes))).toEqual([{ to: 'p', message: disconnect }]);
    expect(node.active).toEqual(['b', 'c', 'd', 'e', 'f']);
    expect(node.state.membership.passive).toEqual(['p']);
  });
});

describe('receiving NEIGHBOR requests and replies', () => {
  it('accepts a low-priority request if the view has space or the sender is already a neighbour', () => {
    const node = createLinkedNode('bcd', []);
    for (const peer of ['e', 'f', 'f'])
      expect(getSentGossipMessages(node.deliver(peer, low))).toContainEqual({ to: peer, message: yes });
    expect(node.active).toEqual(['b', 'c', 'd', 'e', 'f']);
  });

  it('ignores a NEIGHBOR reply or keepalive that does not change the active view', () => {
    const node = createLinkedNode('b', []);
    expect(node.deliver('b', yes)).toEqual([]);
    expect(node.deliver('stranger', no)).toEqual([]);
    expect(node.deliver('b', { type: 'keepalive' })).toEqual([]);
  });

  it('treats a keepalive as acceptance only if a request was sent to that peer', () => {
    const node = createLinkedNode('b', []);
    for (const peer of ['m', 'n']) node.deliver('b', lastHop(peer));
    node.peerUp('m');
    expect(getSentGossipMessages(node.deliver('n', { type: 'keepalive' }))).toEqual([
      { to: 'n', message: disconnect },
    ]);
    node.deliver('m', { type: 'keepalive' });
    expect(node.active).toEqual(['b', 'm']);
  });
});

describe('losing a neighbour', () => {
  it('asks a peer from the passive view to replace a neighbour as soon as that neighbour sends DISCONNECT', () => {
    const node = createLinkedNode('bcdef', ['p']);
    expect(getRecipients(node.deliver('b', disconnect), 'neighbor')).toEqual(['p']);
  });

  it('does not ask for a replacement until a silent neighbour has been removed', () => {
    const node = createLinkedNode('bcd', ['p'], { keepaliveMs: 700 });
    for (let round = 1; round <= 4; round++) {
      const effects = node.fire('keepalive');
      expect(getRecipients(effects, 'neighbor')).toEqual([]);
      expect(effects).toContainEqual({ type: 'setTimer', timer: 'keepalive', afterMs: 700 });
      for (const peer of ['b', 'c']) node.deliver(peer, { type: 'keepalive' });
    }
    const effects = node.fire('keepalive');
    expect(getRecipients(effects, 'neighbor')).toEqual(['p']);
    expect(effects).toContainEqual({
      type: 'note',
      code: 'neighbour-down',
      data: { node: 'd', why: 'failed' },
    });
    expect(effects).toContainEqual({ type: 'disconnect', peer: 'd' });
  });

  it('limits the list of peers that recently refused or disconnected', () => {
    const node = createLinkedNode('b', []);
    for (const peer of peers(10)) {
      node.deliver(peer, { type: 'join' });
      node.deliver(peer, disconnect);
    }
    expect(node.state.membership.refused).toEqual(peers(maxNeighbourRefusals));
  });
});

describe('link changes', () => {
  it('does nothing when the link to a non-neighbour closes', () => {
    const node = createLinkedNode('bcdef', ['p']);
    expect(node.peerDown('p')).toEqual([]);
    expect(node.state.membership.lost).toEqual([]);
  });

  it('records a link only once when it is reported twice', () => {
    const node = createLinkedNode('b', ['p', 'p']);
    expect(node.state.membership.linked).toEqual(['b', 'p']);
    node.peerDown('p');
    expect(node.state.membership.linked).toEqual(['b']);
  });

  it('retries a failed peer first when the link to it comes back', () => {
    const node = createLinkedNode('bcdef', []);
    for (const peer of ['b', 'c', 'd']) node.peerDown(peer);
    for (let i = 0; i < 12; i++) {
      node.nowMs += 3_000;
      node.fire('repair');
    }
    expect(node.state.membership.probeEvery).toBeGreaterThan(4);
    const last = node.state.membership.lost.at(-1) ?? '';
    node.state.membership.requests.length = 0;
    node.peerUp(last);
    expect(node.state.membership.lost[0]).toBe(last);
    expect(getRecipients(node.fire('repair'), 'neighbor')).toEqual([last]);
  });

  it('does not reset the backoff for retrying failed peers when an unrelated peer connects or joins', () => {
    const node = createLinkedNode('bcdef', []);
    node.peerDown('b');
    for (let i = 0; i < 12; i++) {
      node.nowMs += 3_000;
      node.fire('repair');
    }
    const { probeEvery } = node.state.membership;
    node.peerUp('x');
    expect(node.state.membership).toMatchObject({ probeEvery, lost: ['b'] });
    node.deliver('y', { type: 'join' });
    expect(node.state.membership.probeEvery).toBe(probeEvery);
    // The return of one lost peer suggests that others may be back too.
    node.deliver('b', { type: 'join' });
    expect(node.state.membership.probeEvery).toBe(1);
  });
});

describe('the passive view', () => {
  it('stays within its maximum size by first evicting the nodes that were sent in a shuffle', () => {
    const node = createLinkedNode('b', [], { passiveViewMax: 8 });
    for (const peer of peers(40)) node.deliver(peer, { type: 'join' });
    const { membership } = node.state;
    expect(membership.passive).toHaveLength(8);
    const before = [...membership.passive];
    node.fire('shuffle');
    const named = membership.shuffle?.nodes ?? [];
    node.deliver('b', { type: 'shuffleReply', shuffle: 1, path: ['a'], nodes: ['w', 'x', 'y'] });
    expect(membership.passive).toEqual(expect.arrayContaining(['w', 'x', 'y']));
    expect(membership.passive).toEqual(
      expect.arrayContaining(before.filter((candidate) => !named.includes(candidate))),
    );
  });
});
