import { type IceServer, signalingLimits } from '@quorate/shared/wire';
import type { Visitor } from '../visitor.js';
import { mintCredentials, type Turn } from './turn.js';

/** What members are told to make their links with. Nobody else is told: TURN costs its owner traffic. */
export class Ice {
  readonly #visitors = new Set<Visitor>();

  constructor(
    private readonly given: readonly IceServer[],
    /** This server's own STUN address, for a page that came from this host (a Host header). */
    private readonly stunUrlFor: (pageHost: string | undefined) => string | null,
    private readonly turn: Turn | undefined,
    private readonly credentialsLifeMs: number,
  ) {}

  serversFor({ host }: Visitor, code: string, nodeId: string): IceServer[] {
    // Anybody can claim an id in a room of their own, and would use up its owner's quota.
    const member = `${code} ${nodeId}`;
    const stunUrl = this.stunUrlFor(host);
    return [
      ...(this.turn ? [mintCredentials(this.turn, member, Date.now() + this.credentialsLifeMs)] : []),
      ...this.given,
      ...(stunUrl === null ? [] : [{ urls: stunUrl }]),
    ].slice(0, signalingLimits.iceServersMax);
  }

  /**
   * Sends new credentials in time, whenever this connection is a member's. The server keeps the time, since a phone's clock may be
   * wrong and a hidden tab's timers are slowed.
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
