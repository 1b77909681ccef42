import { nextFloat, seedRandom } from '@quorate/shared/core';
import { nodeIdOf } from '@quorate/shared/wire';
import { VirtualClock, VirtualNetwork, VirtualRelay } from '../mesh/virtual-network.js';
import { VirtualDisks } from '../node/virtual-disks.js';
import { virtualKeys } from '../node/virtual-ports.js';
import { hostKeyOf } from '../room/index.js';
import { VirtualServer } from './virtual-server.js';
import { VirtualTab, type VirtualWorld } from './virtual-tab.js';

/** The code of every class's room. */
export const classCode = 'maple-otter-42';
/** Promises of `window.quorate` are answered within so many turns of their own once what they wait for is there. */
const turnsMax = 32;
const stepMs = 10;

export type VirtualClassOptions = Pick<VirtualWorld, 'fullMeshMax' | 'isFast' | 'onVersion'> & {
  /** Names of the first tabs, all of them different. */
  readonly names?: readonly string[];
};

/**
 * A whole class in one process and in virtual time: production rooms, labs, hosts and protocols, each tab in a page of its own. The same
 * seed gives the same class, to the byte. The first tab is the host's.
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
    if (tab === undefined) throw new RangeError(`there are ${this.tabs.length} tabs, and no ${index}`);
    return tab;
  }

  get open(): readonly VirtualTab[] {
    return this.tabs.filter(({ isOpen }) => isOpen);
  }

  /** Opens a page that only watches: it is no node, and not among the tabs. */
  watch(): VirtualTab {
    const page = new VirtualTab('Watching', this.#world, true);
    page.open();
    return page;
  }

  advance(ms: number): void {
    this.clock.advance(ms);
  }

  /** Lets time pass until it is so. Throws where it does not come to it within `mostMs`. */
  until(isSo: () => boolean, mostMs = 60_000): void {
    const untilMs = this.clock.now() + mostMs;
    while (!isSo()) {
      if (this.clock.now() >= untilMs) throw new Error(`it did not come to it within ${mostMs} ms`);
      this.clock.advance(stepMs);
    }
  }

  /** Lets time pass until a call of `window.quorate` is answered. */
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
      if (this.clock.now() >= untilMs) throw new Error(`no answer within ${mostMs} ms`);
      this.clock.advance(stepMs);
    }
  }
}

/** A class of so many tabs, all of them open and linked to each other as far as rooms of this size are. */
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
