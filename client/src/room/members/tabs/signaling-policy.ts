import { isWorkingLinkState } from '../../../api/availability.js';
import type { TabServices } from './tab-services.js';

/**
 * How long a tab may be cut off from the host before it reconnects to the signaling server, in real ms. It
 * applies while the host has turned signaling off.
 */
export const signalingReconnectDelayMs = 15_000;

type Dependencies = TabServices & { readonly setSignalingEnabled: (wanted: boolean) => void };

/**
 * Decides whether this tab stays connected to the signaling server. The tab disconnects when the host turns
 * signaling off. It reconnects if it loses contact with the host or with all peers, because it needs the
 * server to find them again.
 */
export class SignalingPolicy {
  readonly #context: Dependencies;
  #isConnected = true;
  #lastWithHostAtMs = Number.NEGATIVE_INFINITY;

  constructor(context: Dependencies) {
    this.#context = context;
  }

  /** Connects to or disconnects from the signaling server as needed. Call it on changes and periodically. */
  update(): void {
    const { document, mesh, reachability, scheduler, setSignalingEnabled } = this.#context;
    if (document.version === null) return;
    const { host, signalingEnabled, ended } = document.version.document;
    const [links, nowMs] = [mesh.links(), scheduler.now()];
    const states = [...links.values()].map(({ state }) => state);
    // A frozen page or a vanished machine leaves a silent link, while its node may have returned on another page.
    const isHostSeen = reachability.isPresent(host) && links.get(host)?.state !== 'silent';
    if (isHostSeen && states.some(isWorkingLinkState)) this.#lastWithHostAtMs = nowMs;
    // The server reports the room's end to newcomers, relays links, and replaces a group's link to the teacher.
    const isNeeded = ended || states.includes('relayed') || document.workingGroups !== null;
    const isStopped = !signalingEnabled && !isNeeded;
    const shouldDisconnect = isStopped && nowMs - this.#lastWithHostAtMs < signalingReconnectDelayMs;
    if (shouldDisconnect !== this.#isConnected) return;
    this.#isConnected = !shouldDisconnect;
    setSignalingEnabled(this.#isConnected);
  }
}
