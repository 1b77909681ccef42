import { bytesToHex } from '@noble/hashes/utils.js';
import { nextInt, seedRandom } from '@quorate/protocols/core';
import { decodeValue, encodeValue } from '@quorate/protocols/encoding';
import { signalingLimits } from '@quorate/runtime/wire';
import { describe, expect, it } from 'vitest';
import { ignoredConnectionEvents } from '../../../testing/net/attackers.js';
import {
  createKeyPairFromSecretKey,
  createMultipathPagePair,
  range,
} from '../../../testing/net/multipath-harness.js';
import type { RelayedPacket } from '../../../testing/net/virtual-relay.js';
import { encodeLinkMessage } from '../mesh/link-messages.js';
import { ENCRYPTED_PACKET_TYPE } from './packets.js';
import { RelayConnection } from './relay-connection.js';
import { ACK_PROBE_INTERVAL_MS, MAX_SEND_WINDOW_BYTES, MAX_UNANSWERED_PROBES } from './stream.js';

const bytesIn = (packets: readonly RelayedPacket[]): number =>
  packets.reduce((sum, { bytes }) => sum + bytes.length, 0);

/**
 * Sends 100 frames from `a` over a relayed link while the server applies the given function to each of `a`'s
 * packets.
 */
function sendThroughServer(passOn: (packet: RelayedPacket, count: number) => readonly RelayedPacket[]) {
  const pair = createMultipathPagePair(true);
  const { clock, packets, a } = pair;
  let count = 0;
  packets.forward = (packet) => (packet.from === 'a' ? passOn(packet, ++count) : [packet]);
  for (const number of range(100)) {
    a.send('b', 'protocol', number);
    clock.advance(1);
  }
  clock.advance(10_000);
  return { ...pair, events: [...new Set(pair.b.log)] };
}

describe('an untrusted relay server', () => {
  it('sees no plaintext and receives no packet above its size limit', () => {
    const { clock, packets, a, b } = createMultipathPagePair(true);
    a.send('b', 'protocol', 7, 1_000_000);
    clock.advance(1_000);
    expect(b.received.protocol).toEqual([7]);
    expect(packets.sent.filter(({ bytes }) => bytesToHex(bytes).includes('51'.repeat(8)))).toEqual([]);
    expect(Math.max(...packets.sent.map(({ bytes }) => bytes.length))).toBeLessThan(
      signalingLimits.maxRelayPacketBytes,
    );
  });

  it('can drop packets, which are then retransmitted and not reported as tampering', () => {
    const random = seedRandom(1, 'loss');
    const { b, events } = sendThroughServer((packet) => (nextInt(random, 1, 4) === 1 ? [] : [packet]));
    expect([b.received.protocol, events]).toEqual([range(100), ['up a']]);
  });

  it('cannot break a direct WebRTC link by dropping the message that closes the relay connection', () => {
    const { clock, network, packets, a, b } = createMultipathPagePair(true);
    network.stuck = false;
    while (a.stateOf('b') !== 'direct') clock.advance(100);
    // Recognise the goodbye by its length: 46 bytes of packet overhead plus 4 bytes of framing.
    const isGoodbye = ({ bytes }: RelayedPacket): boolean => bytes.length === 46 + 4 + goodbye.length;
    const goodbye = encodeLinkMessage({ type: 'goodbye', reason: 'released' });
    packets.forward = (packet) => (isGoodbye(packet) ? [] : [packet]);
    clock.advance(60_000);
    expect(packets.sent.filter(isGoodbye)).not.toEqual([]);
    expect([a.log, b.log]).toEqual([
      ['up b', 'webrtc b'],
      ['up a', 'webrtc a'],
    ]);
  });

  it.each([
    ['number', 16],
    ['content', 20],
    ['tag', -1],
  ])("is detected when it modifies a packet's %s", (_, at) => {
    const flip = ({ bytes, ...route }: RelayedPacket): RelayedPacket => ({
      ...route,
      bytes: bytes.with(at, (bytes.at(at) ?? 0) ^ 1),
    });
    const { b, events } = sendThroughServer((packet, count) => [count % 10 === 0 ? flip(packet) : packet]);
    expect([b.received.protocol, events]).toEqual([range(100), ['up a', 'changed a']]);
  });

  it('is detected when it truncates a packet', () => {
    const { b, events } = sendThroughServer((packet, count) => [
      { ...packet, bytes: packet.bytes.subarray(0, count === 5 ? 3 : undefined) },
    ]);
    expect([b.received.protocol, events]).toEqual([range(100), ['up a', 'changed a']]);
  });

  it('is detected when it duplicates packets', () => {
    const { b, events } = sendThroughServer((packet) => [packet, packet]);
    expect([b.received.protocol, events]).toEqual([range(100), ['up a', 'late a']]);
  });

  it('is detected when it reorders two packets', () => {
    const held: RelayedPacket[] = [];
    const { b, events } = sendThroughServer((packet, count) => {
      if (count % 10 !== 0) return [packet, ...held.splice(0)];
      held.push(packet);
      return [];
    });
    expect([b.received.protocol, events]).toEqual([range(100), ['up a', 'late a']]);
  });

  it("is detected when it changes a packet's recipient or sender, or reflects it", () => {
    const { clock, packets, open, a, b } = createMultipathPagePair(true);
    const c = open('c');
    for (const peer of ['a', 'b']) c.mesh.want(peer, 'test');
    clock.advance(1_000);
    packets.forward = (packet) => [
      { ...packet, to: 'c' },
      { ...packet, from: 'c' },
      { ...packet, from: 'b', to: 'a' },
    ];
    a.send('b', 'protocol', 1);
    clock.run();
    packets.forward = (packet) => [packet];
    clock.advance(packets.latencyMs);
    expect([a, b, c].map(({ log, received }) => [log.at(-1), received.protocol])).toEqual([
      ['misdirected b', []],
      ['misdirected c', []],
      ['misdirected a', []],
    ]);
  });

  it('cannot replay packets from an earlier link between the same two tabs', () => {
    const { clock, packets, open, a, b } = sendThroughServer((packet) => [packet]);
    const recorded = packets.sent.filter(
      ({ from, bytes }) => from === 'a' && bytes[0] === ENCRYPTED_PACKET_TYPE,
    );
    b.events.dispatchEvent(new Event('pagehide'));
    const again = open('b');
    again.mesh.want('a', 'test');
    clock.advance(5_000);
    for (const packet of recorded) packets.deliver(packet);
    clock.advance(1_000);
    expect([a.stateOf('b'), again.received.protocol, again.log]).toEqual(['relayed', [], ['up a']]);
  });

  it('is detected by both tabs when it substitutes its own keys', () => {
    const { a, b } = createMultipathPagePair(true, ({ clock, packets }) => {
      const ends = new Map<string, RelayConnection>();
      const keys = { a: new Uint8Array(32).fill(1), b: new Uint8Array(32).fill(2) };
      /**
       * The attacker's connection to `peer`, on which it poses as `other`. It forwards what it decrypts over
       * its other connection.
       */
      const endTo = (peer: 'a' | 'b', other: 'a' | 'b'): RelayConnection => {
        const send = (to: string, bytes: Uint8Array): void => packets.deliver({ from: other, to, bytes });
        const newKeyShare = (done: (share: ReturnType<typeof createKeyPairFromSecretKey>) => void): void =>
          clock.soon(() => done(createKeyPairFromSecretKey(keys[peer])));
        return new RelayConnection(
          {
            peer,
            initiator: peer === 'b',
            packets: { self: other, send },
            newKeyShare,
            scheduler: clock,
            onDestroy: () => undefined,
          },
          {
            ...ignoredConnectionEvents,
            onMessage: (channel, message) => {
              if (message instanceof Uint8Array) ends.get(other)?.send(channel, message.slice());
            },
          },
        );
      };
      ends.set('a', endTo('a', 'b')).set('b', endTo('b', 'a'));
      packets.forward = (packet) => {
        const end = ends.get(packet.from);
        if (packet.bytes[0] === ENCRYPTED_PACKET_TYPE) {
          end?.receive(packet.bytes);
          return [];
        }
        const [generation, signal] = decodeValue(packet.bytes.subarray(1)) as [number, { sdp?: string }];
        if (signal.sdp === undefined) return [packet];
        end?.signal({ type: 'offer', sdp: signal.sdp });
        const sdp = bytesToHex(createKeyPairFromSecretKey(keys[packet.to === 'a' ? 'a' : 'b']).publicKey);
        return [{ ...packet, bytes: Uint8Array.of(0, ...encodeValue([generation, { ...signal, sdp }])) }];
      };
    });
    expect([a.log, b.log]).toEqual([
      ['auth-failed b fingerprint-swapped by server'],
      ['auth-failed a fingerprint-swapped by server'],
    ]);
  });
});

describe('a relayed link', () => {
  it('survives a server outage of a few seconds without losing frames', () => {
    const { clock, packets, a, b } = createMultipathPagePair(true);
    packets.forward = () => [];
    for (const number of range(100)) {
      a.send('b', 'protocol', number);
      clock.advance(100);
    }
    packets.forward = (packet) => [packet];
    clock.advance(2 * ACK_PROBE_INTERVAL_MS);
    expect([b.received.protocol, a.log, a.stateOf('b')]).toEqual([range(100), ['up b'], 'relayed']);
  });

  it('goes down during a long server outage and recovers when the server returns', () => {
    const { clock, packets, a } = createMultipathPagePair(true);
    packets.forward = () => [];
    clock.advance((MAX_UNANSWERED_PROBES + 4) * ACK_PROBE_INTERVAL_MS);
    expect(a.log).toEqual(['up b', 'down b lost']);
    packets.forward = (packet) => [packet];
    clock.advance(20_000);
    expect(a.stateOf('b')).toBe('relayed');
  });

  it('keeps no more bytes in flight than the send window allows', () => {
    const { clock, packets, a } = createMultipathPagePair(true);
    packets.forward = () => [];
    packets.sent.length = 0;
    a.send('b', 'protocol', 1, 2_000_000);
    clock.advance(10_000);
    expect(bytesIn(packets.sent)).toBeLessThan(MAX_SEND_WINDOW_BYTES + signalingLimits.maxRelayPacketBytes);
  });

  it('limits retransmissions when the server is congested', () => {
    const { clock, packets, a, b } = createMultipathPagePair(true);
    const [bytesPerMs, startMs] = [200, clock.now()];
    let passed = 0;
    packets.sent.length = 0;
    packets.forward = (packet) => {
      if (passed > (clock.now() - startMs) * bytesPerMs) return [];
      passed += packet.bytes.length;
      return [packet];
    };
    a.send('b', 'protocol', 1, 1_000_000);
    clock.advance(15_000);
    expect(b.received.protocol).toEqual([1]);
    expect(bytesIn(packets.sent)).toBeLessThan(3_000_000);
  });

  it('delivers a consensus message ahead of queued telemetry', () => {
    const { clock, packets, a, b } = createMultipathPagePair(true);
    for (const number of range(100)) a.send('b', 'bulk', number, 10_000);
    clock.advance(10);
    const before = b.received.bulk.length;
    a.send('b', 'protocol', 1);
    clock.advance(packets.latencyMs);
    expect(b.received.protocol).toEqual([1]);
    expect(b.received.bulk.length - before).toBeLessThanOrEqual(2);
    clock.advance(1_000);
    expect(b.received.bulk).toEqual(range(100));
  });
});
