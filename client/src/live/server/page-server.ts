import { signal } from '@preact/signals';
import type { Signaling } from '../../mesh/index.js';
import { findServer } from './find-server.js';

/** The signaling server of this page, as configured by `config.json`. */
export class PageServer {
  readonly #signaling: Signaling;
  /** Resolves once `signaling` has the server's address; rejects as `findServer` does. */
  readonly found: Promise<void>;
  /** URLs at which other devices can load the page, best first. */
  readonly pages = signal<readonly string[]>([]);

  constructor(signaling: Signaling) {
    this.#signaling = signaling;
    this.found = findServer().then((server) => {
      this.pages.value = server.pages;
      signaling.setUrl(server.address);
    });
    // The error is shown when the user tries to enter a room.
    this.found.catch((cause: unknown) => console.warn(cause));
  }

  get isOffline(): boolean {
    return this.#signaling.state !== 'online';
  }
}
