import { nextFloat, seedRandom } from '@quorate/shared/core';
import { nodeIdOf } from '@quorate/shared/wire';
import { VirtualClock, VirtualNetwork, VirtualRelay } from '../mesh/virtual-network.js';
import { VirtualDisks } from '../node/virtual-disks.js';
import { virtualKeys } from '../node/virtual-ports.js';
import { hostKeyOf } from '../room/index.js';
import { VirtualServer } from './virtual-server.js';
import { VirtualTab, type VirtualWorld } from './virtual-tab.js';

/** The room code of every simulated room. */
export const classCode = 'maple-otter-42';
/**
 * Maximum number of microtask turns that a `window.quorate` promise needs to settle once its result is
 * available.
 */
const turnsMax = 32;
const stepMs = 10;

export type VirtualClassOptions = Pick<VirtualWorld, 'fullMeshMax' | 'isFast' | 'onVersion'> & {
  /** Unique names for the first tabs. The remaining tabs get default names. */
  readonly names?: readonly string[];
};

/**
 * Simulates a whole room in one process and in virtual time. Each tab runs the production room, node worker,
 * runtime and protocol code. The simulation is deterministic for a given seed. The first tab is the host.
 */
export class VirtualClass {
  readonly clock: VirtualClock;
  readonly tabs: readonly VirtualTab[];
  readonly server: VirtualServer;
  readonly network: VirtualNetwork;
  readonly relay: VirtualRelay;
  readonly #world: VirtualWorld;

  constructor(tabs: number, seed: number, { names: given = [], ...options }: VirtualClassOptions = {}) {
    this.clock = new VirtualClock();
    const chance = seedRandom(seed, 'class');
    const random = (): number => nextFloat(chance);
    this.network = new VirtualNetwork(this.clock);
    this.network.latencyMs = () => 0.5 + 2 * random();
    this.relay = new VirtualRelay(this.clock);
    this.relay.delayMs = () => 1 + 4 * random();
    this.server = new VirtualServer(this.clock, random);
    const names = Array.from({ length: tabs }, (_, i) => given[i] ?? `tab ${i + 1}`);
    const hostsKey = virtualKeys(names[0] ?? '').publicKey;
    this.#world = {
      ...options,
      code: classCode,
      seed,
      clock: this.clock,
      network: this.network,
      relay: this.relay,
      server: this.server,
      disks: new VirtualDisks(() => 0.5 + 2 * random()),
      hostKey: hostKeyOf(nodeIdOf(hostsKey)),
    };
    this.tabs = names.map((name) => new VirtualTab(name, this.#world));
    this.tabs[0]?.found();
  }

  get host(): VirtualTab {
    return this.tab(0);
  }

  tab(index: number): VirtualTab {
    const tab = this.tabs[index];
    if (tab === undefined) throw new RangeError(`there is no tab ${index}: the room has ${this.tabs.length} tabs`);
    return tab;
  }

  get open(): readonly VirtualTab[] {
    return this.tabs.filter(({ isOpen }) => isOpen);
  }

  /** Opens a watch-only page, which runs no node and is not included in `tabs`. */
  watch(): VirtualTab {
    const page = new VirtualTab('Watching', this.#world, true);
    page.open();
    return page;
  }

  advance(ms: number): void {
    this.clock.advance(ms);
  }

  /** Advances virtual time until the condition is true. Throws if that takes longer than `timeoutMs`. */
  until(isSo: () => boolean, mostMs = 60_000): void {
    const untilMs = this.clock.now() + mostMs;
    while (!isSo()) {
      if (this.clock.now() >= untilMs) throw new Error(`the condition was not met within ${mostMs} ms`);
      this.clock.advance(stepMs);
    }
  }

  /** Advances virtual time until a promise from `window.quorate` settles, and returns its result. */
  async answer<Answer>(call: Promise<Answer>, mostMs = 60_000): Promise<Answer> {
    let isAnswered = false;
    const end = (): void => {
      isAnswered = true;
    };
    call.then(end, end);
    const untilMs = this.clock.now() + mostMs;
    for (;;) {
      for (let turn = 0; turn < turnsMax && !isAnswered; turn += 1) await undefined;
      if (isAnswered) return call;
      if (this.clock.now() >= untilMs) throw new Error(`the call did not settle within ${mostMs} ms`);
      this.clock.advance(stepMs);
    }
  }
}

/** Creates a simulated room, opens all of its tabs, and advances time until every tab sees all the others. */
export function virtualClass(tabs: number, seed: number, options?: VirtualClassOptions): VirtualClass {
  const made = new VirtualClass(tabs, seed, options);
  for (const tab of made.tabs) {
    tab.open();
    made.advance(100);
  }
  const isMet = ({ room }: VirtualTab): boolean =>
    room.document !== null &&
    room.info().tabs.filter(({ presence }) => presence === 'here').length === made.tabs.length;
  made.until(() => made.tabs.every(isMet));
  return made;
}
