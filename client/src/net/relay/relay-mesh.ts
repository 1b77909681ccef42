import { concatBytes } from '@noble/hashes/utils.js';
import { evictOldest } from '@quorate/shared/core';
import { decodeValue, encodeValue, signalingLimits, WireError } from '@quorate/shared/wire';
import * as v from 'valibot';
import type { ConnectionFactory } from '../mesh/connection.js';
import { createMesh, type MeshOptions } from '../mesh/mesh.js';
import type { SignalingTransport, SingleTransportMesh } from '../types.js';
import { SIGNALING_PACKET_TYPE } from './packets.js';
import type { EphemeralKeyPairFactory, RelayPacketTransport } from './ports.js';
import { RelayConnection } from './relay-connection.js';

const SignalSchema = v.strictTuple([v.number(), v.unknown()]);

export type RelayMeshOptions = Omit<MeshOptions, 'signal' | 'connect'> & {
  readonly packets: RelayPacketTransport;
  readonly newKeyShare: EphemeralKeyPairFactory;
};

/**
 * Creates a relay mesh on top of the caller's packet transport, and passes it to `done`. If the relay module
 * fails to load, `done` is never called.
 */
export type TunnelMeshFactory = (
  options: Pick<RelayMeshOptions, 'packets' | 'timing'>,
  done: (mesh: SingleTransportMesh) => void,
) => void;

/**
 * Creates a mesh in which both signaling and data travel as packets relayed by a third party. It retries and
 * authenticates in the same way as the WebRTC mesh.
 */
export function createRelayMesh(options: RelayMeshOptions): SingleTransportMesh {
  const { packets } = options;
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
  /**
   * The last unanswered signaling packet sent to each peer. It is resent as soon as the server connection
   * returns, because the next regular retry may be many seconds away.
   */
  const unanswered = new Map<string, Uint8Array<ArrayBuffer>>();
  packets.onReconnect(() => {
    for (const [to, packet] of unanswered) packets.send(to, packet);
  });
  const signal: SignalingTransport = {
    self: packets.self,
    send: (to, generation, data) => {
      const packet = concatBytes(Uint8Array.of(SIGNALING_PACKET_TYPE), encodeValue([generation, data]));
      unanswered.set(to, packet);
      evictOldest(unanswered, signalingLimits.maxMembers);
      packets.send(to, packet);
    },
    onSignal: (handler) =>
      packets.onPacket((from, packet) => {
        if (packet[0] === SIGNALING_PACKET_TYPE) return handler(from, ...readSignal(packet));
        unanswered.delete(from);
        connections.get(from)?.receive(packet);
      }),
  };
  return createMesh({ ...options, signal, connect });
}

/**
 * Decodes a signal packet. An undecodable packet becomes an empty signal, which the mesh rejects like any
 * other invalid one.
 */
function readSignal(packet: Uint8Array): [generation: number, data: unknown] {
  try {
    const value = decodeValue(packet.subarray(1));
    return v.is(SignalSchema, value) ? value : [0, null];
  } catch (error) {
    if (error instanceof WireError) return [0, null];
    throw error;
  }
}
