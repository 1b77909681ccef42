import { describe, expect, it } from 'vitest';
import {
  createLinkedPagePair,
  createMeshHarness,
  getLinkInfo,
  getLinkState,
} from '../../../testing/net/mesh-harness.js';

describe('the mesh: protocol violations by a peer', () => {
  it('drops a malformed message, reports it on both sides and keeps the link', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    network.connections[1]?.receive('main', Uint8Array.of(77, 1, 2, 3, 4));
    clock.run();
    expect([a.log, b.log]).toEqual([
      ['up b', 'reported-by b wrong-version'],
      ['up a', 'violation a wrong-version'],
    ]);
    a.mesh.send('b', 'control', Uint8Array.of(1));
    clock.run();
    expect(b.frames.length).toBe(1);
  });

  it('closes the link after ten violations in ten seconds, but not if they are spread over a minute', () => {
    const { b, clock, network } = createLinkedPagePair();
    for (let count = 0; count < 10; count += 1) {
      network.connections[1]?.receive('main', 'text');
      clock.advance(6_000);
    }
    expect(getLinkState(b, 'a')).toBe('direct');
    for (let count = 0; count < 10; count += 1) network.connections[1]?.receive('bulk', 'text');
    clock.run();
    expect(b.log.at(-1)).toBe('down a lost');
    expect(getLinkInfo(b, 'a')?.problem).toBe('too-many-violations');
  });

  it('reports an invalid signaling message at both ends and keeps the link', () => {
    const { a, b, clock, relay } = createLinkedPagePair();
    const bad = (from: string, to: string, data: unknown) => relay.deliver({ from, to, generation: 9, data });
    bad('a', 'b', 'nonsense');
    bad('b', 'a', { kind: 'offer', session: 's', sdp: 'v=0' });
    bad('a', 'b', { kind: 'request-offer', session: 's', initiatorSession: null });
    clock.run();
    expect(a.log).toEqual(['up b', 'violation b bad-signal', 'reported-by b bad-signal']);
    expect(b.log).toEqual([
      'up a',
      'violation a bad-signal',
      'violation a bad-signal',
      'reported-by a bad-signal',
    ]);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it.each([
    ['malformed', 'nonsense', 1],
    ['oversized', { kind: 'offer', session: 's', sdp: 'v'.repeat(40_000) }, 1],
    ['from a future version', { kind: 'restart-ice', session: 's' }, 1],
    ['of an invalid generation', { kind: 'probe', session: 's' }, -1],
  ])(
    "replies through the server with an error when an unlinked peer's signaling message is %s",
    (_, data, generation) => {
      const { clock, relay, open } = createMeshHarness();
      const [a, b] = [open('a'), open('b')];
      relay.deliver({ from: 'a', to: 'b', generation, data });
      clock.run();
      expect([a.log, b.log]).toEqual([['reported-by b bad-signal'], ['violation a bad-signal']]);
    },
  );

  it('sends at most one error reply per second to invalid signaling messages', () => {
    const { clock, relay, open } = createMeshHarness();
    const [a, b] = [open('a'), open('b')];
    for (let count = 0; count < 100; count += 1)
      relay.deliver({ from: 'a', to: 'b', generation: 1, data: 7 });
    clock.run();
    expect(a.log).toEqual(['reported-by b bad-signal']);
    clock.advance(1_000);
    relay.deliver({ from: 'a', to: 'b', generation: 1, data: 7 });
    relay.deliver({ from: 'a', to: 'b', generation: -1, data: { kind: 'refused', of: 'what is to come' } });
    clock.run();
    expect(a.log).toEqual(['reported-by b bad-signal', 'reported-by b bad-signal']);
    expect(b.log.at(-1)).toBe('reported-by a bad-signal');
    expect(b.log.filter((line) => line.startsWith('violation'))).toHaveLength(101);
  });

  it('rejects signaling messages from new peers once the maximum number of peers is reached', () => {
    const { a, clock, relay } = createLinkedPagePair();
    for (let count = 0; count < 400; count += 1) {
      const offerRequest = { kind: 'request-offer', session: `${count}`, initiatorSession: null };
      relay.deliver({ from: `stranger ${count}`, to: 'a', generation: 0, data: offerRequest });
    }
    clock.run();
    expect(a.mesh.links().size).toBe(256);
    expect(a.log.at(-1)).toBe('violation stranger 399 bad-signal');
  });
});
