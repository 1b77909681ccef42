import { type IceServer, signalingLimits } from '@quorate/shared/wire';
import type { Visitor } from '../visitor.js';
import { mintCredentials, type Turn } from './turn.js';

/**
 * Provides the STUN and TURN servers that room members use to connect. Only members receive them, because
 * TURN traffic costs the operator money.
 */
export class Ice {
  readonly #visitors = new Set<Visitor>();

  constructor(
    private readonly given: readonly IceServer[],
    /**
     * Returns the URL of the built-in STUN server for a page loaded from `pageHost` (a Host header), or null
     * if there is none.
     */
    private readonly stunUrlFor: (pageHost: string | undefined) => string | null,
    private readonly turn: Turn | undefined,
    private readonly credentialsLifeMs: number,
  ) {}

  serversFor({ host }: Visitor, code: string, nodeId: string): IceServer[] {
    // Include the room code. Otherwise an attacker could use a victim's node id in another room and exhaust
    // the victim's TURN quota.
    const member = `${code} ${nodeId}`;
    const stunUrl = this.stunUrlFor(host);
    return [
      ...(this.turn ? [mintCredentials(this.turn, member, Date.now() + this.credentialsLifeMs)] : []),
      ...this.given,
      ...(stunUrl === null ? [] : [{ urls: stunUrl }]),
    ].slice(0, signalingLimits.iceServersMax);
  }

  /**
   * Periodically sends the client fresh TURN credentials while it is in a room. The timer runs on the server,
   * because a phone's clock may be wrong and browsers throttle timers in hidden tabs.
   */
  keepFresh(visitor: Visitor): void {
    this.#visitors.add(visitor);
    const timer = this.turn && setInterval(() => this.#refresh(visitor), this.credentialsLifeMs / 3);
    visitor.socket.once('disconnect', () => {
      this.#visitors.delete(visitor);
      clearInterval(timer);
    });
  }

  /** Sends every member its ICE servers again. Call it when the STUN address has changed. */
  refreshAll(): void {
    for (const visitor of this.#visitors) this.#refresh(visitor);
  }

  #refresh(visitor: Visitor): void {
    const { socket, place } = visitor;
    if (place) socket.emit('iceServers', this.serversFor(visitor, place.room.code, place.nodeId));
  }
}
