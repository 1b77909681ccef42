import { type PacketPort, PeerBudgets } from '../mesh/index.js';
import { isSame, trialBytes } from './trial-bytes.js';

/** The relay may drop packets, so the probe resends at this interval. */
const againMs = 1_000;
const packetsMax = 10;

/**
 * Echoes relay packets back to their senders. Echoes are rate-limited per sender, so that one phone cannot
 * use up the host's relay quota.
 */
export function echoPackets(port: PacketPort): void {
  const budgets = new PeerBudgets({ messagesMax: 2 * packetsMax, messagesPerSecond: 1 });
  port.onPacket((from, packet) => {
    if (budgets.spend(from, performance.now())) port.send(from, packet.slice());
  });
}

/**
 * Returns a function that tests whether a packet makes a round trip to a member through the server's relay.
 */
export function relayTrial(port: PacketPort): (to: string) => Promise<'ok' | 'failed'> {
  let onPacket: (from: string, packet: Uint8Array) => void = () => undefined;
  port.onPacket((from, packet) => onPacket(from, packet));
  return (to) =>
    new Promise((resolve) => {
      const sent = trialBytes();
      let packets = 0;
      const end = (outcome: 'ok' | 'failed'): void => {
        clearInterval(timer);
        resolve(outcome);
      };
      const send = (): void => (packets++ < packetsMax ? port.send(to, sent) : end('failed'));
      const timer = setInterval(send, againMs);
      onPacket = (from, packet) => {
        if (from === to && isSame(sent, packet)) end('ok');
      };
      send();
    });
}
