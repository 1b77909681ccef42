import type { SignalRoute } from './types.js';

/**
 * Chooses the signaling route to a peer. It uses the server until that route leads to an impostor. After that
 * it alternates between linked tabs and the server, because no tab may have a route and the server may not
 * have been at fault.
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

  /** Records that the route led to the authenticated peer. */
  recordSuccess(route: SignalRoute): void {
    if (route.by === 'server') this.#trust(true);
  }

  /** Records that the route led to an impostor. */
  recordFailure(route: SignalRoute): void {
    this.#trust(route.by !== 'server');
  }

  #trust(server: boolean): void {
    this.#distrustsServer = !server;
    this.#viaPeers = !server;
  }
}
