import type { NodeId } from '@quorate/protocols/core';
import { isWorkingLinkState } from '../../../api/availability.js';
import type { LinkInfo } from '../../../net/index.js';
import type { RoomDocument } from '../../state/index.js';
import type { Reachability } from './reachability.js';

/**
 * How long a tab may be cut off from the host before it reconnects to the signaling server, in real ms. It
 * applies while the host has turned signaling off.
 */
export const signalingReconnectDelayMs = 15_000;

/**
 * Decides whether this tab stays connected to the signaling server. The tab disconnects when the host turns
 * signaling off. It reconnects if it loses contact with the host or with all peers, because it needs the
 * server to find them again.
 */
export class SignalingPolicy {
  readonly #connect: (wanted: boolean) => void;
  readonly #nowMs: () => number;
  #isConnected = true;
  #lastWithHostAtMs = Number.NEGATIVE_INFINITY;

  constructor(connect: (wanted: boolean) => void, nowMs: () => number) {
    this.#connect = connect;
    this.#nowMs = nowMs;
  }

  /**
   * Connects to or disconnects from the signaling server as needed. Call it on changes and periodically.
   * `isStopped` means that the host has turned signaling off, and `isWithHost` that this tab can reach the
   * host.
   */
  updateConnection(isStopped: boolean, isWithHost: boolean): void {
    const nowMs = this.#nowMs();
    if (isWithHost) this.#lastWithHostAtMs = nowMs;
    const shouldDisconnect = isStopped && nowMs - this.#lastWithHostAtMs < signalingReconnectDelayMs;
    if (shouldDisconnect !== this.#isConnected) return;
    this.#isConnected = !shouldDisconnect;
    this.#connect(this.#isConnected);
  }
}

/**
 * Returns the two facts that decide whether this tab needs the signaling server: whether signaling is turned
 * off, and whether the host is reachable.
 */
export function computeSignalingConditions(
  document: Pick<RoomDocument, 'host' | 'signalingEnabled' | 'ended'> | null,
  links: ReadonlyMap<NodeId, Pick<LinkInfo, 'state'>>,
  tabs: Pick<Reachability, 'isPresent'>,
): { readonly isStopped: boolean; readonly isWithHost: boolean } {
  if (document === null) return { isStopped: false, isWithHost: false };
  const { host, signalingEnabled, ended } = document;
  const states = [...links.values()].map(({ state }) => state);
  // A frozen page or a vanished machine leaves a silent link, while its node may have returned on another
  // page.
  const isSeen = tabs.isPresent(host) && links.get(host)?.state !== 'silent';
  return {
    // Stay connected after the room ends, so that newcomers learn of that. A relayed link needs the
    // connection too.
    isStopped: !signalingEnabled && !ended && !states.includes('relayed'),
    isWithHost: isSeen && states.some(isWorkingLinkState),
  };
}
