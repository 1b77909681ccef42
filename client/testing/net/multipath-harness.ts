import { x25519 } from '@noble/curves/ed25519.js';
import type { FrameLane } from '../../src/net/framing/framing.js';
import { createMesh } from '../../src/net/mesh/mesh.js';
import { MultipathMesh } from '../../src/net/paths/multipath-mesh.js';
import type { EphemeralKeyPair, EphemeralKeyPairFactory } from '../../src/net/relay/ports.js';
import { createRelayMesh } from '../../src/net/relay/relay-mesh.js';
import type { Mesh } from '../../src/net/types.js';
import { recordMeshEvents } from './mesh-harness.js';
import { createFakeIdentityProvider } from './virtual-identity.js';
import { VirtualClock, VirtualNetwork, VirtualSignalingServer } from './virtual-network.js';
import { VirtualRelayServer } from './virtual-relay.js';

/* Test pages with both WebRTC and the relay, in virtual time. The relay uses real keys and ciphers. */

export function createKeyPairFromSecretKey(secretKey: Uint8Array): EphemeralKeyPair {
  return {
    publicKey: x25519.getPublicKey(secretKey),
    agree: (otherKey, done) => done(x25519.getSharedSecret(secretKey, otherKey)),
  };
}

export type VirtualMultipathPage = {
  readonly mesh: Mesh;
  readonly events: EventTarget;
  readonly log: string[];
  /** The numbers of the test frames that this page has received from any peer, by priority class. */
  readonly received: Record<FrameLane, number[]>;
  /** Sends a frame of the given size that starts with `number`. */
  send(peer: string, lane: FrameLane, number: number, bytes?: number): ReturnType<Mesh['send']>;
  stateOf(peer: string): string;
};

export function createMultipathHarness() {
  const clock = new VirtualClock();
  const signals = new VirtualSignalingServer(clock);
  const network = new VirtualNetwork(clock);
  const packets = new VirtualRelayServer(clock);
  const open = (
    id: string,
    { hasWebRtc = true, hasRelay = true, roundTripMs = 0 } = {},
  ): VirtualMultipathPage => {
    const events = new EventTarget();
    const identity = createFakeIdentityProvider(id, (run) => clock.soon(run));
    const ports = { identity, scheduler: clock, random: () => 0.5, page: events };
    const mesh = new MultipathMesh({
      ...ports,
      webrtc: hasWebRtc ? createMesh({ ...ports, signal: signals.join(id), connect: network.connect }) : null,
      getServerRoundTripMs: () => roundTripMs,
      hasRelay: () => hasRelay,
    });
    const newKeyShare: EphemeralKeyPairFactory = (done) =>
      clock.soon(() => done(createKeyPairFromSecretKey(identity.randomBytes(32))));
    clock.soon(() => mesh.addRelay(createRelayMesh({ ...ports, packets: packets.join(id), newKeyShare })));
    return watch(mesh, events);
  };
  return { clock, signals, network, packets, open };
}

function watch(mesh: Mesh, events: EventTarget): VirtualMultipathPage {
  const { log } = recordMeshEvents(mesh);
  const received: VirtualMultipathPage['received'] = { control: [], protocol: [], bulk: [] };
  mesh.on({
    onFrame: (_, lane, frame) => received[lane].push(new DataView(frame.buffer).getUint32(0)),
  });
  return {
    mesh,
    events,
    log,
    received,
    send: (peer, lane, number, bytes = 8) => {
      const frame = new Uint8Array(bytes).fill(0x51);
      new DataView(frame.buffer).setUint32(0, number);
      return mesh.send(peer, lane, frame);
    },
    stateOf: (peer) => mesh.links().get(peer)?.state ?? 'none',
  };
}

/**
 * Creates two pages that request a link to each other, then advances time by one second. If `isWebRtcBlocked`
 * is true, WebRTC connections never come up.
 */
export function createMultipathPagePair(
  isWebRtcBlocked: boolean,
  prepare?: (world: ReturnType<typeof createMultipathHarness>) => void,
) {
  const world = createMultipathHarness();
  world.network.stuck = isWebRtcBlocked;
  prepare?.(world);
  const [a, b] = [world.open('a'), world.open('b')];
  a.mesh.want('b', 'test');
  b.mesh.want('a', 'test');
  world.clock.advance(1_000);
  return { ...world, a, b };
}

export const range = (count: number): number[] => Array.from({ length: count }, (_, number) => number);
