import { describe, expect, it } from 'vitest';
import {
  ignoredConnectionEvents,
  interceptLink,
  MaliciousForwarder,
} from '../../../testing/net/attackers.js';
import {
  createMeshHarness,
  createPageWithScriptedPeer,
  getLinkInfo,
  getLinkState,
} from '../../../testing/net/mesh-harness.js';
import { createFakePublicKey, createFakeTicket } from '../../../testing/net/virtual-identity.js';
import { encodeLinkMessage } from './link-messages.js';

const other32 = new Uint8Array(32).fill(0x55);

describe('the mesh under a man-in-the-middle attack', () => {
  it('connects two tabs by signaling through a third tab after both detect the attack', () => {
    const world = createMeshHarness();
    const { clock, open } = world;
    const [a, b, c] = [open('a'), open('b'), open('c')];
    const attacker = interceptLink(world, ['a', 'b']);
    for (const page of [a, b, c]) for (const id of ['a', 'b', 'c']) page.mesh.want(id, 'test');
    clock.run();
    expect(attacker.passed).toBeGreaterThan(4);
    expect(a.log).toEqual(['up c', 'auth-failed b fingerprint-swapped by server']);
    expect([...b.log].sort()).toEqual(['auth-failed a fingerprint-swapped by server', 'up c']);
    expect(c.log).toEqual(['up a', 'up b']);
    expect([...a.frames, ...b.frames]).toEqual([]);
    clock.advance(10_000);
    expect([a.log.at(-1), b.log.at(-1)]).toEqual(['up b', 'up a']);
    expect(c.log).toEqual(['up a', 'up b']);
  });

  it.each([
    ['an identity of its own', 'identity', 'identity-mismatch'],
    ['a proof of its own', 'proof', 'proof-invalid'],
  ] as const)('rejects an attacker that substitutes %s', (_, type, problem) => {
    const world = createMeshHarness();
    const { clock, open } = world;
    const [a, b] = [open('a'), open('b')];
    interceptLink(world, ['a', 'b'], (message) => {
      if (message.type !== type) return message;
      return message.type === 'identity'
        ? { ...message, publicKey: new Uint8Array(32).fill(0x7a) }
        : { ...message, signature: new Uint8Array(64).fill(0x7a) };
    });
    a.mesh.want('b', 'test');
    clock.advance(1_000);
    expect([a.log[0], b.log[0]]).toEqual([
      `auth-failed b ${problem} by server`,
      `auth-failed a ${problem} by server`,
    ]);
  });

  it('times out when the attacker drops the identity proofs, and then connects by signaling through another tab', () => {
    const world = createMeshHarness();
    const { clock, open } = world;
    const [a, b] = [open('a'), open('b')];
    open('c');
    for (const page of [a, b]) page.mesh.want('c', 'test');
    interceptLink(world, ['a', 'b'], (message) => (message.type === 'proof' ? null : message));
    a.mesh.want('b', 'test');
    clock.advance(10_100);
    expect([getLinkInfo(a, 'b')?.problem, getLinkInfo(b, 'a')?.problem]).toContain('proof-timeout');
    expect([a.log, b.log]).toEqual([['up c'], ['up c']]);
    clock.advance(20_000);
    expect([a.log, b.log]).toEqual([
      ['up c', 'up b'],
      ['up c', 'up a'],
    ]);
  });

  it('retries with increasing backoff while the attack continues', () => {
    const world = createMeshHarness();
    const { clock, network, open } = world;
    const [a, b] = [open('a'), open('b')];
    interceptLink(world, ['a', 'b']);
    for (const page of [a, b]) for (const id of ['a', 'b']) page.mesh.want(id, 'test');
    clock.advance(600_000);
    const found = a.log.filter((line) => line.startsWith('auth-failed')).length;
    expect(found).toBeGreaterThan(20);
    expect(found).toBeLessThan(100);
    expect(network.connections.length).toBeLessThan(400);
    world.relay.copies = () => 1;
    clock.advance(30_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('creates at most about one connection per second, however many SDP offers an attacker sends', () => {
    const { clock, network, relay, open } = createMeshHarness();
    const b = open('b');
    const before = network.connections.length;
    // Each offer leads to a connection whose other end presents eve's key.
    for (let count = 1; count <= 100; count += 1) {
      const eve = network.connect(
        { peer: 'a', initiator: true, lowWaterBytes: { main: 0, bulk: 0 } },
        {
          ...ignoredConnectionEvents,
          onSignal: (signal) => {
            const data = { kind: 'offer', session: `page ${count}`, sdp: Reflect.get(signal, 'sdp') };
            if (signal.type === 'offer') relay.deliver({ from: 'a', to: 'b', generation: count, data });
          },
          onReady: () => {
            const frame = encodeLinkMessage({
              type: 'identity',
              publicKey: createFakePublicKey('eve'),
              nonce: other32,
              ticket: createFakeTicket('eve'),
            });
            eve.send('main', Uint8Array.of(1, 0b1100, frame.length >> 8, frame.length & 0xff, ...frame));
          },
        },
      );
      relay.copies = (signal) => {
        if (signal.from === 'b')
          eve.signal({ type: 'answer', sdp: String(Reflect.get(Object(signal.data), 'sdp')) });
        return 0;
      };
      clock.advance(100);
    }
    const made = network.connections.length - before - 100;
    expect(made).toBeGreaterThanOrEqual(9);
    expect(made).toBeLessThanOrEqual(11);
    expect(b.log.every((line) => line === 'auth-failed a identity-mismatch by server')).toBe(true);
  });

  it('reports which tab impersonated the peer while forwarding its signaling messages', () => {
    const world = createMeshHarness();
    const { clock, relay, open } = world;
    const a = open('a');
    const attacker = new MaliciousForwarder(world, 'a');
    a.mesh.want('c', 'test');
    clock.run();
    attacker.proveTo('a');
    clock.run();
    attacker.requestOfferAsB('a');
    clock.run();
    expect(a.log).toEqual(['up c', 'violation c malformed']);
    const sent = relay.sent.length;
    a.mesh.want('b', 'test');
    clock.advance(6_000);
    expect(relay.sent.slice(sent)).toContainEqual(expect.objectContaining({ from: 'a', to: 'b' }));
    expect(getLinkState(a, 'c')).toBe('direct');
  });

  it('avoids a malicious forwarding tab when another tab has a route', () => {
    const world = createMeshHarness();
    const { clock, relay, open } = world;
    const [a, b, d] = [open('a'), open('b'), open('d')];
    const attacker = new MaliciousForwarder(world, 'a');
    for (const id of ['c', 'd']) a.mesh.want(id, 'test');
    b.mesh.want('d', 'test');
    clock.run();
    attacker.proveTo('a');
    clock.run();
    relay.isDown = true;
    a.mesh.want('b', 'test');
    clock.run();
    expect(a.log).toContain('violation c malformed');
    clock.advance(20_000);
    expect(a.log.filter((line) => line.startsWith('auth-failed'))).toEqual([]);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
    expect(d.log).toHaveLength(2);
  });

  it('tries the signaling server again after a single attack through it', () => {
    const world = createMeshHarness();
    const { clock, relay, open } = world;
    const [a, b] = [open('a'), open('b')];
    open('c');
    interceptLink(world, ['a', 'b']);
    a.mesh.want('c', 'test');
    a.mesh.want('b', 'test');
    clock.run();
    expect(a.log).toContain('auth-failed b fingerprint-swapped by server');
    relay.copies = () => 1;
    clock.advance(40_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('keeps backing off when the attacker pretends that the peer has reloaded its page', () => {
    const { clock, relay, a, scriptedPeer } = createPageWithScriptedPeer((made) =>
      made.sendIdentity(createFakePublicKey('eve')),
    );
    expect(a.log).toEqual(['auth-failed b identity-mismatch by server']);
    const sent = relay.sent.length;
    clock.advance(1_900);
    expect(relay.sent.length).toBe(sent);
    for (let count = 0; count < 100; count += 1) {
      // Each request comes from a new session, which answers once and is then replaced.
      scriptedPeer.session = `page ${count}`;
      const data = { kind: 'request-offer', session: `page ${count}`, initiatorSession: null };
      relay.deliver({ from: 'b', to: 'a', generation: 0, data });
      clock.advance(100);
    }
    const tries = new Set(relay.sent.slice(sent).map(({ generation }) => generation));
    expect(tries.size).toBeGreaterThan(5);
    expect(tries.size).toBeLessThanOrEqual(11);
  });

  it('rejects a session description that contains a second certificate fingerprint', () => {
    const { clock, network, open } = createMeshHarness();
    network.ambiguous = true;
    const [a, b] = [open('a'), open('b')];
    a.mesh.want('b', 'test');
    clock.advance(1_000);
    expect([a.log[0], b.log[0]].sort()).toEqual([
      'auth-failed a fingerprint-swapped by server',
      'auth-failed b fingerprint-swapped by server',
    ]);
  });
});
