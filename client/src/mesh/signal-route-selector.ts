import type { SignalRoute } from './types.js';

/**
 * Chooses whether signaling to a peer goes through the server or through linked tabs. It uses the server
 * until a connection set up that way fails authentication. After that it alternates between the two, because
 * no tab may have a route and the server may not have been at fault.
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
