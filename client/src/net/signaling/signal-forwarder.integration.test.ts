// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createMeshHarness, getLinkState, type VirtualPage } from '../../../testing/net/mesh-harness.js';
import { createFakeIdentityProvider, createForwardedSignal } from '../../../testing/net/virtual-identity.js';
import { PeerProtocolViolation } from '../framing/framing.js';
import {
  decodeForwardingMessage,
  encodeForwardingMessage,
  type ForwardingMessage,
  MAX_FORWARDING_HOPS,
} from './forwarding-messages.js';
import { SignalForwarder } from './signal-forwarder.js';

/** Creates pages with the given links and then takes the signaling server down. */
function createLinked(ids: readonly string[], pairs: readonly (readonly [string, string])[]) {
  const world = createMeshHarness();
  const pages = new Map(ids.map((id) => [id, world.open(id)]));
  const page = (id: string): VirtualPage => {
    const found = pages.get(id);
    if (found === undefined) throw new Error(`there is no ${id}`);
    return found;
  };
  for (const [a, b] of pairs) link(page, a, b);
  world.clock.run();
  world.relay.isDown = true;
  return { ...world, pages, page };
}

function link(page: (id: string) => VirtualPage, a: string, b: string): void {
  page(a).mesh.want(b, 'test');
  page(b).mesh.want(a, 'test');
}

const allPairs = (ids: readonly string[]) =>
  ids.flatMap((a, i) => ids.slice(i + 1).map((b) => [a, b] as const));

/** Creates pages that are each linked to the next, without a signaling server. */
const createChain = (ids: readonly string[]) =>
  createLinked(
    ids,
    allPairs(ids).filter(([a, b]) => ids.indexOf(b) === ids.indexOf(a) + 1),
  );

const lettersTo = (last: string) =>
  Array.from({ length: last.charCodeAt(0) - 96 }, (_, i) => String.fromCharCode(97 + i));

describe('signaling through peers', () => {
  it('re-establishes a lost link while the server is down', () => {
    const ids = ['a', 'b', 'c', 'd'];
    const { clock, network, page } = createLinked(ids, allPairs(ids));
    clock.advance(20_000);
    // The first connections belong to a and b, which were linked first.
    network.connections[0]?.fail('ice-failed');
    clock.advance(8_000);
    expect(page('a').log).toEqual(['up b', 'up c', 'up d', 'down b lost', 'up b']);
    expect(getLinkState(page('b'), 'a')).toBe('direct');
  });

  it('opens a link between tabs that are two hops, or the maximum number of hops, apart', () => {
    const ids = lettersTo('i');
    const { clock, page, relay } = createChain(ids);
    relay.undelivered.length = 0;
    page('a').mesh.want('c', 'test');
    page('i').mesh.want('a', 'test');
    clock.advance(5_000);
    expect([getLinkState(page('a'), 'c'), getLinkState(page('a'), 'i')]).toEqual(['direct', 'direct']);
    expect(ids.length).toBe(MAX_FORWARDING_HOPS + 1);
  });

  it.each(['j', 'l'])('cannot connect to tab %s, which is beyond the hop limit', (far) => {
    const ids = lettersTo(far);
    const { clock, page, pages } = createChain(ids);
    page('a').mesh.want(far, 'test');
    clock.advance(60_000);
    expect(getLinkState(page('a'), far)).not.toBe('direct');
    for (const { log } of pages.values()) expect(log.filter((line) => !line.startsWith('up'))).toEqual([]);
  });

  it('fully connects two halves of a mesh that are joined by a single link', () => {
    const [left, right] = [
      ['a', 'b', 'c'],
      ['x', 'y', 'z'],
    ] as const;
    const ids = [...left, ...right];
    const { clock, pages, page } = createLinked(ids, [...allPairs(left), ...allPairs(right), ['c', 'x']]);
    for (const [a, b] of allPairs(ids)) link(page, a, b);
    clock.advance(30_000);
    for (const { mesh } of pages.values()) expect(mesh.links().size).toBe(5);
    for (const [a, b] of allPairs(ids)) expect(getLinkState(page(a), b)).toBe('direct');
  });

  it('forwards through peers only when the server cannot reach the recipient', () => {
    const { clock, page, relay } = createChain(['a', 'b', 'c']);
    relay.isDown = false;
    relay.disconnected.add('c');
    relay.sent.length = 0;
    page('a').mesh.want('c', 'test');
    clock.advance(1_000);
    expect(getLinkState(page('a'), 'c')).toBe('direct');
    expect(relay.sent).toEqual([]);
    relay.disconnected.clear();
    page('a').mesh.release('c', 'test');
    clock.advance(1_000);
    expect(getLinkState(page('a'), 'c')).toBe('none');
    relay.undelivered.length = 0;
    page('c').mesh.want('a', 'test');
    clock.advance(1_000);
    expect(getLinkState(page('a'), 'c')).toBe('direct');
    expect(relay.undelivered).toEqual([]);
  });

  it('backs off without errors when there is no server and no linked tab', () => {
    const { clock, page } = createLinked(['a', 'b'], []);
    page('a').mesh.want('b', 'test');
    clock.advance(120_000);
    expect(getLinkState(page('a'), 'b')).toBe('backoff');
  });

  it('finds another route when the previous one is gone', () => {
    const pairs = [
      ['a', 'b'],
      ['b', 'z'],
      ['a', 'c'],
      ['c', 'd'],
      ['d', 'z'],
    ] as const;
    const { clock, page } = createLinked(['a', 'b', 'c', 'd', 'z'], pairs);
    page('a').mesh.want('z', 'test');
    clock.advance(1_000);
    page('b').events.dispatchEvent(new Event('pagehide'));
    page('a').mesh.release('z', 'test');
    page('z').mesh.release('a', 'test');
    clock.advance(1_000);
    expect(getLinkState(page('a'), 'z')).toBe('none');
    page('a').mesh.want('z', 'again');
    clock.advance(20_000);
    expect(getLinkState(page('a'), 'z')).toBe('direct');
  });

  it('restores all links after any sequence of failures, in whatever order signaling messages arrive', () => {
    const ids = ['a', 'b', 'c', 'd', 'e'];
    const failing = fc.array(fc.nat(30), { minLength: 1, maxLength: 12 });
    const delays = fc.array(fc.nat(1_500), { minLength: 1, maxLength: 9 });
    fc.assert(
      fc.property(failing, delays, (failures, delaysMs) => {
        const { clock, network, page } = createLinked(ids, allPairs(ids));
        // Spare a's links so that the mesh stays connected.
        const spared = network.connections.slice(0, 4).flatMap((end) => [end, end.remote]);
        let delayIndex = 0;
        network.latencyMs = () => delaysMs[delayIndex++ % delaysMs.length] ?? 0;
        for (const failure of failures) {
          const connection = network.live[failure % network.live.length];
          if (connection !== undefined && !spared.includes(connection)) connection.fail('ice-failed');
          clock.advance(failure * 50);
        }
        clock.advance(120_000);
        for (const [a, b] of allPairs(ids)) {
          expect(`${a} ${b} ${getLinkState(page(a), b)}`).toBe(`${a} ${b} direct`);
          expect(`${b} ${a} ${getLinkState(page(b), a)}`).toBe(`${b} ${a} direct`);
        }
      }),
      { numRuns: 60 },
    );
  });
});

/** Sends an arbitrary forwarding message from a page, bypassing its own forwarder. */
function sendAs(page: VirtualPage, to: string, message: ForwardingMessage): void {
  page.mesh.send(to, 'control', encodeForwardingMessage(message));
}

describe('SignalForwarder', () => {
  const pass = (from: string, to: string, number: number, data: unknown) =>
    createForwardedSignal({ from, to, number }, data);

  it('blames a forged signal on the neighbour that sent it, and still forwards the real one with that number', () => {
    const { clock, page } = createChain(['a', 'b', 'c']);
    sendAs(page('a'), 'b', createForwardedSignal({ from: 'x', to: 'c', number: 1 }, 'forged', 'a'));
    clock.run();
    expect([page('b').log.at(-1), page('c').log]).toEqual(['violation a malformed', ['up b']]);
    sendAs(page('a'), 'b', pass('x', 'c', 1, 'nonsense'));
    clock.run();
    expect(page('c').log).toContain('violation x bad-signal');
  });

  it('does not forward duplicates', () => {
    const { clock, network, page } = createChain(['a', 'b', 'c']);
    const sentBy = () => network.connections.reduce((sum, { messagesSent }) => sum + messagesSent, 0);
    for (let i = 0; i < 5; i += 1) sendAs(page('a'), 'b', pass('x', 'c', 1, { kind: 'nonsense' }));
    const before = sentBy();
    clock.run();
    expect(page('c').log.filter((line) => line.startsWith('violation'))).toEqual(['violation x bad-signal']);
    // Six messages in total for all copies: a to b, b to c, c's refusal through b to a, and the route error
    // for x on the way back.
    expect(sentBy() - before).toBe(6);
  });

  it('throttles and notifies a neighbour that exceeds the forwarding rate limit', () => {
    const { clock, page } = createChain(['a', 'b', 'c']);
    let carried = 0;
    page('c').mesh.on({
      onViolation: () => {
        carried += 1;
      },
    });
    for (let i = 0; i < 3_000; i += 1) sendAs(page('a'), 'b', pass(`x${i % 10}`, 'c', i + 1, 'nonsense'));
    clock.run();
    expect(carried).toBe(500);
    expect(page('a').log).toContain('reported-by b too-often');
    expect(getLinkState(page('a'), 'b')).toBe('direct');
    clock.advance(1_000);
    sendAs(page('a'), 'b', pass('x', 'c', 1, 'nonsense'));
    clock.run();
    expect(carried).toBe(501);
  });

  it.each<[string, Uint8Array]>([
    ['that cannot be decoded', Uint8Array.of(0xc1, 0xdc)],
    [
      'of an unknown kind',
      encodeForwardingMessage({ kind: 'lost', from: 'x', to: 'y' }).map((byte) =>
        byte === 0x6c ? 0x6d : byte,
      ),
    ],
    [
      'with too many hops',
      encodeForwardingMessage({ kind: 'find', id: '1', from: 'x', to: 'y', hops: MAX_FORWARDING_HOPS }),
    ],
    ['with a forged origin', encodeForwardingMessage({ kind: 'find', id: '1', from: 'x', to: 'y', hops: 0 })],
    ['with an invalid number', encodeForwardingMessage(pass('x', 'c', -1, null))],
  ])('reports a protocol violation to a neighbour that sends a message %s', (_, frame) => {
    const { clock, page } = createLinked(['a', 'b'], [['a', 'b']]);
    page('a').mesh.send('b', 'control', new Uint8Array(frame));
    clock.run();
    expect(page('a').log).toEqual(['up b', 'reported-by b malformed']);
    expect(page('b').log).toEqual(['up a', 'violation a malformed']);
    expect(page('b').frames).toEqual([]);
    for (let i = 1; i < 10; i += 1) page('a').mesh.send('b', 'control', new Uint8Array(frame));
    clock.run();
    expect(page('b').log.at(-1)).toBe('down a lost');
  });

  it('reports an invalid signaling message to its original sender along the reverse route', () => {
    const { clock, page } = createChain(['a', 'b', 'c']);
    sendAs(page('a'), 'b', { ...pass('a', 'c', 1, { kind: 'offer' }), hops: 0 });
    clock.run();
    expect(page('c').log).toContain('violation a bad-signal');
    expect(page('a').log).toContain('reported-by c bad-signal');
  });

  it('ignores forwarded signaling messages from a peer whose direct link is responsive', () => {
    const { clock, page } = createLinked(['a', 'b', 'e'], allPairs(['a', 'b', 'e']));
    clock.advance(20_000);
    sendAs(page('e'), 'b', pass('a', 'b', 1, { kind: 'offer', session: 'earlier', sdp: 'v=0' }));
    sendAs(page('e'), 'b', pass('a', 'b', 2, { kind: 'probe', session: 'earlier' }));
    clock.advance(1_000);
    expect(page('b').log).toEqual(['up a', 'up e']);
    expect(getLinkState(page('a'), 'b')).toBe('direct');
  });

  it('uses another route for the next attempt when a forwarding tab drops signaling messages', () => {
    const nodes = createForwarders({ a: ['h', 'p'], p: ['a', 'z'], z: ['h', 'p'] });
    // h replies to every route request and drops the signals sent to it.
    nodes.hostile.set('h', (from, message) => {
      if (message.kind === 'find') nodes.send('h', from, { kind: 'found', id: message.id, to: message.to });
    });
    nodes.call('a', 'z', 'first');
    expect(nodes.received).toEqual([]);
    nodes.call('a', 'z', 'second');
    expect(nodes.received).toEqual(['z: second of a']);
  });

  it('discovers a new route after a route error', () => {
    const nodes = createForwarders({ a: ['p'], p: ['a', 'z'], z: ['p', 'q'], q: ['z'] });
    nodes.call('a', 'z', 'first');
    nodes.links['p'] = ['a', 'q'];
    nodes.links['q'] = ['z', 'p'];
    nodes.call('a', 'z', 'lost', false);
    nodes.call('a', 'z', 'third', false);
    expect(nodes.received).toEqual(['z: first of a', 'z: third of a']);
  });
});

/** Creates forwarders connected as in `links`. Messages arrive immediately and in order. */
function createForwarders(links: Record<string, string[]>) {
  const received: string[] = [];
  const queue: (() => void)[] = [];
  const hostile = new Map<string, (from: string, message: ForwardingMessage) => void>();
  const forwarders = new Map<string, SignalForwarder>();
  const nodes = { links, received, hostile, nowMs: 0, send, call };
  function deliver(from: string, to: string, frame: Uint8Array): void {
    queue.push(() => {
      const message = decodeForwardingMessage(frame);
      if (message instanceof PeerProtocolViolation) throw message;
      const hostileHandler = hostile.get(to);
      if (hostileHandler === undefined) forwarders.get(to)?.receive(from, frame);
      else hostileHandler(from, message);
    });
  }
  function run(): void {
    for (let next = queue.shift(); next !== undefined; next = queue.shift()) next();
  }
  function send(from: string, to: string, message: ForwardingMessage): void {
    const isRunning = queue.length > 0;
    deliver(from, to, encodeForwardingMessage(message));
    if (!isRunning) run();
  }
  function call(from: string, to: string, data: string, calls = true): void {
    forwarders.get(from)?.send(to, 1, data, calls);
    run();
  }
  for (const self of Object.keys(links)) {
    const relay = new SignalForwarder({
      self,
      session: self,
      identity: createFakeIdentityProvider(self, (run) => run()),
      onViolation: () => expect.fail(),
      now: () => nodes.nowMs,
      neighbours: () => links[self] ?? [],
      send: (neighbour, frame) => deliver(self, neighbour, frame),
      onSignal: (from, _generation, data) => received.push(`${self}: ${String(data)} of ${from}`),
    });
    forwarders.set(self, relay);
  }
  return nodes;
}
