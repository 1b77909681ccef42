import type { SignalWay } from './types.js';

/**
 * Chooses the signaling route to a peer. It uses the server until that route leads to an impostor. After that
 * it alternates between linked tabs and the server, because no tab may have a route and the server may not
 * have been at fault.
 */
export class SignalWays {
  #distrustsServer = false;
  #byTabs = false;

  /** Returns true if the next attempt should signal through linked tabs instead of the server. */
  next(): boolean {
    const byTabs = this.#byTabs;
    this.#byTabs = this.#distrustsServer && !byTabs;
    return byTabs;
  }

  /** Records that the route led to the authenticated peer. */
  worked(way: SignalWay): void {
    if (way.by === 'server') this.#trust(true);
  }

  /** Records that the route led to an impostor. */
  failed(way: SignalWay): void {
    this.#trust(way.by !== 'server');
  }

  #trust(server: boolean): void {
    this.#distrustsServer = !server;
    this.#byTabs = !server;
  }
}
