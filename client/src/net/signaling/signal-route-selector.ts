import type { SignalRoute } from '../types.js';

/**
 * Chooses whether signaling messages for a peer go through the server or through other tabs. It uses the
 * server until authentication fails, which suggests that the server is an attacker. It then alternates,
 * because the suspicion may be wrong and there may be no other route.
 */
export class SignalRouteSelector {
  #distrustsServer = false;
  #viaPeers = false;

  /** Returns true if the next attempt should signal through linked tabs instead of the server. */
  nextViaPeers(): boolean {
    const viaPeers = this.#viaPeers;
    this.#viaPeers = this.#distrustsServer && !viaPeers;
    return viaPeers;
  }

  /** Records that a connection set up over this signaling route reached the real peer. */
  recordSuccess(route: SignalRoute): void {
    if (route.by === 'server') this.#trust(true);
  }

  /** Records that a connection set up over this signaling route failed authentication. */
  recordFailure(route: SignalRoute): void {
    this.#trust(route.by !== 'server');
  }

  #trust(server: boolean): void {
    this.#distrustsServer = !server;
    this.#viaPeers = !server;
  }
}
