import { nextChance, nextInt, pick, type RandomState } from '@quorate/shared/core';
import { nodeIdOf } from '@quorate/shared/wire';
import { virtualKeys } from '../../node/virtual-ports.js';
import type { VirtualClass } from '../virtual-class.js';
import type { VirtualTab } from '../virtual-tab.js';

const hourMs = 3_600_000;

/** Injects random faults into a simulated room's tabs, network and signaling server. */
export class Disturbances {
  readonly #lesson: VirtualClass;
  readonly #random: RandomState;
  /** Pairs of node ids that cannot reach each other. */
  readonly #cuts = new Set<string>();
  readonly #onClosed: (tab: VirtualTab) => void;

  constructor(lesson: VirtualClass, random: RandomState, onClosed: (tab: VirtualTab) => void) {
    this.#lesson = lesson;
    this.#random = random;
    this.#onClosed = onClosed;
    lesson.network.isCut = (one, other) => this.#cuts.has(pairOf(one, other));
  }

  readonly #kinds: readonly (readonly [weight: number, name: string, happen: () => void])[] = [
    [10, 'opens', () => this.#any(this.#closed, (tab) => tab.open())],
    [4, 'closes', () => this.#any(this.#lesson.open, (tab) => this.#close(tab))],
    [3, 'is killed', () => this.#any(this.#lesson.open, (tab) => this.#close(tab, true))],
    [
      4,
      'reloads',
      () =>
        this.#any(this.#lesson.open, (tab) => {
          this.#close(tab);
          tab.open();
        }),
    ],
    [1, 'loses its storage', () => this.#any(this.#closed, (tab) => tab.clearStorage())],
    [3, 'is frozen', () => this.#any(this.#lesson.open, (tab) => tab.freeze())],
    [
      2,
      'is opened twice',
      () =>
        this.#any(
          this.#lesson.open.filter(({ isFrozen }) => isFrozen),
          (tab) => {
            this.#onClosed(tab);
            tab.succeed();
          },
        ),
    ],
    [4, 'thaws', () => this.#any(this.#lesson.open, (tab) => tab.thaw())],
    [1, 'is hidden or shown', () => this.#any(this.#lesson.open, (tab) => tab.show(!tab.isHidden))],
    [
      1,
      'has its clock changed',
      () => this.#any(this.#lesson.tabs, (tab) => tab.setDate(nextInt(this.#random, -24, 24) * hourMs)),
    ],
    [2, 'is cut off from another tab', () => this.#cut()],
    [3, 'cuts are healed', () => this.join()],
    [3, 'has its links broken', () => this.#break()],
    [1, 'server stops', () => this.#server(false)],
    [3, 'server starts', () => this.#server(true)],
    [1, 'server falsifies its member list', () => this.#lie()],
    [
      2,
      'server reports the real members',
      () => {
        this.#lesson.server.tell(null);
      },
    ],
    [
      1,
      'signals are lost',
      () => {
        this.#lesson.relay.copies = () => nextInt(this.#random, 0, 2);
      },
    ],
    [
      2,
      'signals arrive',
      () => {
        this.#lesson.relay.copies = () => 1;
      },
    ],
  ];

  /** Injects one random event and returns its description. */
  happen(): string {
    const total = this.#kinds.reduce((sum, [weight]) => sum + weight, 0);
    let left = nextInt(this.#random, 1, total);
    for (const [weight, name, happen] of this.#kinds) {
      left -= weight;
      if (left > 0) continue;
      happen();
      return name;
    }
    throw new RangeError('the fault weights do not add up');
  }

  /** Whether every tab can still reach every other tab, directly or through intermediate tabs. */
  get isWhole(): boolean {
    const { tabs } = this.#lesson;
    // Removed tabs forward nothing, even if they have not learnt of their removal yet.
    const removed = tabs.flatMap(({ version }) => version?.document.removed ?? []);
    const [first, ...rest] = tabs.map(({ id }) => id).filter((id) => !removed.includes(id));
    const reached = new Set(first === undefined ? [] : [first]);
    for (const one of reached)
      for (const other of rest) if (!this.#cuts.has(pairOf(one, other))) reached.add(other);
    return reached.size > rest.length;
  }

  /** Kills a tab without warning. */
  strike(tab: VirtualTab): void {
    this.#close(tab, true);
  }

  /**
   * Stops the signaling server permanently and breaks about half of the links. One tab keeps all of its
   * links, so the mesh stays connected.
   */
  loseServer(): void {
    const { network, open } = this.#lesson;
    const middle = pick(
      this.#random,
      open.filter(({ over }) => over !== 'removed'),
    ).id;
    this.#server(false);
    for (const connection of network.live) {
      const ends = [connection.owner, connection.far?.owner];
      if (!ends.includes(middle) && nextChance(this.#random, 0.5)) connection.fail('connection-error');
    }
  }

  get hasCuts(): boolean {
    return this.#cuts.size > 0;
  }

  /** Removes all cuts between tabs. */
  join(): void {
    this.#cuts.clear();
  }

  /** Repairs every fault except the network cuts, and reopens all tabs that were not removed. */
  end(): void {
    this.#lesson.server.tell(null);
    this.#lesson.relay.copies = () => 1;
    this.#server(true);
    for (const tab of this.#lesson.tabs) {
      tab.setDate(0);
      if (tab.isOpen) tab.thaw();
      if (tab.isHidden) tab.show(false);
    }
    for (const tab of this.#closed) tab.open();
  }

  get #closed(): readonly VirtualTab[] {
    return this.#lesson.tabs.filter(({ isOpen, over }) => !isOpen && over !== 'removed');
  }

  #any(tabs: readonly VirtualTab[], happen: (tab: VirtualTab) => void): void {
    if (tabs.length > 0) happen(pick(this.#random, tabs));
  }

  #close(tab: VirtualTab, isKilled = false): void {
    this.#onClosed(tab);
    if (isKilled) tab.kill();
    else tab.close();
  }

  #cut(): void {
    const [one, other] = [pick(this.#random, this.#lesson.tabs), pick(this.#random, this.#lesson.tabs)];
    if (one === other) return;
    this.#cuts.add(pairOf(one.id, other.id));
    for (const connection of this.#lesson.network.live) {
      const { owner, far } = connection;
      if (far !== null && this.#cuts.has(pairOf(owner, far.owner))) connection.fail('ice-failed');
    }
  }

  #break(): void {
    for (const connection of this.#lesson.network.live)
      if (nextChance(this.#random, 0.3)) connection.fail('connection-error');
  }

  #server(isUp: boolean): void {
    const { server, relay } = this.#lesson;
    relay.gone = !isUp;
    if (isUp && !server.isUp) server.start();
    else if (!isUp && server.isUp) server.stop();
  }

  /** Makes the server list a fake member and omit a real one. */
  #lie(): void {
    const ghost = { nodeId: nodeIdOf(virtualKeys('ghost').publicKey), name: 'ghost', watch: false };
    const hidden = pick(this.#random, this.#lesson.tabs).id;
    this.#lesson.server.tell((members) => [ghost, ...members.filter(({ nodeId }) => nodeId !== hidden)]);
  }
}

function pairOf(one: string, other: string): string {
  return one < other ? `${one} ${other}` : `${other} ${one}`;
}
