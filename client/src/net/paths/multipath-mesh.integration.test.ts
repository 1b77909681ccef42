import { nextInt, pickRandom, seedRandom } from '@quorate/protocols/core';
import { describe, expect, it } from 'vitest';
import {
  createMultipathHarness,
  createMultipathPagePair,
  range,
} from '../../../testing/net/multipath-harness.js';
import type { FrameLane } from '../framing/framing.js';
import { QUEUE_LIMITS } from '../framing/send-queue.js';
import { TRANSPORT_LOSS_GRACE_MS } from './multipath-link.js';
import { UNUSED_RELAY_CLOSE_DELAY_MS } from './multipath-mesh.js';

const lanes: readonly FrameLane[] = ['control', 'protocol', 'bulk'];

describe('choosing between WebRTC and the server relay', () => {
  it('uses WebRTC when it works, and sends nothing through the server relay', () => {
    const { clock, packets, a, b } = createMultipathPagePair(false);
    clock.advance(60_000);
    expect([a.stateOf('b'), a.log, b.log, packets.sent]).toEqual(['direct', ['up b'], ['up a'], []]);
  });

  it('falls back to the server relay within a second when WebRTC fails, and keeps the link up while WebRTC retries', () => {
    const { clock, a, b } = createMultipathPagePair(true);
    expect([a.stateOf('b'), b.stateOf('a')]).toEqual(['relayed', 'relayed']);
    clock.advance(600_000);
    expect([a.stateOf('b'), a.log, b.log]).toEqual(['relayed', ['up b'], ['up a']]);
  });

  it.each(['a', 'b'])('uses the relay for a browser without WebRTC when %s requests the link', (wanting) => {
    const { clock, open } = createMultipathHarness();
    const pages = { a: open('a'), b: open('b', { hasWebRtc: false }) };
    if (wanting === 'a') pages.a.mesh.want('b', 'test');
    else pages.b.mesh.want('a', 'test');
    clock.advance(1_000);
    expect([pages.a.stateOf('b'), pages.b.stateOf('a')]).toEqual(['relayed', 'relayed']);
  });

  it('waits longer before opening the relay if another link already uses WebRTC', () => {
    const { clock, network, packets, open } = createMultipathHarness();
    const [a] = [open('a'), open('b'), open('c')];
    a.mesh.want('b', 'test');
    clock.advance(1_000);
    network.stuck = true;
    a.mesh.want('c', 'test');
    clock.advance(1_500);
    expect(packets.sent).toEqual([]);
    clock.advance(1_000);
    expect([a.stateOf('b'), a.stateOf('c')]).toEqual(['direct', 'relayed']);
  });

  it.each([100, 5_000])(
    'opens the relay later if the round trip to the server takes %d ms',
    (roundTripMs) => {
      const { clock, network, packets, open } = createMultipathHarness();
      const [a] = [open('a', { roundTripMs }), open('b')];
      network.stuck = true;
      a.mesh.want('b', 'test');
      clock.advance(1_400);
      expect(packets.sent).toEqual([]);
      clock.advance(1_000);
      expect(a.stateOf('b')).toBe('relayed');
    },
  );

  it('does not link when WebRTC fails and the server has no relay', () => {
    const { clock, network, packets, open } = createMultipathHarness();
    network.stuck = true;
    const [a] = [open('a', { hasRelay: false }), open('b', { hasRelay: false })];
    a.mesh.want('b', 'test');
    clock.advance(15_500);
    expect([a.mesh.links().get('b')?.problem, a.log, packets.sent]).toEqual(['set-up-timeout', [], []]);
  });

  it('switches to WebRTC once it is up and closes the relay', () => {
    const { clock, network, packets, a, b } = createMultipathPagePair(true);
    network.stuck = false;
    clock.advance(30_000 + UNUSED_RELAY_CLOSE_DELAY_MS);
    expect([a.stateOf('b'), a.log, b.log]).toEqual(['direct', ['up b', 'webrtc b'], ['up a', 'webrtc a']]);
    const count = packets.sent.length;
    clock.advance(60_000);
    expect(packets.sent).toHaveLength(count);
  });

  it('switches to the relay when WebRTC goes silent and delivers in-flight frames exactly once', () => {
    const { clock, network, a, b } = createMultipathPagePair(false);
    const send = (number: number): unknown => lanes.map((lane) => a.send('b', lane, number));
    send(0);
    clock.advance(10);
    network.held = true;
    send(1);
    clock.advance(7_000);
    send(2);
    clock.advance(100);
    expect([a.stateOf('b'), b.received.protocol]).toEqual(['relayed', [0, 1, 2]]);
    network.release();
    clock.advance(100);
    send(3);
    clock.advance(100);
    expect(b.received).toEqual({ control: range(4), protocol: range(4), bulk: range(4) });
    expect([a.stateOf('b'), a.log]).toEqual(['direct', ['up b', 'relay b', 'webrtc b']]);
  });
});

describe('a link that can use both WebRTC and the server relay', () => {
  it('stays up when WebRTC and the server both fail for a few seconds, as on a Wi-Fi change', () => {
    const { clock, network, packets, a, b } = createMultipathPagePair(false);
    packets.forward = () => [];
    network.stuck = true;
    network.failAll('ice-failed');
    clock.advance(TRANSPORT_LOSS_GRACE_MS - 500);
    expect([a.stateOf('b'), a.send('b', 'protocol', 0)]).toEqual(['silent', 'queued']);
    packets.reconnectAll();
    clock.advance(60_000);
    expect([a.log, b.log, b.received.protocol]).toEqual([['up b', 'relay b'], ['up a', 'relay a'], [0]]);
  });

  it('goes down if neither WebRTC nor the relay recovers in time', () => {
    const failed = createMultipathPagePair(false);
    failed.network.failAll('ice-failed');
    failed.b.mesh.close();
    failed.clock.advance(TRANSPORT_LOSS_GRACE_MS);
    const killed = createMultipathPagePair(false);
    killed.network.connections[1]?.vanish();
    killed.b.mesh.close();
    killed.clock.advance(16_000);
    for (const { a } of [failed, killed]) expect(a.log).toEqual(['up b', 'down b lost']);
  });

  it.each([true, false])(
    'goes down immediately when the peer closes or leaves (relayed: %s)',
    (isRelayed) => {
      const closed = createMultipathPagePair(isRelayed);
      closed.b.events.dispatchEvent(new Event('pagehide'));
      closed.clock.advance(10);
      const left = createMultipathPagePair(isRelayed);
      left.b.mesh.goodbye('leave');
      left.b.mesh.close();
      left.clock.advance(10);
      expect([closed.a.log, left.a.log]).toEqual([
        ['up b', 'down b crashed'],
        ['up b', 'down b left'],
      ]);
    },
  );

  it.each([true, false])('closes when neither side needs it any more (relayed: %s)', (isRelayed) => {
    const { clock, a, b } = createMultipathPagePair(isRelayed);
    a.mesh.release('b', 'test');
    clock.advance(100);
    expect(a.log).toEqual(['up b']);
    b.mesh.release('a', 'test');
    clock.advance(60_000);
    expect([a.log.at(-1), b.log.at(-1), a.stateOf('b')]).toEqual([
      'down b released',
      'down a released',
      'none',
    ]);
  });

  it("does not resend frames meant for a peer's old page after that page is killed and reopened", () => {
    const { clock, network, signals, open, a, b } = createMultipathPagePair(false);
    a.send('b', 'control', 1);
    clock.advance(10);
    network.connections[1]?.vanish();
    b.mesh.close();
    // The new page cannot connect by WebRTC, so it is discovered only through the relay.
    signals.isDown = true;
    const again = open('b');
    again.mesh.want('a', 'test');
    clock.advance(1_000);
    a.send('b', 'control', 2);
    clock.advance(100);
    expect([a.log, again.received.control]).toEqual([['up b', 'down b replaced', 'up b'], [2]]);
  });

  it('buffers a bounded number of frames for an unresponsive peer', () => {
    const { clock, packets, a, b } = createMultipathPagePair(true);
    packets.forward = () => [];
    const outcomes = range(2 * QUEUE_LIMITS.control.maxFrames).map((number) =>
      a.send('b', 'control', number),
    );
    const taken = outcomes.indexOf('overflow');
    expect(taken).toBeLessThanOrEqual(QUEUE_LIMITS.control.maxFrames);
    packets.forward = (packet) => [packet];
    clock.advance(3_000);
    a.send('b', 'control', taken);
    clock.advance(100);
    expect(b.received.control).toEqual(range(taken + 1));
  });

  it('reports a protocol violation for a malformed message about switching transports', () => {
    const { clock, a, b } = createMultipathPagePair(false);
    a.mesh.send('b', 'protocol', Uint8Array.of(0xc1, 0xc1, 7));
    clock.advance(10);
    expect(b.log).toEqual(['up a', 'violation a malformed']);
  });

  it.each(range(30))(
    'delivers each frame exactly once and in order under random path failures (seed %i)',
    (seed) => {
      const random = seedRandom(seed, 'paths');
      const { clock, network, packets, a, b } = createMultipathPagePair(seed % 2 === 0);
      network.latencyMs = () => nextInt(random, 0, 40);
      let lossPercent = 0;
      packets.forward = (packet) => (nextInt(random, 1, 100) <= lossPercent ? [] : [packet]);
      const faults = [
        () => Object.assign(network, { held: true }),
        () => network.release(),
        () => network.failAll('ice-failed'),
        () => Object.assign(network, { stuck: !network.stuck }),
        () => (lossPercent = pickRandom(random, [0, 0, 20, 100])),
      ];
      const directions = [[a, 'b', b, 'a'] as const, [b, 'a', a, 'b'] as const].map(([from, to, at]) => {
        const next = { control: 0, protocol: 0, bulk: 0 };
        // A gap in the numbers is allowed only where a new link started.
        const firsts = new Set<string>();
        from.mesh.on({ onUp: () => lanes.map((lane) => firsts.add(`${lane} ${next[lane]}`)) });
        at.mesh.on({ onUp: () => lanes.map((lane) => firsts.add(`${lane} at ${at.received[lane].length}`)) });
        const send = (lane: FrameLane, bytes: number): void => {
          if (['sent', 'queued'].includes(from.send(to, lane, next[lane], bytes))) next[lane] += 1;
        };
        return { at, next, firsts, send };
      });
      for (let step = 0; step < 600; step += 1) {
        if (nextInt(random, 0, 25) === 0) pickRandom(random, faults)();
        pickRandom(random, directions).send(
          pickRandom(random, lanes),
          pickRandom(random, [8, 8, 8, 500, 20_000]),
        );
        clock.advance(pickRandom(random, [0, 1, 30, 700]));
      }
      [lossPercent, network.stuck] = [0, false];
      network.release();
      clock.advance(60_000);
      for (const { send } of directions) for (const lane of lanes) send(lane, 8);
      clock.advance(1_000);
      expect([a.stateOf('b'), b.stateOf('a')]).toEqual(['direct', 'direct']);
      expect([...a.log, ...b.log].filter((line) => !/^(up|down|relay|webrtc) /.test(line))).toEqual([]);
      for (const { at, next, firsts } of directions) {
        for (const lane of lanes) {
          const got = at.received[lane];
          const isInTurn = (number: number, index: number): boolean => {
            const before = got[index - 1] ?? -1;
            const hasBegun = firsts.has(`${lane} ${number}`) && firsts.has(`${lane} at ${index}`);
            return number === before + 1 || (number > before && hasBegun);
          };
          expect(got.filter((number, index) => !isInTurn(number, index))).toEqual([]);
          expect(got.at(-1)).toBe(next[lane] - 1);
        }
      }
    },
  );
});
