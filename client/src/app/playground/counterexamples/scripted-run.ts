import type { ManualPlay } from '@quorate/runtime/faults';
import type { TraceEvent } from '@quorate/runtime/trace';
import { QuorateError } from '../../../api/error.js';
import type { Command } from '../../../api/types.js';
import { getProtocolKind } from '../../../cluster/cluster.js';
import type { SimulatedCluster } from '../../../cluster/simulated/simulated-cluster.js';
import { createLinkCutFaults } from '../../../cluster/state/faults/partition-faults.js';

/** Virtual time in which a paused node writes its disk and its messages reach their receivers, at any speed. */
const settleMs = 100;

/** A message that waits in a paused run. Its ends are the nodes' names. */
export type WaitingMessage = {
  readonly id: string;
  readonly kind: string;
  readonly from: string;
  readonly to: string;
};

/** What becomes of a waiting message. One that waits stays on its link until a later call. */
export type MessageFate = 'deliver' | 'lose' | 'wait';

/**
 * Performs on a paused simulation what a user could do by hand, so that a counterexample is an ordinary run that can
 * be inspected, undone and shared. Nodes go by their names.
 */
export class ScriptedRun {
  readonly cluster: SimulatedCluster;
  readonly #pause: () => Promise<void>;
  readonly #waiting = new Map<string, WaitingMessage>();
  #cursor = 0;

  /** `pause` is awaited after each visible change, so that a person can follow. */
  constructor(cluster: SimulatedCluster, pause: () => Promise<void>) {
    this.cluster = cluster;
    this.#pause = pause;
    cluster.advance(settleMs);
  }

  getId(name: string): string {
    const node = this.cluster.nodes.peek().find((each) => each.name === name);
    if (node === undefined) throw new RangeError(`The situation has no node ${name}.`);
    return node.id;
  }

  /** Fires a timer, unless the node has not set it. With the rule on, a node may never reach the state that sets it. */
  async fire(name: string, timer: string, instance?: string): Promise<void> {
    try {
      await this.cluster.control.step({ node: this.getId(name), fire: timer, ...(instance && { instance }) });
    } catch (error) {
      if (error instanceof QuorateError && error.code === 'not-pending') return;
      throw error;
    }
    await this.#settle();
  }

  /** Submits a value or a command at a node, without waiting for the result. */
  async submit(name: string, value: string | Command): Promise<void> {
    const [{ control }, node] = [this.cluster, this.getId(name)];
    const request =
      typeof value === 'string'
        ? control[getProtocolKind(this.cluster) === 'decision' ? 'propose' : 'broadcast'](node, value)
        : control.submit(node, value);
    // Scripts crash clients and strand their requests on purpose. The screen shows each outcome from the trace.
    request.catch((error: unknown) => {
      if (!(error instanceof QuorateError)) throw error;
    });
    await this.runFor(0);
  }

  /** Lets the cluster run by itself. Even with 0 ms, the nodes take new requests and notice broken links. */
  async runFor(clusterMs: number): Promise<void> {
    await this.cluster.control.resume();
    this.cluster.advance(clusterMs / this.cluster.readStatus().speed);
    await this.cluster.control.pause();
    await this.#settle();
  }

  /** Moves a node's clock forward, so that it has waited that long while no message has moved. */
  async skipTime(name: string, clockOffsetMs: number): Promise<void> {
    await this.cluster.control.faults.add({ kind: 'clock', node: this.getId(name), clockOffsetMs });
    await this.#settle();
  }

  async crash(name: string): Promise<void> {
    await this.cluster.control.crash(this.getId(name));
    await this.#settle();
  }

  async restart(name: string, emptyDisk = false): Promise<void> {
    await this.cluster.control.restart(this.getId(name), { emptyDisk });
    await this.#settle();
  }

  /** Sets what a Byzantine replica sends. */
  async play(name: string, play: ManualPlay): Promise<void> {
    await this.cluster.control.byzantine.play(this.getId(name), play);
    await this.runFor(0);
  }

  async partition(left: readonly string[], right: readonly string[]): Promise<void> {
    const getIds = (names: readonly string[]): string[] => names.map((name) => this.getId(name));
    await this.cluster.control.faults.set(createLinkCutFaults(getIds(left), getIds(right)));
    await this.#settle();
  }

  /**
   * Delivers the messages between these nodes, and the answers to them, until none is left. All others are lost.
   * `decide` can give a message another fate.
   */
  async exchange(
    names: readonly string[],
    decide: (message: WaitingMessage) => MessageFate | false = () => false,
  ): Promise<void> {
    const getFate = (message: WaitingMessage): MessageFate =>
      decide(message) || (names.includes(message.from) && names.includes(message.to) ? 'deliver' : 'lose');
    for (;;) {
      this.#readTrace();
      const due = [...this.#waiting.values()].filter((message) => getFate(message) !== 'wait');
      if (due.length === 0) return;
      for (const message of due) {
        const { id, kind, to } = message;
        const step = getFate(message) === 'deliver' ? { deliver: id } : { lose: id };
        await this.cluster.control.step({ node: this.getId(to), kind, ...step });
      }
      await this.#settle();
    }
  }

  /** Lets the nodes finish what the last action has started. */
  async #settle(): Promise<void> {
    this.cluster.advance(settleMs);
    await this.#pause();
  }

  #readTrace(): void {
    for (const event of this.cluster.trace(this.#cursor)) this.#track(event);
    this.#cursor = this.cluster.readStatus().traceCursor;
  }

  #track(event: TraceEvent): void {
    const getName = (id: string): string =>
      this.cluster.nodes.peek().find((node) => node.id === id)?.name ?? id;
    if (event.run !== this.cluster.status.peek().run) return;
    if (event.type === 'arrived') {
      const { message: id, info, from, node } = event;
      this.#waiting.set(id, { id, kind: info.kind, from: getName(from), to: getName(node) });
    } else if (event.type === 'delivered' || event.type === 'lost') this.#waiting.delete(event.message);
    else if (event.type === 'crashed')
      for (const { id, to } of this.#waiting.values())
        if (to === getName(event.node)) this.#waiting.delete(id);
  }
}
