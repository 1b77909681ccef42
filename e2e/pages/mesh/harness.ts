import {
  createBrowserMeshDependencies,
  createMesh,
  type FrameLane,
  type LinkInfo,
} from '../../../client/src/net/index.js';
import { createFakeIdentityProvider } from '../../../client/testing/net/virtual-identity.js';
import { createBroadcastSignaling } from '../broadcast-signaling.js';

/*
 * Test page for the mesh, opened as `/?id=NODE`. Pages in one browser context signal over a BroadcastChannel,
 * and mesh events are logged for the test to read.
 */

export type MeshLogEntry =
  | { readonly what: 'up'; readonly peer: string }
  | { readonly what: 'down'; readonly peer: string; readonly reason: string; readonly atMs: number }
  | { readonly what: 'violation' | 'violation-reported'; readonly peer: string; readonly code: string }
  | {
      readonly what: 'frame';
      readonly peer: string;
      readonly lane: FrameLane;
      readonly bytes: number;
      /**
       * The frame's first byte, which tests use as its identifier. `whole` is true if the rest of the frame
       * arrived intact.
       */
      readonly name: number;
      readonly whole: boolean;
    };

const self = new URLSearchParams(location.search).get('id') ?? '';
const signal = createBroadcastSignaling(self, 'mesh-signals');

/** The mesh's data channels in this page, so that tests can bypass the mesh and send invalid data. */
const channels: RTCDataChannel[] = [];
const createDataChannel = RTCPeerConnection.prototype.createDataChannel;
RTCPeerConnection.prototype.createDataChannel = function (...args) {
  const channel = createDataChannel.apply(this, args);
  if (args[1]?.negotiated) channels.push(channel);
  return channel;
};

const byteAt = (name: number, index: number): number => (name + index * 7 + (index >> 8)) & 0xff;

const content = (name: number, bytes: number): Uint8Array<ArrayBuffer> => {
  const frame = new Uint8Array(bytes);
  for (let index = 0; index < bytes; index += 1) frame[index] = byteAt(name, index);
  return frame;
};

const isWhole = (frame: Uint8Array): boolean => {
  const name = frame[0] ?? 0;
  for (let index = 0; index < frame.length; index += 1) {
    if (frame[index] !== byteAt(name, index)) return false;
  }
  return true;
};

const log: MeshLogEntry[] = [];
const echoes = new Set<number>();
const identity = {
  ...createFakeIdentityProvider(self, queueMicrotask),
  // Use real randomness, so that a reloaded page can be distinguished from its predecessor.
  randomBytes: (length: number) => crypto.getRandomValues(new Uint8Array(length)),
};
const mesh = createMesh({ signal, identity, ...createBrowserMeshDependencies(() => []) });

mesh.on({
  onUp: (peer) => log.push({ what: 'up', peer }),
  onDown: (peer, reason) => log.push({ what: 'down', peer, reason, atMs: Date.now() }),
  onViolation: (peer, { code }) => log.push({ what: 'violation', peer, code }),
  onViolationReported: (peer, code) => log.push({ what: 'violation-reported', peer, code }),
  onFrame: (peer, lane, frame) => {
    const name = frame[0] ?? 0;
    if (echoes.has(name)) mesh.send(peer, lane, frame);
    else log.push({ what: 'frame', peer, lane, bytes: frame.length, name, whole: isWhole(frame) });
  },
});

const harness = {
  log,
  connect: (peers: readonly string[]) => {
    for (const peer of peers) mesh.want(peer, 'test');
  },
  release: (peer: string) => mesh.release(peer, 'test'),
  links: (): (LinkInfo & { readonly peer: string })[] =>
    [...mesh.links()].map(([peer, info]) => ({ ...info, peer })),
  send: (peer: string, lane: FrameLane, name: number, bytes: number) =>
    mesh.send(peer, lane, content(name, bytes)),
  goodbye: () => mesh.goodbye('leave'),
  /** Makes this tab echo frames whose first byte is `name`. */
  echo: (name: number) => echoes.add(name),
  /** Sends raw data on all open channels of this page. */
  sendRaw: (bytes: readonly number[] | string) => {
    for (const channel of channels) {
      if (channel.readyState !== 'open') continue;
      if (typeof bytes === 'string') channel.send(bytes);
      else channel.send(Uint8Array.from(bytes));
    }
  },
  /** Measures the total milliseconds of `count` one-byte round trips, with `inFlight` at a time. */
  roundTrips: (peer: string, name: number, count: number, inFlight: number): Promise<number> =>
    new Promise((resolve) => {
      const beganMs = performance.now();
      let sent = 0;
      let back = 0;
      const sendNext = (): void => {
        if (sent < count) mesh.send(peer, 'protocol', Uint8Array.of(name));
        sent += 1;
      };
      const stop = mesh.on({
        onFrame: (_peer, _lane, frame) => {
          if (frame[0] !== name) return;
          back += 1;
          sendNext();
          if (back < count) return;
          stop();
          resolve(performance.now() - beganMs);
        },
      });
      for (let index = 0; index < inFlight; index += 1) sendNext();
    }),
};

export type MeshHarness = typeof harness;

Object.assign(globalThis, { harness });
