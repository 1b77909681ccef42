import { concatBytes } from '@noble/hashes/utils.js';
import { evictOldest } from '@quorate/protocols/core';
import { encodeValue } from '@quorate/protocols/encoding';
import { signalingLimits } from '@quorate/runtime/wire';
import type { ConnectionFactory } from '../mesh/connection.js';
import { createMesh, type MeshOptions } from '../mesh/mesh.js';
import { decodeSignal } from '../signaling/signals.js';
import type { Scheduler, SignalingTransport, SingleTransportMesh } from '../types.js';
import { SIGNALING_PACKET_TYPE, SignalCipher } from './packets.js';
import type { EphemeralKeyPairFactory, RelayPacketTransport, SignalKeyDirectory } from './ports.js';
import { RelayConnection } from './relay-connection.js';

const plaintextSignals: Pick<SignalCipher, 'seal' | 'open'> = {
  seal: (_to, signal, done) => done(signal),
  open: (_from, signal, done) => done(signal),
};

export type RelayMeshOptions = Omit<MeshOptions, 'signal' | 'connect'> & {
  readonly packets: RelayPacketTransport;
  readonly newKeyShare: EphemeralKeyPairFactory;
  /** The keys that authenticate signals. Omit it if the transport is trusted to name each packet's sender. */
  readonly signalKeys?: SignalKeyDirectory;
  /** Returns the factor, at least 1, by which congestion currently lengthens every timeout. */
  readonly getSlowdown?: () => number;
};

/**
 * Creates a relay mesh on top of the caller's packet transport, and passes it to `done`. If the relay module
 * fails to load, `done` is never called.
 */
export type TunnelMeshFactory = (
  options: Pick<RelayMeshOptions, 'packets' | 'timing' | 'signalKeys' | 'getSlowdown'>,
  done: (mesh: SingleTransportMesh) => void,
) => void;

/**
 * Creates a mesh in which both signaling and data travel as packets relayed by a third party. It retries and
 * authenticates in the same way as the WebRTC mesh.
 */
export function createRelayMesh({ getSlowdown, ...given }: RelayMeshOptions): SingleTransportMesh {
  const options = getSlowdown ? { ...given, scheduler: slowDown(given.scheduler, getSlowdown) } : given;
  /**
   * The newest connection to each peer. Incoming packets go only to it, because an older connection that is
   * still closing needs none.
   */
  const connections = new Map<string, RelayConnection>();
  const connect: ConnectionFactory = ({ peer, initiator }, events) => {
    const onDestroy = (): void => {
      if (connections.get(peer) === connection) connections.delete(peer);
    };
    const connection = new RelayConnection({ ...options, peer, initiator, onDestroy }, events);
    connections.set(peer, connection);
    return connection;
  };
  return createMesh({ ...options, signal: createSignalingTransport(options, connections), connect });
}

/** Returns a scheduler with longer timers. Each reads the factor when it is due, because congestion may begin meanwhile. */
function slowDown(scheduler: Scheduler, getFactor: () => number): Scheduler {
  return {
    now: () => scheduler.now(),
    dateMs: () => scheduler.dateMs(),
    soon: (run) => scheduler.soon(run),
    after(delayMs, run) {
      let periods = 1;
      const check = (): void => {
        periods += 1;
        if (periods > getFactor()) run();
        else cancel = scheduler.after(delayMs, check);
      };
      let cancel = scheduler.after(delayMs, check);
      return () => cancel();
    },
  };
}

/** Sends and receives signals as packets, and passes all other packets to their connections. */
function createSignalingTransport(
  { packets, signalKeys, newKeyShare }: RelayMeshOptions,
  connections: ReadonlyMap<string, RelayConnection>,
): SignalingTransport {
  /**
   * The last unanswered signal sent to each peer. It is resent as soon as the path returns, because the next
   * regular retry may be many seconds away.
   */
  const unanswered = new Map<string, Uint8Array>();
  let cipher = signalKeys === undefined ? plaintextSignals : null;
  const send = (to: string, signal: Uint8Array): void =>
    cipher?.seal(to, signal, (sealed) =>
      packets.send(to, concatBytes(Uint8Array.of(SIGNALING_PACKET_TYPE), sealed)),
    );
  const resend = (peer?: string): void => {
    for (const [to, signal] of unanswered) if (to === (peer ?? to)) send(to, signal);
  };
  packets.onReconnect(resend);
  if (signalKeys !== undefined)
    newKeyShare((keyPair) => {
      cipher = keyPair && new SignalCipher(packets.self, keyPair, signalKeys);
      resend();
    });
  return {
    self: packets.self,
    send: (to, generation, data) => {
      const signal = encodeValue([generation, data]);
      unanswered.set(to, signal);
      evictOldest(unanswered, signalingLimits.maxMembers);
      send(to, signal);
    },
    onSignal: (handler) =>
      packets.onPacket((from, packet, onAuthentic) => {
        if (packet[0] === SIGNALING_PACKET_TYPE)
          return cipher?.open(from, packet.subarray(1), (signal) => {
            onAuthentic?.();
            handler(from, ...decodeSignal(signal));
          });
        connections.get(from)?.receive(packet, () => {
          unanswered.delete(from);
          onAuthentic?.();
        });
      }),
  };
}
