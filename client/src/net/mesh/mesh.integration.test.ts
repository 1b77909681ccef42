// @module-tag seeded

import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createLinkedPagePair,
  createMeshHarness,
  getLinkInfo,
  getLinkState,
} from '../../../testing/net/mesh-harness.js';
import type { RelayedSignal } from '../../../testing/net/virtual-network.js';
import type { SendOutcome } from '../types.js';

describe('the mesh: connection requests', () => {
  it('creates a single link when two tabs each request a link to the other', () => {
    const { a, b, network } = createLinkedPagePair();
    expect([a.log, b.log]).toEqual([['up b'], ['up a']]);
    expect(network.connections.length).toBe(2);
    expect(getLinkInfo(a, 'b')).toMatchObject({ state: 'direct', generation: 1 });
    expect(getLinkInfo(b, 'a')).toMatchObject({ state: 'direct', generation: 1 });
  });

  it.each([
    ['a', 'b'],
    ['b', 'a'],
  ])('links two tabs when only %s requests the link', (wanting, wanted) => {
    const { clock, open } = createMeshHarness();
    const pages = { [wanting]: open(wanting), [wanted]: open(wanted) };
    pages[wanting]?.mesh.want(wanted, 'test');
    clock.run();
    expect(pages[wanting]?.log).toEqual([`up ${wanted}`]);
    expect(pages[wanted]?.log).toEqual([`up ${wanting}`]);
  });

  it('keeps a link open until every requester on both sides has released it', () => {
    const { a, b, clock } = createLinkedPagePair();
    a.mesh.want('b', 'second');
    a.mesh.release('b', 'test');
    b.mesh.release('a', 'test');
    clock.run();
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
    a.mesh.release('b', 'second');
    clock.run();
    expect([a.log.at(-1), b.log.at(-1)]).toEqual(['down b released', 'down a released']);
    clock.advance(60_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['none', 'none']);
  });

  it('ignores the release of a link by a caller that never requested it', () => {
    const { a, b, clock } = createLinkedPagePair();
    b.mesh.release('a', 'test');
    a.mesh.release('b', 'stranger');
    clock.run();
    expect(getLinkState(a, 'b')).toBe('direct');
  });
});

describe('the mesh: reconnections and page reloads', () => {
  it('ignores duplicated and replayed signaling messages', () => {
    const { a, b, clock, relay, network } = createLinkedPagePair((world) => {
      world.relay.copies = () => 3;
    });
    network.failAll('ice-failed');
    clock.advance(5_000);
    expect([a.log, b.log]).toEqual([
      ['up b', 'down b lost', 'up b'],
      ['up a', 'down a lost', 'up a'],
    ]);
    for (const signal of relay.sent.filter(({ generation }) => generation === 1)) relay.deliver(signal);
    clock.run();
    expect([getLinkState(a, 'b'), getLinkState(b, 'a'), a.log.length]).toEqual(['direct', 'direct', 3]);
  });

  it('replaces the link with a new connection when only one side notices a failure', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    clock.advance(20_000);
    network.connections[1]?.fail('ice-failed');
    clock.advance(2_000);
    expect(b.log).toEqual(['up a', 'down a lost', 'up a']);
    expect(a.log).toEqual(['up b', 'down b replaced', 'up b']);
    expect(getLinkInfo(a, 'b')?.generation).toBe(2);
  });

  it.each(['a', 'b'])('links immediately to the new page when tab %s reloads', (id) => {
    const { clock, relay, open, a, b } = createLinkedPagePair();
    clock.advance(20_000);
    const other = id === 'a' ? b : a;
    const otherId = id === 'a' ? 'b' : 'a';
    const old = relay.sent.filter(({ from }) => from === id);
    const again = open(id);
    again.mesh.want(otherId, 'test');
    clock.run();
    expect(other.log).toEqual([`up ${id}`, `down ${id} crashed`, `up ${id}`]);
    expect(again.log).toEqual([`up ${otherId}`]);
    for (const signal of old) relay.deliver(signal);
    clock.run();
    expect(getLinkState(again, otherId)).toBe('direct');
    expect(other.log.length).toBe(3);
  });

  it.each([
    ['from an older generation', (old: RelayedSignal, _last: RelayedSignal) => old],
    [
      'addressed to another session of this tab',
      (old: RelayedSignal, last: RelayedSignal) => ({
        ...old,
        generation: last.generation,
        data: Object.assign(structuredClone(old.data) ?? {}, { initiatorSession: 'another page' }),
      }),
    ],
  ])('ignores an SDP answer %s', (_what, wrong) => {
    const { clock, relay, open } = createMeshHarness();
    const answers: RelayedSignal[] = [];
    relay.copies = (signal) => {
      const isAnswer = JSON.stringify(signal.data).includes('"answer"');
      if (isAnswer) answers.push(signal);
      return isAnswer ? 0 : 1;
    };
    const a = open('a');
    const b = open('b');
    a.mesh.want('b', 'test');
    b.mesh.want('a', 'test');
    clock.advance(18_000);
    const [old, last] = answers;
    if (old === undefined || last === undefined) throw new Error('two answers');
    expect(last.generation).toBeGreaterThan(old.generation);
    relay.deliver(wrong(old, last));
    relay.deliver(last);
    clock.run();
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('applies ICE candidates that arrive before their SDP offer to that offer only', () => {
    const { clock, relay, network, open } = createMeshHarness();
    relay.copies = () => 0;
    const a = open('a');
    open('b');
    a.mesh.want('b', 'test');
    clock.run();
    const [offer] = relay.sent;
    if (offer === undefined) throw new Error('no offer');
    const session = String(Reflect.get(Object(offer.data), 'session'));
    const candidate = (name: string, generation: number) =>
      relay.deliver({
        ...offer,
        generation,
        data: { kind: 'candidate', session, initiatorSession: session, candidate: { candidate: name } },
      });
    candidate('of another', offer.generation + 1);
    for (let count = 0; count < 100; count += 1) candidate(`early ${count}`, offer.generation);
    relay.deliver(offer);
    candidate('late', offer.generation);
    clock.run();
    const taken = network.connections[1]?.candidates.map((each) => Reflect.get(Object(each), 'candidate'));
    expect(taken).toEqual([...Array.from({ length: 32 }, (_, count) => `early ${count}`), 'late']);
  });

  it('resends an SDP offer to a peer that was offline when it was first sent', () => {
    const { clock, network, open } = createMeshHarness();
    const a = open('a');
    a.mesh.want('b', 'test');
    clock.advance(5_000);
    const b = open('b');
    b.mesh.want('a', 'test');
    clock.run();
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
    expect(network.connections.length).toBe(2);
  });
});

describe('the mesh: failures', () => {
  it('re-establishes a lost link', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    network.failAll('ice-failed');
    clock.run();
    expect([getLinkState(a, 'b'), getLinkInfo(a, 'b')?.problem]).toEqual(['backoff', 'ice-failed']);
    clock.advance(5_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('abandons a stuck connection setup after 15 seconds and retries', () => {
    const { a, b, clock, network } = createLinkedPagePair((world) => {
      world.network.stuck = true;
    });
    clock.advance(14_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['connecting', 'connecting']);
    clock.advance(1_100);
    expect(getLinkInfo(a, 'b')).toMatchObject({ state: 'backoff', problem: 'set-up-timeout' });
    network.stuck = false;
    clock.advance(30_000);
    expect([a.log, b.log]).toEqual([['up b'], ['up a']]);
  });

  it('keeps checking whether an offline peer is back, without creating a connection for each check', () => {
    const { clock, relay, network, open } = createMeshHarness();
    const a = open('a');
    a.mesh.want('b', 'test');
    clock.advance(3_600_000);
    expect(network.connections.length).toBe(1);
    const probes = relay.sent.length - 1;
    expect(probes).toBeGreaterThan(240);
    expect(probes).toBeLessThan(400);
    const b = open('b');
    clock.advance(16_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('creates at most one connection per second when connections fail and the peer keeps requesting offers', () => {
    const { clock, relay, network, open } = createMeshHarness();
    network.exhausted = true;
    const a = open('a');
    const offerRequest = { kind: 'request-offer', session: 's', initiatorSession: null };
    for (let count = 0; count < 100; count += 1) {
      relay.deliver({ from: 'b', to: 'a', generation: 0, data: offerRequest });
      clock.advance(100);
    }
    expect(network.connections.length).toBeGreaterThan(5);
    expect(network.connections.length).toBeLessThanOrEqual(11);
    expect(getLinkState(a, 'b')).not.toBe('direct');
  });

  it("reports `too-many-connections` and backs off when the browser's connection limit is reached", () => {
    const { a, b, clock, network } = createLinkedPagePair((world) => {
      world.network.exhausted = true;
    });
    expect(getLinkInfo(a, 'b')).toMatchObject({ state: 'backoff', problem: 'too-many-connections' });
    clock.advance(60_000);
    expect(network.connections.length).toBeLessThan(120);
    network.exhausted = false;
    clock.advance(30_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('links to a reloaded page even if signaling messages from before the reload arrive after newer ones', () => {
    const { clock, relay, network, open } = createMeshHarness();
    const a = open('a');
    const before = open('b');
    // The old page's signals are delayed, and the new page's are not.
    relay.delayMs = ({ from }) => (from === 'b' ? 700 : 0);
    a.mesh.want('b', 'test');
    network.stuck = true;
    clock.advance(100);
    before.mesh.close();
    relay.delayMs = () => 0;
    const b = open('b');
    b.mesh.want('a', 'test');
    network.stuck = false;
    clock.advance(60_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('reconnects after any random sequence of network faults and page reloads', () => {
    const step = fc.tuple(
      fc.constantFrom('want', 'release', 'fail', 'reload', 'leave', 'close', 'stuck', 'gone', 'wait'),
      fc.constantFrom('a', 'b', 'c'),
      fc.constantFrom('a', 'b', 'c'),
      fc.nat(20_000),
    );
    fc.assert(
      fc.property(
        fc.array(step, { maxLength: 25 }),
        fc.array(fc.nat(3), { minLength: 1 }),
        fc.array(fc.constantFrom(0, 0, 5, 700, 3_000), { minLength: 1 }),
        (steps, copies, delaysMs) => {
          const { clock, relay, network, open } = createMeshHarness();
          const pages = new Map(['a', 'b', 'c'].map((id) => [id, open(id)]));
          relay.copies = () => copies[relay.sent.length % copies.length] ?? 1;
          let delayIndex = 0;
          relay.delayMs = () => delaysMs[delayIndex++ % delaysMs.length] ?? 0;
          for (const [what, id, peer, ms] of steps) {
            const page = pages.get(id);
            if (what === 'want') page?.mesh.want(peer, 'test');
            if (what === 'release') page?.mesh.release(peer, 'test');
            if (what === 'fail') network.live[ms % 7]?.fail('ice-failed');
            if (what === 'leave') page?.mesh.goodbye('leave');
            if (what === 'stuck') network.stuck = !network.stuck;
            if (what === 'gone') relay.isDown = !relay.isDown;
            if (what === 'close' || what === 'reload') {
              if (what === 'close') page?.mesh.close();
              else page?.events.dispatchEvent(new Event('pagehide'));
              pages.set(id, open(id));
            }
            clock.advance(ms % 3 === 0 ? 0 : ms);
          }
          relay.copies = () => 1;
          relay.delayMs = () => 0;
          relay.isDown = false;
          network.stuck = false;
          for (const page of pages.values()) for (const id of pages.keys()) page.mesh.want(id, 'test');
          clock.advance(120_000);
          for (const [id, page] of pages) {
            for (const peer of [...pages.keys()].filter((other) => other !== id)) {
              expect(`${id} ${peer} ${getLinkState(page, peer)}`).toBe(`${id} ${peer} direct`);
              expect(page.mesh.send(peer, 'control', new TextEncoder().encode(id))).toBe('sent');
            }
          }
          clock.run();
          for (const page of pages.values()) {
            const received = page.frames.map(({ peer, frame }) => [peer, new TextDecoder().decode(frame)]);
            expect(received.length).toBe(2);
            expect(received.every(([peer, text]) => peer === text)).toBe(true);
          }
        },
      ),
      { numRuns: 150 },
    );
  });
});

describe('the mesh: leaving and closing', () => {
  it('a tab that leaves stays disconnected until it requests a link again', () => {
    const { a, b, clock } = createLinkedPagePair();
    b.mesh.goodbye('leave');
    clock.advance(120_000);
    expect([a.log, b.log]).toEqual([
      ['up b', 'down b left'],
      ['up a', 'down a released'],
    ]);
    b.mesh.want('a', 'test');
    clock.advance(2_000);
    expect(getLinkState(a, 'b')).toBe('direct');
  });

  it('reconnects a page that returns from the back/forward cache', () => {
    const { a, b, clock } = createLinkedPagePair();
    b.events.dispatchEvent(new Event('pagehide'));
    clock.advance(60_000);
    expect(a.log).toEqual(['up b', 'down b crashed']);
    b.events.dispatchEvent(new Event('pageshow'));
    clock.advance(16_000);
    expect(getLinkState(a, 'b')).toBe('backoff');
    b.events.dispatchEvent(Object.assign(new Event('pageshow'), { persisted: true }));
    clock.advance(2_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
  });

  it('opens no new links while the page is unloading, even if a listener requests one', () => {
    const { a, b, clock } = createLinkedPagePair();
    b.mesh.on({ onDown: (peer) => b.mesh.want(peer, 'again') });
    b.events.dispatchEvent(new Event('pagehide'));
    clock.advance(60_000);
    expect([a.log, b.log]).toEqual([
      ['up b', 'down b crashed'],
      ['up a', 'down a released'],
    ]);
    b.events.dispatchEvent(Object.assign(new Event('pageshow'), { persisted: true }));
    clock.advance(2_000);
    b.mesh.release('a', 'test');
    clock.run();
    expect(getLinkState(a, 'b')).toBe('direct');
  });

  it('reports a peer as crashed when it closes its connection without sending a `goodbye` message', () => {
    const { a, network, clock } = createLinkedPagePair();
    network.connections[1]?.destroy();
    clock.run();
    expect(a.log).toEqual(['up b', 'down b crashed']);
  });

  it('emits no events and creates no links after `close` is called', () => {
    const { a, b, clock } = createLinkedPagePair();
    b.mesh.close();
    clock.advance(60_000);
    expect(b.log).toEqual(['up a']);
    expect(b.mesh.links().size).toBe(0);
    b.mesh.want('a', 'test');
    expect(b.mesh.links().size).toBe(0);
    expect(a.mesh.send('b', 'control', Uint8Array.of(1))).toBe('no-link');
  });
});

describe('the mesh: unresponsive peers and round-trip times', () => {
  it('marks a link as `silent` when nothing arrives from the peer', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    expect(getLinkInfo(a, 'b')?.roundTripMs).toBe(0);
    clock.advance(30_000);
    expect(getLinkState(a, 'b')).toBe('direct');
    network.held = true;
    clock.advance(4_000);
    expect(getLinkState(a, 'b')).toBe('direct');
    clock.advance(2_000);
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['silent', 'silent']);
    network.release();
    clock.run();
    expect([getLinkState(a, 'b'), getLinkState(b, 'a')]).toEqual(['direct', 'direct']);
    expect(getLinkInfo(a, 'b')?.roundTripMs).toBeGreaterThan(2_000);
    expect(a.log).toEqual(['up b']);
  });

  it('marks a link as `silent` from the moment ICE disconnects until the next message arrives', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    clock.advance(10_000);
    network.connections[0]?.events.onIce(false);
    expect(getLinkState(a, 'b')).toBe('silent');
    b.mesh.send('a', 'protocol', Uint8Array.of(1));
    clock.run();
    expect(getLinkState(a, 'b')).toBe('direct');
  });

  it('does not treat peers as unresponsive because of time during which this page was suspended', () => {
    const { a, clock } = createLinkedPagePair();
    clock.advance(10_000);
    const states: string[] = [];
    a.mesh.on({ onChange: (peer) => states.push(getLinkState(a, peer)) });
    clock.advance(60_000, true);
    expect(states).not.toContain('silent');
  });

  it('reports when a link goes through TURN', async () => {
    const { a, clock, network } = createLinkedPagePair();
    for (const connection of network.connections) connection.viaTurn = true;
    clock.advance(12_000);
    await Promise.resolve();
    expect(getLinkState(a, 'b')).toBe('turn');
  });
});

describe('the mesh: frames', () => {
  it('batches the frames of one event loop turn into one message', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    const before = network.connections[0]?.messagesSent ?? 0;
    for (let byte = 0; byte < 50; byte += 1) a.mesh.send('b', 'protocol', Uint8Array.of(byte));
    clock.run();
    expect((network.connections[0]?.messagesSent ?? 0) - before).toBe(1);
    expect(b.frames.map(({ frame }) => frame[0])).toEqual(Array.from({ length: 50 }, (_, byte) => byte));
  });

  it('delivers the frames that it queued while the data channel was full, in order', () => {
    const { a, b, clock, network } = createLinkedPagePair();
    network.held = true;
    const outcomes: SendOutcome[] = [];
    for (let name = 0; name < 12; name += 1) {
      const frame = new Uint8Array(1024 * 1024);
      frame[0] = name;
      outcomes.push(a.mesh.send('b', 'protocol', frame));
      clock.run();
    }
    expect(outcomes.slice(0, 8)).toEqual(Array.from({ length: 8 }, () => 'queued'));
    expect(outcomes.at(-1)).toBe('overflow');
    expect(a.mesh.send('b', 'control', Uint8Array.of(1))).toBe('queued');
    expect(a.mesh.send('b', 'bulk', Uint8Array.of(1))).toBe('queued');
    clock.run();
    network.release();
    clock.run();
    const taken = outcomes.flatMap((outcome, name) => (outcome === 'overflow' ? [] : [name]));
    expect(b.frames.filter(({ lane }) => lane === 'protocol').map(({ frame }) => frame[0])).toEqual(taken);
  });

  it('does not fill a channel beyond its high-water mark', () => {
    const { a, clock, network } = createLinkedPagePair();
    network.held = true;
    a.mesh.send('b', 'protocol', new Uint8Array(4 * 1024 * 1024));
    clock.run();
    expect(network.connections[0]?.bufferedBytes('main')).toBeLessThanOrEqual(256 * 1024 + 16 * 1024);
  });

  it('returns `too-large` when sending an oversized frame, and `no-link` when sending to a peer without a link', () => {
    const { a } = createLinkedPagePair();
    expect(a.mesh.send('b', 'bulk', new Uint8Array(4 * 1024 * 1024 + 1))).toBe('too-large');
    expect(a.mesh.send('c', 'bulk', Uint8Array.of(1))).toBe('no-link');
  });

  it("rethrows a listener's error and still calls the other listeners", () => {
    const { a, b, clock } = createLinkedPagePair();
    const later: number[] = [];
    b.mesh.on({
      onFrame: (_peer, _lane, frame) => {
        if (frame[0] === 1) throw new Error('a bug of the listener');
      },
    });
    b.mesh.on({ onFrame: (_peer, _lane, frame) => later.push(frame[0] ?? 0) });
    a.mesh.send('b', 'control', Uint8Array.of(1));
    a.mesh.send('b', 'control', Uint8Array.of(2));
    expect(() => clock.run()).toThrow('a bug of the listener');
    clock.run();
    expect(later).toEqual([1, 2]);
    expect(getLinkState(b, 'a')).toBe('direct');
  });
});
