import type { KeyedTokenBuckets } from '@quorate/protocols/core';
import type { MessageWriter } from '../framing/framing.js';
import type { MeshSignalingMessage } from '../signaling/signals.js';
import type { MeshIdentityProvider, MeshListener, Scheduler } from '../types.js';
import type { ConnectionFactory } from './connection.js';

/** Replaces the default timing of a mesh's links. */
export type LinkTiming = {
  readonly setUpTimeoutMs: number;
  readonly maxBackoffMs: number;
  /** The interval between pings. An idle link is reported as `silent` between them. */
  readonly pingIntervalMs: number;
};

/** The state and dependencies that all `PeerConnector` instances of a mesh share. */
export type PeerConnectorDependencies = {
  readonly identity: MeshIdentityProvider;
  readonly connect: ConnectionFactory;
  readonly scheduler: Scheduler;
  /** Returns a random number from 0 to 1. */
  readonly random: () => number;
  readonly timing?: LinkTiming;
  readonly self: string;
  /** A random id for this page load, which lets peers recognise messages from before a reload. */
  readonly session: string;
  /**
   * Returns false after this tab has notified its peers that it is leaving or closing. Link requests are then
   * recorded but not acted on.
   */
  readonly isAwake: () => boolean;
  readonly nextGeneration: () => number;
  /**
   * Sends a signal. If `viaPeers` is true, it goes through linked tabs when there are any, even if the server
   * is available.
   */
  readonly sendSignal: (
    to: string,
    generation: number,
    signal: MeshSignalingMessage,
    viaPeers: boolean,
  ) => void;
  readonly attempts: KeyedTokenBuckets;
  readonly writer: MessageWriter;
  readonly events: Required<MeshListener>;
};
