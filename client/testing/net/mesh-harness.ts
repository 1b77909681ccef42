import type { FrameLane } from '../../src/net/framing/framing.js';
import { createMesh } from '../../src/net/mesh/mesh.js';
import type { Mesh, MeshIdentityProvider } from '../../src/net/types.js';
import { ScriptedPeer } from './attackers.js';
import { createFakeIdentityProvider } from './virtual-identity.js';
import { VirtualClock, VirtualNetwork, VirtualSignalingServer } from './virtual-network.js';

/** A simulated page: its mesh and a record of the events that the mesh emitted. */
export type VirtualPage = {
  readonly mesh: Mesh;
  readonly events: EventTarget;
  readonly log: string[];
  readonly frames: { readonly peer: string; readonly lane: FrameLane; readonly frame: Uint8Array }[];
};

/** Starts recording a mesh's events as lines of text, and the frames that it receives. */
export function recordMeshEvents(mesh: Mesh): Pick<VirtualPage, 'log' | 'frames'> {
  const log: string[] = [];
  const frames: VirtualPage['frames'] = [];
  mesh.on({
    onUp: (peer) => log.push(`up ${peer}`),
    onDown: (peer, reason) => log.push(`down ${peer} ${reason}`),
    onPath: (peer, isRelayed) => log.push(`${isRelayed ? 'relay' : 'webrtc'} ${peer}`),
    onTampered: (peer, tampering) => log.push(`${tampering} ${peer}`),
    onViolation: (peer, { code }) => log.push(`violation ${peer} ${code}`),
    onViolationReported: (peer, code) => log.push(`reported-by ${peer} ${code}`),
    onAuthFailed: (peer, problem, route) =>
      log.push(`auth-failed ${peer} ${problem} by ${route.by === 'tab' ? route.tab : route.by}`),
    onFrame: (peer, lane, frame) => frames.push({ peer, lane, frame }),
  });
  return { log, frames };
}

/** Creates a virtual clock, signaling server and network on which tests can open pages. */
export function createMeshHarness() {
  const clock = new VirtualClock();
  const relay = new VirtualSignalingServer(clock);
  const network = new VirtualNetwork(clock);
  const open = (
    id: string,
    identity = createFakeIdentityProvider(id, (run) => clock.soon(run)),
  ): VirtualPage => {
    const events = new EventTarget();
    const mesh = createMesh({
      signal: relay.join(id),
      identity,
      connect: network.connect,
      scheduler: clock,
      random: () => 0.5,
      page: events,
    });
    return { mesh, events, ...recordMeshEvents(mesh) };
  };
  return { clock, relay, network, open };
}

type MeshHarness = ReturnType<typeof createMeshHarness>;

/**
 * Creates two pages that request a link to each other, with `a` as the initiator. They are linked on return,
 * unless `prepare` has set up a fault.
 */
export function createLinkedPagePair(prepare?: (world: MeshHarness) => void) {
  const world = createMeshHarness();
  prepare?.(world);
  const a = world.open('a');
  const b = world.open('b');
  a.mesh.want('b', 'test');
  b.mesh.want('a', 'test');
  world.clock.run();
  return { ...world, a, b };
}

/**
 * Creates page `a` and a scripted peer that answers as `b`. `cryptoOps` counts the signatures that `a`
 * creates and verifies.
 */
export function createPageWithScriptedPeer(onReady?: (scriptedPeer: ScriptedPeer) => void) {
  const world = createMeshHarness();
  const identity = createFakeIdentityProvider('a', (run) => world.clock.soon(run));
  const cryptoOps = { verified: 0, signed: 0 };
  const counting: MeshIdentityProvider = {
    ...identity,
    sign: (...given) => {
      cryptoOps.signed += 1;
      identity.sign(...given);
    },
    verify: (...given) => {
      cryptoOps.verified += 1;
      identity.verify(...given);
    },
  };
  const a = world.open('a', counting);
  const scriptedPeer = new ScriptedPeer(world.network, 'b', onReady);
  scriptedPeer.join(world.relay);
  a.mesh.want('b', 'test');
  world.clock.run();
  return { ...world, a, scriptedPeer, cryptoOps };
}

export const getLinkState = ({ mesh }: VirtualPage, peer: string) => mesh.links().get(peer)?.state ?? 'none';
export const getLinkInfo = ({ mesh }: VirtualPage, peer: string) => mesh.links().get(peer);
