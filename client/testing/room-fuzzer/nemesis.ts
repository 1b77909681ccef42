import { nextBoolean, nextInt, pickRandom, type RandomState } from '@quorate/protocols/core';
import { deriveNodeId } from '@quorate/runtime/wire';
import { createFakeKeyPair } from '../node/virtual-ports.js';
import type { SimulatedRoom } from '../simulated-room/simulated-room.js';
import type { VirtualTab } from '../simulated-room/virtual-tab.js';

const hourMs = 3_600_000;

/** Injects random faults into a simulated room's tabs, network and signaling server. */
export class RoomNemesis {
  readonly #sim: SimulatedRoom;
  readonly #random: RandomState;
  /** Pairs of node ids that cannot reach each other. */
  readonly #cuts = new Set<string>();
  readonly #onClosed: (tab: VirtualTab) => void;

  constructor(sim: SimulatedRoom, random: RandomState, onClosed: (tab: VirtualTab) => void) {
    this.#sim = sim;
    this.#random = random;
    this.#onClosed = onClosed;
    sim.network.isCut = (one, other) => this.#cuts.has(pairOf(one, other));
  }

  readonly #kinds: readonly (readonly [weight: number, name: string, inject: () => void])[] = [
    [10, 'opens', () => this.#withRandomTab(this.#closed, (tab) => tab.open())],
    [4, 'closes', () => this.#withRandomTab(this.#sim.openTabs, (tab) => this.#close(tab))],
    [3, 'is killed', () => this.#withRandomTab(this.#sim.openTabs, (tab) => this.#close(tab, true))],
    [
      4,
      'reloads',
      () =>
        this.#withRandomTab(this.#sim.openTabs, (tab) => {
          this.#close(tab);
          tab.open();
        }),
    ],
    [1, 'loses its storage', () => this.#withRandomTab(this.#closed, (tab) => tab.clearStorage())],
    [3, 'is frozen', () => this.#withRandomTab(this.#sim.openTabs, (tab) => tab.freeze())],
    [
      2,
      'is opened twice',
      () =>
        this.#withRandomTab(
          this.#sim.openTabs.filter(({ isFrozen }) => isFrozen),
          (tab) => {
            this.#onClosed(tab);
            tab.takeOverFrozenPage();
          },
        ),
    ],
    [4, 'thaws', () => this.#withRandomTab(this.#sim.openTabs, (tab) => tab.thaw())],
    [
      1,
      'is hidden or shown',
      () => this.#withRandomTab(this.#sim.openTabs, (tab) => tab.setHidden(!tab.isHidden)),
    ],
    [
      1,
      'has its clock changed',
      () =>
        this.#withRandomTab(this.#sim.tabs, (tab) =>
          tab.setClockOffset(nextInt(this.#random, -24, 24) * hourMs),
        ),
    ],
    [2, 'is cut off from another tab', () => this.cut()],
    [3, 'cuts are healed', () => this.healCuts()],
    [3, 'has its links broken', () => this.#breakLinks()],
    [1, 'server stops', () => this.#setServerUp(false)],
    [3, 'server starts', () => this.#setServerUp(true)],
    [1, 'server falsifies its member list', () => this.#falsifyMemberList()],
    [
      2,
      'server reports the real members',
      () => {
        this.#sim.server.setMemberListMutator(null);
      },
    ],
    [1, 'signals are lost', () => this.loseSignals()],
    [
      2,
      'signals arrive',
      () => {
        this.#sim.relay.copies = () => 1;
      },
    ],
  ];

  /** Injects one random event and returns its description. */
  inject(): string {
    const total = this.#kinds.reduce((sum, [weight]) => sum + weight, 0);
    let left = nextInt(this.#random, 1, total);
    for (const [weight, name, inject] of this.#kinds) {
      left -= weight;
      if (left > 0) continue;
      inject();
      return name;
    }
    throw new RangeError('the fault weights do not add up');
  }

  /** Whether every tab can still reach every other tab, directly or through intermediate tabs. */
  get isConnected(): boolean {
    const { tabs } = this.#sim;
    // Removed tabs forward nothing, even if they have not learnt of their removal yet.
    const removed = tabs.flatMap(({ version }) => version?.document.removed ?? []);
    const [first, ...rest] = this.#sim.openTabs.map(({ id }) => id).filter((id) => !removed.includes(id));
    const reached = new Set(first === undefined ? [] : [first]);
    for (const one of reached)
      for (const other of rest) if (!this.#cuts.has(pairOf(one, other))) reached.add(other);
    return reached.size > rest.length;
  }

  /** Kills a tab without warning. */
  kill(tab: VirtualTab): void {
    this.#close(tab, true);
  }

  /**
   * Stops the signaling server permanently and breaks about half of the links. One tab keeps all of its
   * links, so the mesh stays connected.
   */
  loseServer(): void {
    const { network, openTabs } = this.#sim;
    const middle = pickRandom(
      this.#random,
      openTabs.filter(({ endReason }) => endReason !== 'removed'),
    ).id;
    this.#setServerUp(false);
    for (const connection of network.live) {
      const ends = [connection.owner, connection.remote?.owner];
      if (!ends.includes(middle) && nextBoolean(this.#random, 0.5)) connection.fail('connection-error');
    }
  }

  /** Stops the signaling server, and leaves all links up. */
  stopServer(): void {
    this.#setServerUp(false);
  }

  /** Makes the signaling server drop a third of the signals, and duplicate another third. */
  loseSignals(): void {
    this.#sim.relay.copies = () => nextInt(this.#random, 0, 2);
  }

  /** Breaks every link at once. */
  breakAllLinks(): void {
    for (const connection of this.#sim.network.live) connection.fail('connection-error');
  }

  get hasCuts(): boolean {
    return this.#cuts.size > 0;
  }

  /** Unblocks every pair of tabs whose connection was blocked. */
  healCuts(): void {
    this.#cuts.clear();
  }

  /**
   * Repairs every fault except blocked connections between tabs, and reopens all tabs that were not removed
   * from the room.
   */
  end(): void {
    this.#sim.server.setMemberListMutator(null);
    this.#sim.relay.copies = () => 1;
    this.#setServerUp(true);
    for (const tab of this.#sim.tabs) {
      tab.setClockOffset(0);
      if (tab.isOpen) tab.thaw();
      if (tab.isHidden) tab.setHidden(false);
    }
    for (const tab of this.#closed) {
      tab.open();
      // A closed tab may still have a superseded page that is frozen.
      tab.thaw();
    }
  }

  get #closed(): readonly VirtualTab[] {
    return this.#sim.tabs.filter(({ isOpen, endReason }) => !isOpen && endReason !== 'removed');
  }

  #withRandomTab(tabs: readonly VirtualTab[], inject: (tab: VirtualTab) => void): void {
    if (tabs.length > 0) inject(pickRandom(this.#random, tabs));
  }

  #close(tab: VirtualTab, isKilled = false): void {
    this.#onClosed(tab);
    if (isKilled) tab.kill();
    else tab.close();
  }

  /** Blocks the connection between two tabs. */
  cut(
    one = pickRandom(this.#random, this.#sim.tabs),
    other = pickRandom(this.#random, this.#sim.tabs),
  ): void {
    if (one === other) return;
    this.#cuts.add(pairOf(one.id, other.id));
    for (const connection of this.#sim.network.live) {
      const { owner, remote } = connection;
      if (remote !== null && this.#cuts.has(pairOf(owner, remote.owner))) connection.fail('ice-failed');
    }
  }

  #breakLinks(): void {
    for (const connection of this.#sim.network.live)
      if (nextBoolean(this.#random, 0.3)) connection.fail('connection-error');
  }

  #setServerUp(isUp: boolean): void {
    const { server, relay } = this.#sim;
    relay.isDown = !isUp;
    if (isUp && !server.isUp) server.start();
    else if (!isUp && server.isUp) server.stop();
  }

  /** Makes the server list a fake member and omit a real one. */
  #falsifyMemberList(): void {
    const ghost = {
      nodeId: deriveNodeId(createFakeKeyPair('ghost').publicKey),
      name: 'ghost',
      watch: false,
      admittedMs: 1,
    };
    const hidden = pickRandom(this.#random, this.#sim.tabs).id;
    this.#sim.server.setMemberListMutator((members) => [
      ghost,
      ...members.filter(({ nodeId }) => nodeId !== hidden),
    ]);
  }
}

function pairOf(one: string, other: string): string {
  return one < other ? `${one} ${other}` : `${other} ${one}`;
}
