import { KeyedTokenBuckets } from '@quorate/shared/core';
import type { RelayPacketTransport } from '../../net/index.js';
import { createProbePayload, isEchoOfPayload } from './probe-payload.js';

/** The relay may drop packets, so the probe resends at this interval. */
const resendIntervalMs = 1_000;
const maxPackets = 10;

/**
 * Echoes relay packets back to their senders. Echoes are rate-limited per sender, so that one phone cannot
 * use up the host's relay quota.
 */
export function echoRelayPackets(port: RelayPacketTransport): void {
  const budgets = new KeyedTokenBuckets({ burst: 2 * maxPackets, perSecond: 1 });
  port.onPacket((from, packet) => {
    if (budgets.tryConsume(from, performance.now())) port.send(from, packet.slice());
  });
}

/**
 * Returns a function that tests whether a packet makes a round trip to a member through the server's relay.
 */
export function createRelayProbe(port: RelayPacketTransport): (to: string) => Promise<'ok' | 'failed'> {
  let onPacket: (from: string, packet: Uint8Array) => void = () => undefined;
  port.onPacket((from, packet) => onPacket(from, packet));
  return (to) =>
    new Promise((resolve) => {
      const sent = createProbePayload();
      let packets = 0;
      const end = (outcome: 'ok' | 'failed'): void => {
        clearInterval(timer);
        resolve(outcome);
      };
      const send = (): void => (packets++ < maxPackets ? port.send(to, sent) : end('failed'));
      const timer = setInterval(send, resendIntervalMs);
      onPacket = (from, packet) => {
        if (from === to && isEchoOfPayload(sent, packet)) end('ok');
      };
      send();
    });
}
