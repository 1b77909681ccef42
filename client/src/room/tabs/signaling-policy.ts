import type { NodeId } from '@quorate/shared/core';
import { isWorkingLinkState } from '../../api/link-path.js';
import type { LinkInfo } from '../../mesh/index.js';
import type { RoomDocument } from '../document/document.js';
import type { RoomLinks } from './room-links.js';

/**
 * While the host has turned signaling off, a tab that cannot reach the host for this many real ms reconnects
 * to the signaling server anyway, so that the host can find it again.
 */
export const signalingReconnectDelayMs = 15_000;

/**
 * Decides whether this tab stays connected to the signaling server. While the host has stopped signaling, the
 * tab disconnects. It reconnects if it loses the host or all its links, because only the server can then
 * bring the tabs back together.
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
   * Re-evaluates the connection. Call it on changes and periodically. `isStopped` means that the room
   * document has stopped signaling. `isWithHost` means that this tab has links and the host is present.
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

/** Computes the arguments of `updateConnection` from the room document and this tab's links. */
export function computeSignalingConditions(
  document: Pick<RoomDocument, 'host' | 'signalingEnabled' | 'ended'> | null,
  links: ReadonlyMap<NodeId, Pick<LinkInfo, 'state'>>,
  tabs: Pick<RoomLinks, 'isPresent'>,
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
